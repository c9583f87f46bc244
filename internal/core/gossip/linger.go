package gossip

import (
	"slices"
	"time"

	"gossip/internal/core/param"
)

// lingering batches the packets of any protocol: it holds them back, and then sends them all in one Step. A driver
// can put a batch into one write or one datagram, and so needs far fewer writes or datagrams.
//
//   - A node that has sent nothing for the linger time sends at once.
//   - Otherwise a packet waits for the linger time, and all packets that follow meanwhile leave with it.
//   - A waiting relay is dropped if its receiver sends the same message to this node. To give peers time for that,
//     the linger time counts from when the first packet begins to wait, and not from the last send. This differs
//     from Nagle's algorithm (RFC 896).
//   - A message from a client leaves at once, since no peer can have it yet. But if such a message has already left
//     at once within the linger time, the next one waits.
//
// The packets of a membership never wait, because the membership would mistake the delay for a failure. Packets with
// the priority Urgent or Immediate do not wait either.
type lingering struct {
	linger time.Duration // the linger time: the value of the parameter linger

	waiting   []waitingPacket
	messages  int                    // the number of waiting packets that carry a message
	textBytes int                    // the total size of the texts in the waiting packets
	peerHas   map[peerMessage]string // the texts that peers have sent since the first packet began to wait

	timer       Alarm         // fires when the first waiting packet has waited for the linger time
	sentAt      time.Duration // when the last batch was sent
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

// These limits are per peer: a node with 4 peers sends its batch early once 4 × maxBatchPackets packets wait. Larger
// batches save next to nothing, and would fill outboxes.
const (
	maxBatchPackets = 256
	maxBatchBytes   = 64 << 10
)

// lingerParam declares the parameter linger. Its maximum is sessionTimeout, because a reply that waited longer would
// count as overdue.
func lingerParam() param.Param {
	return param.Param{
		Name:      "linger",
		Type:      param.Duration,
		Min:       int64(time.Millisecond),
		Max:       int64(sessionTimeout),
		Default:   "0",
		ZeroIsOff: true,
		Doc: "time for which a busy node holds packets to send them in one batch; 0 " +
			"sends each immediately",
		Source: "the papers do not batch packets; the idea is Nagle's algorithm, RFC 896",
	}
}

// afterEvent moves the packets that have to wait from the actions of this Step, which begin at index first, into the
// batch. Then it sends the batch if it is due.
func (l *lingering) afterEvent(n *Node, ev *Event, first int) {
	l.noteArrival(n, ev)

	arena := n.arena
	kept := arena.actions[:first]
	wasEmpty := len(l.waiting) == 0
	for _, a := range arena.actions[first:] {
		mustWait := a.Kind == Send && !a.Packet.Kind.OfMembership() && a.Packet.Priority() < Urgent
		if mustWait {
			l.add(a.Peer, a.Packet)
		} else {
			kept = append(kept, a)
		}
	}
	clear(arena.actions[len(kept):])
	arena.actions = kept

	hasWaitedEnough := l.timer.Due(n.inner())
	wasSilent := wasEmpty && n.now() >= l.sentAt+l.linger
	// Packets that arrived in one batch have the same time. If the first was forwarded at once, so are the others.
	joinsLastBatch := wasEmpty && n.now() == l.sentAt

	switch {
	case len(l.waiting) == 0:
		// There is nothing to send.
	case ev.Kind == Publish && n.now() >= l.publishedAt+l.linger:
		l.publishedAt = n.now()
		l.flush(n)
	case hasWaitedEnough, wasSilent, joinsLastBatch, l.isFull(n), isHandingOn(n, ev):
		l.flush(n)
	case wasEmpty:
		l.timer.Set(n.inner(), timerLinger, n.now()+l.linger)
	}
}

// noteArrival remembers that a peer has a message, so that flush can drop the relays of that message to this peer.
func (l *lingering) noteArrival(n *Node, ev *Event) {
	if ev.Kind != Receive || ev.Packet.Kind.Content != MessageContent || l.messages == 0 {
		return
	}
	if n.Protocol().info.RelaysDuplicates { // such a protocol promises a number of copies, so none may be dropped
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
		l.textBytes += p.TextBytes()
	}
}

func (l *lingering) isFull(n *Node) bool {
	peers := n.peers.Len()
	return len(l.waiting) >= peers*maxBatchPackets || l.textBytes >= peers*maxBatchBytes
}

// isHandingOn reports whether this node or a peer is handing on its messages before it stops. Drivers allow little
// time for that, so no packet may wait.
//
// A leaving peer is recognized by a reconciliation that only pushes. As a side effect, the replies to a protocol's own
// push-only reconciliations never wait either.
func isHandingOn(n *Node, ev *Event) bool {
	peerOnlyPushes := ev.Kind == Receive && ev.Packet.Kind == Sync && !ev.Packet.Control.Sync.Pull
	return peerOnlyPushes || n.leaveRequested()
}

// flush sends the waiting packets in their order.
func (l *lingering) flush(n *Node) {
	for _, w := range l.waiting {
		// Skip a relay whose receiver has the same text. A missing entry of peerHas does not match, since no text is
		// empty.
		m := w.packet.Message
		isNeedless := w.packet.Kind == Relay && l.peerHas[peerMessage{w.peer, m.Key}] == m.Text
		if !isNeedless {
			n.send(w.peer, w.packet)
		}
	}

	clear(l.peerHas)
	l.waiting = slices.Delete(l.waiting, 0, len(l.waiting))
	l.messages, l.textBytes = 0, 0
	l.timer = Alarm{}
	l.sentAt = n.now()
}

// holdsMessages reports whether a packet with a message waits to be sent.
func (n *Node) holdsMessages() bool { return n.lingers && n.extras.linger.messages > 0 }
