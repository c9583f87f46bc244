package maelstrom

import (
	"errors"
	"math/rand/v2"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// heartbeatInterval is how often a link carries a batch at least, so that the loss of the last one is
// noticed. It is our choice: Maelstrom gives nodes 10 s to recover from a partition.
const heartbeatInterval = time.Second

// driver drives one core over a network that delays, reorders and loses messages.
type driver struct {
	core   *gossip.Node
	links  map[gossip.NodeID]*link
	timers gossip.Timers

	began time.Time
	now   time.Duration // since the Unix epoch; it never decreases
}

// link is what the driver knows of one peer.
type link struct {
	packets        []string // for the next batch
	sent, received int      // the numbers of the last batches
	sentAt         time.Duration
	hasGap         bool          // a number was missing since reportedAt
	reportedAt     time.Duration // when the core last heard of a gap
}

// batch is one message between two nodes: packets as lines of the wire protocol. A heartbeat has none.
type batch struct {
	Number  int      `json:"number,omitempty"` // counts the batches of one direction of a link, from 1
	Packets []string `json:"packets,omitempty"`
}

func newDriver(cfg gossip.Config) (*driver, error) {
	cfg.Rand = rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))
	core, err := gossip.New(cfg)
	if err != nil {
		return nil, err
	}
	d := &driver{core: core, links: make(map[gossip.NodeID]*link), began: time.Now()}
	d.tick()
	for k := range cfg.Peers.Len() {
		d.links[cfg.Peers.At(k)] = &link{sentAt: d.now}
	}
	return d, d.step(gossip.Event{Kind: gossip.Start})
}

// tick reads the clock, and fires the timers that are due. The events until the next tick have the same time.
func (d *driver) tick() {
	d.now = time.Duration(d.began.UnixNano()) + time.Since(d.began)
	for timer, due := d.timers.Due(d.now); due; timer, due = d.timers.Due(d.now) {
		_ = d.step(gossip.Event{Kind: gossip.TimerFired, Timer: timer})
	}
}

// step gives an event to the core, and carries out its actions. Only those of clients can be refused.
// The other kinds of actions inform a driver, which may ignore them.
func (d *driver) step(ev gossip.Event) error {
	actions, err := d.core.Step(d.now, ev, nil)
	for _, a := range actions {
		switch a.Kind {
		case gossip.Send:
			l := d.links[a.Peer]
			l.packets = append(l.packets, string(wire.AppendPacket(nil, a.Packet)))
		case gossip.SetTimer:
			d.timers.Set(a.At, a.Timer)
		}
	}
	return err
}

// receive handles a batch. The core takes links for reliable, so it must hear of a gap in the numbers: then
// both nodes fetch what they lack. Batches that overtake each other make many gaps, and one report a second
// is enough.
func (d *driver) receive(from gossip.NodeID, b batch) error {
	l := d.links[from]
	if l == nil {
		return errors.New("the sender is not a peer")
	}
	l.hasGap, l.received = l.hasGap || b.Number != l.received+1, b.Number
	if l.hasGap && d.now >= l.reportedAt+time.Second {
		l.hasGap, l.reportedAt = false, d.now
		_ = d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: from})
	}
	for _, line := range b.Packets {
		packet, err := wire.Decode([]byte(line), from, d.core)
		if err != nil {
			return err
		}
		_ = d.step(gossip.Event{Kind: gossip.Receive, Peer: from, Packet: packet})
	}
	return nil
}

// flush sends the packets for each peer as one batch, and the heartbeats that are due. It returns how long
// the driver may sleep.
func (d *driver) flush(send func(to gossip.NodeID, b batch)) time.Duration {
	wakeAt := d.now + heartbeatInterval
	for peer, l := range d.links {
		if len(l.packets) > 0 || d.now >= l.sentAt+heartbeatInterval {
			l.sent++
			send(peer, batch{l.sent, l.packets})
			l.packets, l.sentAt = nil, d.now
		}
		wakeAt = min(wakeAt, l.sentAt+heartbeatInterval)
	}
	if at, waits := d.timers.Next(); waits {
		wakeAt = min(wakeAt, at)
	}
	return wakeAt - d.now
}
