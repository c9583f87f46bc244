package wire

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/core/erasure"
	"gossip/internal/core/gossip"
	"gossip/internal/test/property"
)

// rawBody is a body that is written as it is.
type rawBody string

func (r rawBody) AppendText(b []byte) ([]byte, error) { return append(b, r...), nil }

var (
	barePart = &gossip.PacketKind{Verb: "/XPIECE", Content: gossip.PartContent, Code: erasure.ReedSolomon{}}
	bodyPart = &gossip.PacketKind{Verb: "/XSTEM", Content: gossip.PartContent, Code: erasure.ReedSolomon{},
		Parse: func(text []byte) (any, error) { return rawBody(text), nil }}
)

func parsePartLine(line []byte) (gossip.Packet, error) {
	parser := Parser{Kinds: []*gossip.PacketKind{gossip.Relay, barePart, bodyPart}}
	return parser.Line(bytes.TrimSuffix(line, []byte("\n")))
}

func partOf(text string, index, needed int) gossip.Packet {
	return gossip.Packet{
		Kind:    barePart,
		Message: &gossip.Message{Key: gossip.Key{Origin: 1, Time: 7}, Text: text},
		Path:    gossip.NewPath([]gossip.NodeID{1, 8}),
		Relays:  1,
		Number:  gossip.PartNumber(index, needed),
	}
}

func withBody(p gossip.Packet, body string) gossip.Packet {
	p.Kind = bodyPart
	p.Control = &gossip.Control{Body: rawBody(body)}
	return p
}

// requireRoundTrip checks that a part is one line of the announced size, which a receiver forwards unchanged.
func requireRoundTrip(t require.TestingT, p gossip.Packet) (parsed gossip.Packet) {
	line := AppendPacket(nil, p)
	require.Len(t, line, Size(p))
	require.Equal(t, len(line)-1, bytes.IndexByte(line, '\n'))
	require.False(t, bytes.HasSuffix(line, []byte("\r\n")))

	parsed, err := parsePartLine(line)
	require.NoError(t, err)
	require.True(t, bytes.Equal(line, AppendPacket(nil, parsed)))
	require.Len(t, line, Size(parsed))
	require.True(t, parsed.Message.HasTextOf(p.Message))
	require.Equal(t, p.Number, parsed.Number)
	require.Equal(t, p.Control, parsed.Control)
	require.Equal(t, attributesOf(p.Message), attributesOf(parsed.Message))
	require.True(t, bytes.Equal(pieceOf(p), parsed.Message.Piece.Data))
	return parsed
}

// hashOfHello is the XXH64 hash of "hello".
const hashOfHello = "26c7827d889f6da3"

const helloRelay = `1|["` + hashOfHello + `_7", [1, 8]]`

func TestTheLinesOfParts(t *testing.T) {
	for want, p := range map[string]gossip.Packet{
		"/XPIECE:0/2/5|" + helloRelay + "||\x00hel|\n":        partOf("hello", 0, 2),
		"/XPIECE:1/2/5|" + helloRelay + "||\x00lo\x00|\n":     partOf("hello", 1, 2),
		"/XPIECE:255/256/5|" + helloRelay + "||\x00\x00|\n":   partOf("hello", 255, 256),
		"/XSTEM:0/1/5|" + helloRelay + "|[1]|]||\x00hello|\n": withBody(partOf("hello", 0, 1), "[1]|]|"),
		"/XSTEM:0/1/5|" + helloRelay + "||\x00hello|\n":       withBody(partOf("hello", 0, 1), ""),
	} {
		assert.Equal(t, want, string(AppendPacket(nil, p)))
		requireRoundTrip(t, p)
	}

	urgent := partOf("hello", 0, 1)
	urgent.Message.Topic, urgent.Message.IsUrgent = "a", true
	assert.Contains(t, string(AppendPacket(nil, urgent)), `[1, 8], {"topic": "a", "urgent": true}]||`)
	requireRoundTrip(t, urgent)
}

func TestAnyPartSurvivesTheWire(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringN(1, -1, 3000).Draw(t, "text")
		needed := rapid.OneOf(rapid.IntRange(1, 4), rapid.IntRange(1, gossip.MaxParts)).Draw(t, "needed")
		p := partOf(text, rapid.IntRange(0, gossip.MaxParts-1).Draw(t, "index"), needed)
		if rapid.Bool().Draw(t, "has a body") {
			p = withBody(p, rapid.StringOf(rapid.RuneFrom([]rune("]|\"/:é\r "))).Draw(t, "body"))
		}
		if rapid.Bool().Draw(t, "is signed") {
			p.Message.Signature = strings.Repeat("\xff", gossip.SignatureSize)
		}
		requireRoundTrip(t, p)
	})
}

// A block of 254 different bytes may leave only one mask.
func TestPiecesMayHaveAnyBytes(t *testing.T) {
	for first := range 256 {
		for _, size := range []int{1, maskedBlock - 1, maskedBlock, maskedBlock + 1, 2 * maskedBlock, 600} {
			piece := make([]byte, size)
			for k := range piece {
				piece[k] = byte(first + k)
			}
			requireRoundTrip(t, partOf(string(piece), 0, 1))
		}
	}
}

func TestDamagedPartsAreRefused(t *testing.T) {
	const piece = "||\x00hel|"
	for line, want := range map[string]string{
		"/XPIECE:":                                   "invalid numbers",
		"/XPIECE:256/2/5|" + helloRelay + piece:      "invalid numbers",
		"/XPIECE:0/0/5|" + helloRelay + piece:        "invalid numbers",
		"/XPIECE:0/257/5|" + helloRelay + piece:      "invalid numbers",
		"/XPIECE:0/2/0|" + helloRelay + piece:        "invalid numbers",
		"/XPIECE:-1/2/5|" + helloRelay + piece:       "invalid numbers",
		"/XPIECE:0/1/1073741825|" + helloRelay:       "invalid numbers",
		"/XPIECE:0/1/1073741824|" + helloRelay:       "a piece of the wrong length",
		"/XPIECE:0/2/7|" + helloRelay + "|a|\x00hel": "a piece of the wrong length",
		"/XPIECE:0/2/4|" + helloRelay + piece:        "a piece of the wrong length",
		"/XPIECE:0/2/7|" + helloRelay + piece:        "no message",
		"/XPIECE:0/2/5|1" + piece:                    "no message",
		`/XPIECE:0/2/5|1|["hello_7", [1]]` + piece:   "is not 16 hexadecimal digits",
		`/XPIECE:0/2/5|1|["abc_7", [1]]` + piece:     "is not 16 hexadecimal digits",
		`/XPIECE:0/2/5|0|["abc_7", [1]]` + piece:     "invalid message in /XPIECE: relay limit",
		`/XPIECE:0/2/5|1|["abc_7", [0]]` + piece:     "invalid message in /XPIECE: path element",

		"/XPIECE:0/2/5|1|[\"\x1b\xff_7\", [1]]" + piece:       "invalid message in /XPIECE",
		"/XPIECE:0/2/5|" + helloRelay + "|\x1b|\x00hel|":      "takes no body",
		"/XSTEM:0/2/5|" + helloRelay + "|\xff|\x00hel|":       "the body of /XSTEM is not valid UTF-8",
		"/XOTHER:0/2/5|" + helloRelay + "||\x00\xff\xfe\x1b|": `unknown verb "/XOTHER"`,
		"/RELAY:1|[\"\xff_7\", [1]]":                          "the line is not valid UTF-8",
		"/X\xff:":                                             "the line is not valid UTF-8",
	} {
		_, err := parsePartLine([]byte(line))
		if assert.ErrorContains(t, err, want, "%q", line) {
			assert.Regexp(t, `^[ -~]*$`, err.Error(), "an error may reach a terminal")
		}
	}
}

func TestPartsPassReadersAndFrames(t *testing.T) {
	line := AppendPacket(nil, partOf(strings.Repeat("a\r\n\\é", 500), 200, 2))
	limit := len(line) - len("\n")

	read, err := NewReader(bytes.NewReader(line), limit, nil).Line()
	require.NoError(t, err)
	assert.Equal(t, line[:limit], read)
	_, err = NewReader(bytes.NewReader(line), limit-1, nil).Line()
	assert.ErrorIs(t, err, ErrTooLong)

	lines := bytes.Repeat(line, 3)
	frame := new(Compressor).Shorten(lines)
	require.True(t, IsFrame(frame))
	unpacked, err := Unpack(frame[:len(frame)-1], len(lines))
	require.NoError(t, err)
	assert.Equal(t, lines, unpacked)
}

// FuzzPart gives any line to the parser, which must not panic. A parsed part must survive a round trip.
func FuzzPart(f *testing.F) {
	for _, p := range []gossip.Packet{
		partOf("hello", 0, 1), partOf("hello", 255, 256), partOf(strings.Repeat("é\n", 200), 9, 2),
		withBody(partOf("hello", 3, 2), `{"a":"]|"}`),
	} {
		f.Add(AppendPacket(nil, p))
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		line, _, _ := bytes.Cut(input, []byte("\n"))
		p, err := parsePartLine(line)
		if err == nil && p.Kind.CarriesPart() {
			requireRoundTrip(t, p)
		}
	})
}
