package realrun

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
)

// memberLog records the crashes and restarts of a network, and what its nodes think of each other.
type memberLog struct {
	start time.Time
	stop  func() error // ends the watch and returns its error; it may be called again

	mu       sync.Mutex
	outages  fault.Timeline // only Down and Up
	opinions []sim.Opinion
	down     map[int]bool
	dead     map[[2]int]bool // by observer and member: whether the latest opinion is that it is dead or has left
}

func newMemberLog() *memberLog {
	return &memberLog{start: time.Now(), down: make(map[int]bool), dead: make(map[[2]int]bool)}
}

// watchMembers returns a log as soon as it follows all nodes. The caller must stop it.
func watchMembers(ctx context.Context, running *cluster.Network) (*memberLog, error) {
	network, err := running.Reload() // running is in use while it applies faults
	if err != nil {
		return nil, err
	}
	l := newMemberLog()
	watching, cancel := context.WithCancel(ctx)
	begun, ended := make(chan struct{}), make(chan error, 1)
	go func() {
		ended <- observe.Watch(watching, network, observe.WatchOptions{
			Query: wire.WatchRequest{Members: true},
			Begun: func(int, []int) { close(begun) },
			Over:  cancel,
			Tell:  l.addEvents,
		})
	}()
	l.stop = sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	select {
	case <-begun:
		return l, nil
	case <-watching.Done():
		return nil, errors.Join(l.stop(), watching.Err())
	}
}

func (l *memberLog) since(unixNS int64) time.Duration { return time.Unix(0, unixNS).Sub(l.start) }

func (l *memberLog) addEvents(events []observe.Event) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range events {
		if e.Event.Event != wire.MemberEvent {
			continue
		}
		state := map[string]gossip.MemberState{
			"suspect": gossip.Suspect, "dead": gossip.Dead, "left": gossip.Left,
		}[e.Member]
		l.opinions = append(l.opinions, sim.Opinion{
			At: l.since(e.TimeNS), Node: e.Node, Member: e.Peer, State: state, IsTold: e.From != 0,
		})
		l.dead[[2]int{e.Node, e.Peer}] = state.Gone()
	}
	return nil
}

// addFault records a fault that has begun or is over, if it crashes or restarts nodes. l may be nil.
func (l *memberLog) addFault(f record.Fault) {
	if l == nil || f.Kind != fault.Down && f.Kind != fault.Up {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	crashes := f.Kind == fault.Down && !f.Over
	change := fault.Change{At: time.Since(l.start), Kind: fault.Up}
	if crashes {
		change = fault.Change{At: l.since(f.SinceNS), Kind: fault.Down}
	}
	for _, id := range f.Nodes {
		if l.down[id] != crashes {
			l.down[id], change.Nodes = crashes, append(change.Nodes, id)
		}
	}
	l.outages = append(l.outages, change)
}

// allKnow reports whether those of the observers that are live consider every crashed node dead.
func (l *memberLog) allKnow(observers []int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for member, isDown := range l.down {
		isUnaware := func(id int) bool { return !l.down[id] && !l.dead[[2]int{id, member}] }
		if isDown && slices.ContainsFunc(observers, isUnaware) {
			return false
		}
	}
	return true
}

// setMetrics ends the watch of a network, and sets the metrics of detection.
func (l *memberLog) setMetrics(r *sim.Result, cfg sim.Config) error {
	end := time.Since(l.start)
	if err := l.stop(); err != nil {
		return err
	}
	slices.SortStableFunc(l.opinions, func(a, b sim.Opinion) int { return cmp.Compare(a.At, b.At) })
	detection := sim.NewDetection(cfg)
	outages := l.outages
	for _, o := range l.opinions {
		for ; len(outages) > 0 && outages[0].At <= o.At; outages = outages[1:] {
			for _, id := range outages[0].Nodes {
				if outages[0].Kind == fault.Down {
					detection.Crashed(outages[0].At, id)
				} else {
					detection.Restarted(outages[0].At, id)
				}
			}
		}
		detection.Noticed(o)
	}
	detection.SetMetrics(r, func(ns float64) float64 { return ns / 1e9 })
	lived := cfg.NodeTime(l.outages, end)
	if detection.SetRate(r, lived); cfg.Protocol.Membership().FullView {
		detection.SetAlarms(r, lived)
		detection.SetTimeline(r, end, time.Second)
	}
	return nil
}
