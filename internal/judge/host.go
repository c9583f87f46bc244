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
	healAt    time.Duration
	addresses map[string]address
	began     time.Time
	tasks     sync.WaitGroup
	submitted atomic.Int64 // the number of values so far
	lateness  atomic.Int64 // the longest delay of an event since the last sample of the load
	ticker    *time.Ticker // for Config.Progress and the load
	load      load         // only the goroutine of Run uses it

	mu      sync.Mutex
	now     time.Duration // since began; it rises with every event, so that times also give the order
	zero    time.Duration // when the workload started; 0 before
	events  events
	timer   *time.Timer
	timerAt time.Duration // when the timer fires; 0 if it is not set
	goal    func() bool   // what the run waits for; nil if it does not wait
	reached chan struct{} // gets a value when the goal is reached or err is set
	err     error         // the first one; it ends the run
	isOver  bool          // events and messages are ignored

	nodes    []*node
	leaving  []*instance // all that were shut down
	setup    setup
	clients  clients
	network  network
	recovery time.Duration // how long it took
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
	suspect := h.finish()
	if suspect != nil && ctx.Err() == nil {
		err = cmp.Or(h.examine(ctx, suspect), err)
	}
	h.stop()
	return cmp.Or(ctx.Err(), h.blameLoad(addLogTail(err), suspect))
}

// newHost takes a valid config.
func newHost(cfg Config) *host {
	n := cfg.Graph.Len()
	h := &host{cfg: cfg, began: time.Now(), reached: make(chan struct{}, 1)}
	h.workload, _ = lookupWorkload(cfg.Workload)
	h.timeline, h.healAt, _ = cfg.timeline()
	h.history = history.History{Nodes: n, Names: cfg.Names, FirstValue: cfg.FirstValue,
		Types: make(map[uint16]*history.PacketType)}
	for id := 1; id <= n; id++ {
		h.nodes = append(h.nodes, &node{id: id, name: cfg.Names.Name(id)})
	}
	h.prepareSetup()
	h.prepareClients()
	h.prepareNetwork()
	h.prepareAddresses()
	h.timer = time.AfterFunc(time.Hour, func() { h.do(func() { h.timerAt = 0 }) })
	return h
}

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
	if err != nil || h.workload.read == nil {
		return err
	}
	return h.recover(ctx)
}

func (h *host) beginWorkload() {
	h.zero = h.now
	for _, change := range h.timeline {
		h.events.add(h.zero+change.At, func() { h.applyChange(change) })
	}
	h.events.add(h.zero, h.dispatch)
	h.events.add(h.zero+h.healAt, func() {}) // the run must notice this time
	if h.cfg.Probe > 0 {
		h.events.add(h.zero+h.cfg.Probe, h.probe)
	}
}

func (h *host) workloadStatus() string {
	return fmt.Sprintf("running: %.0fs of %.0fs", min(h.elapsed(), h.healAt).Seconds(), h.healAt.Seconds())
}

// elapsed returns the time of the history.
func (h *host) elapsed() time.Duration { return h.now - h.zero }

// isIdle reports whether every live node is ready, and no client of the workload waits for a reply.
func (h *host) isIdle() bool {
	return !slices.ContainsFunc(h.nodes, func(n *node) bool {
		return n.instance != nil && (!n.instance.isReady || n.client.waiting != nil ||
			slices.ContainsFunc(n.workers, func(c *client) bool { return c.waiting != nil }))
	})
}

// do calls change with the mutex, and then carries out the events that are due. After the first error or the
// end of the run it does nothing.
func (h *host) do(change func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.isOver || h.err != nil {
		return
	}
	h.tick()
	change()
	at, isSet := h.events.next()
	for ; isSet && at <= h.now && h.err == nil; at, isSet = h.events.next() {
		h.tick()
		h.lateness.Store(max(h.lateness.Load(), int64(h.now-at)))
		h.events.take().happen()
	}
	if isSet && (h.timerAt == 0 || at < h.timerAt) {
		h.timerAt = at
		h.timer.Reset(at - h.now)
	}
	if h.err != nil || h.goal != nil && h.goal() {
		h.goal = nil
		select {
		case h.reached <- struct{}{}:
		default:
		}
	}
}

func (h *host) tick() { h.now = max(h.now+1, time.Since(h.began)) }

// fail ends the run with an error, unless it has one.
func (h *host) fail(err error) { h.err = cmp.Or(h.err, err) }

// await waits until the goal is reached. Both functions are called with the mutex.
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
			var words string
			if h.do(func() { words = status() }); h.cfg.Progress != nil {
				h.cfg.Progress(words)
			}
			h.measureLoad()
		}
	}
}

// finish freezes the state, so that the caller can read it without the mutex. It returns a node that has not
// answered, and whose silence should be examined, or nil.
func (h *host) finish() *instance {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isOver = true
	h.timer.Stop()
	if h.err != nil {
		return h.setup.silent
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
