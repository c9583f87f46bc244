package gossip

import (
	"fmt"
	"unicode/utf8"

	"gossip/internal/base/private"
	"gossip/protocol"
)

// part implements protocol.Part. It belongs to one node.
type part struct {
	private.Seal
	message *Message // the whole message, or one with a Piece if the part has come over the wire
	path    *Path    // the path from the origin to the node that has the part
	number  uint16   // the index and the number of needed parts, see PartNumber
	relays  uint8    // the relay limit of the message

	// isUsed says that Env.Deliver has rebuilt the text from this part. A protocol calls Deliver again for each further
	// part, and the node must not decode, reject or answer that text each time.
	isUsed bool
}

func (p *part) Key() Key    { return p.message.Key }
func (p *part) Index() int  { return int(p.number) / MaxParts }
func (p *part) needed() int { return int(p.number)%MaxParts + 1 }

// PartNumber returns the Packet.Number of a part. The index is below MaxParts, and needed is 1 to MaxParts.
func PartNumber(index, needed int) uint16 { return uint16(index*MaxParts + needed - 1) }

// Part returns the index of the packet's part, and the number of parts that rebuild the message. For a whole copy, they
// are 0 and 1.
func (p *Packet) Part() (index, needed int) {
	numbered := part{number: p.Number}
	return numbered.Index(), numbered.needed()
}

// Copies returns how many copies of its message a payload packet counts as: 1, or a fraction for a part.
func (p *Packet) Copies() float64 {
	if p.Number == 0 {
		return 1
	}
	_, needed := p.Part()
	return 1 / float64(needed)
}

// TextBytes returns how many bytes of its message's text a payload packet carries.
func (p *Packet) TextBytes() int {
	if !p.Kind.CarriesPart() {
		return len(p.Message.Text)
	}
	_, needed := p.Part()
	return PieceSize(p.Message.TextSize(), needed)
}

func (e *Env) Cut(i, index, needed int) protocol.Part {
	if index < 0 || index >= MaxParts {
		panic(fmt.Sprintf("Cut was asked for part %d, but the index must be 0 to %d", index, MaxParts-1))
	}
	if needed < 1 || needed > MaxParts {
		panic(fmt.Sprintf("Cut was told that %d parts are needed, but that must be 1 to %d", needed, MaxParts))
	}

	r := e.record(i)
	return &part{message: r.Message, path: r.Arrivals[0].Path, number: PartNumber(index, needed), relays: r.Relays}
}

// sendPart is Send for a kind with PartContent.
func (e *Env) sendPart(to NodeID, kind *PacketKind, p protocol.Packet) {
	hasBody := kind.IsBody != nil
	hasRightBody := (hasBody && kind.IsBody(p.Body)) || (!hasBody && p.Body == nil)
	if p.Part == nil || p.Notices != nil || !hasRightBody {
		panic(wrongContent(p))
	}

	own := e.ownPart(p.Part)
	sent := e.addPacket(to)
	sent.Kind = kind
	sent.Message = own.message
	sent.Path = own.path
	sent.Number = own.number
	sent.Relays = own.relays
	if hasBody {
		sent.Control = &Control{Body: p.Body}
	}
}

// ownPart panics unless this node has cut or received the part.
func (e *Env) ownPart(given protocol.Part) *part {
	p, isFromNode := given.(*part)
	switch {
	case given == nil:
		panic("a Part is nil; only the packets of a Kind with Part have one")
	case !isFromNode:
		panic(fmt.Sprintf("a Part has the type %T; pass on the one from Env.Cut or from the packet", given))
	case p.path.Last() != e.id:
		panic(fmt.Sprintf("node %d uses a Part that node %d has; nodes must not share state", e.id, p.path.Last()))
	}
	return p
}

// receivePart gives the protocol a packet with a part, unless the node would refuse a copy of its message.
func (n *Node) receivePart(from NodeID, p *Packet) {
	n.shortenFullPath(from, p)
	received := &part{message: p.Message, path: n.Paths().Append(p.Path, n.id), number: p.Number, relays: p.Relays}
	n.Paths().dropUncharged() // the protocol keeps the path, and not the store

	_, isStored := n.store.Find(p.Message.Key)
	if !n.takes(p, isStored) {
		n.decline(from, p)
		return
	}
	if !n.store.Retains(p.Message.Key) {
		return
	}

	packet := protocol.Packet{Kind: p.Kind.Declared, Part: received}
	if p.Control != nil {
		packet.Body = p.Control.Body
	}
	n.behavior.Receive(n.env(), from, packet)
}

// notStored is the position that Env.Deliver returns for a message that the node lacks.
const notStored = -1

func (e *Env) Deliver(parts ...protocol.Part) (i int, isNew bool) {
	if len(parts) == 0 {
		return notStored, false
	}

	last := e.ownPart(parts[len(parts)-1])
	_, wasStored := e.store.Find(last.Key())
	if e.lacksTextOf(last) {
		if m := e.rebuild(last, parts); m != nil {
			e.node().acceptRebuilt(m, last)
		}
	}

	i, isStored := e.store.Find(last.Key())
	if !isStored {
		return notStored, false
	}
	return i, !wasStored
}

// lacksTextOf reports whether the text of a part could change what the node stores.
func (e *Env) lacksTextOf(p *part) bool {
	i, isStored := e.store.Find(p.Key())
	if !isStored {
		return e.node().Subscribes(p.message.Topic) && e.store.Retains(p.Key())
	}

	stored := e.store.record(i).Message
	isOtherText := !stored.HasTextOf(p.message) || stored.Topic != p.message.Topic
	return isOtherText && !e.node().Protocol().info.KeepsFirstText
}

// rebuild returns the whole message of the part last. It returns nil if too few of the parts belong to that message, if
// they were used before, or if their pieces are damaged.
func (e *Env) rebuild(last *part, parts []protocol.Part) *Message {
	if len(parts) < last.needed() {
		return nil
	}

	var byIndex [MaxParts]*part
	count := 0
	for _, given := range parts {
		p := e.ownPart(given)
		if !p.belongsWith(last) {
			continue
		}
		if p.isUsed {
			return nil
		}
		if byIndex[p.Index()] == nil {
			byIndex[p.Index()] = p
			count++
		}
	}
	if count < last.needed() {
		return nil
	}

	var whole *Message
	var pieces [MaxParts][]byte
	for index, p := range byIndex {
		if p == nil {
			continue
		}
		p.isUsed = true
		if p.message.Piece == nil {
			whole = p.message
		} else {
			pieces[index] = p.message.Piece.Data
		}
	}
	if whole != nil {
		return whole
	}
	return decode(last, pieces)
}

// belongsWith reports whether two parts were cut in the same way from the same text.
func (p *part) belongsWith(other *part) bool {
	a, b := p.message, other.message
	hasSameHead := a.Key == b.Key && a.Topic == b.Topic && a.Signature == b.Signature
	return p.needed() == other.needed() && hasSameHead && a.HasTextOf(b)
}

// decode returns the message of a part from the wire, or nil if the pieces do not give its text.
func decode(p *part, pieces [MaxParts][]byte) *Message {
	piece := p.message.Piece
	m := p.message.withText(piece.Code.Rebuild(pieces, p.needed(), piece.TextSize))
	if !m.HasTextOf(p.message) || !utf8.ValidString(m.Text) {
		return nil
	}
	return m
}

// acceptRebuilt handles a rebuilt message like a relay that came the way of its last part, but tells the protocol
// nothing. So drivers see the same actions as for a whole copy.
func (n *Node) acceptRebuilt(m *Message, last *part) {
	from := last.path.Before()
	if from == noNode { // this node has cut the part from its own message, whose text it has since replaced
		return
	}

	relay := &Packet{Kind: Relay, Message: m, Path: last.path.before, Relays: last.relays}
	if !n.IsAuthentic(m) {
		n.addAction(Reject, from).Packet.Set(relay)
		return
	}

	if n.arena.admission.Store > 0 { // a store with a limit counts the memory of a path only if the path is new
		relay.Path = n.Paths().New(relay.Path.AppendIDs(nil))
	}
	if n.screen(from, relay) {
		n.accept(from, relay)
	}
}
