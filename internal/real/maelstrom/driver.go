package maelstrom

import (
	"errors"
	"math/rand/v2"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// heartbeatInterval is the longest time between two batches on a link. The heartbeats let the receiver notice that
// the last batch was lost. The value is our choice: Maelstrom gives nodes 10 s to recover from a partition.
const heartbeatInterval = time.Second

// driver drives one core over a network that delays, reorders and loses messages.
type driver struct {
	core   *gossip.Node
	links  map[gossip.NodeID]*link
	timers gossip.Timers

	began time.Time     // when the driver was created; tick adds the monotonic time since then
	now   time.Duration // the time of the last tick, since the Unix epoch; it never decreases
}

// link is what the driver knows of one peer.
type link struct {
	packets        []string      // the packets for the next batch
	sent, received int           // the numbers of the last batch sent and the last batch received
	sentAt         time.Duration // when the last batch was sent
	hasGap         bool          // a batch number was missing since reportedAt
	reportedAt     time.Duration // when the core was last told of a gap
}

// batch is one message between two nodes. It holds packets as lines of the wire protocol. A heartbeat is a batch
// without packets.
type batch struct {
	Number  int      `json:"number,omitempty"` // the sequence number in one direction of a link, starting at 1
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

// tick reads the clock, and fires the timers that are due. All events until the next tick get the same time.
func (d *driver) tick() {
	d.now = time.Duration(d.began.UnixNano()) + time.Since(d.began)
	for {
		timer, isDue := d.timers.Due(d.now)
		if !isDue {
			return
		}
		_ = d.step(gossip.Event{Kind: gossip.TimerFired, Timer: timer})
	}
}

// step gives an event to the core, and carries out the resulting actions. The core can refuse only an event that comes
// from a client. Actions other than Send and SetTimer are informational, and a driver may ignore them.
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

// receive handles a batch. The core assumes that links are reliable, so receive reports a gap in the batch numbers to
// the core, as a LinkDrained event. Both nodes then fetch what they lack. Reordered batches cause many gaps, so receive
// reports at most one per second.
func (d *driver) receive(from gossip.NodeID, b batch) error {
	l := d.links[from]
	if l == nil {
		return errors.New("the sender is not a peer")
	}

	if b.Number != l.received+1 {
		l.hasGap = true
	}
	l.received = b.Number
	if l.hasGap && d.now >= l.reportedAt+time.Second {
		l.hasGap = false
		l.reportedAt = d.now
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
			l.packets = nil
			l.sentAt = d.now
		}
		wakeAt = min(wakeAt, l.sentAt+heartbeatInterval)
	}

	if at, hasTimer := d.timers.Next(); hasTimer {
		wakeAt = min(wakeAt, at)
	}
	return wakeAt - d.now
}
