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
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/detection"
	"gossip/internal/model/runspec"
)

// memberLog records the crashes and restarts of a network, and what its nodes think of each other.
type memberLog struct {
	start time.Time
	stop  func() error // ends the watch and returns its error; may be called repeatedly

	mu       sync.Mutex
	outages  fault.Timeline // the crashes, restarts and pauses, as changes of the kinds Down, Up, Pause and Resume
	opinions []detection.Opinion
	down     map[int]bool // whether a node is down, by node ID

	// seenAsGone says whether the observer's latest opinion is that the member is dead or has left.
	seenAsGone map[observation]bool
}

// observation identifies what one node thinks of one member.
type observation struct{ observer, member int }

func newMemberLog() *memberLog {
	return &memberLog{start: time.Now(), down: make(map[int]bool), seenAsGone: make(map[observation]bool)}
}

// watchMembers starts a memberLog, and returns as soon as it watches all nodes. The caller must stop the log.
func watchMembers(ctx context.Context, running *cluster.Network) (*memberLog, error) {
	// Watch a copy of the network, because another goroutine modifies the original when it applies faults.
	network, err := running.Reload()
	if err != nil {
		return nil, err
	}

	l := newMemberLog()
	watching, cancel := context.WithCancel(ctx)
	begun := make(chan struct{})
	ended := make(chan error, 1)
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

// sinceStart converts a Unix time to the time since the log was started.
func (l *memberLog) sinceStart(unixNS int64) time.Duration { return time.Unix(0, unixNS).Sub(l.start) }

func (l *memberLog) addEvents(events []observe.Event) error {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, e := range events {
		if e.Event.Event != wire.MemberEvent {
			continue
		}

		state := gossip.Alive
		switch e.Member {
		case "suspect":
			state = gossip.Suspect
		case "dead":
			state = gossip.Dead
		case "left":
			state = gossip.Left
		}
		l.opinions = append(l.opinions, detection.Opinion{
			At:     l.sinceStart(e.TimeNS),
			Node:   e.Node,
			Member: e.Peer,
			State:  state,
			IsTold: e.From != 0,
		})
		l.seenAsGone[observation{observer: e.Node, member: e.Peer}] = state.Gone()
	}
	return nil
}

// addFault records the beginning or the end of a fault, if the fault crashes, restarts or pauses nodes. l may be nil.
func (l *memberLog) addFault(f record.Fault) {
	if l == nil {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	switch f.Kind {
	case fault.Down, fault.Up:
		l.addCrashOrRestart(f)
	case fault.Pause:
		change := fault.Change{At: time.Since(l.start), Kind: fault.Pause, Nodes: f.Nodes}
		if f.Over {
			change.Kind = fault.Resume
		}
		l.outages = append(l.outages, change)
	}
}

func (l *memberLog) addCrashOrRestart(f record.Fault) {
	// The nodes crash when a fault of the kind Down begins. In all other cases they restart.
	crashes := f.Kind == fault.Down && !f.Over
	change := fault.Change{At: time.Since(l.start), Kind: fault.Up}
	if crashes {
		change = fault.Change{At: l.sinceStart(f.SinceNS), Kind: fault.Down}
	}

	for _, id := range f.Nodes {
		if l.down[id] != crashes { // leave out the nodes that are already in the new state
			l.down[id] = crashes
			change.Nodes = append(change.Nodes, id)
		}
	}
	l.outages = append(l.outages, change)
}

// allKnow reports whether every live observer considers every crashed node dead.
func (l *memberLog) allKnow(observers []int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()

	for member, isDown := range l.down {
		if !isDown {
			continue
		}
		for _, id := range observers {
			isLive := !l.down[id]
			knows := l.seenAsGone[observation{observer: id, member: member}]
			if isLive && !knows {
				return false
			}
		}
	}
	return true
}

// isAnyLiveMemberAccused reports whether a live node lists a live member as suspect, as dead or as left.
func (l *memberLog) isAnyLiveMemberAccused(cfg runspec.Config) bool {
	l.mu.Lock()
	defer l.mu.Unlock()

	cfg.Among = nil // the length of a run must not depend on what is measured
	return l.replay(cfg).IsAnyLiveMemberAccused()
}

// setMetrics ends the watch of the network, and sets the metrics of failure detection.
func (l *memberLog) setMetrics(r *measure.Result, cfg runspec.Config) error {
	end := time.Since(l.start)
	if err := l.stop(); err != nil {
		return err
	}

	detection := l.replay(cfg)
	toSeconds := func(ns float64) float64 { return ns / 1e9 }
	detection.SetMetrics(r, toSeconds)
	nodeTime := cfg.NodeTime(l.outages, end) // the time for which the nodes were up, summed over all nodes
	detection.SetRate(r, nodeTime)
	if cfg.Protocol.Membership().FullView {
		detection.SetAlarms(r, nodeTime)
		detection.SetDeaths(r, cfg.Faults, end, time.Second)
		detection.SetListings(r, end, time.Second)
	}
	return nil
}

// replay passes the outages and the opinions to a new detection, in the order of time.
func (l *memberLog) replay(cfg runspec.Config) *detection.Meter {
	slices.SortStableFunc(l.opinions, func(a, b detection.Opinion) int { return cmp.Compare(a.At, b.At) })
	detection := detection.NewMeter(cfg)

	opinions := l.opinions
	for _, outage := range l.outages {
		for len(opinions) > 0 && opinions[0].At < outage.At {
			detection.Noticed(opinions[0])
			opinions = opinions[1:]
		}
		detection.Apply(&outage)
	}

	for _, o := range opinions {
		detection.Noticed(o)
	}
	return &detection
}
