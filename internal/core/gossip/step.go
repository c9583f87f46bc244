package gossip

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"gossip/protocol"
)

var (
	errNoPeer   = errors.New("link event has no peer")
	errNoPacket = errors.New("receive event has no packet")
)

// Step handles one event, at the given time since the Unix epoch, and appends to actions what the
// driver has to do. Packets must have passed Check. Step returns an error for
//
//   - a text or a relay limit that no message can have;
//   - a write that is invalid for the shared state;
//   - a text or a write for which there is no room (ErrFull);
//   - an event that lacks a field which its kind needs.
func (n *Node) Step(now time.Duration, ev Event, actions []Action) ([]Action, error) {
	arena := n.arena
	arena.now = now
	arena.actions = actions
	first := len(actions) // the index of the first action of this Step

	isHandled := false
	if n.hasMembership {
		isHandled = n.handleAsMember(&ev)
	}

	var err error
	switch {
	case isHandled:
		// The membership has dealt with the event.
	case ev.Kind == Receive && ev.Packet != nil:
		n.receive(ev.Peer, ev.Packet)
	case ev.Kind == TimerFired:
		n.timerFired(ev.Timer)
	default:
		err = n.handleRareEvent(&ev)
	}

	// Post-process the packets that the event has caused.
	if arena.hasUrgent {
		n.prioritize(first)
	}
	if n.lingers && err == nil {
		n.extras.linger.afterEvent(n, &ev, first)
	}
	if n.Conduct().Forwarding() != Honest {
		n.misbehave(first)
	}

	if n.hasMembership && err == nil {
		if m, ok := n.peers.(TrafficObserver); ok {
			m.AfterEvent(MemberEnv{n.inner()}, ev, arena.actions[first:])
		}
	}
	return arena.actions, err
}

// now returns the time of the current event.
func (n *Node) now() time.Duration { return n.arena.now }

// addAction adds an action for the driver, and returns it so that the caller can fill it in.
func (n *Node) addAction(kind ActionKind, peer NodeID) *Action {
	arena := n.arena
	arena.actions = append(arena.actions, Action{})
	a := &arena.actions[len(arena.actions)-1]
	a.Kind = kind
	a.Peer = peer
	return a
}

func (n *Node) send(peer NodeID, p Packet) { n.addAction(Send, peer).Packet.Set(&p) }

// handleRareEvent handles the events that are rare compared with packets and timers.
func (n *Node) handleRareEvent(ev *Event) error {
	switch ev.Kind {
	case Start:
		n.behavior.Start(n.env())
		n.forgetOld()
		if s := n.sharedState(); s != nil { // at Start, any shared state has come from RestoreState
			s.offerNews(n, noNode)
		}
	case Publish:
		return n.publish(ev)
	case Receive: // Step has already handled a Receive event that has a packet
		return errNoPacket
	case Preview:
		if ev.Packet == nil {
			return errNoPacket
		}
		n.preview(ev.Peer, ev.Packet)
	case LinkUp, LinkDown, LinkDrained:
		return n.linkChanged(ev)
	case Leave:
		n.deliverSpares(allOrigins)
		n.ensureSessions().leave(n)
		if n.HasState() {
			n.sharedState().leave(n)
		}
	case CatchUp:
		n.ensureSessions().pullFrom(n, ev.Peer)
	case ExchangeWith:
		if p, ok := n.behavior.(Exchanger); ok {
			p.ExchangeWith(n.env(), ev.Peer)
		}
	case Write:
		return n.ensureSharedState().write(n, ev.Write)
	case FetchState:
		n.ensureSharedState().fetch(n, ev.Peer)
	case AddInput:
		return n.addInput(ev.Amount)
	case Subscribe, Unsubscribe:
		return n.setSubscriptions(strings.Split(ev.Topic, " "), ev.Kind == Subscribe)
	case SetConduct:
		return n.setConduct(ev.Conduct, ev.Amount)
	default:
		return fmt.Errorf("unknown event kind %d", ev.Kind)
	}
	return nil
}

// timerFired passes a timer to its owner. timerLinger needs no case, because lingering.afterEvent checks after every
// event whether its batch is due.
func (n *Node) timerFired(timer Timer) {
	switch {
	case isProtocolTimer(timer):
		n.behavior.TimerFired(n.env(), timer)
	case timer == timerSession:
		n.ensureSessions().timerFired(n)
	case timer == timerForget:
		n.forgetOld()
	case timer == timerStateCycle || timer == timerStatePull:
		n.ensureSharedState().timerFired(n, timer)
	}
}

func (n *Node) linkChanged(ev *Event) error {
	if ev.Peer == 0 {
		return errNoPeer
	}

	switch ev.Kind {
	case LinkUp:
		n.linkUp(ev.Peer, ev.AreEmpty)
	case LinkDown:
		n.linkDown(ev.Peer, protocol.WentDown)
	default:
		n.linkDrained(ev.Peer)
	}
	return nil
}

// linkUp tells all parts of the node that the link to a peer is up. For areEmpty, see Event.AreEmpty.
func (n *Node) linkUp(peer NodeID, areEmpty bool) {
	if s := n.sharedState(); s != nil {
		s.linkChanged(n, LinkUp, peer)
	}

	n.behavior.LinkChanged(n.env(), peer, protocol.WentUp)
	if n.isReliable() && !areEmpty {
		n.ensureSessions().pullFrom(n, peer)
	}
	if n.leaveRequested() {
		n.extras.sessions.handOn(n, peer)
	}
}

func (n *Node) linkDown(peer NodeID, change protocol.LinkChange) {
	if s := n.sharedState(); s != nil {
		s.linkChanged(n, LinkDown, peer)
	}
	if n.extras != nil {
		n.extras.sessions.linkDown(n, peer)
	}

	n.behavior.LinkChanged(n.env(), peer, change)
	n.deliverSpares(peer)
}

// linkDrained recovers from the loss of packets on a link that is still up. With a Reliable protocol, both ends fetch
// what they lack: this node sends a Poke that makes the peer fetch, and restarts its own sessions.
func (n *Node) linkDrained(peer NodeID) {
	if s := n.sharedState(); s != nil {
		s.linkChanged(n, LinkDrained, peer)
	}

	if n.isReliable() {
		n.send(peer, Packet{Kind: Poke, Number: Dropped})
		n.ensureSessions().restart(n, peer)
	}
}

// publishedSize returns the Message.size of what a Publish event would store.
func (n *Node) publishedSize(ev *Event) int64 {
	size := len(ev.Text) + len(ev.Topic)
	if n.arena.cfg.Signer != nil {
		size += SignatureSize
	}
	return int64(size)
}

// publish stores and delivers the message of a Publish event, and gives it to the protocol.
func (n *Node) publish(ev *Event) error {
	if err := CheckPublished(ev.Text, ev.Relays); err != nil {
		return err
	}
	if err := CheckOptionalTopic(ev.Topic); err != nil {
		return err
	}
	n.Paths().dropUncharged() // path elements of an earlier packet must not count toward this message
	if !n.store.tryRoom(n.publishedSize(ev)) {
		return ErrFull
	}

	key := n.newKey()
	m := &Message{Key: key, Text: ev.Text, Topic: ev.Topic, IsUrgent: ev.IsUrgent}
	if signer := n.arena.cfg.Signer; signer != nil {
		m.Signature = signer.Sign(m)
	}

	path := n.arena.paths.Append(nil, n.id)
	arrivedAt := max(n.now(), time.Duration(key.Time)) // the time of the key may be slightly ahead of the clock
	i := n.store.add(m, ev.Relays)
	n.store.addArrivalHere(n, i, path, arrivedAt)

	n.deliver(noNode, Packet{Kind: Relay, Message: m, Path: path, Relays: ev.Relays})
	n.behavior.Delivered(n.env(), noNode, i)
	return nil
}

// newKey returns a key that no stored message has. It skips the times that are taken: if the clock was set back before
// a restart, stored messages may have times that the clock has yet to reach.
func (n *Node) newKey() Key {
	clock := &n.ensureExtras().clock
	for {
		key := Key{Origin: n.id, Time: clock.next(int64(n.now()), n.id, n.arena.modulus)}
		if _, taken := n.store.Find(key); !taken {
			return key
		}
	}
}

func (n *Node) deliver(from NodeID, p Packet) { n.addAction(Deliver, from).Packet.Set(&p) }

// packetFor returns a packet with the message at position i, and with the path of its first arrival.
func (n *Node) packetFor(kind *PacketKind, i int) Packet {
	r := n.store.record(i)
	return Packet{Kind: kind, Message: r.Message, Path: r.Arrivals[0].Path, Relays: r.Relays}
}

func (n *Node) sendToPeers(p Packet, except NodeID) {
	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != except {
			n.addAction(Send, peer).Packet.Set(&p)
		}
	}
}
