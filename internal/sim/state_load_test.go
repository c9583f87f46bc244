package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// largeWrites returns writes of 60 kB at node 1, one in each period, to some keys in turn. Each value starts
// with the number of its write.
func largeWrites(count, keys int, period time.Duration) (writes []runspec.Write) {
	padding := strings.Repeat("x", 60_000)
	for i := range count {
		w := crdt.Write{Op: crdt.Set, Key: fmt.Sprint("k", i%keys), Value: fmt.Sprint(i, " ", padding)}
		writes = append(writes, runspec.Write{At: time.Duration(i) * period, Node: 1, Write: w})
	}
	return writes
}

// The writes are faster than the link can carry. The peers lag, but they always have all writes up to
// some point.
func TestLongHeavyWritesOnASlowLink(t *testing.T) {
	testenv.Long(t)
	const keys, count, period = 200, 800, 50 * ms
	cfg := withFaults(t, newProtocol(t, "dedup"), "line", 3, 1)
	cfg.Messages = nil
	cfg.Writes = append(largeWrites(count, keys, period), writeAt(t, 12*time.Second, 1, "set small 1"))
	cfg.Network.Latency = link.Uniform(2*time.Second, 2001*ms)
	w, arrived := NewWorker(), make(map[gossip.NodeID]time.Duration)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind != trace.KeyChanged || r.Value.Key != "small" && r.Value.Key != "k0" {
			return
		}
		if r.Value.Key == "small" {
			arrived[r.Node] = r.At
		}
		var numbers []int
		for _, v := range w.sim.nodes[r.Node-1].State().ReadAll() {
			if text, _, isLarge := strings.Cut(v.Value.(string), " "); isLarge {
				number, _ := strconv.Atoi(text)
				numbers = append(numbers, number)
			}
		}
		last := slices.Max(numbers)
		require.Len(t, numbers, min(last+1, keys))
		require.Equal(t, max(last+1-keys, 0), slices.Min(numbers))
	})
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	requireFigures(t, figures{"agreement": 1}, r)
	assert.Less(t, arrived[2], count*period, "before the writes end")
}

// A transfer takes minutes, and its parts take longer than the timeout of a request.
func TestANarrowLinkIsNotStuck(t *testing.T) {
	const keys, bandwidth = 40, 10_000
	cfg := withFaults(t, newProtocol(t, "dedup"), "line", 2, 1)
	cfg.Messages, cfg.Writes, cfg.Network.Bandwidth = nil, largeWrites(keys, keys, 0), bandwidth
	r := run(t, cfg)
	require.Equal(t, trace.Covered, r.End)
	took, _ := r.Value("t_agree")
	assert.Less(t, took, 1.5*keys*60_000/bandwidth, "few parts are sent twice")
}

func TestStateReachesAllPeersOfAHub(t *testing.T) {
	for _, kind := range testenv.Sample(3, []string{"star", "hubs", "full"}) {
		cfg := withFaults(t, newProtocol(t, "dedup"), kind, 1500, 1)
		cfg.Messages = nil
		cfg.Writes = []runspec.Write{writeAt(t, 0, 1, "set k v"), writeAt(t, 50*ms, 2, "set other v")}
		r := run(t, cfg)
		took, agree := r.Value("t_agree")
		assert.True(t, agree && r.End == trace.Covered && took < 3, "%s: %v after %v s", kind, r.End, took)
	}
}

func TestADeletedCounterStaysDeleted(t *testing.T) {
	writes := []runspec.Write{
		writeAt(t, 0, 2, "add hits 100"), writeAt(t, 2*time.Second, 2, "add hits 20"),
		writeAt(t, 3*time.Second, 1, "delete hits"), writeAt(t, 4*time.Second, 2, "add hits 1"),
	}
	for end, want := range map[string]string{"10s": "hits=1", "5m": "hits=21"} {
		cfg := withWrites(t, 4, writes, "partition 2,3 from 1s to "+end)
		cfg.Grace = time.Minute // after it, only what the deleting node has seen is deleted
		assert.Equal(t, want, agreed(t, cfg))
	}
}
