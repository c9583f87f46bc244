package gossip

import (
	"slices"
	"time"

	"gossip/internal/core/param"
)

// lingering lets the packets of any protocol wait for each other, so that they leave in one Step. A driver
// that puts them into one write, or one datagram, needs far fewer of these.
//
//   - A node that was silent for the time of the parameter linger sends at once.
//   - Otherwise a packet waits for that time, and all that come meanwhile leave with it.
//   - A relay does not leave at all if its receiver sends the same message meanwhile. This is why the first
//     packet waits the whole time, and not only the rest of it as in Nagle's algorithm (RFC 896).
//   - A message from a client leaves at once, unless another one did within that time: no peer can have it.
//
// The packets of a membership never wait: it would take their delay for a failure. Nor do those
// with the priority Urgent or Immediate.
type lingering struct {
	linger time.Duration

	waiting     []waitingPacket
	messages    int                    // waiting packets that carry a message
	textBytes   int                    // of these messages
	peerHas     map[peerMessage]string // texts that peers have sent since the first packet began to wait
	timer       Alarm
	sentAt      time.Duration // when the node last sent
	publishedAt time.Duration // when a message from a client last left at once
}

type waitingPacket struct {
	peer   NodeID
	packet Packet
}

type peerMessage struct {
	peer NodeID
	key  Key
}

// A node sends early when so much waits, times the number of its peers. Larger batches save next to nothing,
// and would fill outboxes.
const (
	maxBatchPackets = 256
	maxBatchBytes   = 64 << 10
)

// lingerParam ends at sessionTimeout: a reply that waited longer would count as overdue.
func lingerParam() param.Param {
	return param.Param{
		Name: "linger", Type: param.Duration, Min: int64(time.Millisecond), Max: int64(sessionTimeout),
		Default: "0", ZeroIsOff: true,
		Doc: "time for which a busy node holds packets to send them in one batch; 0 " +
			"sends each immediately",
		Source: "the papers do not batch packets; the idea is Nagle's algorithm, RFC 896",
	}
}

// afterEvent takes the packets that have to wait out of the actions from position first on.
func (l *lingering) afterEvent(n *Node, ev *Event, first int) {
	l.noteArrival(n, ev)
	arena := n.arena
	kept := arena.actions[:first]
	wasEmpty := len(l.waiting) == 0
	for _, a := range arena.actions[first:] {
		if a.Kind == Send && !a.Packet.Kind.OfMembership() && a.Packet.Priority() < Urgent {
			l.add(a.Peer, a.Packet)
		} else {
			kept = append(kept, a)
		}
	}
	clear(arena.actions[len(kept):])
	arena.actions = kept

	isOver := l.timer.Due(n.inner())
	wasSilent := wasEmpty && n.now() >= l.sentAt+l.linger
	joinsLast := wasEmpty && n.now() == l.sentAt // what came in one batch goes on in one
	switch {
	case len(l.waiting) == 0:
	case ev.Kind == Publish && n.now() >= l.publishedAt+l.linger:
		l.publishedAt = n.now()
		l.flush(n)
	case isOver, wasSilent, joinsLast, l.isFull(n), isHandingOn(n, ev):
		l.flush(n)
	case wasEmpty:
		l.timer.Set(n.inner(), timerLinger, n.now()+l.linger)
	}
}

// noteArrival remembers that a peer has a message, unless the protocol promises a number of copies.
func (l *lingering) noteArrival(n *Node, ev *Event) {
	promisesCopies := n.Protocol().info.RelaysDuplicates
	if ev.Kind != Receive || !ev.Packet.Kind.Payload() || l.messages == 0 || promisesCopies {
		return
	}
	if l.peerHas == nil {
		l.peerHas = make(map[peerMessage]string)
	}
	l.peerHas[peerMessage{ev.Peer, ev.Packet.Message.Key}] = ev.Packet.Message.Text
}

func (l *lingering) add(peer NodeID, p Packet) {
	l.waiting = append(l.waiting, waitingPacket{peer, p})
	if p.Kind.Payload() {
		l.messages++
		l.textBytes += len(p.Message.Text)
	}
}

func (l *lingering) isFull(n *Node) bool {
	peers := n.peers.Len()
	return len(l.waiting) >= peers*maxBatchPackets || l.textBytes >= peers*maxBatchBytes
}

// isHandingOn reports whether this node or a peer hands on its messages before it ends. Drivers give that
// little time. A peer shows it by a reconciliation that only pushes, so a protocol's own reconciliations of
// that kind never wait either.
func isHandingOn(n *Node, ev *Event) bool {
	if ev.Kind == Receive && ev.Packet.Kind == Sync && !ev.Packet.Control.Sync.Pull {
		return true
	}
	return n.leaveRequested()
}

// flush sends the waiting packets in their order.
func (l *lingering) flush(n *Node) {
	for _, w := range l.waiting {
		m := w.packet.Message
		isNeedless := w.packet.Kind == Relay && l.peerHas[peerMessage{w.peer, m.Key}] == m.Text // never ""
		if !isNeedless {
			n.send(w.peer, w.packet)
		}
	}
	clear(l.peerHas)
	l.waiting = slices.Delete(l.waiting, 0, len(l.waiting))
	l.messages, l.textBytes, l.timer, l.sentAt = 0, 0, Alarm{}, n.now()
}

// holdsMessages reports whether a packet with a message waits to be sent.
func (n *Node) holdsMessages() bool { return n.lingers && n.extras.linger.messages > 0 }
