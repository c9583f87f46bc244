package wire_test

import (
	"fmt"
	"math/rand/v2"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
)

// datagram carries one packet. Without a line it only tells how many datagrams were sent before.
type datagram struct {
	from, to gossip.NodeID
	number   int
	line     []byte
}

// driver drives one node over a network that loses datagrams.
type driver struct {
	*gossip.Node
	peers     gossip.PeerList
	timers    gossip.Timers
	sent, got map[gossip.NodeID]int // datagrams, by peer
	out       []datagram
}

func newDriver(id gossip.NodeID, peers ...gossip.NodeID) *driver {
	d := &driver{peers: peers, sent: make(map[gossip.NodeID]int), got: make(map[gossip.NodeID]int)}
	protocol, _ := catalog.NewProtocol("flood", nil)
	random := rand.New(rand.NewPCG(1, uint64(id)))
	d.Node, _ = gossip.New(gossip.Config{ID: id, Peers: &d.peers, Protocol: protocol, Rand: random})
	return d
}

// handle gives an event to the node and carries out its actions.
func (d *driver) handle(now time.Duration, ev gossip.Event) error {
	actions, err := d.Step(now, ev, nil)
	for _, a := range actions {
		switch a.Kind {
		case gossip.Send:
			d.sent[a.Peer]++
			d.out = append(d.out, datagram{d.ID(), a.Peer, d.sent[a.Peer], wire.AppendPacket(nil, a.Packet)})
		case gossip.SetTimer:
			d.timers.Set(a.At, a.Timer)
		case gossip.Deliver:
			fmt.Printf("node %d has %q\n", d.ID(), a.Packet.Message.Text)
		}
	}
	return err
}

// receive handles a datagram. If datagrams are missing, the node reconciles with the sender.
func (d *driver) receive(now time.Duration, g datagram) error {
	missing := g.number - d.got[g.from]
	if g.line != nil {
		missing-- // this one is here
	}
	d.got[g.from] = g.number
	if missing > 0 {
		_ = d.handle(now, gossip.Event{Kind: gossip.LinkDrained, Peer: g.from})
	}
	if g.line == nil {
		return nil
	}
	packet, err := wire.Decode(g.line, g.from, d.Node)
	if err != nil {
		return err
	}
	return d.handle(now, gossip.Event{Kind: gossip.Receive, Peer: g.from, Packet: packet})
}

// Example drives three nodes in a row. A third of their datagrams gets lost.
func Example() {
	nodes := []*driver{newDriver(1, 2), newDriver(2, 1, 3), newDriver(3, 2)}
	for _, d := range nodes {
		_ = d.handle(time.Second, gossip.Event{Kind: gossip.Start})
	}
	fmt.Println(nodes[0].handle(time.Second, gossip.Event{Kind: gossip.Publish, Text: "", Relays: 1}))
	_ = nodes[0].handle(time.Second, gossip.Event{Kind: gossip.Publish, Text: "hello", Relays: 1})
	luck := rand.New(rand.NewPCG(3, 3))
	for now := time.Second; now < 10*time.Second; now += 10 * time.Millisecond {
		for _, d := range nodes {
			for timer, due := d.timers.Due(now); due; timer, due = d.timers.Due(now) {
				_ = d.handle(now, gossip.Event{Kind: gossip.TimerFired, Timer: timer})
			}
			if now%time.Second == 0 {
				for _, peer := range d.peers {
					d.out = append(d.out, datagram{from: d.ID(), to: peer, number: d.sent[peer]})
				}
			}
			arriving := d.out
			d.out = nil
			for _, g := range arriving {
				if luck.IntN(3) > 0 {
					_ = nodes[g.to-1].receive(now, g)
				}
			}
		}
	}
	// Output:
	// the text is empty
	// node 1 has "hello"
	// node 2 has "hello"
	// node 3 has "hello"
}
