package gossiptest

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// pendingTimer is a timer that a node has set.
type pendingTimer struct {
	at    time.Duration
	node  *gossip.Node // not an ID, so that a restarted node does not get the timers of its predecessor
	timer gossip.Timer
}

// maxTimersAtOnce is how many timers may fire in a row. If more are due, the test fails, because the protocol seems to
// set timers endlessly.
const maxTimersAtOnce = 100_000

// Step gives a node an event, and carries out its actions. The node must accept the event.
func (n *Network) Step(id gossip.NodeID, ev gossip.Event) {
	n.Now++
	node := n.Node(id)
	actions, err := node.Step(n.Now, ev, nil)
	if err != nil {
		n.t.Fatalf("node %d refuses an event: %v", id, err)
	}

	var unreachable []gossip.NodeID // the peers to which the membership could not open a link
	for i := range actions {
		switch a := &actions[i]; a.Kind {
		case gossip.SetTimer:
			n.setTimer(pendingTimer{at: a.At, node: node, timer: a.Timer})
		case gossip.Deliver:
			n.deliver(id, &a.Packet)
		case gossip.Send:
			n.requireListed(a.Packet.Kind)
			n.requireShortPath(&a.Packet)
			if n.transcript != nil {
				n.Logf("  %d sends to %d: %s", id, a.Peer, describePacket(a.Packet))
			}
			isOpen := n.send(n.link(id, a.Peer), a.Packet)
			if !isOpen && n.protocol.HasMembership() && !a.Packet.Datagram() {
				unreachable = append(unreachable, a.Peer)
			}
		}
	}

	for _, peer := range slices.Compact(unreachable) {
		n.failDial(id, peer)
	}
}

// failDial tells a node at once that it cannot open a link. The node may react with another packet that fails.
func (n *Network) failDial(id, peer gossip.NodeID) {
	const maxFailedDials = 1000
	if peer == 0 { // a damaged packet has named no node, and a LinkDown needs one
		return
	}
	if n.failedDials == maxFailedDials {
		n.t.Fatalf("node %d keeps dialing nodes that it cannot reach, such as node %d: in LinkChanged, do not send to "+
			"such a node again, but wait for a timer", id, peer)
	}

	n.failedDials++
	n.Step(id, gossip.Event{Kind: gossip.LinkDown, Peer: peer})
	n.failedDials--
}

// Receive gives a node a packet at once, as if another node had sent it.
func (n *Network) Receive(id, from gossip.NodeID, p gossip.Packet) {
	n.Step(id, gossip.Event{Kind: gossip.Receive, Peer: from, Packet: &p})
}

func (n *Network) requireListed(kind *gossip.PacketKind) {
	if !slices.Contains(n.protocol.Kinds(), kind) {
		n.t.Fatalf("a node sends a packet of kind %v, which its row does not list: add the kind to Packets, "+
			"or real nodes will refuse it", kind)
	}
}

func (n *Network) deliver(id gossip.NodeID, p *gossip.Packet) {
	if n.transcript != nil {
		n.Logf("  %d delivers %s", id, describeMessage(*p))
	}
	if n.HasDelivered(id, p.Message.Key) {
		n.t.Fatalf("node %d delivers %v twice", id, p.Message.Key)
	}
	n.nodes[id].delivered[p.Message.Key] = true
}

func (n *Network) setTimer(timer pendingTimer) {
	i, _ := slices.BinarySearchFunc(n.timers, timer.at,
		func(t pendingTimer, at time.Duration) int { return cmp.Compare(t.at, at) })
	n.timers = slices.Insert(n.timers, i, timer)
}

func (n *Network) hasTimerBy(at time.Duration) bool { return len(n.timers) > 0 && n.timers[0].at <= at }

// fireDueTimers fires the timers that are due, including those that become due meanwhile.
func (n *Network) fireDueTimers() {
	for fired := 0; n.hasTimerBy(n.Now); fired++ {
		first := n.timers[0]
		n.timers = n.timers[1:]
		id := first.node.ID()
		if fired == maxTimersAtOnce {
			n.t.Fatalf("node %d keeps setting timer %d to a time that has passed: Alarm.Set takes a time "+
				"since the Unix epoch, such as e.Now()+interval", id, first.timer)
		}
		if !n.isDown(id) && n.Node(id) == first.node {
			n.Logf("timer of %d", id)
			n.Step(id, gossip.Event{Kind: gossip.TimerFired, Timer: first.timer})
		}
	}
}

// Settle delivers packets until none is in flight. No timer fires. It fails the test if that takes more than
// maxPackets packets.
func (n *Network) Settle(maxPackets int) {
	n.t.Helper()
	for arrived := 0; len(n.busy) > 0; arrived++ {
		if arrived == maxPackets {
			n.t.Fatalf("packets are still in flight after %d have arrived", arrived)
		}
		n.arriveAtRandom()
	}
}

// Elapse lets time pass. Timers fire, and each link delivers about linkWidth packets per millisecond.
func (n *Network) Elapse(span time.Duration) {
	end := n.Now + span
	for {
		n.fireDueTimers()
		switch {
		case len(n.busy) > 0:
			// The mean gap between two arrivals is 1 ms divided by the total width of the busy links. The gap is drawn
			// uniformly from 0 to twice that mean.
			maxGap := int(2*time.Millisecond) / (len(n.busy) * n.linkWidth)
			n.Now += time.Duration(n.random.IntN(1 + maxGap))
			n.arriveAtRandom()
		case n.hasTimerBy(end):
			n.Now = n.timers[0].at
		default:
			n.Now = max(n.Now, end)
		}
		if n.Now >= end {
			return
		}
	}
}

// maxWait returns the longest virtual time that ElapseUntil waits. It is far more than any protocol of the catalog
// needs, even if only the protocol's slowest cycle repairs a loss.
func (n *Network) maxWait() time.Duration {
	wait := max(3*time.Minute, 40*n.protocol.MaxInterval())
	if n.protocol.Membership().IsAdded { // it may be much slower than those of the catalog
		warmup := time.Duration(n.protocol.SettlePeriods()) * n.protocol.Period()
		wait = max(wait, 4*warmup)
	}
	return wait
}

// ElapseUntil lets time pass until a condition holds, for maxWait at most. It reports whether the
// condition holds.
func (n *Network) ElapseUntil(condition func() bool) bool {
	end := n.Now + n.maxWait()
	for !condition() {
		if n.Now >= end {
			return false
		}
		n.Elapse(250 * time.Millisecond)
	}
	return true
}

// Stall lets time pass while no packet arrives. Timers fire.
func (n *Network) Stall(span time.Duration) {
	end := n.Now + span
	for n.hasTimerBy(end) {
		n.Now = max(n.Now, n.timers[0].at)
		n.fireDueTimers()
	}
	n.Now = max(n.Now, end)
}
