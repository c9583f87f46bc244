package wire

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

const plainRelay = `/RELAY:1|["first_1700000000000000001", [1, 8]]`

// parserAfter returns the parser of a real node that has received a line from node 8.
func parserAfter(t *testing.T, line string) *Parser {
	node, err := gossip.New(gossip.Config{
		ID: 2, Peers: &gossip.PeerList{8}, Protocol: defaultProtocol(), Rand: rand.New(rand.NewPCG(1, 2)),
	})
	require.NoError(t, err)
	parser := NewParser(node)
	_, payload, _ := strings.Cut(line, ":")
	_, _ = parser.Relay([]byte(payload))
	if p, err := parser.Line([]byte(line)); err == nil && node.Check(8, p) == nil {
		_, err = node.Step(1, gossip.Event{Kind: gossip.Receive, Peer: 8, Packet: &p}, nil)
		require.NoError(t, err)
		_, _ = parser.Relay([]byte(payload))
	}
	return parser
}

// What a line means must not depend on the line before it.
func FuzzLineAfterLine(f *testing.F) {
	for _, id := range []string{
		"first_1700000000000000001", "other_1700000000000000001", "a_b_7", "", "_7", "x_", "x", "x_0", "x_07",
		"x_-7", "x_9223372036854775808", `x\n_7`, `x\_7`, `x_7\`, `x"_7`, `x_7", [3]] ["y_8`, "é_7", "\xff_7",
		"\t_7", "\x7f_7", "_1700000000000000001", "x_0700000000000000001",
	} {
		f.Add(plainRelay, strings.Replace(plainRelay, "first_1700000000000000001", id, 1))
	}
	for _, line := range []string{
		`/RELAY:1|["x_7", [1, 8]]`, `/RELAY:2|["x_7", [1, 8]]`, `/REPAIR:1|["x_7", [1, 8]]`, `1|["x_7", [1, 8]]`,
		`/RELAY:1|["x_7", [3, 1, 8]]`, `/RELAY:1|[", [1, 8]]`, `/RELAY:1|["x_7", [1, 8]] `, `/RELAY:1|[ "x\"_7",[8]]`,
		`/RELAY:1|["x_7", [1, 8], {"urgent": true}]`, `/RELAY:1|["x_7", [1, 8], {"topic": "a"}]`,
		`/RELAY:/RELAY:1|["x_7", [1, 8]]`,
	} {
		f.Add(plainRelay, line)
		f.Add(line, plainRelay)
		f.Add(line, strings.Replace(line, "x", "y", 1))
	}
	f.Fuzz(func(t *testing.T, first, second string) {
		used, fresh := parserAfter(t, first), parserAfter(t, "")
		got, gotErr := used.Line([]byte(second))
		want, wantErr := fresh.Line([]byte(second))
		requireSamePacket(t, want, got, wantErr, gotErr)
		if wantErr == nil {
			encoder, line := Encoder{Parser: used}, string(AppendPacket(nil, want))
			require.Equal(t, line+line, string(encoder.Append(encoder.Append(nil, &got), &got)))
		}

		_, payload, _ := strings.Cut(second, ":")
		got, gotErr = used.Relay([]byte(payload))
		want, wantErr = fresh.Relay([]byte(payload))
		requireSamePacket(t, want, got, wantErr, gotErr)
	})
}

func requireSamePacket(t *testing.T, want, got gossip.Packet, wantErr, gotErr error) {
	t.Helper()
	require.Equal(t, wantErr, gotErr)
	if wantErr == nil {
		require.Equal(t, want.Message, got.Message)
		require.Equal(t, string(AppendPacket(nil, want)), string(AppendPacket(nil, got)))
	}
}

func TestRelaysInARowShareTheirEnvelope(t *testing.T) {
	parser := parserAfter(t, plainRelay)
	var p gossip.Packet
	require.True(t, parser.parseInEnvelope(&parser.lastLine, []byte(`/RELAY:1|["a_b_7", [1, 8]]`), &p))
	assert.Equal(t, &gossip.Message{Key: gossip.Key{Origin: 1, Time: 7}, Text: "a_b"}, p.Message)
	assert.Equal(t, []gossip.NodeID{1, 8}, p.Path.AppendIDs(nil))

	duplicate := []byte(plainRelay)
	assert.Zero(t, testing.AllocsPerRun(10, func() { _ = parser.Read(duplicate, &p) }))
}

// The memory of a path that was not stored has not been counted against the store limit.
func TestEnvelopeOfAPathThatWasNotStoredIsNotReused(t *testing.T) {
	parser := parserAfter(t, plainRelay)
	line := []byte(`/RELAY:1|["x_7", [5, 6, 8]]`)
	p, err := parser.Line(line)
	require.NoError(t, err)
	assert.False(t, parser.parseInEnvelope(&parser.lastLine, line, &p))
}

func TestEncoderWritesLikeAppendPacket(t *testing.T) {
	short, long := gossip.NewPath([]gossip.NodeID{1, 8}), make([]gossip.NodeID, maxEnvelope)
	for i := range long {
		long[i] = gossip.NodeID(i + 1)
	}
	relay := func(m gossip.Message) gossip.Packet {
		m.Origin = 1
		return gossip.Packet{Kind: gossip.Relay, Message: &m, Path: short, Relays: 1}
	}
	plain := relay(gossip.Message{Key: gossip.Key{Time: 7}, Text: "x"})
	packets := []gossip.Packet{
		plain,
		relay(gossip.Message{Key: gossip.Key{Time: 1700000000000000001}, Text: `"é`}),
		relay(gossip.Message{Text: "x", Topic: "a"}),
		relay(gossip.Message{Text: "x", IsUrgent: true}),
		relay(gossip.Message{Text: "x", Signature: strings.Repeat("s", gossip.SignatureSize)}),
		{Kind: gossip.Repair, Message: plain.Message, Path: short, Relays: 1},
		{Kind: gossip.Relay, Message: plain.Message, Path: short, Relays: 2},
		{Kind: gossip.Relay, Message: plain.Message, Path: gossip.NewPath(long), Relays: 1},
		{Kind: gossip.Poke},
	}
	for _, first := range packets {
		for _, second := range packets {
			var encoder Encoder
			var got, want []byte
			for _, p := range []gossip.Packet{first, second, second, first} {
				got, want = encoder.Append(got, &p), AppendPacket(want, p)
			}
			require.Equal(t, string(want), string(got))
		}
	}
}
