package recording

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/test/partstest"
	"gossip/internal/test/testenv"
	"gossip/protocol"
)

func TestMain(m *testing.M) {
	for _, p := range []protocol.Protocol{partstest.Coded, partstest.Dandelion} {
		row, err := scenario.DeclareProtocol(p)
		if err != nil {
			panic(err)
		}
		catalog.Add(row)
	}
	m.Run()
}

const (
	shardsOfNode1 = "protocol=shards&latency=10ms&from=1&"
	twoNodes      = shardsOfNode1 + "topology=line&num-nodes=2&"
)

func TestWhatPartsMeanToTheirReceiver(t *testing.T) {
	for query, want := range map[string][]PacketKind{
		twoNodes:                        {FirstCopy, FirstCopy, Duplicate, Duplicate},
		twoNodes + "param=decoding=5ms": {FirstCopy, Ignored, Ignored, FirstCopy}, // the last part gives the path
		twoNodes + "subscribers=0.5":    {Ignored, Ignored, Ignored, Ignored},

		// Each part arrives twice.
		twoNodes + "param=shards=2&duplicate=1": {FirstCopy, Ignored, FirstCopy, Duplicate},

		// Node 2 forges both parts.
		shardsOfNode1 + "topology=line&num-nodes=3&param=shards=2&signed=true&fault=corrupt 2": {
			FirstCopy, FirstCopy, Rejected, Rejected},
	} {
		assert.Equal(t, want, recordSeed1(t, query).Packets.Kind, query)
	}
}

// In the ring 1-2-3-4, nodes 2 and 4 each get one part from node 1, and the other one through node 3.
func TestThePathOfAPartLeadsThroughNodesThatLackTheMessage(t *testing.T) {
	r := recordSeed1(t, shardsOfNode1+"topology=circular&num-nodes=4&param=shards=2")
	assert.Equal(t, []packetType{{Verb: "SHARD", Role: "part", Needed: 2}}, r.Packets.Types)
	assert.Equal(t, []int{0, 1, 0, 1, 0, 1}, r.Packets.Part)
	assert.Equal(t, []int{0, 2, 3, 1}, r.Deliveries.Node)
	assert.Equal(t, map[int]Route{
		1: {Path: []int{0, 3, 2}, Parts: 2},
		2: {Path: []int{0, 1, 2, 3}, Parts: 2},
		3: {Path: []int{0, 3, 2, 1}, Parts: 2},
	}, r.Deliveries.Routes)
}

// Each delivery takes exactly one copy, or the parts that make one, whatever else arrives in between.
func TestLongTheUsedPartsAddUpToTheDeliveries(t *testing.T) {
	testenv.Long(t)
	const network = "topology=random 4&num-nodes=20&messages=5&rate=200&"
	for _, query := range []string{
		"protocol=shards&param=needed=4&param=shards=8&loss=0.3",
		"protocol=shards&param=decoding=30ms&duplicate=0.2&datagrams=true",
		"protocol=shards&fault=crash 5..9 at 25ms for 5ms",
		"protocol=shards&fault=corrupt 3 nodes",
		"protocol=shards&synchronous=true",
		"protocol=stemmed&loss=0.1",
	} {
		r := recordSeed1(t, network+query)
		p := r.Packets

		copies := map[collector]float64{}
		for i, kind := range p.Kind {
			isPart := i < len(p.Part) && p.Part[i] >= 0
			switch at := (collector{node: p.To[i], message: p.Message[i]}); {
			case kind == FirstCopy && isPart:
				copies[at] += 1 / float64(p.Types[p.Type[i]].Needed)
			case kind == FirstCopy:
				copies[at]++
			}
		}

		deliveries := map[collector]float64{}
		for i, from := range r.Deliveries.From {
			if from != noPeer {
				deliveries[collector{node: r.Deliveries.Node[i], message: r.Deliveries.Message[i]}]++
			}
		}
		assert.NotEmpty(t, deliveries, query)
		assert.Equal(t, deliveries, copies, query)
	}
}
