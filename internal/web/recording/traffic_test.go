package recording

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyAHolderReceivesADuplicate(t *testing.T) {
	for query, want := range map[string]packetType{
		"protocol=antientropy":                    {Verb: "SYNC", Role: "digest"},
		"protocol=antientropy&param=digest=bloom": {Verb: "BLOOM", Role: "digest"},
		"protocol=bimodal&loss=0.3":               {Verb: "SOLICIT", Role: "request"},
		"protocol=inv":                            {Verb: "GETDATA", Role: "request"},
		"protocol=rumor&synchronous=true":         {Verb: "feedback", Role: "feedback"},
		"protocol=serf":                           {},
		"protocol=dedup&subscribers=0.7":          {},
	} {
		t.Run(query, func(t *testing.T) {
			r := recordSeed1(t, query+"&num-nodes=8&messages=2")
			if want.Verb != "" {
				assert.Contains(t, r.Packets.Types, want)
			}
			assertKindsMatchDeliveries(t, r)
		})
	}
}

func assertKindsMatchDeliveries(t *testing.T, r *Recording) {
	t.Helper()
	p, d := r.Packets, r.Deliveries
	deliveries := make(map[[2]int]int) // by node and message
	for i, node := range d.Node {
		deliveries[[2]int{node, d.Message[i]}] = i
	}
	firsts := 0
	for i, kind := range p.Kind {
		k, isDelivered := deliveries[[2]int{p.To[i], p.Message[i]}]
		switch {
		case kind == FirstCopy:
			firsts++
			assert.True(t, isDelivered && d.At[k] == p.End[i] && d.From[k] == p.From[i], "first copy %d", i)
		case kind == Duplicate && p.End[i] <= r.End:
			assert.True(t, isDelivered && d.At[k] <= p.End[i], "duplicate %d", i)
		}
	}
	assert.Equal(t, len(d.Node)-len(r.Messages), firsts)
}

func TestRefusedCopiesAreNoDuplicates(t *testing.T) {
	const line = "topology=line&num-nodes=3&protocol=dedup"
	assert.Equal(t, []PacketKind{FirstCopy, Rejected},
		recordSeed1(t, line+"&signed=true&fault=corrupt 2").Packets.Kind)

	r := recordSeed1(t, "topology=full&num-nodes=2&protocol=dedup&subscribers=0.5")
	assert.Equal(t, []PacketKind{Ignored}, r.Packets.Kind)
}

// Each link has several announcements in flight, and loses some when they are sent.
func TestALossHitsThePacketThatWasJustSent(t *testing.T) {
	r := recordSeed1(t,
		"topology=full&num-nodes=4&protocol=plumtree&latency=50ms&loss=0.2&messages=20&rate=100&until=400ms")
	p := r.Packets
	require.Contains(t, p.Kind, Lost)
	for i, kind := range p.Kind {
		if kind != Lost && p.End[i] <= r.End {
			assert.EqualValues(t, 50_000, p.End[i]-p.Start[i], "packet %d", i)
		}
	}
}

func TestUrgentMessagesAreListed(t *testing.T) {
	r := recordSeed1(t, "topology=line&num-nodes=2&protocol=dedup&messages=2&urgent=1")
	assert.Equal(t, []int{0, 1}, r.Packets.UrgentMessages)
}
