package gossip

import (
	"math/rand/v2"
	"time"
)

// Env is a Node as its protocol sees it: the same memory with other methods. It is valid only during the call
// that received it. What a protocol sends becomes actions of the current Step.
type Env Node

func (n *Node) env() *Env  { return (*Env)(n) }
func (e *Env) node() *Node { return (*Node)(e) }

// ID returns the ID of the node.
func (e *Env) ID() NodeID { return e.id }

// Now returns the time of the current event, since the Unix epoch.
func (e *Env) Now() time.Duration { return e.arena.now }

// Rand returns the only source of randomness that a protocol may use.
func (e *Env) Rand() *rand.Rand { return e.arena.cfg.Rand }

// Peers returns the current peers, including those whose links are down. The list may change between events.
func (e *Env) Peers() Peers { return e.peers }

// Store returns the messages of the node.
func (e *Env) Store() *Store { return &e.store }

// Record returns the message at position i with its arrivals. The caller must not change or keep the result.
func (e *Env) Record(i int) *Record { return e.store.record(i) }

// Declines reports whether it is useless to request a message, because it is too old, the store is full, or a
// copy has shown that the node does not subscribe to its topic.
func (e *Env) Declines(key Key) bool { return e.store.declines(key) || e.node().hasDeclined(key) }

// Accept records the arrival of a Relay. If the message is new, it stores and delivers it. It returns the
// position of the message, and whether it is new.
func (e *Env) Accept(from NodeID, p *Packet) (i int, isNew bool) {
	i, known := e.store.Find(p.Message.Key)
	if !known {
		i = e.store.add(p.Message, p.Relays)
	}
	path := e.store.addArrival(e.node(), i, p.Path, false)
	if !known {
		delivery := &e.node().addAction(Deliver, from).Packet
		delivery.Kind, delivery.Message, delivery.Path, delivery.Relays = p.Kind, p.Message, path, p.Relays
	}
	return i, !known
}

// AcceptCopy is Accept for a protocol that forwards duplicates, and bounds their number itself. It keeps the
// path of every copy, and returns the Relay that forwards this one.
func (e *Env) AcceptCopy(from NodeID, p *Packet) Packet {
	i, known := e.store.Find(p.Message.Key)
	if !known {
		i = e.store.add(p.Message, p.Relays)
	}
	path := e.store.addArrival(e.node(), i, p.Path, true)
	if path == nil { // the store has no room for the path, but the peers need it
		path = e.arena.paths.Append(p.Path, e.id)
	}
	r := e.store.record(i)
	relay := Packet{Kind: Relay, Message: r.Message, Path: path, Relays: r.Relays}
	if !known {
		e.node().deliver(from, relay)
	}
	return relay
}

// Discard counts a duplicate of the message at position i, and keeps nothing else of it. A protocol passes each
// Relay to Accept, AcceptCopy or Discard, so that the redundancy of real nodes can be measured.
func (e *Env) Discard(i int) { e.store.countArrival(i) }

// Relay returns the packet that forwards the message at position i, with the path of its first arrival.
func (e *Env) Relay(i int) Packet { return e.node().packetFor(Relay, i) }

// Send sends a packet to a peer. If their link is down, the packet is dropped.
func (e *Env) Send(to NodeID, p Packet) { e.node().addAction(Send, to).Packet.Set(&p) }

// SendToPeers sends a packet to all peers except one. With 0 it skips none.
func (e *Env) SendToPeers(p Packet, except NodeID) {
	for k := range e.peers.Len() {
		if peer := e.peers.At(k); peer != except {
			e.node().addAction(Send, peer).Packet.Set(&p)
		}
	}
}

// SendNotices sends a packet of a kind with NoticesContent. The notices must not change afterwards.
func (e *Env) SendNotices(to NodeID, kind *PacketKind, notices []Notice) {
	e.Send(to, Packet{Kind: kind, Control: &Control{Notices: notices}})
}

// SendBody sends a packet of a kind with BodyContent.
func (e *Env) SendBody(to NodeID, kind *PacketKind, body Body) {
	e.Send(to, Packet{Kind: kind, Control: &Control{Body: body}})
}

// SendSumWeight sends a packet of a kind with SumWeightContent or ValueContent.
func (e *Env) SendSumWeight(to NodeID, kind *PacketKind, number uint16, s SumWeight) {
	p := &e.node().addAction(Send, to).Packet
	p.Kind, p.Number = kind, number
	p.SumWeight.Sum, p.SumWeight.Weight = s.Sum, s.Weight
}

// PullFrom fetches all messages that the node lacks from a peer, and retries until that succeeds. They arrive
// through Behavior.Repaired.
func (e *Env) PullFrom(peer NodeID) { e.node().ensureSessions().pullFrom(e.node(), peer) }

// Exchange says in which directions a reconciliation moves messages.
type Exchange struct {
	Push bool // the node sends what the peer lacks
	Pull bool // the node gets what it lacks
	// TracksPeer makes the node remember if the peer lacked nothing, see Env.PeersComplete.
	TracksPeer bool
}

// Reconcile starts one reconciliation with a peer, unless the last one still waits for a reply. It is not
// retried.
func (e *Env) Reconcile(peer NodeID, x Exchange) {
	s := session{peer: peer, push: x.Push, pull: x.Pull}
	if x.TracksPeer {
		s.offered = e.store.end
	}
	e.node().ensureSessions().startRound(e.node(), s)
}

// PeersComplete reports whether every peer is known to have all messages of the node.
func (e *Env) PeersComplete() bool { return e.node().ensureSessions().peerProgress.complete(e.node()) }

// AssumeComplete makes PeersComplete skip a peer, or with false forget what it knows about that peer.
func (e *Env) AssumeComplete(peer NodeID, isComplete bool) {
	messages := 0
	if isComplete {
		messages = allMessages
	}
	e.node().ensureSessions().peerProgress.set(peer, messages)
}
