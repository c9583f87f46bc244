package wire

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// zeroSignature is a signature of zeros in base64.
var zeroSignature = strings.Repeat("A", 86) + "=="

func TestAttributesRoundTrip(t *testing.T) {
	zeros, longest := string(make([]byte, gossip.SignatureSize)), strings.Repeat("x", gossip.MaxTopicLength)
	for a, text := range map[attributes]string{
		{}:                  ``,
		{topic: "/a.b_c-"}:  `, {"topic": "/a.b_c-"}`,
		{topic: longest}:    `, {"topic": "` + longest + `"}`,
		{signature: zeros}:  `, {"signature": "` + zeroSignature + `"}`,
		{"a", zeros, false}: `, {"topic": "a", "signature": "` + zeroSignature + `"}`,
		{isUrgent: true}:    `, {"urgent": true}`,
		{"a", zeros, true}:  `, {"topic": "a", "signature": "` + zeroSignature + `", "urgent": true}`,
	} {
		m := &gossip.Message{Key: gossip.Key{Origin: 1, Time: 7}, Text: "x", Topic: a.topic, Signature: a.signature}
		m.IsUrgent = a.isUrgent
		p := gossip.Packet{Kind: gossip.Relay, Message: m, Relays: 1, Path: gossip.NewPath([]gossip.NodeID{1})}
		payload := `1|["x_7", [1]` + text + `]`
		assert.Equal(t, "/RELAY:"+payload+"\n", string(AppendPacket(nil, p)))
		assert.Equal(t, len("/RELAY:\n")+len(payload), Size(p))
		assert.Zero(t, testing.AllocsPerRun(1, func() { Size(p) }))

		stored := &gossip.Message{Key: m.Key, Text: m.Text, Topic: "other"}
		parser := Parser{Paths: new(gossip.PathAllocator), Known: func(gossip.Key, []byte) *gossip.Message {
			return stored
		}}
		parsed, err := parser.Relay([]byte(payload))
		require.NoError(t, err)
		assert.Equal(t, m, parsed.Message)
	}
}

func TestBadAttributesAreRefused(t *testing.T) {
	for text, wrong := range map[string]string{
		`[]`:                           "or an object with attributes",
		`{"topic" "a"}`:                "missing colon",
		`{"topic": "a"`:                "unterminated attributes",
		`{"topic": ""}`:                "the topic is empty",
		`{"topic": "a b"}`:             "contains ' '",
		`{"topic": "a", "topic": "a"}`: `repeated attribute "topic"`,
		`{"urgent": false}`:            "must be true or absent",
		`{"urgent": "true"}`:           "must be true or absent",
		`{"color": "red"}`:             `attribute "color"`,
		`{"signature": "AAAA"}`:        "not 64 bytes in base64",
		`{"topic": "` + strings.Repeat("x", gossip.MaxTopicLength+1) + `"}`: "has 129 bytes",
	} {
		parser := Parser{Paths: new(gossip.PathAllocator)}
		_, err := parser.Relay([]byte(`1|["x_7", [1], ` + text + `]`))
		assert.ErrorContains(t, err, wrong, text)
	}
}

func TestUrgentNoticesRoundTrip(t *testing.T) {
	kind := &gossip.PacketKind{Verb: "/X", Content: gossip.NoticesContent}
	notices := []gossip.Notice{{Key: gossip.Key{Origin: 1, Time: 7}, Value: 2}}
	p := gossip.Packet{Kind: kind, Control: &gossip.Control{Notices: notices}, ControlPriority: gossip.Urgent}
	const line = "/X:urgent|[[1,7,2]]"
	assert.Equal(t, line+"\n", string(AppendPacket(nil, p)))
	assert.Equal(t, len(line)+1, Size(p))
	parsed, err := (&Parser{Kinds: []*gossip.PacketKind{kind}}).Line([]byte(line))
	require.NoError(t, err)
	assert.Equal(t, p, parsed)
}

func TestTheTopicsOfASyncAreInItsLineAndSize(t *testing.T) {
	for in, fields := range map[*gossip.Interest]string{
		nil:                           ``,
		{Topics: []string{"a", "/b"}}: `,"topics":["a","/b"]`,
		{All: true}:                   `,"all_topics":true`,
	} {
		p := gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &gossip.SyncPacket{Interest: in}}}
		payload := `{"session":0` + fields + `}`
		assert.Equal(t, "/SYNC:"+payload+"\n", string(AppendPacket(nil, p)))
		assert.Equal(t, len("/SYNC:\n")+len(payload), Size(p))
		parsed, err := parseSync(nil, nil, []byte(payload))
		require.NoError(t, err)
		assert.Equal(t, in, parsed.Control.Sync.Interest)
	}
}
