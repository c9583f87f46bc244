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

// follow streams reports about the network to the page, as lines of JSON, as long as the page listens. When the
// network has ended, it waits for the next network of that name. commands counts the commands that the page has run;
// each increase causes a report at once.
func (o Options) follow(w http.ResponseWriter, r *http.Request, commands *atomic.Int64, messages *messageLister,
	history *faultHistory) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	var sending sync.Mutex          // a follower sends from two goroutines
	last := make(map[string]string) // the last line that was sent, by kind
	send := func(kind string, value any) {
		sending.Lock()
		defer sending.Unlock()
		line, err := json.Marshal(map[string]any{kind: value})
		if err != nil || string(line) == last[kind] {
			return // nothing new
		}

		last[kind] = string(line)
		_, _ = w.Write(append(line, '\n')) // if the page has gone, the context ends
		_ = http.NewResponseController(w).Flush()
	}

	// Try to open the network once a second, and after each command. The first attempt is made without a delay.
	var nextAttempt time.Time
	var seenCommands int64
	for delay := time.Duration(0); wait.Sleep(r.Context(), delay); delay = pollInterval {
		if time.Now().Before(nextAttempt) && commands.Load() == seenCommands {
			continue
		}
		nextAttempt = time.Now().Add(time.Second)
		seenCommands = commands.Load()

		network, err := o.StateDir.Open(o.Network)
		if err != nil {
			send("ended", map[string]string{"message": err.Error(), "hint": o.target().HintOf(err)})
			continue
		}

		clear(last) // report everything about the new network, even if it equals the previous one
		newFollower(network, send, commands, history).run(r.Context(), messages)
	}
}

// pollInterval is how often a follower checks whether it has something to report.
const pollInterval = 50 * time.Millisecond

// A follower reports one running network to the page. It watches the events of the nodes, and periodically surveys
// their status.
type follower struct {
	send    func(kind string, value any)
	network *cluster.Network

	burst     burst
	keys      liveKeys
	estimates liveEstimates

	surveyedAt time.Time           // when the last survey ended
	present    presentNetwork      // the network at the last survey
	resting    recording.Recording // a recording of that network, without messages
	running    int                 // the number of running nodes at the last survey
	latency    time.Duration       // the longest latency of the links

	// stores passes the result of a survey to the goroutine that lists the messages. While that is busy, the channel
	// keeps one result, and the later ones are dropped.
	stores chan map[int]observe.StoreVersion

	commands *atomic.Int64 // the number of commands that the page has run
	changed  atomic.Bool   // a member, a link or a process has changed since the last survey began
}

func newFollower(network *cluster.Network, send func(kind string, value any), commands *atomic.Int64,
	history *faultHistory) *follower {
	return &follower{
		send:     send,
		network:  network,
		present:  presentNetwork{history: history},
		stores:   make(chan map[int]observe.StoreVersion, 1),
		commands: commands,
	}
}

// run reports the network until the network or ctx has ended.
func (f *follower) run(ctx context.Context, messages *messageLister) {
	// Watch a copy of the network, because each survey modifies f.network.
	watched, err := f.network.Reload()
	if err != nil {
		return
	}

	ctx, cancel := context.WithCancel(ctx)
	var reporting sync.WaitGroup
	defer reporting.Wait()
	defer cancel()

	_ = observe.Watch(ctx, watched, observe.WatchOptions{ // an error means that the network has ended
		Query: wire.WatchRequest{Deliveries: true, Links: true, Members: true, State: true, Estimates: true},
		Begun: func(int, []int) {
			reporting.Go(func() {
				defer cancel()
				f.report(ctx)
			})
			reporting.Go(func() { messages.follow(ctx, f.stores, f.send) })
		},
		Tell: f.addEvents,
		Over: func() {},
	})
}

// addEvents collects the events of the nodes for the next report.
func (f *follower) addEvents(events []observe.Event) error {
	isChange := func(e observe.Event) bool {
		isOfProcess := e.State != "" // a node has joined, ended or come back
		return e.Event.Event == wire.MemberEvent || e.Event.Event == wire.LinkEvent || isOfProcess
	}
	if slices.ContainsFunc(events, isChange) {
		f.changed.Store(true)
	}

	f.keys.add(events)
	f.estimates.add(events)
	return f.burst.add(events)
}

// report surveys the nodes repeatedly, and sends how new messages and values have spread. It returns when the network
// or ctx has ended.
func (f *follower) report(ctx context.Context) {
	var seenCommands int64
	nextSurvey := time.Now()
	for wait.Sleep(ctx, pollInterval) {
		messages, burstStart := f.burst.takeIfEnded(f.running, f.latency)

		// After a change, do not wait for nextSurvey, which may be far off: a paused node slows down each survey, and
		// the time between surveys grows with their duration. A suspicion could then begin and end unseen.
		isOutdated := f.changed.Load() && time.Since(f.surveyedAt) > time.Second/2
		hasReplay := len(messages) > 0 // it needs the nodes and the faults that came just before its messages
		hasNewCommand := f.commands.Load() != seenCommands
		start := time.Now()
		if start.After(nextSurvey) || isOutdated || hasNewCommand || hasReplay {
			f.changed.Store(false)
			seenCommands = f.commands.Load()
			if err := f.survey(ctx); errors.Is(err, problem.NotRunning) {
				return
			}
			pause := max(time.Second, 3*time.Since(start)) // regular surveys take at most a quarter of the time
			nextSurvey = time.Now().Add(pause)
		}

		f.trace(ctx, messages, burstStart)
		if r, hasChanges := f.keys.takeChanges(f.networkDuring, f.latency); hasChanges {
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

// trace sends how the messages of a burst have spread. start is the start of the burst, in Unix ns.
func (f *follower) trace(ctx context.Context, messages []burstMessage, start int64) {
	asking, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()

	var all []observe.Traced
	for _, m := range messages {
		traced, err := observe.Trace(asking, f.network, m.id)
		if err != nil {
			continue // for example, all nodes that had the message have died
		}
		all = append(all, traced)
	}

	for _, ofOneTopic := range splitByTopic(preferNew(all, start)) {
		f.send("recording", newReplay(f.present, ofOneTopic, start))
	}
}

// networkDuring returns a recording of the network as it was for some events, which are ordered by time.
func (f *follower) networkDuring(events []observe.Event) recording.Recording {
	var w witnesses
	for _, e := range events {
		w.reporting = append(w.reporting, e.Node)
	}

	past := f.present.during(period{events[0].TimeNS, events[len(events)-1].TimeNS}, w)
	return past.recording()
}
