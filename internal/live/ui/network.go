package ui

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// follow tells the page about the network, in lines of JSON, as long as the page listens. When the network
// has ended, it waits for the next one of that name. It reports at once when the count of commands grows.
func (o Options) follow(w http.ResponseWriter, r *http.Request, commands *atomic.Int64) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	last := make(map[string]string)
	send := func(kind string, value any) {
		line, err := json.Marshal(map[string]any{kind: value})
		if err != nil || string(line) == last[kind] {
			return // nothing new
		}
		last[kind] = string(line)
		_, _ = w.Write(append(line, '\n')) // if the page has gone, the context ends
		_ = http.NewResponseController(w).Flush()
	}
	var next time.Time
	var seen int64
	for delay := time.Duration(0); wait.Sleep(r.Context(), delay); delay = pollInterval {
		if time.Now().Before(next) && commands.Load() == seen {
			continue
		}
		next, seen = time.Now().Add(time.Second), commands.Load()
		network, err := o.StateDir.Open(o.Network)
		if err != nil {
			send("ended", map[string]string{"message": err.Error(), "hint": problem.HintOf(err)})
			continue
		}
		clear(last)
		f := follower{send: send, network: network, commands: commands, burst: newBurst()}
		f.run(r.Context())
	}
}

// pollInterval is how often a follower checks whether it has something to report.
const pollInterval = 50 * time.Millisecond

// follower follows one running network.
type follower struct {
	send      func(kind string, value any)
	network   *cluster.Network
	burst     burst
	keys      liveKeys
	estimates liveEstimates
	looked    time.Time           // when the last look was over
	resting   recording.Recording // the network at the last look, without messages
	running   int                 // nodes
	latency   time.Duration

	commands *atomic.Int64 // how many the page has run
	changed  atomic.Bool   // a member, a link or a process, since the last look began
}

// run returns when the network or ctx has ended.
func (f *follower) run(ctx context.Context) {
	watched, err := f.network.Reload()
	if err != nil {
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	var looking sync.WaitGroup
	defer looking.Wait()
	defer cancel()
	_ = observe.Watch(ctx, watched, observe.WatchOptions{ // an error means that the network has ended
		Query: wire.WatchRequest{Deliveries: true, Links: true, Members: true, State: true, Estimates: true},
		Begun: func(int, []int) {
			looking.Go(func() {
				defer cancel()
				f.lookAround(ctx)
			})
		},
		Tell: f.note,
		Over: func() {},
	})
}

func (f *follower) note(events []observe.Event) error {
	if slices.ContainsFunc(events, func(e observe.Event) bool {
		return e.Event.Event == wire.MemberEvent || e.Event.Event == wire.LinkEvent || e.State != ""
	}) {
		f.changed.Store(true)
	}
	f.keys.add(events)
	f.estimates.add(events)
	return f.burst.add(events)
}

// lookAround asks the nodes how they are, again and again, but rests for most of the time. When messages have
// arrived, it asks how. It returns when the network or ctx has ended.
func (f *follower) lookAround(ctx context.Context) {
	var seen int64 // commands
	for next := time.Now(); wait.Sleep(ctx, pollInterval); {
		// A paused node makes the rest longer than a suspicion lasts.
		isUrgent := f.changed.Load() && time.Since(f.looked) > time.Second/2 || f.commands.Load() != seen
		if start := time.Now(); start.After(next) || isUrgent {
			f.changed.Store(false)
			seen = f.commands.Load()
			if errors.Is(f.look(ctx), problem.NotRunning) {
				return
			}
			next = time.Now().Add(max(time.Second, 3*time.Since(start)))
		}
		f.trace(ctx)
		if r := f.resting; f.keys.record(&r, f.latency) {
			f.send("recording", r)
		}
		if keys, ok := f.keys.current(); ok {
			f.send("keys", keys)
		}
		if span := f.estimates.span(f.resting); span != nil {
			f.send("estimates", span)
		}
	}
}

// trace shows how the messages of a burst have spread, if that is over.
func (f *follower) trace(ctx context.Context) {
	asking, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	messages, start := f.burst.settled(f.running, f.latency)
	var all []observe.Traced
	for _, m := range messages {
		traced, err := observe.Trace(asking, f.network, m.id) // it fails if all that had it have died
		// The latest message may be newer than the page, and half-way: it gets a burst of its own.
		tooNew := m.id == "" && traced.AcceptedNS > f.looked.UnixNano()
		if err == nil && !tooNew {
			all = append(all, traced)
		}
	}
	for _, messages := range splitByTopic(all) {
		r := f.resting
		setTopic(&r, messages[0].Topic, f.network.Record())
		addTraced(&r, messages, start, f.latency)
		f.send("recording", r)
	}
}
