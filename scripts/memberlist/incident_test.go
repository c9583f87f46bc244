package main

import (
	"context"
	"flag"
	"sync"
	"time"
)

// The flags of -scenario incident. They can be combined, and none harms the links within the rack.
var (
	rack       = flag.Int("rack", 5, "number of affected nodes")
	lossOut    = flag.Float64("out", 0, "probability that a packet from the rack is lost")
	lossIn     = flag.Float64("in", 0, "probability that a packet to the rack is lost")
	onlyUDP    = flag.Bool("udp", false, "-out and -in spare TCP")
	lag        = flag.Duration("lag", 0, "time by which the rack handles all that it receives late")
	stall      = flag.Duration("stall", 0, "time for which the rack stalls")
	stallEvery = flag.Duration("every", 20*time.Second, "time from one stall to the next")
)

// incidentLead is how early an incident is announced, so that holdProbes sees the first stall coming.
const incidentLead = 5 * time.Second

// incident runs the faults of the flags, and returns the suspicions and false alarms by their subject.
func (c *cluster) incident() map[string]float64 {
	ctx, cancel := context.WithTimeout(context.Background(), incidentLead+*length)
	defer cancel()
	c.mu.Lock()
	c.alarms = make(map[string]*alarm)
	c.bySubject = map[string]float64{
		"suspicions_affected": 0, "suspicions_healthy": 0, "alarms_affected": 0, "alarms_healthy": 0,
	}
	c.mu.Unlock()
	c.incidentAt.Store(time.Now().Add(incidentLead).UnixNano())
	var wg sync.WaitGroup
	defer wg.Wait()
	for _, m := range c.members {
		wg.Go(func() { m.reconnect(ctx) })
	}
	<-ctx.Done()
	c.mu.Lock()
	defer c.mu.Unlock()
	figures := c.bySubject
	c.bySubject = nil
	return figures
}

// isAffectedAt reports whether the node is in the rack of an incident at a time, and for how long it has been then.
func (e *endpoint) isAffectedAt(t time.Time) (since time.Duration, _ bool) {
	since = t.Sub(time.Unix(0, e.network.incidentAt.Load()))
	return since, e.index < *rack && since >= 0 && since < *length
}

// lossTo returns the probability that a packet to another node is lost now.
func (e *endpoint) lossTo(to *endpoint, isUDP bool) float64 {
	_, leaves := e.isAffectedAt(time.Now())
	_, enters := to.isAffectedAt(time.Now())
	switch arrives := 1 - e.network.loss; {
	case leaves == enters, *onlyUDP && !isUDP:
		return e.network.loss
	case leaves:
		return 1 - arrives*(1-*lossOut)
	default:
		return 1 - arrives*(1-*lossIn)
	}
}

// lateness returns how long after its arrival the node handles data that is sent now. Data that waits for the end of
// a stall keeps its order.
func (e *endpoint) lateness() (late time.Duration) {
	if _, isAffected := e.isAffectedAt(time.Now()); isAffected {
		late = *lag
	}
	const handlingSpeedup = 1e5
	if left := e.stallLeftAt(time.Now()); left > 0 {
		late += left + (*stall-left)/handlingSpeedup
	}
	return late
}

func (e *endpoint) stallLeftAt(t time.Time) time.Duration {
	if since, isAffected := e.isAffectedAt(t); isAffected {
		return max(*stall-since%*stallEvery, 0)
	}
	return 0
}

// holdProbes is called at the end of a probe. If the next one may fall into a stall, it waits until that is over:
// memberlist's timers cannot be stopped from outside, and the probe would fail.
func (m *member) holdProbes() {
	next := time.Now().Add(m.probeInterval)
	if left := m.endpoint.stallLeftAt(next); left > 0 {
		time.Sleep(time.Until(next) + left)
	}
}

// count adds an event about a member during an incident. The caller has c.mu.
func (c *cluster) count(what, subject string) {
	switch {
	case c.bySubject == nil:
	case c.byName[subject].endpoint.index < *rack:
		c.bySubject[what+"_affected"]++
	default:
		c.bySubject[what+"_healthy"]++
	}
}

// alarm is the time in which nodes list a member as dead, as in the metric false_alarms.
type alarm struct {
	accusers int
	endedAt  time.Time
}

// accuse notes that one more (1) or one fewer (-1) node lists a member as dead. The caller has c.mu.
func (c *cluster) accuse(subject string, change int) {
	const gap = 10 * time.Second
	if c.bySubject == nil {
		return
	}
	if c.alarms[subject] == nil {
		c.alarms[subject] = new(alarm)
	}
	a := c.alarms[subject]
	if change > 0 && a.accusers == 0 && time.Since(a.endedAt) >= gap {
		c.count("alarms", subject)
	}
	a.accusers, a.endedAt = max(a.accusers+change, 0), time.Now()
}
