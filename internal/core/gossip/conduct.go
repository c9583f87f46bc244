package gossip

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Conduct says how a node misbehaves. A node that is not Honest is Byzantine. One that drops or corrupts runs
// its protocol and its membership like any other node, and stores what it receives: only the packets that
// leave it differ. So every protocol has these two faults, and none knows of them.
type Conduct uint8

// The conducts. And combines them.
const (
	Honest Conduct = iota
	// Corrupts replaces the text of each message of another origin that it sends, see IsForged. In an
	// aggregation it sends 0 in place of each value, and in learning a corrupted model.
	Corrupts
	// Drops sends and announces no message of another origin. It passes on neither the values of an aggregation,
	// nor models, nor the shared state.
	Drops
	// Lies is a bit that can be added to each of the others. It affects only a Liar.
	Lies Conduct = 4
)

var conductNames = [...]string{Honest: "honest", Corrupts: "corrupt", Drops: "drop",
	Lies: "lie", Lies | Corrupts: "lie+corrupt", Lies | Drops: "lie+drop"}

// And returns the conduct of a node to which two faults apply. Dropping takes precedence over corrupting.
func (c Conduct) And(other Conduct) Conduct {
	return max(c.Forwarding(), other.Forwarding()) | (c|other)&Lies
}

// Forwarding returns what the node does to the packets that leave it: Honest, Corrupts or Drops.
func (c Conduct) Forwarding() Conduct { return c &^ Lies }

// IsLying reports whether the conduct includes Lies.
func (c Conduct) IsLying() bool { return c&Lies != 0 }

// String returns "honest", or the names of the faults.
func (c Conduct) String() string { return conductNames[c] }

// MarshalText implements encoding.TextMarshaler.
func (c Conduct) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (c *Conduct) UnmarshalText(text []byte) error {
	i := slices.Index(conductNames[:], string(text))
	if i < 0 || len(text) == 0 {
		return fmt.Errorf("unknown conduct %.40q; expected honest, corrupt, drop, lie, lie+corrupt or lie+drop", text)
	}
	*c = Conduct(i)
	return nil
}

// PassesOn reports whether peers can get a message, with any text, from a node with this conduct. They refuse
// a signed message whose text was changed.
func (c Conduct) PassesOn(node NodeID, m *Message) bool {
	c = c.Forwarding()
	return c == Honest || m.Origin == node || c == Corrupts && m.Signature == ""
}

// Conduct returns what the last SetConduct event has set.
func (n *Node) Conduct() Conduct {
	if !n.arena.hasByzantine || n.extras == nil {
		return Honest
	}
	return n.extras.conduct
}

// setConduct changes the conduct. With a Reliable protocol, the peers then fetch what the node has withheld.
func (n *Node) setConduct(c Conduct, claim float64) error {
	if c.Forwarding() > Drops {
		return fmt.Errorf("unknown conduct %d", c)
	}
	before := n.Conduct()
	if c.IsLying() || before.IsLying() {
		if err := n.setLying(c.IsLying(), claim); err != nil {
			return err
		}
	}
	if c == before {
		return nil
	}
	n.arena.hasByzantine, n.ensureExtras().conduct = true, c
	c, before = c.Forwarding(), before.Forwarding()
	if c < before && n.isReliable() && n.store.Len() > 0 {
		n.poke(0)
	}
	if before == Drops && c != Drops && n.HasState() {
		n.sharedState().offerNews(n, 0)
	}
	return nil
}

// misbehave removes or changes the packets among the actions from position first on.
func (n *Node) misbehave(first int) {
	arena := n.arena
	kept := arena.actions[:first]
	for _, a := range arena.actions[first:] {
		switch {
		case a.Kind != Send:
		case n.extras.conduct.Forwarding() == Corrupts:
			n.corrupt(&a.Packet)
		case !n.keepOwn(&a.Packet):
			continue
		}
		kept = append(kept, a)
	}
	clear(arena.actions[len(kept):])
	arena.actions = kept
}

// keepOwn reduces a packet of a node that drops to its own messages, and reports whether it is still sent.
func (n *Node) keepOwn(p *Packet) bool {
	switch kind := p.Kind; {
	case kind.Payload():
		return p.Message.Origin == n.id
	case kind.Announces() && kind.Content == NoticesContent:
		var own []Notice
		for _, notice := range p.Control.Notices {
			if notice.Origin == n.id {
				own = append(own, notice)
			}
		}
		if own != nil {
			p.Control = &Control{Notices: own}
		}
		return own != nil
	default:
		return !kind.Announces() && !kind.Aggregates() && !kind.CarriesModel && kind != Offer && kind != Delta
	}
}

func (n *Node) corrupt(p *Packet) {
	switch {
	case p.Kind.Payload() && p.Message.Origin != n.id:
		p.Message = n.arena.forger.forge(p.Message)
	case p.Kind.Aggregates():
		p.SumWeight.Sum = 0
	case p.Kind.CarriesModel:
		p.Control = &Control{Body: p.Control.Body.(ModelBody).Corrupted()}
	}
}

// forgedWord is repeated in a changed text. It begins with the first visible character in the order of bytes,
// so that even a text of one byte beats the original.
const forgedWord = "!forged"

// IsForged reports whether a text is one that a node with the conduct Corrupts sends: "!forged!forged" and so
// on, one byte shorter than the original unless that has only one. So it beats the original in a conflict. A
// forged text is not changed again, or a node and its peers would shorten it in turns.
func IsForged(text string) bool {
	head := min(len(text), len(forgedWord))
	return head > 0 && text[:head] == forgedWord[:head] && text[head:] == text[:len(text)-head]
}

func forgedLength(original string) int { return max(len(original)-1, 1) }

// forger makes the forged messages of an Arena. Their texts are prefixes of one string, so they take no memory,
// and Go compares two of them without reading their bytes.
type forger struct {
	text             string
	original, forged *Message // of the last call
}

func (f *forger) forge(m *Message) *Message {
	if m == f.original {
		return f.forged
	}
	if len(m.Text) > len(f.text) {
		f.text = strings.Repeat(forgedWord, len(m.Text)/len(forgedWord)+1)
	}
	if strings.HasPrefix(f.text, m.Text) {
		return m
	}
	forged := *m
	forged.Text = f.text[:forgedLength(m.Text)]
	f.original, f.forged = m, &forged
	return f.forged
}

// patientCycles is for how many cycles a Byzantine node counts as active after a delivery, see mayStillSpread.
const patientCycles = 64

// mayStillSpread limits Node.Active for a Byzantine node. It gets no feedback for the messages that it does not
// pass on, so its protocol would never lose interest in them. One that Waits gets as long as
// its timers take for the messages that it does pass on.
func (n *Node) mayStillSpread() bool {
	conduct := n.Conduct().Forwarding()
	passesAllOn := conduct == Honest || conduct == Corrupts && n.arena.cfg.Signer == nil
	if p := n.Protocol(); passesAllOn || !p.info.SpreadsMessages() || p.info.Reliable && p.Endless() {
		return true
	}
	interval, hasCycles := n.Protocol().Interval()
	if !hasCycles {
		interval = time.Second
	}
	for i := n.store.end - 1; i >= n.store.Start(); i-- {
		switch r := n.store.record(i); {
		case r.Message == nil:
		case n.now()-r.Arrivals[0].At > patientCycles*interval && !n.Protocol().info.Waits:
			return false
		case conduct.PassesOn(n.id, r.Message):
			return true
		}
	}
	return false
}

// HasNewsFor reports whether the node could bring another one a message, or a text that beats the stored one.
// It is for simulators, which see both nodes.
func (n *Node) HasNewsFor(peer *Node) bool {
	conduct, replaces := n.Conduct(), !n.Protocol().info.KeepsFirstText
	for _, r := range n.store.From(0) {
		m := r.Message
		if !conduct.PassesOn(n.id, m) || !peer.Subscribes(m.Topic) {
			continue
		}
		i, found := peer.store.Find(m.Key)
		if !found || replaces && m.Text != peer.store.record(i).Message.Text && m.beats(peer.store.record(i).Message) {
			return true
		}
	}
	return false
}
