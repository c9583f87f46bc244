package gossip

import (
	"fmt"
	"math/rand/v2"
	"time"

	"gossip/protocol"
)

// Env implements protocol.Env; the methods are documented there. An *Env is a *Node converted to a type with other
// methods, so passing it allocates nothing. What a protocol sends becomes actions of the current Step.
type Env Node

func (n *Node) env() *Env  { return (*Env)(n) }
func (e *Env) node() *Node { return (*Node)(e) }

func (e *Env) ID() NodeID         { return e.id }
func (e *Env) Now() time.Duration { return e.arena.now }
func (e *Env) Rand() *rand.Rand   { return e.arena.cfg.Rand }
func (e *Env) Peers() Peers       { return e.peers }
func (e *Env) Topics() []string   { return e.node().Topics() }

func (e *Env) Stored() (first, end int)        { return e.store.Start(), e.store.end }
func (e *Env) Has(i int) bool                  { return i < e.store.end && e.store.Has(i) }
func (e *Env) Find(key Key) (int, bool)        { return e.store.Find(key) }
func (e *Env) Message(i int) protocol.Message  { return e.record(i).Message.public() }
func (e *Env) DeliveredAt(i int) time.Duration { return e.record(i).Arrivals[0].At }
func (e *Env) Sender(i int) NodeID             { return e.record(i).Arrivals[0].Path.Before() }
func (e *Env) Hops(i int) int                  { return e.record(i).Arrivals[0].Path.Len() - 1 }
func (e *Env) Declines(key Key) bool           { return e.store.declines(key) || e.node().hasDeclined(key) }

// record returns the record at position i, and panics if the node has no message there.
func (e *Env) record(i int) *Record {
	s := &e.store
	// Records below Start may have been freed. Record 0 is a field of the store itself, so it is always safe to read.
	if i < s.end && (i == 0 || i >= s.Start()) {
		if r := s.record(i); r.Message != nil {
			return r
		}
	}
	if i == notStored {
		panic("the position of a message is -1; Env.Deliver returns -1 until it has enough parts")
	}
	panic("the node has no message at this position; see Env.Has and Behavior.Forgot")
}

func (e *Env) Relay(to NodeID, i int) { e.record(i).setRelay(e.addPacket(to)) }

func (e *Env) Flood(except NodeID, i int) {
	r := e.record(i)
	for k := range e.peers.Len() {
		if peer := e.peers.At(k); peer != except {
			r.setRelay(e.addPacket(peer))
		}
	}
}

// setRelay fills in an empty packet as a Relay of the record's message, with the path of its first arrival.
func (r *Record) setRelay(p *Packet) {
	p.Kind = Relay
	p.Message = r.Message
	p.Path = r.Arrivals[0].Path
	p.Relays = r.Relays
}

func (e *Env) Send(to NodeID, p protocol.Packet) {
	var content *Control
	kind := e.kindOf(p.Kind)
	switch {
	case kind.CarriesPart():
		e.sendPart(to, kind, p)
		return
	case p.Part != nil:
		panic(wrongContent(p))
	case kind.Content == SignalContent && p.Body == nil && p.Notices == nil:
		// A signal has no content.
	case kind.Content == NoticesContent && p.Body == nil:
		content = e.node().contentOfList(p.Notices)
	case kind.Content == BodyContent && p.Notices == nil && kind.IsBody(p.Body):
		content = &Control{Body: p.Body}
	default:
		panic(wrongContent(p))
	}

	sent := e.addPacket(to)
	sent.Kind = kind
	sent.Control = content
}

func (e *Env) SendNotice(to NodeID, declared *protocol.Kind, notice Notice) {
	kind := e.kindOf(declared)
	content := e.node().contentOf(notice)
	if kind.Content != NoticesContent {
		panic(wrongContent(protocol.Packet{Kind: declared, Notices: content.Notices}))
	}

	sent := e.addPacket(to)
	sent.Kind = kind
	sent.Control = content
}

func (e *Env) PullFrom(peer NodeID) { e.node().ensureSessions().pullFrom(e.node(), peer) }

// addPacket adds a Send action, and returns its packet so that the caller can fill it in.
func (e *Env) addPacket(to NodeID) *Packet {
	if len(e.arena.actions) > e.arena.maxActions {
		panic("it sends millions of packets in one event, probably in an endless loop")
	}
	return &e.node().addAction(Send, to).Packet
}

// kindOf returns the PacketKind that was made from a protocol's declaration, and panics if there is none.
func (e *Env) kindOf(declared *protocol.Kind) *PacketKind {
	for _, kind := range e.arena.cfg.Protocol.info.Packets {
		if kind.Declared == declared {
			return kind
		}
	}
	panic("the Kind of the packet is not in Protocol.Kinds")
}

// wrongContent returns the panic message for a packet whose content does not match its kind.
func wrongContent(p protocol.Packet) string {
	switch {
	case p.Notices != nil && !p.Kind.Notices:
		return fmt.Sprintf("a packet of kind %s has notices, but Kind.Notices is false", p.Kind.Name)
	case p.Part != nil && !p.Kind.Part:
		return fmt.Sprintf("a packet of kind %s has a Part, but Kind.Part is false", p.Kind.Name)
	case p.Part == nil && p.Kind.Part:
		return fmt.Sprintf("a packet of kind %s has no Part, but Kind.Part is true", p.Kind.Name)
	}
	return fmt.Sprintf("a packet of kind %s has a body of type %T, but Kind.Body has the type %T",
		p.Kind.Name, p.Body, p.Kind.Body)
}
