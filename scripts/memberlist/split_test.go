package main

import (
	"cmp"
	"context"
	"flag"
	"math/rand/v2"
	"sync"
	"time"
)

// The flags of -scenario split, which also uses -pause and -cut-off.
var (
	rejoinInterval = flag.Duration("rejoin", 0, "rejoin_interval of Loki and Mimir; 0: never rejoin")
	seeds          = flag.Int("seeds", 0, "number of nodes in join_members; 0: all, as with a headless service")
)

// split is a partition in a cluster of Loki or Mimir, which lacks Serf's attempts to reconnect. It returns the metrics
// still_dead and, if no member is listed as dead at the end, t_recover:
//
//	go test -run Measure -timeout 0 -args -scenario split -config loki -n 30 -cut-off 15 -pause 4m -length 5m
func (c *cluster) split() map[string]float64 {
	ctx, cancel := context.WithTimeout(context.Background(), *length)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	if *rejoinInterval > 0 {
		for _, m := range c.members {
			wg.Go(func() { m.rejoin(ctx) })
		}
	}

	c.cutOff.Store(int64(*cutOff))
	time.Sleep(*pause)
	c.cutOff.Store(0)

	end := time.Now()
	recovered := end
	for ctx.Err() == nil {
		hasDead := c.countFailed() > 0
		time.Sleep(100 * time.Millisecond)
		if hasDead {
			recovered = time.Now()
		}
	}

	figures := map[string]float64{"still_dead": float64(c.countListedAsDead())}
	if figures["still_dead"] == 0 {
		figures["t_recover"] = recovered.Sub(end).Seconds()
	}
	return figures
}

// countListedAsDead returns the number of members that some node lists as dead.
func (c *cluster) countListedAsDead() int {
	c.mu.Lock()
	defer c.mu.Unlock()

	dead := make(map[string]bool)
	for _, m := range c.members {
		for name := range m.failed {
			dead[name] = true
		}
	}
	return len(dead)
}

// rejoin does what dskit adds to memberlist: in each interval, a node joins all seeds, one after the other.
func (m *member) rejoin(ctx context.Context) {
	seedNodes := m.cluster.members[:cmp.Or(*seeds, *nodes)]
	next := time.Now().Add(rand.N(*rejoinInterval))
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Until(next)):
		}

		next = time.Now().Add(*rejoinInterval)
		for _, i := range rand.Perm(len(seedNodes)) { // DNS returns the seeds in any order
			m.list.Join([]string{seedNodes[i].endpoint.addr.String()})
		}
	}
}
