package node

import (
	"context"
	"errors"
	"log/slog"
	"math"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"gossip/internal/base/blame"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/uplink"
)

// Node is one node of a network.
type Node struct {
	cfg      Config
	identity wire.Identity
	budget   *wire.Budget
	conns    connections
	started  time.Time
	repeats  *repeatCounter

	compressor compressor

	queueLength int // how many identified connections may wait to be admitted
	requests    requestLoad
	refused     refusals

	// What unidentified callers may cost, see unidentified.go.
	unidentifiedInput *wire.Budget
	unidentifiedBurst *rate.Limiter

	mu     sync.Mutex // guards driver
	driver *driver

	tasks   sync.WaitGroup // listener, connections, dialers
	stop    sync.Once
	stopped chan struct{} // closed when the node has carried out a /STOP

	displaced chan *DuplicateError // see giveUpID

	ctx    context.Context // ends the tasks
	cancel context.CancelFunc
}

// New returns a node that is not running yet.
func New(cfg Config) (*Node, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	repeats := newRepeatCounter(cfg.Log.Handler())
	cfg.Log, cfg.Datagrams = slog.New(repeats), newRawDatagrams(cfg.Datagrams)
	d, err := newDriver(cfg)
	if err != nil {
		return nil, err
	}
	n := &Node{
		cfg:     cfg,
		driver:  d,
		budget:  wire.NewBudget(cfg.InputBudget),
		started: time.Now(),
		stopped: make(chan struct{}),
		repeats: repeats,

		displaced: make(chan *DuplicateError, 1),

		queueLength:       min(max(socketLimit()/8, 0), maxQueueLength),
		unidentifiedInput: wire.NewBudget(maxUnidentifiedInput),
		unidentifiedBurst: cfg.unidentifiedBurst(),
	}
	n.requests.changed.L = &n.requests.mu
	if d.overlay != nil {
		d.overlay.dial = n.dialOnce
		n.cfg.Peers = nil // the driver keeps the contacts until it starts
	} else {
		for _, p := range cfg.Peers {
			n.addPeer(d, p)
		}
	}
	d.alarm = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).fireTimers) })
	d.uplink.alarm = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).finishUploads) })
	d.processing.alarm = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).finishProcessing) })
	d.repairLog = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).logRepaired) })
	n.ctx, n.cancel = context.WithCancel(context.Background())
	n.identity = wire.Identity{
		Node: cfg.ID, Name: nameOf(cfg.ID), Network: cfg.Network, StartID: cfg.StartID,
		PID: os.Getpid(), Version: cfg.Version,
	}
	return n, nil
}

// ErrAbandoned is a cause for the end of the context of Run: nobody needs the messages of this node.
var ErrAbandoned = errors.New("the node is abandoned")

// Run serves until ctx ends or a client says /STOP. Then it hands on what the node accepted, and returns when
// all connections are closed. It returns an error only if the listener or the journal fails, or a
// DuplicateError.
func (n *Node) Run(ctx context.Context) error {
	peers := len(n.driver.cfg.Peers)
	n.do(n.start)
	if n.cfg.Datagrams != nil {
		n.tasks.Go(n.readDatagrams)
	}
	if n.cfg.JoinsLate && !n.cfg.hasMembership() {
		n.tasks.Go(func() { n.awaitDialers(slices.Clone(n.cfg.Peers)) })
	}
	failed := make(chan error, 1)
	n.tasks.Go(func() { failed <- n.listen() })
	n.cfg.Log.Info("node started", "node", n.cfg.ID, "addr", n.cfg.Addr, "peers", peers,
		"protocol", n.driver.protocol.Name)

	var err error
	select {
	case <-ctx.Done():
		n.drain(departure{whole: errors.Is(context.Cause(ctx), ErrAbandoned), mayReturn: true})
	case <-n.stopped:
	case err = <-failed:
	case err = <-n.displaced:
		n.drain(departure{whole: true}) // a goodbye would be taken for that of the other node
	}
	n.do(func(*driver) { n.cancel() }) // under the lock, so that no task begins after it
	_ = n.cfg.Listener.Close()
	if n.cfg.Datagrams != nil {
		_ = n.cfg.Datagrams.Close()
	}
	n.tasks.Wait()
	n.do(func(d *driver) {
		d.alarm.Stop()
		d.processing.alarm.Stop()
		d.processing.waiting = nil
		d.uplink.alarm.Stop()
		d.uplink.Queue = uplink.Queue[upload]{}
		d.timers = gossip.Timers{} // if the alarm is waiting for the lock, it must not set the next one
	})
	if n.driver.journal != nil {
		err = errors.Join(err, n.driver.journal.Close())
	}
	n.repeats.report()
	n.cfg.Log.Info("node stopped", "node", n.cfg.ID)
	return err
}

// start starts the core. The core expects links to be up, so start tells it that they are down.
func (n *Node) start(d *driver) {
	static := d.peers
	d.followConduct(d.cfg.Peers)
	if d.overlay != nil {
		d.join(d.cfg.Peers)
		d.cfg.Peers = nil // they may be thousands
	}
	d.started = true
	d.step(gossip.Event{Kind: gossip.Start})
	for _, p := range static {
		n.expectLink(d, p)
	}
	d.announceTags()
}

// do calls f with the driver, under the lock, and then ends the waits that f satisfied. f must not block.
func (n *Node) do(f func(d *driver)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.driver.protocol.IsAdded {
		defer blame.LogPanic(n.cfg.Log, n.driver.protocol.Name)
	}
	n.driver.clock.tick()
	f(n.driver)
	n.driver.reportTags()
	if n.driver.journal != nil {
		n.driver.flushJournal() // before a peer can hear that this node has a message
	}
	n.driver.endWaits()
}

// Ready waits until the node has its links or has joined, or ctx ends. It returns the ids of peers without a
// link.
func (n *Node) Ready(ctx context.Context) []int {
	down := []int{}
	if !n.await(ctx, (*driver).isReady) {
		n.do(func(d *driver) { down = d.linksDown() })
	}
	return down
}

// wait is a call of Node.await.
type wait struct {
	until func(*driver) bool
	over  chan struct{} // closed when until returned true
}

// await waits until a condition holds. It reports false if ctx or the node ended first.
func (n *Node) await(ctx context.Context, until func(*driver) bool) bool {
	w := &wait{until, make(chan struct{})}
	n.do(func(d *driver) { d.waits = append(d.waits, w) })
	select {
	case <-w.over:
		return true
	case <-ctx.Done():
	case <-n.ctx.Done():
	}
	n.do(func(d *driver) {
		d.waits = slices.DeleteFunc(d.waits, func(other *wait) bool { return other == w })
	})
	return false
}

func (d *driver) endWaits() {
	d.waits = slices.DeleteFunc(d.waits, func(w *wait) bool {
		held := w.until(d)
		if held {
			close(w.over)
		}
		return held
	})
}

// departure says why a node ends.
type departure struct {
	whole     bool // the whole network stops
	mayReturn bool // the node restarts or got a signal, so it must not release its tokens by announcing a leave
}

// drain makes the node refuse new messages, and hands on what it has, for at most StopTimeout. It returns the
// bytes that are left in outboxes, and whether a peer has all messages now. If the whole network stops, the
// node only empties its outboxes.
func (n *Node) drain(why departure) (unsent int, handedOn bool) {
	ctx, cancel := context.WithTimeout(context.Background(), n.cfg.StopTimeout)
	defer cancel()
	n.do(func(d *driver) { d.leave(why.whole) })
	n.await(ctx, func(d *driver) bool { return !d.core.Leaving() })
	n.do(func(d *driver) {
		switch {
		case !n.cfg.hasMembership() || why.whole:
		case why.mayReturn:
			d.step(gossip.Event{Kind: gossip.ShutDown})
		default:
			d.step(gossip.Event{Kind: gossip.Quit})
		}
	})
	n.await(ctx, func(d *driver) bool { return d.backlog() == 0 })
	n.do(func(d *driver) { unsent, handedOn = d.backlog(), why.whole || d.core.HandedOn() })
	if unsent > 0 || !handedOn {
		n.cfg.Log.Warn("stopping with messages that peers did not take",
			"bytes", unsent, "handed_on", handedOn)
	}
	return unsent, handedOn
}

// backlog returns the number of bytes in the outboxes of all links.
func (d *driver) backlog() int {
	waiting := 0
	for _, p := range d.peers {
		if p.link != nil {
			waiting += p.link.out.totalBacklog()
		}
	}
	return waiting
}

// leave starts to hand on messages that only this node may have: outboxes may have been full, or links down,
// when the protocol sent them.
func (d *driver) leave(whole bool) {
	again := d.draining
	d.processAll()
	d.draining = true
	for _, p := range d.peers {
		if p.link != nil {
			p.link.out.releaseAll()
		}
	}
	if again || whole || d.core.Store().Bytes() == 0 && !d.core.HasState() {
		return
	}
	d.step(gossip.Event{Kind: gossip.Leave})
	for _, p := range d.peers {
		if p.link == nil { // the core need not wait for this peer
			d.step(gossip.Event{Kind: gossip.LinkDown, Peer: p.id})
		}
	}
}
