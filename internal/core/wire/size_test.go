package wire

import (
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/protocol/aggregate"
	"gossip/internal/test/property"
)

// packets draws packets of all encodedKinds.
func packets() *rapid.Generator[gossip.Packet] { return packetsOf(encodedKinds()...) }

// encodedKinds returns the kinds whose whole content this package encodes, one for each verb. The conformance
// suite tests those with a body.
func encodedKinds() []*gossip.PacketKind {
	hasBody := func(kind *gossip.PacketKind) bool { return kind.Parse != nil }
	return slices.DeleteFunc(slices.Clone(defaultProtocol().Kinds()), hasBody)
}

var defaultProtocol = sync.OnceValue(func() *gossip.Protocol {
	protocol, err := catalog.NewProtocol("", nil)
	if err != nil {
		panic(err)
	}
	return protocol
})

func packetsOf(kinds ...*gossip.PacketKind) *rapid.Generator[gossip.Packet] {
	return rapid.Custom(func(t *rapid.T) gossip.Packet {
		p := gossip.Packet{Kind: rapid.SampledFrom(kinds).Draw(t, "kind")}
		switch p.Kind.Content {
		case gossip.MessageContent:
			path := rapid.SliceOfN(ids(), 1, 20).Draw(t, "path")
			key := gossip.Key{Origin: path[0], Time: times().Draw(t, "time")}
			p.Message = &gossip.Message{Key: key, Text: texts().Draw(t, "text")}
			p.Path, p.Relays = gossip.NewPath(path), rapid.Uint8Range(1, gossip.MaxRelays).Draw(t, "relays")
		case gossip.SyncContent:
			p.Control = &gossip.Control{Sync: new(syncs().Draw(t, "sync"))}
		case gossip.NoticesContent:
			p.Control = &gossip.Control{Notices: rapid.SliceOf(notices()).Draw(t, "notices")}
		case gossip.MembersContent:
			p.Control = &gossip.Control{Members: &gossip.MemberPacket{
				Number: rapid.Uint32().Draw(t, "number"), List: rapid.SliceOf(descriptors()).Draw(t, "list")}}
		case gossip.StateContent:
			p.Control = &gossip.Control{State: states().Draw(t, "state")}
		case gossip.SumWeightContent:
			p.SumWeight.Sum = numbers().Draw(t, "sum")
			p.SumWeight.Weight = math.Abs(numbers().Draw(t, "weight"))
		case gossip.ValueContent:
			p.SumWeight.Sum, p.Number = numbers().Draw(t, "sum"), rapid.Uint16().Draw(t, "number")
		}
		return p
	})
}

func states() *rapid.Generator[*gossip.StatePacket] {
	return rapid.Custom(func(t *rapid.T) *gossip.StatePacket {
		owner := crdt.Owner{Node: uint32(ids().Draw(t, "node")), Born: times().Draw(t, "born")}
		id := crdt.ID{Owner: owner, Version: rapid.Uint64Range(1, 1<<62).Draw(t, "version")}
		write := crdt.Write{Op: crdt.AddElement, Key: "team", Value: texts().Draw(t, "element")}
		return &gossip.StatePacket{
			Number: rapid.Uint32().Draw(t, "number"),
			Hash:   crdt.Hash{Entries: rapid.Uint64().Draw(t, "hash")},
			Digest: []crdt.Seen{{ID: id}}, From: owner, Delta: crdt.Delta{
				Seen:    []crdt.Seen{{ID: id, Forgotten: 1}},
				Entries: []*crdt.Entry{{ID: id, Write: write, Time: 1, Saw: []crdt.ID{id}}},
			},
		}
	})
}

func descriptors() *rapid.Generator[gossip.Descriptor] {
	return rapid.Custom(func(t *rapid.T) gossip.Descriptor {
		return gossip.Descriptor{
			ID: ids().Draw(t, "id"), Number: rapid.Uint32().Draw(t, "number"),
			Accuser: ids().Draw(t, "by") - 1,
			State:   gossip.MemberState(rapid.IntRange(0, int(gossip.Left)).Draw(t, "state")),
		}
	})
}

func ids() *rapid.Generator[gossip.NodeID] {
	return rapid.Map(rapid.OneOf(rapid.Uint32Range(1, 1000), rapid.Uint32Range(1, gossip.MaxNodeID)),
		func(id uint32) gossip.NodeID { return gossip.NodeID(id) })
}

// times draws times of any number of digits.
func times() *rapid.Generator[int64] {
	return rapid.OneOf(rapid.Int64Range(1, math.MaxInt64), rapid.Custom(func(t *rapid.T) int64 {
		power := int64(1)
		for range rapid.IntRange(0, 18).Draw(t, "digits") {
			power *= 10
		}
		return max(1, power-rapid.Int64Range(0, 1).Draw(t, "less"))
	}))
}

// numbers draws valid sums and weights.
func numbers() *rapid.Generator[float64] {
	return rapid.OneOf(rapid.Float64Range(-1e290, 1e290), rapid.Float64Range(-100, 100),
		rapid.SampledFrom([]float64{
			0, math.Copysign(0, -1), 1, 0.1, 1e20, 1e21, 1e-4, 1e-5, 5e-324, -2.2250738585072014e-308,
			1 << 53, 1.0 / 3, 0x1p1000,
		}))
}

func keys() *rapid.Generator[gossip.Key] {
	return rapid.Custom(func(t *rapid.T) gossip.Key {
		return gossip.Key{Origin: ids().Draw(t, "origin"), Time: times().Draw(t, "time")}
	})
}

func notices() *rapid.Generator[gossip.Notice] {
	return rapid.Custom(func(t *rapid.T) gossip.Notice {
		return gossip.Notice{Key: keys().Draw(t, "key"), Value: rapid.Uint32().Draw(t, "value")}
	})
}

// syncs draws steps of reconciliations. Their ranges need not be valid, because they are only written.
func syncs() *rapid.Generator[gossip.SyncPacket] {
	bounds := rapid.OneOf(keys(), rapid.SampledFrom([]gossip.Key{{}, gossip.LastBound()}))
	ranges := rapid.Custom(func(t *rapid.T) gossip.Range {
		r := gossip.Range{From: bounds.Draw(t, "from"), To: bounds.Draw(t, "to")}
		r.List = rapid.Bool().Draw(t, "list")
		if r.List {
			r.Keys = rapid.SliceOf(keys()).Draw(t, "keys")
			return r
		}
		r.Count = rapid.IntRange(0, 1_000_000).Draw(t, "count")
		r.Fingerprint = gossip.Fingerprint{rapid.Uint64().Draw(t, "first"), rapid.Uint64().Draw(t, "second")}
		return r
	})
	return rapid.Custom(func(t *rapid.T) gossip.SyncPacket {
		p := gossip.SyncPacket{
			Session: rapid.Uint32().Draw(t, "session"), Reply: rapid.Bool().Draw(t, "reply"),
			Push: rapid.Bool().Draw(t, "give"), Pull: rapid.Bool().Draw(t, "take"),
			Ranges: rapid.SliceOf(ranges).Draw(t, "ranges"), Want: rapid.SliceOf(keys()).Draw(t, "want"),
		}
		for i := 1; i < len(p.Ranges); i++ {
			if rapid.Bool().Draw(t, "follows") {
				p.Ranges[i].From = p.Ranges[i-1].To
			}
		}
		return p
	})
}

func TestSizeIsThatOfTheLine(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := packets().Draw(t, "packet")
		line := AppendPacket(nil, p)
		require.Equal(t, len(line), Size(p), "%s", line)
	})
}

func TestSizeAllocatesNothing(t *testing.T) {
	relay := gossip.Packet{
		Kind: gossip.Relay, Relays: 1, Path: gossip.NewPath([]gossip.NodeID{1, 14, 12, 4, 9, 10}),
		Message: &gossip.Message{
			Key: gossip.Key{Origin: 1, Time: 1700000000000000001}, Text: "Hällo World\n",
		},
	}
	push := gossip.Packet{Kind: aggregate.Push, SumWeight: gossip.SumWeight{Sum: 1.0 / 3, Weight: 1e-300 / 3}}
	require.Zero(t, testing.AllocsPerRun(100, func() { Size(relay); Size(push) }))
}

// Sums and weights are the same to the last bit after a trip over a link.
func TestSharesRoundTrip(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := packets().Filter(func(p gossip.Packet) bool { return p.Kind.Aggregates() }).Draw(t, "packet")
		q, err := parseLine(AppendPacket(nil, p))
		require.NoError(t, err)
		require.Equal(t, p, q)
		require.Equal(t, math.Float64bits(p.SumWeight.Sum), math.Float64bits(q.SumWeight.Sum))
	})
}

func TestBadSharesAreRefused(t *testing.T) {
	for _, line := range []string{
		"/PUSH:", "/PUSH:1", "/PUSH:[1]", "/PUSH:[1,2", "/PUSH:[1,2,3]", "/PUSH:[1,2]x", "/PUSH:[NaN,1]",
		"/PUSH:[1,Inf]", "/PUSH:[1e309,1]", `/PUSH:["1",1]`,
		"/EXCHANGE:", "/EXCHANGE:1", "/EXCHANGE:[1]", "/EXCHANGE:[NaN,1]", "/EXCHANGE:[-Inf,1]",
		"/EXCHANGE:[infinity,1]", "/EXCHANGE:[1e309,1]",
		"/EXCHANGE:[0x1p3,1]", "/EXCHANGE:[1_000,1]", "/EXCHANGE:[+1,1]", "/EXCHANGE:[01,1]",
		"/EXCHANGE:[.5,1]", "/EXCHANGE:[5.,1]", "/EXCHANGE:[1 2,1]",
		"/EXCHANGE:[null,1]", "/EXCHANGE:[1,-1]", "/EXCHANGE:[1,1.5]", "/EXCHANGE:[1,65536]", "/CORRECT:",
		"/CORRECT:[-,1]", "/CORRECT:[1e,1]", "/CORRECT:[1,1,1]",
	} {
		t.Run(line, func(t *testing.T) {
			parser := Parser{Kinds: defaultProtocol().Kinds()}
			_, err := parser.Line([]byte(line))
			require.Error(t, err)
		})
	}
}

func BenchmarkSize(b *testing.B) {
	p := gossip.Packet{
		Kind: gossip.Relay, Relays: 1, Path: gossip.NewPath([]gossip.NodeID{1, 14, 12, 4, 9, 10}),
		Message: &gossip.Message{Key: gossip.Key{Origin: 1, Time: 1700000000000000001}, Text: "Hello World"},
	}
	for b.Loop() {
		Size(p)
	}
}
