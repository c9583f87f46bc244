package gossip

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Conduct says how a node misbehaves. A node that is not Honest is Byzantine.
//
// A node that drops or corrupts runs its protocol and its membership like any other node, and stores what it
// receives. The core changes only its outgoing packets. So these two faults work with every protocol, and no protocol
// has to know about them.
type Conduct uint8

// The conducts. The method And combines two of them.
const (
	Honest Conduct = iota
	// Corrupts makes a node forge the text whenever it sends a message of another origin, see IsForged. In an
	// aggregation the node sends 0 in place of each value, and in learning it sends a corrupted model.
	Corrupts
	// Drops keeps a node from sending or announcing messages of other origins. The node also withholds the values of
	// an aggregation, models, and the shared state.
	Drops
	// Lies is a bit that can be added to each of the other conducts. It affects only a Liar.
	Lies Conduct = 4
)

var conductNames = [...]string{
	Honest:          "honest",
	Corrupts:        "corrupt",
	Drops:           "drop",
	Lies:            "lie",
	Lies | Corrupts: "lie+corrupt",
	Lies | Drops:    "lie+drop",
}

// And returns the conduct of a node to which two faults apply. Dropping takes precedence over corrupting.
func (c Conduct) And(other Conduct) Conduct {
	forwarding := max(c.Forwarding(), other.Forwarding())
	lying := (c | other) & Lies
	return forwarding | lying
}

// Forwarding returns what the node does to its outgoing packets: Honest, Corrupts or Drops.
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

// PassesOn reports whether peers can get a message from a node with this conduct, with either the original text or
// a forged one. Peers refuse a forged text if the message is signed.
func (c Conduct) PassesOn(node NodeID, m *Message) bool {
	c = c.Forwarding()
	if c == Honest || m.Origin == node {
		return true
	}
	return c == Corrupts && m.Signature == ""
}

// Conduct returns the conduct that the last SetConduct event has set, or Honest if there was no such event.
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

	n.arena.hasByzantine = true
	n.ensureExtras().conduct = c

	forwardsMore := c.Forwarding() < before.Forwarding()
	if forwardsMore && n.isReliable() && n.store.Len() > 0 {
		n.poke(0)
	}
	stopsDropping := before.Forwarding() == Drops && c.Forwarding() != Drops
	if stopsDropping && n.HasState() {
		n.sharedState().offerNews(n, 0)
	}
	return nil
}

// misbehave applies the node's conduct to the actions from index first on: it corrupts or drops their packets.
func (n *Node) misbehave(first int) {
	arena := n.arena
	kept := arena.actions[:first]
	for _, a := range arena.actions[first:] {
		if a.Kind == Send {
			if n.extras.conduct.Forwarding() == Corrupts {
				n.corrupt(&a.Packet)
			} else if !n.keepOwn(&a.Packet) {
				continue
			}
		}
		kept = append(kept, a)
	}

	clear(arena.actions[len(kept):])
	arena.actions = kept
}

// keepOwn is for a node with the conduct Drops. It removes from a packet all that concerns the messages of other
// origins, and reports whether the packet is still to be sent.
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
		if own == nil {
			return false
		}
		p.Control = &Control{Notices: own}
		return true
	case kind.Announces(), kind.Aggregates(), kind.CarriesModel, kind == Offer, kind == Delta:
		return false
	default:
		return true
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

// forgedWord is repeated to make a forged text. It begins with "!", the first visible character in byte order, so
// that the forgery wins a conflict even if the original has only one byte and cannot be shortened.
const forgedWord = "!forged"

// IsForged reports whether a text is one that a node with the conduct Corrupts sends: a prefix of "!forged!forged...".
//
// A forged text is one byte shorter than the original, but never empty, so it beats the original in a conflict. It is
// not forged again, or a node and its peers would take turns shortening it.
func IsForged(text string) bool {
	// The text must begin like forgedWord, and then repeat itself with that period.
	period := min(len(text), len(forgedWord))
	return period > 0 && text[:period] == forgedWord[:period] && text[period:] == text[:len(text)-period]
}

func forgedLength(original string) int { return max(len(original)-1, 1) }

// forger makes the forged messages of an Arena. Their texts are prefixes of one string, so they take no memory,
// and Go compares two of them without reading their bytes.
type forger struct {
	text             string   // forgedWord, repeated often enough for the longest text so far
	original, forged *Message // the last message that was forged, and its forgery
}

func (f *forger) forge(m *Message) *Message {
	if m == f.original {
		return f.forged
	}

	if len(m.Text) > len(f.text) {
		f.text = strings.Repeat(forgedWord, len(m.Text)/len(forgedWord)+1)
	}
	if strings.HasPrefix(f.text, m.Text) {
		return m // the text is forged already
	}

	forged := *m
	forged.Text = f.text[:forgedLength(m.Text)]
	f.original, f.forged = m, &forged
	return f.forged
}

// patientCycles is the number of cycles after a delivery during which a Byzantine node may count as active, see
// mayStillSpread.
const patientCycles = 64

// mayStillSpread limits Node.Active for a Byzantine node. Such a node gets no feedback for the messages that it
// withholds, so its protocol would stay active forever.
//
// The node counts as active only while it has a message that it does pass on, and that was delivered within the last
// patientCycles. If the protocol Waits, the age of the message does not matter, since the timers may take longer.
func (n *Node) mayStillSpread() bool {
	p, conduct := n.Protocol(), n.Conduct().Forwarding()
	passesAllOn := conduct == Honest || (conduct == Corrupts && n.arena.cfg.Signer == nil)
	if passesAllOn || !p.info.SpreadsMessages() {
		return true
	}
	if p.info.Reliable && p.Endless() {
		return true
	}

	interval, hasCycles := p.Interval()
	if !hasCycles {
		interval = time.Second
	}

	for i := n.store.end - 1; i >= n.store.Start(); i-- {
		r := n.store.record(i)
		if r.Message == nil {
			continue
		}
		age := n.now() - r.Arrivals[0].At
		if age > patientCycles*interval && !p.info.Waits {
			return false
		}
		if conduct.PassesOn(n.id, r.Message) {
			return true
		}
	}
	return false
}

// HasNewsFor reports whether the node could give a peer a message that the peer lacks, or a text that beats the
// peer's text. It is for simulators, which see both nodes.
func (n *Node) HasNewsFor(peer *Node) bool {
	conduct := n.Conduct()
	replacesTexts := !n.Protocol().info.KeepsFirstText
	for _, r := range n.store.From(0) {
		m := r.Message
		if !conduct.PassesOn(n.id, m) || !peer.Subscribes(m.Topic) {
			continue
		}

		i, found := peer.store.Find(m.Key)
		if !found {
			return true
		}
		if replacesTexts {
			theirs := peer.store.record(i).Message
			if m.Text != theirs.Text && m.beats(theirs) {
				return true
			}
		}
	}
	return false
}
