package realrun

import (
	"context"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/fault"
	"gossip/internal/gossip"
	"gossip/internal/observe"
	"gossip/internal/sim"
	"gossip/internal/wire"
)

// measureOverlay sets the metrics of the overlay that the peer lists of the nodes form.
func (p *processes) measureOverlay(ctx context.Context, r *sim.Result) error {
	nodes, err := p.running.Nodes(ctx)
	overlay := make(sim.Overlay)
	for _, node := range nodes {
		if node.State != cluster.NodeDead {
			overlay[node.ID] = node.Peers
		}
	}
	if err == nil && len(overlay) > 0 {
		overlay.SetMetrics(r, p.Faults)
	}
	return err
}

// crashToDetect returns the crash whose detection compare measures: of the last eighth of the nodes. Only a
// membership with a full view detects every crash.
func crashToDetect(cfg sim.Config) fault.Timeline {
	n := cfg.Graph.Len()
	if !cfg.Protocol.Membership().FullView || cfg.Protocol.Info().Aggregates() || n < 2 {
		return nil
	}
	crash := fault.Change{Kind: fault.Down}
	for id := n - (n-1)/8; id <= n; id++ {
		crash.Nodes = append(crash.Nodes, id)
	}
	return fault.Timeline{crash}
}

// measureDetection kills nodes, and watches until all others declare them dead, or the timeout is over.
func (p *processes) measureDetection(ctx context.Context, crash fault.Timeline, r *sim.Result) error {
	watching, done := context.WithTimeout(ctx, p.timeout)
	defer done()
	var detection sim.Detection
	var notKilled error
	victims := crash[0].Nodes
	awaited := len(victims) * (len(p.nodes) - len(victims))
	err := observe.Watch(watching, p.running, observe.WatchOptions{
		Query: wire.WatchRequest{Members: true},
		Begun: func(int, []int) {
			for _, id := range victims {
				detection.Crashed(time.Duration(time.Now().UnixNano()), id)
			}
			if notKilled = p.running.Kill(victims); notKilled != nil {
				done()
			}
		},
		Over: done,
		Tell: func(events []observe.Event) error {
			for _, e := range events {
				state := map[string]gossip.MemberState{"suspect": gossip.Suspect,
					"dead": gossip.Dead}[e.Member]
				detection.Noticed(time.Duration(e.TimeNS), e.Peer, state, e.From != 0)
				if state == gossip.Dead && e.Peer >= victims[0] {
					awaited--
				}
			}
			if awaited <= 0 {
				done()
			}
			return nil
		},
	})
	if notKilled != nil {
		return notKilled
	}
	detection.SetMetrics(r, func(ns float64) float64 { return ns / 1e9 })
	return err
}
