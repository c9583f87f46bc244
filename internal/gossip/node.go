package gossip

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"time"
)

// Peers is the list of peers of a node. A driver may change it between two Steps. The interface is so
// small that the peers in a complete graph of a million nodes can be a pair of numbers.
type Peers interface {
	Len() int
	At(i int) NodeID
}

// Config describes one node.
type Config struct {
	ID       NodeID    // 1 to MaxNodes
	Peers    Peers     // see NodeConfig.Peers
	MaxNodes int       // no node of the network has a larger id; 0 means DefaultMaxNodes
	Protocol *Protocol // nil means the default protocol with its defaults
	Value    float64   // see NodeConfig.Value
	Limits   Limits

	// Rand is the only source of randomness. Nodes on one goroutine may share it.
	Rand *rand.Rand
}

// DefaultMaxNodes is the largest node id if a network does not set another one. It is also the distance
// in ns between two message times of one node: with 1,024 ns, a node can accept 976,000 messages a
// second before its message times run ahead of its clock.
const DefaultMaxNodes = 1024

// Default limits of a real node, in bytes.
const (
	DefaultTextLimit  = 1 << 20   // of one text
	DefaultStoreLimit = 512 << 20 // of all messages that a node stores
)

// Node is one node of a gossip network.
type Node struct {
	peers              Peers
	protocol           protocolState
	sessions           *sessions // nil until the first reconciliation
	clock              messageClock
	id                 NodeID
	guaranteesDelivery bool
	hasMembership      bool // peers is a membership
	hasQuit            bool
	store              Store // a Node has 128 bytes, two cache lines: a simulator has millions
}

// New returns a node without messages. The node assumes that the links to all its peers are up.
func New(cfg Config) (*Node, error) {
	shared, err := NewShared(SharedConfig{MaxNodes: cfg.MaxNodes, Protocol: cfg.Protocol, Rand: cfg.Rand,
		Founders: cfg.Limits.Nodes, Grace: cfg.Limits.Grace})
	if err != nil {
		return nil, fmt.Errorf("node %d: %w", cfg.ID, err)
	}
	shared.paths.reuse()
	shared.limits.Limits = cfg.Limits
	n := new(Node)
	return n, shared.Init(n, NodeConfig{ID: cfg.ID, Peers: cfg.Peers, Value: cfg.Value})
}

// ID returns the id of the node.
func (n *Node) ID() NodeID { return n.id }

// Store returns the messages of the node. They may be read between two Steps.
func (n *Node) Store() *Store { return &n.store }

// Paths returns the allocator for the paths of packets that the node will receive.
func (n *Node) Paths() *PathAllocator { return &n.store.shared.paths }

// Leaving reports whether the node still hands its messages to its peers because of a Leave. It ends
// when at least one peer, and every peer with a link, has all of them. A driver that cannot wait so
// long may stop the node; messages that only this node has are then lost.
// The same goes for the shared state, of which one peer is enough.
func (n *Node) Leaving() bool {
	if n.sessions == nil {
		return false
	}
	return n.sessions.leaving(n) || n.sessions.leaveRequested && n.peers.Len() > 0 && !n.stateHandedOn()
}

// HandedOn reports whether at least one peer has all messages of the node, and one its shared state, as found
// out since the Leave.
func (n *Node) HandedOn() bool {
	return (n.store.Len() == 0 || n.sessions != nil && n.sessions.handedOn) && n.stateHandedOn()
}

// Active reports whether the node will still send something that may be new to another node, even if nothing
// arrives. The network is quiet when no node is active, no packet is in flight and no timer is set.
func (n *Node) Active() bool { return n.protocol.active() }

// Pushes reports whether the node sends messages without being asked. These arrive even if the way back is
// cut.
func (n *Node) Pushes() bool { return pushes(n.protocol) }

func pushes(protocol protocolState) bool {
	p, ok := protocol.(interface{ pushes() bool })
	return ok && p.pushes()
}

// Step handles one event, at the given time since the Unix epoch, and appends to actions what the
// driver has to do. It refuses a text or a relay limit that no message can have, a write that the state
// cannot take, a text or a write for which there is no room (ErrFull), and an event without what its kind
// needs. Packets must have passed Check.
func (n *Node) Step(now time.Duration, ev Event, actions []Action) ([]Action, error) {
	shared := n.store.shared
	shared.now, shared.actions = now, actions
	err := n.handle(&ev)
	if l, ok := n.protocol.(*lingering); ok && err == nil {
		l.afterEvent(n, &ev, len(actions))
	}
	if n.hasMembership && err == nil {
		if m, ok := n.peers.(trafficObserver); ok {
			m.afterEvent(n, ev, len(actions))
		}
	}
	return shared.actions, err
}

// now returns the time of the current event.
func (n *Node) now() time.Duration { return n.store.shared.now }

// addAction adds an action for the driver, and returns it so that the caller can fill it in.
func (n *Node) addAction(kind ActionKind, peer NodeID) *Action {
	shared := n.store.shared
	shared.actions = append(shared.actions, Action{})
	a := &shared.actions[len(shared.actions)-1]
	a.Kind, a.Peer = kind, peer
	return a
}

func (n *Node) send(peer NodeID, p Packet) { n.addAction(Send, peer).Packet.Set(&p) }

func (n *Node) sendNotices(kind PacketKind, peer NodeID, notices []Notice) {
	n.send(peer, Packet{Kind: kind, Control: &Control{Notices: notices}})
}

func (n *Node) sendSumWeight(peer NodeID, kind PacketKind, number uint16, s SumWeight) {
	p := &n.addAction(Send, peer).Packet
	p.Kind, p.Number = kind, number
	p.SumWeight.Sum, p.SumWeight.Weight = s.Sum, s.Weight
}

func (n *Node) handle(ev *Event) error {
	if n.hasMembership && n.handleAsMember(ev) {
		return nil
	}
	switch ev.Kind {
	case Start:
		n.protocol.start(n)
		n.forgetOld()
		if s := n.sharing(); s != nil { // from RestoreState
			s.offerNews(n, 0)
		}
	case Publish:
		if err := checkPublished(ev.Text, ev.Relays); err != nil {
			return err
		}
		n.Paths().discard()
		if !n.store.tryRoom(ev.Text) {
			return ErrFull
		}
		n.publish(ev)
	case Receive:
		if ev.Packet == nil {
			return errNoPacket
		}
		n.receive(ev.Peer, ev.Packet)
	case LinkUp, LinkDown, LinkDrained:
		if ev.Peer == 0 {
			return errNoPeer
		}
		n.linkChanged(ev.Kind, ev.Peer)
	case TimerFired:
		switch ev.Timer {
		case timerSession:
			n.ensureSessions().timerFired(n)
		case timerForget:
			n.forgetOld()
		case timerShare, timerPull:
			n.ensureSharing().timerFired(n, ev.Timer)
		default:
			n.protocol.timerFired(n, ev.Timer)
		}
	case Leave:
		n.deliverSpares(0)
		n.ensureSessions().leave(n)
		if n.HasState() {
			n.sharing().leave(n)
		}
	case CatchUp:
		n.ensureSessions().pullFrom(n, ev.Peer)
	case ExchangeWith:
		if p, ok := n.protocol.(exchanger); ok {
			p.exchangeWith(n, ev.Peer)
		}
	case Write:
		return n.ensureSharing().write(n, ev.Write)
	case FetchState:
		n.ensureSharing().fetch(n, ev.Peer)
	case AddInput:
		return n.addInput(ev.Amount)
	default:
		return fmt.Errorf("unknown event kind %d", ev.Kind)
	}
	return nil
}

func (n *Node) linkChanged(kind EventKind, peer NodeID) {
	if s := n.sharing(); s != nil {
		s.linkChanged(n, kind, peer)
	}
	switch kind {
	case LinkUp:
		n.protocol.linkChanged(n, peer, true)
		if n.guaranteesDelivery {
			n.ensureSessions().pullFrom(n, peer)
		}
		if n.sessions != nil && n.sessions.leaveRequested {
			n.sessions.handOn(n, peer)
		}
	case LinkDown:
		if n.sessions != nil {
			n.sessions.linkDown(n, peer)
		}
		n.protocol.linkChanged(n, peer, false)
		n.deliverSpares(peer)
	case LinkDrained:
		if n.guaranteesDelivery {
			n.send(peer, Packet{Kind: Poke, Number: Dropped})
			n.ensureSessions().restart(n, peer)
		}
	}
}

func (n *Node) ensureSessions() *sessions {
	if n.sessions == nil {
		n.sessions = new(sessions)
	}
	return n.sessions
}

func (n *Node) publish(ev *Event) {
	key := n.newKey()
	m := &Message{Key: key, Text: ev.Text}
	p := Packet{Kind: Relay, Message: m, Path: n.store.shared.paths.Append(nil, n.id), Relays: ev.Relays}
	i := n.store.add(m, ev.Relays)
	n.store.addArrivalHere(n, i, p.Path, max(n.now(), time.Duration(key.Time))) // not before it originated
	n.deliver(0, p)
	n.protocol.published(n, i)
}

// Restore stores a message that an earlier process of this node had, with its first arrival. It is for the
// time before Start. The message was within the limits then, so they do not apply.
func (n *Node) Restore(m *Message, relays uint8, first Arrival) {
	i, known := n.store.Find(m.Key)
	if !known {
		n.store.addArrivalHere(n, n.store.add(m, relays), first.Path, first.At)
	} else if m.beats(n.store.record(i).Message) {
		n.store.replace(i, m)
	}
}

// newKey returns a key that no stored message has. After a restart with a clock that was set back, old
// messages can have the next times.
func (n *Node) newKey() Key {
	for {
		key := Key{Origin: n.id, Time: n.clock.next(int64(n.now()), n.id, n.store.shared.modulus)}
		if _, taken := n.store.Find(key); !taken {
			return key
		}
	}
}

func (n *Node) receive(from NodeID, p *Packet) {
	if p.Kind == Repair {
		n.ensureSessions().extendTimeout(n, from)
	}
	if !p.Kind.Payload() || n.screen(from, p) {
		n.dispatch(from, p)
	}
}

func (n *Node) dispatch(from NodeID, p *Packet) {
	switch {
	case p.Kind == Sync:
		n.ensureSessions().receive(n, from, &p.Control.Sync)
	case p.Kind == Repair:
		if i, known := n.store.Find(p.Message.Key); known {
			n.store.countArrival(i) // it came in another way first, and a repair brings no paths
			return
		}
		i, _ := n.storeArrival(from, p)
		if !n.protocol.repaired(n, i) {
			n.ensureSessions().schedulePoke(n, from)
		}
	case p.Kind.Carries() == StateContent:
		n.ensureSharing().receive(n, from, p.Kind, p.Control.State)
	case p.Kind != Poke:
		n.protocol.receive(n, from, p)
	case n.guaranteesDelivery && p.Number == Dropped:
		n.ensureSessions().restart(n, from)
	case n.guaranteesDelivery:
		n.ensureSessions().pullFrom(n, from)
	}
}

// storeArrival stores the message of a packet if it is new, and the path unless the node has enough for
// this message. It returns the position of the message in the store, and whether it is new.
func (n *Node) storeArrival(from NodeID, p *Packet) (i int, first bool) {
	i, known := n.store.Find(p.Message.Key)
	if !known {
		i = n.store.add(p.Message, p.Relays)
	}
	path := n.store.addArrival(n, i, p.Path, false)
	if !known {
		n.deliver(from, Packet{Kind: p.Kind, Message: p.Message, Path: path, Relays: p.Relays})
	}
	return i, !known
}

func (n *Node) deliver(from NodeID, p Packet) { n.addAction(Deliver, from).Packet.Set(&p) }

// packetFor returns a packet with the message at position i, and with the path of its first arrival.
func (n *Node) packetFor(kind PacketKind, i int) Packet {
	r := n.store.record(i)
	return Packet{Kind: kind, Message: r.Message, Path: r.Arrivals[0].Path, Relays: r.Relays}
}

// relayToPeers sends the message at position i to all peers but one.
func (n *Node) relayToPeers(i int, except NodeID) { n.sendToPeers(n.packetFor(Relay, i), except) }

func (n *Node) sendToPeers(p Packet, except NodeID) {
	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != except {
			n.send(peer, p)
		}
	}
}

// minPathsKept is the number of paths that a node keeps for each message; with more peers it keeps one
// for each. Without a limit, protocols that send a message again and again could fill the memory.
const minPathsKept = 64

// pathsFull reports whether a message with so many arrivals gets no more paths.
func (n *Node) pathsFull(arrivals int) bool {
	if keep := n.store.shared.cfg.PathsKept; keep > 0 {
		return arrivals >= keep
	}
	return arrivals >= minPathsKept && arrivals > n.peers.Len()
}

// arrivalsExpected returns for how many arrivals of a message to allocate memory at once: one from each
// peer, as in flooding on a sparse graph.
func (n *Node) arrivalsExpected() int {
	if degree := n.peers.Len(); degree > 0 && degree <= 4 {
		return degree
	}
	return 1
}

var (
	errNoPeer    = errors.New("link event has no peer")
	errNoPacket  = errors.New("receive event has no packet")
	errNoContent = errors.New("control packet has no content")
	errNoMessage = errors.New("relay has no message")
)

// Check reports what is wrong with a packet that came from the given peer. A driver calls it for each
// packet from outside.
func (n *Node) Check(from NodeID, p Packet) error {
	if p.Kind == 0 || int(p.Kind) >= len(packetKinds) {
		return fmt.Errorf("unknown packet kind %d", p.Kind)
	}
	switch p.Kind.Carries() {
	case MessageContent:
		return n.checkMessage(from, p)
	case SignalContent:
		return nil
	case SumWeightContent, ValueContent:
		return p.SumWeight.check()
	}
	if p.Control == nil || p.Kind.Carries() == StateContent && p.Control.State == nil {
		return errNoContent
	}
	if p.Kind.Carries() == StateContent {
		return p.Control.State.Check()
	}
	if p.Kind.OfMembership() {
		return n.checkMembers(from, p.Control.Members)
	}
	return p.Control.Sync.check()
}

func (n *Node) checkMessage(from NodeID, p Packet) error {
	if p.Message == nil {
		return errNoMessage
	}
	if err := checkRelayed(p.Message.Text, p.Relays); err != nil {
		return err
	}
	if last := p.Path.Last(); last != from || last == 0 {
		return fmt.Errorf("the path ends at node %d, but the relay comes from node %d", last, from)
	}
	if origin := p.Path.Origin(); origin != p.Message.Origin {
		return fmt.Errorf("the path begins at node %d, but the message is from node %d",
			origin, p.Message.Origin)
	}
	if node := p.Path.repeats(); node != 0 {
		return fmt.Errorf("the path goes from node %d to itself", node)
	}
	if limit := n.store.shared.limits.Text; limit > 0 && len(p.Message.Text) > limit {
		return fmt.Errorf("the text has %d bytes, the limit is %d", len(p.Message.Text), limit)
	}
	return nil
}
