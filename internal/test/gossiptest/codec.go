package gossiptest

import (
	"bytes"
	"slices"
	"testing"
	"unicode/utf8"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// codec passes packets through the wire format, as between real nodes. It keeps two example lines of each kind.
type codec struct {
	line     []byte    // the encoding of the current packet
	scratch  []byte    // a buffer that roundTrip reuses
	examples []example // two adjacent entries for each kind; see keep
}

// example is a line that a node has sent.
type example struct {
	route
	kind *gossip.PacketKind
	line []byte // without its newline
}

// roundTrip encodes a packet, checks the line, and returns what the receiver decodes.
func (c *codec) roundTrip(t testing.TB, from gossip.NodeID, to *gossip.Node, p gossip.Packet) gossip.Packet {
	c.line = wire.AppendPacket(c.line[:0], p)
	text := c.line[:len(c.line)-1]
	if !isOneLine(text, p) {
		t.Fatalf("the packet %q is not one line of valid UTF-8: AppendText must escape line breaks and "+
			"binary data", text)
	}
	if size := wire.Size(p); size != len(c.line) {
		t.Fatalf("wire.Size is %d for the %d bytes of %q: AppendText must append the same text each time",
			size, len(c.line), c.line)
	}

	// The decoder gets a copy of the line, so that the copy can be erased below.
	c.scratch = append(c.scratch[:0], c.line...)
	decoded, err := wire.Decode(c.scratch, from, to)
	switch {
	case err != nil && p.Kind.Parse == nil: // the kind has no body
		t.Fatalf("the receiver refuses the packet %q: %v; if the node took this content from a body, the "+
			"method Validate of that body must refuse it", text, err)
	case err != nil:
		t.Fatalf("the receiver refuses the packet %q: %v; UnmarshalText and Validate must accept all that "+
			"is sent", text, err)
	}

	// Real nodes reuse their input buffers too. If the decoded packet still refers to its input, erasing that input
	// changes its encoding.
	clear(c.scratch)
	c.scratch = wire.AppendPacket(c.scratch[:0], *decoded)
	if !bytes.Equal(c.scratch, c.line) {
		t.Fatalf("the packet %q becomes %q when it is parsed and written again: UnmarshalText must restore "+
			"all that AppendText writes, and must not keep its argument", c.line, c.scratch)
	}

	if p.Datagram() {
		decoded.Control.Members.Datagram = true // the line does not say this, so the receiver's driver sets it
	}
	c.keep(example{route: route{from, to.ID()}, kind: p.Kind, line: text})
	return *decoded
}

// isOneLine reports whether the encoding of a packet is one line of valid UTF-8. The piece of a part is exempt: it may
// have any byte other than a newline.
func isOneLine(text []byte, p gossip.Packet) bool {
	isText := func(b []byte) bool { return !bytes.ContainsAny(b, "\r\n") && utf8.Valid(b) }
	if !p.Kind.CarriesPart() {
		return isText(text)
	}

	hasValidBody := p.Control == nil || isText(wire.AppendBody(nil, p))
	return hasValidBody && !bytes.Contains(text, []byte("\n"))
}

// keep records two examples of each kind: the first line, and the longest line so far.
func (c *codec) keep(e example) {
	first := slices.IndexFunc(c.examples, func(other example) bool { return other.kind == e.kind })
	if first < 0 {
		e.line = bytes.Clone(e.line)
		c.examples = append(c.examples, e, e) // the first line is also the longest so far
		return
	}

	if longest := &c.examples[first+1]; len(e.line) > len(longest.line) {
		e.line = bytes.Clone(e.line)
		*longest = e
	}
}
