package wire

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"unicode/utf8"

	"gossip/internal/core/gossip"
)

// partSyntax is the payload of a packet with a part. Its middle is a relay with the hash of the text in place of the
// text. The body is empty if the kind has none.
const partSyntax = `<index>/<needed>/<text size>|<relay limit>|["<hash>_<unix ns>", [<path>]]|<body>|<piece>|`

// hashDigits is the length of the hash of a text, in hexadecimal digits.
const hashDigits = 16

// maxTextSize is above any limit for texts. It keeps the size of a masked piece within an int of 32 bits.
const maxTextSize = 1 << 30

func appendPart(b []byte, p gossip.Packet) []byte {
	index, needed := p.Part()
	b = fmt.Appendf(b, "%d/%d/%d|", index, needed, p.Message.TextSize())

	head := *p.Message
	head.Text = fmt.Sprintf("%0*x", hashDigits, p.Message.TextHash())
	b = appendRelay(b, gossip.Packet{Message: &head, Path: p.Path, Relays: p.Relays})
	b = append(b, '|')

	if p.Kind.Parse != nil {
		b = AppendBody(b, p)
	}
	b = append(b, '|')

	b = appendMasked(b, pieceOf(p))
	return append(b, '|') // readers may remove a carriage return from the end of a line
}

// pieceOf returns the piece that a part has brought, or computes it from the text.
func pieceOf(p gossip.Packet) []byte {
	if p.Message.Piece != nil {
		return p.Message.Piece.Data
	}
	index, needed := p.Part()
	return p.Kind.Code.AppendPiece(nil, p.Message.Text, index, needed)
}

func partSize(p gossip.Packet) int {
	const punctuation = len("//||||")
	index, needed := p.Part()
	numbers := digitCount(int64(index)) + digitCount(int64(needed)) + digitCount(int64(p.Message.TextSize()))

	head := *p.Message
	head.Text = ""
	relay := hashDigits + relaySize(gossip.Packet{Message: &head, Path: p.Path, Relays: p.Relays})

	size := punctuation + numbers + relay + maskedSize(p.TextBytes())
	if p.Kind.Parse != nil {
		size += bodySize(p)
	}
	return size
}

func (parser *Parser) parsePart(kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	fields, err := splitPart(payload)
	if err != nil {
		return gossip.Packet{}, fmt.Errorf("%w in %s; %s takes %s", err, excerpt(payload), kind.Verb, partSyntax)
	}

	p, err := parser.parseRelay(kind, fields.relay)
	if err != nil {
		return p, fmt.Errorf("invalid message in %s: %w", kind.Verb, err)
	}
	hash, err := strconv.ParseUint(p.Message.Text, 16, 64)
	if err != nil || len(p.Message.Text) != hashDigits {
		return p, fmt.Errorf("the hash %.40q in %s is not %d hexadecimal digits", p.Message.Text, kind.Verb, hashDigits)
	}

	m := *p.Message
	m.Text = ""
	m.Piece = &gossip.Piece{Data: unmask(fields.masked), TextSize: fields.textSize, TextHash: hash, Code: kind.Code}
	p.Message = &m
	p.Number = fields.number

	p.Control, err = parsePartBody(kind, fields.body)
	return p, err
}

// parsePartBody returns nil if the kind has no body.
func parsePartBody(kind *gossip.PacketKind, text []byte) (*gossip.Control, error) {
	if kind.Parse == nil && len(text) > 0 {
		return nil, fmt.Errorf("%s takes no body, but got %s", kind.Verb, excerpt(text))
	}
	if kind.Parse == nil {
		return nil, nil
	}

	if !utf8.Valid(text) {
		return nil, fmt.Errorf("the body of %s is not valid UTF-8", kind.Verb)
	}
	p, err := parseBody(nil, kind, text)
	return p.Control, err
}

// partFields are the fields of partSyntax.
type partFields struct {
	number   uint16 // the index and the number of needed parts, see gossip.PartNumber
	textSize int

	relay, body, masked []byte
}

// splitPart finds the fields of a payload. The piece may contain any separator, so it is found by its length.
func splitPart(payload []byte) (f partFields, _ error) {
	s := scanner{rest: payload}
	index, hasIndex := s.number(gossip.MaxParts - 1)
	needed, hasNeeded := s.numberAfter('/', gossip.MaxParts)
	textSize, hasSize := s.numberAfter('/', maxTextSize)
	hasNumbers := hasIndex && hasNeeded && hasSize && s.take('|')
	if !hasNumbers || needed < 1 || textSize < 1 {
		return f, errors.New("invalid numbers")
	}
	f.number = gossip.PartNumber(int(index), int(needed))
	f.textSize = int(textSize)

	rest, hasEnd := bytes.CutSuffix(s.rest, []byte("|"))
	pieceStart := len(rest) - maskedSize(gossip.PieceSize(f.textSize, int(needed)))
	if !hasEnd || pieceStart < 1 || rest[pieceStart-1] != '|' {
		return f, errors.New("a piece of the wrong length")
	}
	f.masked = rest[pieceStart:]
	rest = rest[:pieceStart-1]

	relayEnd := bytes.Index(rest, []byte("]|")) + 1
	if relayEnd == 0 {
		return f, errors.New("no message")
	}
	f.relay, f.body = rest[:relayEnd], rest[relayEnd+1:]
	return f, nil
}

// maskedBlock is the number of bytes of a piece that share a mask. Each of them rules out one mask, and the mask must
// not be a newline itself, so at least one of the 256 masks remains.
const maskedBlock = 254

// appendMasked appends data without any newline. Each block becomes a mask, followed by the block's bytes XOR that
// mask. This adds 0.4 % to the size, whereas base64 would add 33 %.
func appendMasked(b, data []byte) []byte {
	for block := range slices.Chunk(data, maskedBlock) {
		var makesNewline [256]bool // by mask
		makesNewline['\n'] = true
		for _, c := range block {
			makesNewline[c^'\n'] = true
		}

		mask := byte(slices.Index(makesNewline[:], false))
		b = append(b, mask)
		for _, c := range block {
			b = append(b, c^mask)
		}
	}
	return b
}

func maskedSize(dataSize int) int { return dataSize + (dataSize+maskedBlock-1)/maskedBlock }

// unmask is the inverse of appendMasked.
func unmask(masked []byte) []byte {
	data := make([]byte, 0, len(masked))
	for block := range slices.Chunk(masked, 1+maskedBlock) {
		mask := block[0]
		for _, c := range block[1:] {
			data = append(data, c^mask)
		}
	}
	return data
}

// splitBinary is like split, but accepts a line that is not UTF-8 if it has a part. It accepts such a line with an
// unknown verb too, so that the caller names the verb if a peer sends the parts of another protocol.
func (parser *Parser) splitBinary(line []byte) (verb, payload []byte, err error) {
	verb, payload, err = split(line)
	if err == nil {
		return verb, payload, nil
	}

	verb, payload, hasColon := bytes.Cut(line, []byte(":"))
	kind := parser.kindOf(verb)
	mayBePart := hasColon && checkLine(verb) == nil && (kind == nil || kind.CarriesPart())
	if mayBePart {
		return verb, payload, nil
	}
	return nil, nil, err
}
