package sim

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/erasure"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/declare"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var pieceKind = &protocol.Kind{Name: "piece", Part: true}

// coder floods the parts first to first+count-1 of each message.
type coder struct {
	protocol.Base
	first, count, needed int
	deliver              func(e protocol.Env, parts []protocol.Part) // nil passes all parts to Env.Deliver
	forwardsRepeats      bool
	deliversAfter        time.Duration // unless 0, the protocol is Endless, and delivers in cycles of this length
	parts                map[protocol.Key][]protocol.Part
}

func (c *coder) Start(e protocol.Env) {
	if c.deliversAfter > 0 {
		e.SetTimer(0, e.Now()+c.deliversAfter)
	}
}

func (c *coder) TimerFired(e protocol.Env, _ protocol.Timer) {
	c.Start(e)
	for _, key := range slices.SortedFunc(maps.Keys(c.parts), byTime) {
		e.Deliver(c.parts[key]...)
	}
}

func byTime(a, b protocol.Key) int { return int(a.Time - b.Time) }

func (c *coder) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	for k := range c.count {
		c.spread(e, from, e.Cut(i, c.first+k, c.needed))
	}
}

func (c *coder) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	key := p.Part.Key()
	isRepeat := slices.ContainsFunc(c.parts[key], func(q protocol.Part) bool { return q.Index() == p.Part.Index() })
	if !isRepeat {
		c.parts[key] = append(c.parts[key], p.Part)
	}
	if !isRepeat || c.forwardsRepeats {
		c.spread(e, from, p.Part)
	}

	if c.deliver != nil {
		c.deliver(e, c.parts[key])
	} else if c.deliversAfter == 0 {
		e.Deliver(c.parts[key]...)
	}
}

func (c *coder) spread(e protocol.Env, except protocol.NodeID, part protocol.Part) {
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != except {
			e.Send(peer, protocol.Packet{Kind: pieceKind, Part: part})
		}
	}
}

// config returns a run on a line of five nodes, in which node 1 publishes 3,000 bytes and a hop takes 1 s.
func (c coder) config(t *testing.T) runspec.Config {
	t.Helper()
	trials.Clear()
	row, err := declare.Added(protocol.Protocol{
		Name: "coder", Kinds: []*protocol.Kind{pieceKind}, KeepsFirstText: true,
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			create := func() protocol.Behavior {
				own := c
				own.parts = map[protocol.Key][]protocol.Part{}
				return &own
			}
			return protocol.Setup{New: create, Interval: c.deliversAfter, Endless: c.deliversAfter > 0}, nil
		},
	})
	require.NoError(t, err)
	row.Packets[0].Code = erasure.ReedSolomon{}

	cfg := runspec.Config{
		Messages: []runspec.Message{{Origin: 1, Text: strings.Repeat("abc", 1000)}},
		Network:  link.Settings{Latency: link.Uniform(time.Second, time.Second)},
	}
	cfg.Protocol, err = gossip.NewProtocol(gossip.Selection{Protocol: row})
	require.NoError(t, err)
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: "line", N: 5})
	require.NoError(t, err)
	return cfg
}

func runWithoutTrials(cfg runspec.Config) (measure.Result, error) {
	return new(simulation).runAndCheck(context.Background(), cfg, func(measure.Result) error { return nil })
}

func TestPartsCountAsFractionsOfACopy(t *testing.T) {
	onNode3 := func(kind fault.ChangeKind) []fault.Change { return []fault.Change{{Kind: kind, Nodes: []int{3}}} }
	for name, c := range map[string]struct {
		count  int // the parts that the origin sends; 3 are needed
		change func(cfg *runspec.Config)
		want   map[string]float64
	}{
		"just enough": {count: 3, want: map[string]float64{
			"coverage": 1, "t_100": 4, "ldh": 4, "payload_messages": 12, "control_messages": 0,
			"traffic": 4.0 / 5, "duplicates": 0, "rmr": 0,
		}},
		"twice as many": {count: 6, want: map[string]float64{
			"coverage": 1, "payload_messages": 24, "traffic": 8.0 / 5, "duplicates": 4.0 / 5, "rmr": 1,
		}},
		"too few": {count: 2, want: map[string]float64{
			"coverage": 0.2, "traffic": 8.0 / 3 / 5, "duplicates": 8.0 / 3 / 5,
		}},
		"in rounds": {
			count:  3,
			change: func(cfg *runspec.Config) { cfg.Rounds.Synchronous, cfg.Network = true, link.Settings{} },
			want:   map[string]float64{"coverage": 1, "t_100": 4, "traffic": 4.0 / 5},
		},
		"a node crashes with the message": {
			count: 6,
			change: func(cfg *runspec.Config) {
				cfg.Faults = []fault.Change{{Kind: fault.Down, Nodes: []int{2}, At: 2500 * time.Millisecond}}
			},
			want: map[string]float64{"coverage": 1, "duplicates": 3.0 / 4, "rmr": 1},
		},
		"drop": {
			count:  3,
			change: func(cfg *runspec.Config) { cfg.Faults = onNode3(fault.Drop) },
			want:   map[string]float64{"coverage": 0.5, "payload_messages": 6, "traffic": 2.0 / 4},
		},
		"corrupt": {
			count:  3,
			change: func(cfg *runspec.Config) { cfg.Faults = onNode3(fault.Corrupt) },
			want:   map[string]float64{"coverage": 1, "changed_delivered": 0.5, "duplicates": 0},
		},
		"corrupt with signatures": { // nodes 4 and 5 each get six forged parts, so only node 2 has a duplicate
			count:  6,
			change: func(cfg *runspec.Config) { cfg.Faults, cfg.Signed = onNode3(fault.Corrupt), true },
			want:   map[string]float64{"coverage": 0.5, "changed_delivered": 0, "rejected": 4, "duplicates": 1.0 / 4},
		},
		"too few forged parts to rebuild": {
			count:  2,
			change: func(cfg *runspec.Config) { cfg.Faults, cfg.Signed = onNode3(fault.Corrupt), true },
			want:   map[string]float64{"rejected": 4.0 / 3, "duplicates": 2.0 / 3 / 4},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var hashes []string
			for _, throughWire := range []bool{false, true} {
				cfg := coder{first: 100, count: c.count, needed: 3}.config(t) // the wire carries only parity
				if c.change != nil {
					c.change(&cfg)
				}
				hasher := NewHasher(cfg)
				cfg.Observer, cfg.ThroughWire = hasher, throughWire

				r, err := runWithoutTrials(cfg)
				require.NoError(t, err)
				for metric, want := range c.want {
					assert.InDelta(t, want, r.ValueOrNaN(metric), 1e-12, metric)
				}
				hashes = append(hashes, hasher.Hex())
			}
			assert.Equal(t, hashes[0], hashes[1], "the wire changes nothing")
		})
	}
}

func TestAPartHasItsShareOfTheBytes(t *testing.T) {
	cfg := coder{count: 3, needed: 3}.config(t)
	r, err := Run(t.Context(), cfg)
	require.NoError(t, err)

	const line = `/XPIECE:0/3/3000|1|["0123456789abcdef_1700000000000000001", [1]]|||` + "\n"
	const piece = 1000 + 4 // four blocks, each with a mask
	const longerPaths = 3 * (0 + 1 + 2 + 3) * len(", 2")
	assert.Equal(t, float64(12*(len(line)+piece)+longerPaths), r.ValueOrNaN("payload_bytes"))
}

func TestPartsOutliveTheOnlyNodeThatHadTheMessage(t *testing.T) {
	cfg := coder{count: 3, needed: 3, deliversAfter: 10 * time.Second}.config(t)
	cfg.Faults = []fault.Change{{Kind: fault.Down, Nodes: []int{1}, At: 1500 * time.Millisecond}}
	r, err := Run(t.Context(), cfg)
	require.NoError(t, err)
	assert.Equal(t, trace.Covered, r.End)
	assert.Equal(t, 10.0, r.ValueOrNaN("t_100"))

	cfg.Protocol = coder{count: 2, needed: 3, deliversAfter: 10 * time.Second}.config(t).Protocol
	r, err = Run(t.Context(), cfg)
	require.NoError(t, err)
	assert.Equal(t, trace.Quiet, r.End, "the run does not wait for ever for parts that are too few")
}

func TestLongGuardAllowsTheWorkOfManyParts(t *testing.T) {
	testenv.Long(t)
	cfg := coder{count: gossip.MaxParts, needed: gossip.MaxParts}.config(t)
	cfg.Network, cfg.Rounds.Synchronous = link.Settings{}, true
	var err error
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: "complete", N: 70}) // a million parts in the second round
	require.NoError(t, err)

	r, err := runWithoutTrials(cfg)
	require.NoError(t, err)
	assert.Equal(t, 1.0, r.ValueOrNaN("coverage"))
}

func TestMistakesWithPartsAreNamed(t *testing.T) {
	var shared []protocol.Part
	for want, deliver := range map[string]func(e protocol.Env, parts []protocol.Part){
		"pass all of them to Env.Deliver": func(e protocol.Env, parts []protocol.Part) {
			e.Deliver(parts[len(parts)-1])
		},
		"Env.Deliver returns -1 until it has enough parts": func(e protocol.Env, parts []protocol.Part) {
			i, _ := e.Deliver(parts...)
			e.Flood(0, i)
		},
		"nodes must not share state": func(e protocol.Env, parts []protocol.Part) {
			shared = append(shared, parts...)
			e.Deliver(shared...)
		},
		"a Part is nil": func(e protocol.Env, _ []protocol.Part) { e.Deliver(nil) },
		"has no Part, but Kind.Part is true": func(e protocol.Env, _ []protocol.Part) {
			e.Send(e.Peers().At(0), protocol.Packet{Kind: pieceKind})
		},
		"the index must be 0 to 255": func(e protocol.Env, parts []protocol.Part) {
			if i, isNew := e.Deliver(parts...); isNew {
				e.Cut(i, 256, 3)
			}
		},
	} {
		_, err := Run(t.Context(), coder{count: 3, needed: 3, deliver: deliver}.config(t))
		require.Error(t, err, want)
		assert.Contains(t, err.Error()+problem.HintOf(err), want)
	}
}

func TestLongPartsThatMultiplyAreNamed(t *testing.T) {
	testenv.Long(t)
	_, err := Run(t.Context(), coder{count: 3, needed: 3, forwardsRepeats: true}.config(t))
	require.Error(t, err)
	assert.Contains(t, problem.HintOf(err), "do not forward every duplicate or repeated part")
}
