package gossiptest

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// Params reads parameters in the form "mode=pull k=2". If a name occurs twice, the last value counts.
func Params(text string) map[string]string {
	params := map[string]string{}
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		params[name] = value
	}
	return params
}

// WithFullNames turns a variant of a membership, such as "view=5", into "cyclon_view=5". It accepts full names too.
func WithFullNames(t testing.TB, row gossip.MembershipInfo, variant string) string {
	t.Helper()
	settings := strings.Fields(variant)
	for i, setting := range settings {
		name, _, _ := strings.Cut(setting, "=")
		switch {
		case param.Has(row.Params, name):
			settings[i] = row.FullName(setting)
		case !param.Has(row.FullParams(), name):
			t.Fatalf("membership %s has no parameter %q", row.Name, name)
		}
	}
	return strings.Join(settings, " ")
}

// Row returns the catalog entry of a built-in protocol that has no Extension.
func Row(p protocol.Protocol) gossip.ProtocolInfo { return declare.BuiltIn(p, gossip.Extension{}) }

// KindOf returns the core's PacketKind for a kind of packet that the row declares.
func KindOf(row gossip.ProtocolInfo, kind *protocol.Kind) *gossip.PacketKind {
	return row.Packets[slices.Index(row.Kinds, kind)]
}

// State returns a field of a node's Behavior, such as "scores.byPeer". The protocols that serve as templates for users
// are tested from outside their packages, so those tests can reach unexported fields only by reflection.
func State(node *gossip.Node, path string) reflect.Value {
	v := reflect.ValueOf(node.Behavior())
	for name := range strings.SplitSeq(path, ".") {
		v = reflect.Indirect(v).FieldByName(name)
	}
	return v
}

// NewProtocol returns the protocol of a row, without a membership. params has the form "mode=pull k=2".
func NewProtocol(t testing.TB, row gossip.ProtocolInfo, params string) *gossip.Protocol {
	t.Helper()
	return NewProtocolOver(t, gossip.MembershipInfo{}, row, params)
}

// NewProtocolOver is like NewProtocol, but adds a membership. The parameters of the membership have their full names.
func NewProtocolOver(t testing.TB, membership gossip.MembershipInfo, row gossip.ProtocolInfo,
	params string) *gossip.Protocol {
	t.Helper()
	given := Params(params)
	p, err := gossip.NewProtocol(gossip.Selection{Protocol: row, Membership: membership, Params: given})
	require.NoError(t, err, "parameters %q", params)

	for _, name := range slices.Sorted(maps.Keys(given)) {
		require.True(t, param.Has(p.Params(), name), "%s has no parameter %q", row.Name, name)
	}
	return p
}

// NewRand returns a random number generator that always yields the same numbers.
func NewRand() *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }

// MustStep calls Node.Step, and panics if the node refuses the event.
func MustStep(node *gossip.Node, now time.Duration, ev gossip.Event, actions []gossip.Action) []gossip.Action {
	actions, err := node.Step(now, ev, actions)
	if err != nil {
		panic(err)
	}
	return actions
}

// MessagePacket returns a Relay or a Repair that has come along a path. The first node of the path is the
// origin of the message, and the last one is the sender.
func MessagePacket(kind *gossip.PacketKind, text string, timeNS int64, path ...gossip.NodeID) gossip.Packet {
	message := &gossip.Message{Key: gossip.Key{Origin: path[0], Time: timeNS}, Text: text}
	return gossip.Packet{Kind: kind, Relays: 1, Message: message, Path: gossip.NewPath(path)}
}

// Flight is a packet in flight, for tests that deliver packets in an order of their own.
type Flight struct {
	From, To gossip.NodeID
	Packet   gossip.Packet
}
