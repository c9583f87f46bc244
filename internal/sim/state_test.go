package sim

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func writeAt(t testing.TB, at time.Duration, node int, text string) runspec.Write {
	w, err := crdt.ParseWrite(strings.Fields(text))
	require.NoError(t, err)
	return runspec.Write{At: at, Node: node, Write: w}
}

// withWrites returns a run on a circle without messages.
func withWrites(t testing.TB, n int, writes []runspec.Write, faults ...string) runspec.Config {
	cfg := withFaults(t, newProtocol(t, "dedup"), "circular", n, 1, faults...)
	cfg.Messages, cfg.Writes = nil, writes
	return cfg
}

// agreed makes a run, and returns the keys on which all nodes agree in the end.
func agreed(t *testing.T, cfg runspec.Config) string {
	t.Helper()
	w := NewWorker()
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	require.Equal(t, trace.Covered, r.End)
	var all []string
	for i := range w.sim.nodes {
		require.Equal(t, w.sim.nodes[0].State().ReadAll(), w.sim.nodes[i].State().ReadAll())
	}
	for _, v := range w.sim.nodes[0].State().ReadAll() {
		all = append(all, v.Key+"="+v.String())
	}
	return strings.Join(all, " ")
}

// stateAudit follows a run as an outsider, and checks what must hold at any moment.
type stateAudit struct {
	t      *testing.T
	sim    *simulation
	again  string
	digest map[gossip.NodeID]map[crdt.Owner]uint64 // of each node's current life
}

func (a *stateAudit) Observe(r trace.Record) {
	switch {
	case r.Kind == trace.Restarted:
		delete(a.digest, r.Node)
	case r.Kind == trace.Sent && r.Packet.Kind == gossip.Delta:
		require.LessOrEqual(a.t, r.Packet.Control.State.Bytes(), a.sim.cfg.Budget, a.again)
	case r.Kind == trace.KeyChanged:
		replica, now := a.sim.nodes[r.Node-1].State(), make(map[crdt.Owner]uint64)
		for _, id := range replica.Digest(crdt.Delta{}) {
			now[id.Owner] = id.Version
		}
		for owner, version := range a.digest[r.Node] {
			if now[owner] < version { // a call of require for each version would take much of the time
				require.Failf(a.t, "a version falls", "from %d to %d; %s", version, now[owner], a.again)
			}
		}
		a.digest[r.Node] = now
	}
}

// TestStateAfterStorms: with every protocol over every membership, beside messages. Nodes crash and restart
// empty, packets get lost, doubled and overtaken, deltas have many parts, and deletions are soon forgotten.
func TestStateAfterStorms(t *testing.T) {
	for _, m := range testenv.Sample(5, catalog.Memberships()) {
		for k, info := range catalog.Protocols() {
			protocol, err := catalog.NewProtocolOver(m.Name, info.Name, nil)
			if err != nil {
				continue // they do not go together
			}
			if info.Learns() {
				continue // its runs have a fixed length, and a storm must end by itself
			}
			t.Run(m.Name+"/"+info.Name, func(t *testing.T) {
				t.Parallel()
				for _, seed := range testenv.Cases(t, 1, *seeds) {
					stateStorm(t, protocol, uint64(seed*8+k))
				}
			})
		}
	}
}

func stateStorm(t *testing.T, protocol *gossip.Protocol, seed uint64) {
	rng := rand.New(rand.NewPCG(seed, 2))
	n := 4 + rng.IntN(12)
	cfg := runspec.Config{
		Graph: graph(t, "powerlaw", n, seed), Protocol: protocol, Seed: seed, Faults: randomFaults(rng, n),
		Network: link.Settings{Latency: link.Uniform(ms, 40*ms)}, Budget: 1500, Grace: 300 * ms,
		ThroughWire: seed%2 == 0,
	}
	if protocol.Info().SpreadsMessages() {
		cfg.Messages = []runspec.Message{{At: 2 * time.Second, Origin: 1}}
	}
	if !protocol.HasMembership() && protocol.Info().SpreadsMessages() && seed%3 == 0 {
		cfg.Messages = nil // most protocols do not make up for loss
		cfg.Network.Loss, cfg.Network.Duplicate, cfg.Network.Datagrams = .2, .1, true
	}
	texts := []string{"add n 1", "add n 1", "set k%d v", "set k%d w", "delete k%d", "add-element s e%d",
		"remove-element s e%d", "add c 1", "add c 1", "delete c"}
	for range 80 {
		text := strings.Replace(texts[rng.IntN(len(texts))], "%d", fmt.Sprint(rng.IntN(8)), 1)
		cfg.Writes = append(cfg.Writes, writeAt(t, time.Duration(rng.IntN(2500))*ms, 1+rng.IntN(n), text))
	}
	w := NewWorker()
	audit := &stateAudit{t: t, sim: w.sim, again: fmt.Sprint("seed ", seed),
		digest: make(map[gossip.NodeID]map[crdt.Owner]uint64)}
	additions := make(map[crdt.ID]bool)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if audit.Observe(r); r.Kind == trace.KeyChanged && r.Peer == 0 && r.Value.Key == "n" {
			additions[w.sim.nodes[r.Node-1].State().Self()] = true
		}
	})
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	require.NotEqual(t, trace.Expired, r.End, audit.again)
	requireFigures(t, figures{"agreement": 1}, r)
	first := w.sim.nodes[0].State()
	for i := range w.sim.nodes {
		require.Equal(t, first.ReadAll(), w.sim.nodes[i].State().ReadAll(), audit.again)
	}
	// Versions never fall. So an addition that any survivor has ever seen is within the digest of node 1.
	want := int64(0)
	for id := range additions {
		if id.Version <= audit.digest[1][id.Owner] {
			want++
		}
	}
	count, _ := first.Read("n").Value.(int64)
	require.Equal(t, want, count, audit.again)
	require.Positive(t, count, audit.again)
}

func TestDeletedKeysStayDeleted(t *testing.T) {
	const hour = time.Hour
	writes := []runspec.Write{
		writeAt(t, 0, 1, "set color green"), writeAt(t, 0, 1, "add-element team bob"),
		writeAt(t, 0, 2, "add-element team eve"),
		writeAt(t, time.Minute, 5, "delete color"), writeAt(t, time.Minute, 6, "remove-element team bob"),
		writeAt(t, time.Minute, 1, "set kept yes"), writeAt(t, 80*time.Minute, 5, "set later yes"),
	}
	for name, faults := range testenv.SampleByName(3, map[string][]string{
		"a short partition":         {"partition 1..3 from 10s to 2m"},
		"longer than the grace":     {"partition 1..3 from 10s to 2h"},
		"the deleter restarts":      {"partition 1..3 from 10s to 2h", "crash 5 from 90m to 100m"},
		"a node is paused":          {"pause 2 from 10s to 2h"},
		"a new life gets old state": {"partition 1..3 from 10s to 2h", "crash 2 from 80m to 81m"},
	}) {
		t.Run(name, func(t *testing.T) {
			cfg := withWrites(t, 6, writes, faults...)
			cfg.Until = 3 * hour
			color := make(map[gossip.NodeID]*trace.KeyValue) // nil while a node knows nothing of it
			cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
				switch before := color[r.Node]; {
				case r.Kind == trace.Restarted:
					color[r.Node] = nil
				case r.Kind != trace.KeyChanged:
				case r.Value.Key == "color":
					assert.True(t, before == nil || before.Kind != "", "it is back at node %d", r.Node)
					color[r.Node] = r.Value
				case r.Value.Key == "later":
					assert.True(t, before == nil || before.Kind == "", "node %d skips the deletion", r.Node)
				}
			})
			assert.Equal(t, "kept=yes later=yes team=[eve]", agreed(t, cfg))
		})
	}
}

func blueThenDeleted(t *testing.T, deleter int) []runspec.Write {
	return []runspec.Write{
		writeAt(t, time.Second, 1, "set color blue"), writeAt(t, 2*time.Second, deleter, "delete color"),
	}
}

// A write that nobody on the other side has seen is older than the deletion.
func TestADeletionBeatsAnOlderWriteOnlyWithinTheGrace(t *testing.T) {
	with := func(faults ...string) string {
		cfg := withWrites(t, 6, blueThenDeleted(t, 4), faults...)
		cfg.Grace = time.Minute
		return agreed(t, cfg)
	}
	assert.Empty(t, with("partition 1 from 0s to 30s"), "within the grace the later one wins")
	assert.Equal(t, "color=blue", with("partition 1 from 0s to 2m"), "after it nobody can know")
	assert.Empty(t, with("partition 1 from 0s to 30s", "partition 4 from 10s to 2m"),
		"node 4 has forgotten its deletion when the others have applied it")
}

// Nodes 1 and 2 meet within the grace, and nodes 3 and 4 after it. Then all have seen the same, and only the
// hash of the entries tells them apart.
func TestReplicasWithEqualDigestsButOtherEntriesConverge(t *testing.T) {
	cfg := withWrites(t, 4, blueThenDeleted(t, 2),
		"partition 1,4 from 0s to 10s", "partition 1,2 from 5s to 3m", "partition 3 from 5s to 2m")
	cfg.Grace = time.Minute
	assert.Empty(t, agreed(t, cfg))
}

// Only node 2 has the first addition when node 1 comes back, and is out of reach.
func TestARestartLosesNoIncrement(t *testing.T) {
	writes := []runspec.Write{
		writeAt(t, time.Second, 1, "add visits 5"), writeAt(t, 5*time.Second, 1, "add visits 2"),
	}
	assert.Equal(t, "visits=7", agreed(t, withWrites(t, 4, writes,
		"partition 1,2 from 0s to 3s", "crash 1 from 2s to 4s", "partition 2 from 2s to 10s")))
}

func TestStateConvergesIfTheSenderRestartsBetweenTwoParts(t *testing.T) {
	var writes []runspec.Write
	for i := range 200 {
		writes = append(writes, writeAt(t, 0, 1, fmt.Sprintf("set k%03d v", i)))
	}
	for at := 20; at < 200; at += 20 {
		crash := fmt.Sprintf("crash 1 from %dms for 1ms", 5000+at)
		cfg := withWrites(t, 3, writes, "partition 3 from 0s to 5s", crash)
		cfg.Budget = 1000
		assert.Equal(t, 200, strings.Count(agreed(t, cfg), "=v"))
	}
}

func TestLongEachEntryComesOnce(t *testing.T) {
	testenv.Long(t)
	const nodes, keys = 50, 2000
	cfg := withFaults(t, newProtocol(t, "dedup"), "random", nodes, 1)
	for i := range keys {
		text := fmt.Sprintf("set k%d v", i)
		cfg.Writes = append(cfg.Writes, writeAt(t, time.Duration(i)*ms, 1+i%nodes, text))
	}
	sent := 0
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Sent && r.Packet.Kind == gossip.Delta {
			sent += len(r.Packet.Control.State.Entries)
		}
	})
	assert.Equal(t, keys, strings.Count(agreed(t, cfg), "=v"))
	assert.Equal(t, keys*(nodes-1), sent)
}

// A node that hears a peer but is not heard by it must not wait for that one.
func TestAStuckPullDelaysNoOtherNode(t *testing.T) {
	cfg := withWrites(t, 4, []runspec.Write{writeAt(t, 0, 1, "set k v")}, "cut 2 -> 1 from 0s")
	r := run(t, cfg)
	took, agree := r.Value("t_agree")
	assert.True(t, agree && took < 1.5, "%v s", took)
}

// The writes come faster than one part a round trip, and go on for 20 s.
func TestLongAPullEndsWhileWritesGoOn(t *testing.T) {
	testenv.Long(t)
	cfg := withWrites(t, 3, []runspec.Write{writeAt(t, 5*time.Second, 1, "set color green")})
	for i := range 200 {
		text := fmt.Sprintf("set k%d %s", i%4, strings.Repeat("x", 60_000))
		cfg.Writes = append(cfg.Writes, writeAt(t, time.Duration(i)*100*ms, 1, text))
	}
	cfg.Network.Latency = link.Uniform(100*ms, 101*ms)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.KeyChanged && r.Value.Key == "color" {
			assert.Less(t, r.At, 6*time.Second)
		}
	})
	assert.Contains(t, agreed(t, cfg), "color=green")
}

func TestStateConvergesOverVerySlowLinks(t *testing.T) {
	cfg := withWrites(t, 3, []runspec.Write{writeAt(t, 0, 1, "set k v")})
	cfg.Network.Latency = link.Uniform(20*time.Second, 21*time.Second)
	assert.Equal(t, "k=v", agreed(t, cfg))
}

func TestStateInRoundsAndInParts(t *testing.T) {
	cfg := withWrites(t, 10, []runspec.Write{writeAt(t, 0, 1, "set k v"), writeAt(t, 0, 1, "add k 1")})
	cfg.Network, cfg.Rounds.Synchronous = link.Settings{}, true
	requireFigures(t, figures{"agreement": 1, "t_agree": 5}, run(t, cfg))

	r := run(t, withWrites(t, 10, cfg.Writes, "partition 1..3 from 0s"))
	requireFigures(t, figures{"agreement": .7}, r)
	assert.Equal(t, trace.Stuck, r.End)
}
