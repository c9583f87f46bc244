package judge

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/judge/history"
	"gossip/internal/model/fault"
)

// host is the state of a run. The fields below mu are accessed only within the method do.
type host struct {
	cfg       Config
	workload  *workload
	timeline  fault.Timeline
	healAt    time.Duration      // when all faults end, counted from the start of the workload
	addresses map[string]address // the nodes, clients and services, by name
	began     time.Time

	tasks     sync.WaitGroup
	submitted atomic.Int64 // the number of values submitted so far; stays 0 if values cannot be followed

	lateness atomic.Int64 // the longest delay of an event since the last load sample, in nanoseconds
	ticker   *time.Ticker // paces the load samples and the calls of Config.Progress
	load     load         // used only by the goroutine of Run

	mu sync.Mutex

	// now is the time since began. It increases with every event, so comparing times also gives the order of events.
	now time.Duration

	workloadAt time.Duration // the value of now when the workload began; 0 during the setup
	events     events
	timer      *time.Timer   // fires when the next event is due
	timerAt    time.Duration // when the timer fires; 0 if it is not set

	goal    func() bool   // the condition that await waits for; nil if there is none
	reached chan struct{} // gets a value when the goal is reached or err is set
	err     error         // the first error, which ends the run
	hasExit bool          // err says that a process has ended
	isOver  bool          // the run has finished, so events and messages are ignored

	nodes    []*node
	leaving  []*instance // the processes that shutDown has detached from their nodes; stop kills them too
	setup    setup
	clients  clients
	network  network
	recovery recovery
	history  history.History
}

// Run judges a program. It returns an error if the config is invalid, if the program breaks the protocol, or if
// ctx ends. All processes have ended when it returns.
func Run(ctx context.Context, cfg Config) (*Result, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	h := newHost(cfg)
	if err := h.run(ctx); err != nil {
		return nil, err
	}
	return h.result(), nil
}

func (h *host) run(ctx context.Context) error {
	err := h.runPhases(ctx)
	h.ticker.Stop()
	h.measureLoad()

	// If a process has left a request unanswered, examine may find the cause, which is then reported instead of err.
	// On a busy machine, a correct process can show the same signs, so it is not examined.
	silent := h.finish()
	if silent != nil && ctx.Err() == nil && !h.wasLatelyBusy(h.timeoutOf(silent.unanswered)) {
		err = cmp.Or(h.examine(ctx, silent), err)
	}
	h.stop()

	if ctx.Err() != nil {
		return ctx.Err()
	}
	return h.blameLoad(addLogTail(err))
}

// newHost returns a host that is ready to run. The config must be valid.
func newHost(cfg Config) *host {
	n := cfg.Graph.Len()
	h := &host{cfg: cfg, began: time.Now(), reached: make(chan struct{}, 1)}
	h.workload, _ = lookupWorkload(cfg.Workload)
	h.timeline, h.healAt, _ = cfg.timeline()
	h.history = history.History{
		Nodes:      n,
		Names:      cfg.Names,
		FirstValue: cfg.FirstValue,
		IsIdle:     cfg.Rate == 0,
		Types:      make(map[uint16]*history.PacketType),
		Copied:     make(map[time.Duration]bool),
	}

	for id := 1; id <= n; id++ {
		h.nodes = append(h.nodes, &node{id: id, name: cfg.Names.Name(id)})
	}
	h.prepareSetup()
	h.prepareClients()
	h.prepareNetwork()
	h.prepareAddresses()

	// When the timer fires, the method do runs the events that are due and sets the timer again. The hour is only a
	// placeholder until setTimer is called.
	h.timer = time.AfterFunc(time.Hour, func() {
		h.do(func() { h.timerAt = 0 })
	})
	return h
}

// runPhases runs the setup, the workload and the recovery.
func (h *host) runPhases(ctx context.Context) error {
	for _, n := range h.nodes {
		if ctx.Err() == nil {
			h.do(func() { h.start(n) })
		}
	}
	h.startMeasuringLoad()

	if ctx.Err() != nil { // some nodes may not have started
		return ctx.Err()
	}
	if err := h.await(ctx, h.setupStatus, h.isIdle); err != nil {
		return err
	}

	h.do(h.beginWorkload)
	if h.cfg.Began != nil {
		h.cfg.Began()
	}

	hasHealed := func() bool { return h.elapsed() >= h.healAt && h.network.applied == len(h.timeline) }
	err := h.await(ctx, h.workloadStatus, func() bool { return hasHealed() && h.isIdle() })
	if err != nil {
		return err
	}

	if h.workload.read == nil { // a workload without reads has no recovery
		return nil
	}
	return h.recover(ctx)
}

func (h *host) beginWorkload() {
	h.workloadAt = h.now
	for _, change := range h.timeline {
		h.events.add(h.workloadAt+change.At, func() { h.applyChange(change) })
	}
	h.events.add(h.workloadAt, h.dispatch)
	h.events.add(h.workloadAt+h.healAt, func() {}) // an empty event, so that the goal is checked at this time
	if h.cfg.Probe > 0 {
		h.events.add(h.workloadAt+h.cfg.Probe, h.probe)
	}
}

func (h *host) workloadStatus() string {
	return fmt.Sprintf("running: %.0fs of %.0fs", min(h.elapsed(), h.healAt).Seconds(), h.healAt.Seconds())
}

// elapsed returns the time since the start of the workload. All times in the history are on this clock.
func (h *host) elapsed() time.Duration { return h.now - h.workloadAt }

// hasWorkloadBegun reports whether the setup at the start of the run is over.
func (h *host) hasWorkloadBegun() bool { return h.workloadAt > 0 }

// isIdle reports whether every live node is ready, and no client of the workload waits for a reply.
func (h *host) isIdle() bool {
	for _, n := range h.nodes {
		if n.instance == nil {
			continue
		}
		if !n.instance.isReady || n.client.isWaiting() || slices.ContainsFunc(n.workers, (*client).isWaiting) {
			return false
		}
	}
	return true
}

// do calls change while holding the mutex, and then runs the events that are due. After the first error or the
// end of the run, it does nothing.
func (h *host) do(change func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.isOver || h.err != nil {
		return
	}

	h.tick()
	change()
	h.runDueEvents()
	h.setTimer()

	// Wake up await if it has nothing more to wait for.
	if h.err != nil || (h.goal != nil && h.goal()) {
		h.goal = nil
		select {
		case h.reached <- struct{}{}:
		default:
		}
	}
}

func (h *host) runDueEvents() {
	for h.err == nil {
		at, ok := h.events.next()
		if !ok || at > h.now {
			return
		}

		h.tick()
		delay := int64(h.now - at)
		h.lateness.Store(max(h.lateness.Load(), delay))
		h.events.take().happen()
	}
}

// setTimer makes sure that the timer fires no later than the next event is due.
func (h *host) setTimer() {
	at, ok := h.events.next()
	if ok && (h.timerAt == 0 || at < h.timerAt) {
		h.timerAt = at
		h.timer.Reset(at - h.now)
	}
}

// tick advances h.now to the current time, and by at least one nanosecond.
func (h *host) tick() { h.now = max(h.now+1, time.Since(h.began)) }

// fail ends the run with err. It does nothing if err is nil, or if the run has already failed.
func (h *host) fail(err error) { h.err = cmp.Or(h.err, err) }

// await waits until goal returns true or the run fails. Meanwhile it reports the progress and measures the load.
// It holds the mutex when it calls status and goal.
func (h *host) await(ctx context.Context, status func() string, goal func() bool) error {
	h.do(func() { h.goal = goal })
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-h.reached:
			h.mu.Lock()
			defer h.mu.Unlock()
			return h.err
		case <-h.ticker.C:
			var progress string
			h.do(func() { progress = status() })
			if h.cfg.Progress != nil {
				h.cfg.Progress(progress)
			}
			h.measureLoad()
		}
	}
}

// finish freezes the state, so that the caller can read it without the mutex. It returns a process that has left
// a request unanswered and should be examined, or nil.
func (h *host) finish() *instance {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isOver = true
	h.timer.Stop()

	if h.err != nil {
		return h.setup.silent // nil unless the error is a missing reply to init or topology
	}
	for _, n := range h.nodes {
		if n.instance != nil && n.instance.unanswered != nil {
			return n.instance
		}
	}
	return nil
}

// stop ends all processes and goroutines.
func (h *host) stop() {
	for _, n := range h.nodes {
		if n.instance != nil {
			n.instance.kill()
		}
	}
	for _, in := range h.leaving {
		in.kill()
	}
	h.tasks.Wait()
}
