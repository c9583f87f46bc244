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
	budget   *wire.Budget // bounds the incomplete lines of identified callers; see Config.InputBudget
	conns    connections
	started  time.Time
	repeats  *repeatCounter

	compressor compressor

	queueLength int // the number of identified connections that may wait to be admitted
	requests    requestLoad
	refused     refusals

	// These limit the resources that unidentified callers may use; see unidentified.go.
	unidentifiedInput *wire.Budget
	unidentifiedBurst *rate.Limiter

	mu     sync.Mutex // guards driver
	driver *driver

	saved savedLists

	tasks    sync.WaitGroup // the goroutines of the listener, the connections and the dialers
	stopOnce sync.Once      // closes stopped
	stopped  chan struct{}  // closed when the node has carried out a /STOP

	displaced chan *DuplicateError // receives an error if an older process has this node's ID; see giveUpID

	ctx    context.Context // canceled to end the tasks
	cancel context.CancelFunc
}

// New returns a node that is not running yet.
func New(cfg Config) (*Node, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}

	given := cfg.lists()
	cfg = cfg.withSavedLists()

	repeats := newRepeatCounter(cfg.Log.Handler())
	cfg.Log = slog.New(repeats)
	cfg.Datagrams = newRawDatagrams(cfg.Datagrams)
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

		queueLength:       min(max(socketLimit()/8, 0), maxQueueLength), // at most an eighth of the file descriptors
		unidentifiedInput: wire.NewBudget(maxUnidentifiedInput),
		unidentifiedBurst: cfg.unidentifiedBurst(),
	}
	n.requests.changed.L = &n.requests.mu

	if d.overlay != nil {
		d.overlay.dial = n.dialOnce
		n.cfg.Peers = nil // only the driver's copy of the Config keeps the contacts, so that start can free them
	} else {
		for _, p := range cfg.Peers {
			n.addPeer(d, p)
		}
	}

	d.alarm = n.newAlarm((*driver).fireTimers)
	d.uplink.alarm = n.newAlarm((*driver).finishUploads)
	d.processing.alarm = n.newAlarm((*driver).finishProcessing)
	d.repairLog = n.newAlarm((*driver).logRepaired)

	n.ctx, n.cancel = context.WithCancel(context.Background())
	n.identity = wire.Identity{
		Node:    cfg.ID,
		Name:    nameOf(cfg.ID),
		Network: cfg.Network,
		StartID: cfg.StartID,
		PID:     os.Getpid(),
		Version: cfg.Version,
	}
	n.saveFirstLists(given)
	return n, nil
}

// newAlarm returns a timer that calls f under the lock. The timer does not fire until it is Reset.
func (n *Node) newAlarm(f func(*driver)) *time.Timer {
	return time.AfterFunc(math.MaxInt64, func() { n.do(f) })
}

// ErrAbandoned is a cause with which to cancel the context of Run. It says that nobody needs the messages of this
// node, so the node does not hand them on to its peers.
var ErrAbandoned = errors.New("the node is abandoned")

// Run serves until ctx ends or a client sends /STOP. The node then hands its messages on to its peers, and Run returns
// when all connections are closed. Run returns an error only if the listener or the journal fails, or if an older
// process has the node's ID (a DuplicateError).
func (n *Node) Run(ctx context.Context) error {
	peers := len(n.driver.cfg.Peers) // counted first, because start may free the list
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
		// An abandoned node hands no messages on, just like a node whose whole network stops.
		isAbandoned := errors.Is(context.Cause(ctx), ErrAbandoned)
		n.drain(departure{wholeNetwork: isAbandoned, mayReturn: true})
	case <-n.stopped:
	case err = <-failed:
	case err = <-n.displaced:
		// The node must not announce a leave, because its peers would think that the older process with this ID has
		// left. wholeNetwork suppresses the announcement.
		n.drain(departure{wholeNetwork: true})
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
		// d.alarm may have fired already and be waiting for the lock. Without timers, it does not set itself again.
		d.timers = gossip.Timers{}
	})

	if n.driver.journal != nil {
		err = errors.Join(err, n.driver.journal.Close())
	}
	n.repeats.report()
	n.cfg.Log.Info("node stopped", "node", n.cfg.ID)
	return err
}

// start starts the core. A new core assumes that all links are up, so start reports each link as down.
func (n *Node) start(d *driver) {
	static := d.peers // taken before join, which may add the links of a membership to the list
	d.followConduct(d.cfg.Peers)
	if d.overlay != nil {
		d.join(d.cfg.Peers)
		d.cfg.Peers = nil // frees the list, which may have thousands of contacts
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
	if n.driver.protocol.IsAdded || n.driver.hasAddedMembership {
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

// Ready waits until the node has all its links or, with a membership, has joined the network. If ctx ends first,
// Ready returns the IDs of the peers without a link.
func (n *Node) Ready(ctx context.Context) []int {
	down := []int{}
	if !n.await(ctx, (*driver).isReady) {
		n.do(func(d *driver) { down = d.linksDown() })
	}
	return down
}

// wait is a pending call of Node.await.
type wait struct {
	until func(*driver) bool
	over  chan struct{} // closed when until returned true
}

// await waits until a condition holds. It reports false if ctx or the node ended first.
func (n *Node) await(ctx context.Context, until func(*driver) bool) bool {
	w := &wait{until: until, over: make(chan struct{})}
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

// endWaits wakes and removes the waits whose condition holds.
func (d *driver) endWaits() {
	d.waits = slices.DeleteFunc(d.waits, func(w *wait) bool {
		isOver := w.until(d)
		if isOver {
			close(w.over)
		}
		return isOver
	})
}
