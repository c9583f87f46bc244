package sim

import (
	"context"
	"math"
	"testing"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// lineOfFive returns a run on a line of five nodes with a latency of 10 ms, in which node 1 publishes a message.
func lineOfFive(t *testing.T, membership, name string) runspec.Config {
	graph, err := topology.Generate(topology.Spec{Kind: "line", N: 5})
	require.NoError(t, err)
	p, err := catalog.NewProtocolOver(membership, name, nil)
	require.NoError(t, err)

	latency := link.Uniform(10*time.Millisecond, 10*time.Millisecond)
	return runspec.Config{
		Graph: graph, Protocol: p, Seed: 1, Network: link.Settings{Latency: latency},
		Messages: []runspec.Message{{Origin: 1}},
	}
}

// withObserver makes a run measure the metric probe_value.
func withObserver(t *testing.T, cfg runspec.Config, per measure.Per,
	read func(protocol.Network) float64) runspec.Config {
	info, err := declare.Observer(protocol.Observer{
		Name:    "probe",
		Metrics: []protocol.Metric{{Name: "value"}},
		Measure: func(n protocol.Network, _ protocol.Values, _ string) float64 { return read(n) },
	})
	require.NoError(t, err)

	cfg.Request = measure.Request{
		Metrics:   measure.ObservedBy(info),
		Per:       per,
		Observers: []measure.Observer{{ObserverInfo: info}},
	}
	return cfg
}

// inspect makes a run, and calls look at its end.
func inspect(t *testing.T, cfg runspec.Config, look func(protocol.Network)) {
	_, err := Run(t.Context(), withObserver(t, cfg, "", func(n protocol.Network) float64 {
		look(n)
		return 0
	}))
	require.NoError(t, err)
}

func crashOfNodeFour() fault.Timeline {
	return fault.Timeline{{At: time.Second, Kind: fault.Down, Nodes: []int{4}}}
}

func TestObserverSeesTheDeliveriesOfBuiltInProtocols(t *testing.T) {
	for _, name := range []string{"flood", "dedup", "plumtree", "gossipsub"} {
		cfg := lineOfFive(t, "static", name)
		cfg.Messages = []runspec.Message{{Origin: 5}, {Origin: 1, At: 100 * time.Millisecond}}
		cfg.Warmup = 1
		cfg.Faults = crashOfNodeFour()

		inspect(t, cfg, func(n protocol.Network) {
			keys := n.Messages()
			if !assert.Len(t, keys, 1, "the warm-up is left out") {
				return
			}

			var ids []protocol.NodeID
			for node := range n.Nodes() {
				ids = append(ids, node.ID())
				hops := int(node.ID()) - 1
				i, _ := node.Find(keys[0])
				delay := node.DeliveredAt(i) - time.Duration(keys[0].Time)
				assert.InDelta(t, time.Duration(hops)*10*time.Millisecond, delay, 2*5, name)
				assert.Equal(t, hops, node.Hops(i), name)
				assert.Equal(t, node.ID()-1, node.Sender(i), name)
				assert.False(t, node.IsByzantine(node.Sender(i)), name)
			}
			assert.Equal(t, []protocol.NodeID{1, 2, 3, 5}, ids, name)
		})
	}
}

func TestObserverSeesTheSenderWithEveryProtocol(t *testing.T) {
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		inspect(t, lineOfFive(t, "static", info.Name), func(n protocol.Network) {
			for node := range n.Nodes() {
				if i, has := node.Find(n.Messages()[0]); has {
					assert.Equal(t, node.ID()-1, node.Sender(i), info.Name)
					assert.Equal(t, int(node.ID())-1, node.Hops(i), info.Name)
				}
			}
		})
	}
}

func TestLongObserverSeesTheViewsOfAUsersMembership(t *testing.T) {
	testenv.Long(t)
	inspect(t, sendsFirstPeer(idsKind).over(t, protocolNamed(t, "rumor")), func(n protocol.Network) {
		views := make(map[protocol.NodeID][]int)
		for node := range n.Nodes() {
			views[node.ID()] = gossip.PeerIDs(node.Peers())
		}
		assert.Equal(t, []int{1, 2, 4}, views[3], "node 2 has told node 3 of node 1")
	})
}

func TestObserverSeesAMessageOnlyOnceItIsRebuilt(t *testing.T) {
	for count, want := range map[int][]protocol.NodeID{2: {1}, 3: {1, 2, 3, 4, 5}} {
		inspect(t, coder{count: count, needed: 3}.config(t), func(n protocol.Network) {
			key := n.Messages()[0]
			var holders []protocol.NodeID
			for node, behavior := range n.Nodes() {
				if node.ID() != key.Origin {
					assert.Len(t, behavior.(*coder).parts[key], count)
				}
				if i, has := node.Find(key); has {
					holders = append(holders, node.ID())
					assert.Equal(t, node.ID()-1, node.Sender(i))
					assert.Equal(t, int(node.ID())-1, node.Hops(i))
					delay := node.DeliveredAt(i) - time.Duration(key.Time)
					assert.InDelta(t, float64(node.ID()-1), delay.Seconds(), 1e-6)
				}
			}
			assert.Equal(t, want, holders, "%d of 3 parts", count)
		})
	}
}

func TestObserversRandDependsOnlyOnTheSeedAndTheNode(t *testing.T) {
	draws := func(cfg runspec.Config) map[protocol.NodeID]uint64 {
		byNode := make(map[protocol.NodeID]uint64)
		inspect(t, cfg, func(n protocol.Network) {
			for node := range n.Nodes() {
				byNode[node.ID()] = node.Rand().Uint64()
				assert.NotEqual(t, byNode[node.ID()], node.Rand().Uint64())
			}
		})
		return byNode
	}

	cfg := lineOfFive(t, "static", "dedup")
	first := draws(cfg)
	assert.NotEqual(t, first[1], first[2])
	cfg.Seed++
	assert.NotEqual(t, first[1], draws(cfg)[1])

	other := lineOfFive(t, "hyparview", "rumor")
	other.Faults = crashOfNodeFour()
	delete(first, 4)
	assert.Equal(t, first, draws(other))
}

// readEverything calls each method that an observer may call. It returns the number of seconds since the message.
func readEverything(n protocol.Network) (seconds float64) {
	for node := range n.Nodes() {
		node.Rand().Uint64()
		node.Topics()
		node.Stored()
		for k := range node.Peers().Len() {
			node.Dialed(node.Peers().At(k))
		}
		for _, key := range n.Messages() {
			node.Declines(key)
			if i, has := node.Find(key); has && node.Message(i).Origin == node.ID() {
				seconds = (node.Now() - node.DeliveredAt(i)).Seconds()
			}
		}
	}
	return seconds
}

func TestObserverChangesNoRun(t *testing.T) {
	var configs []runspec.Config
	for _, info := range catalog.Protocols() {
		configs = append(configs, lineOfFive(t, "static", info.Name))
	}
	for _, info := range catalog.Memberships() {
		configs = append(configs, lineOfFive(t, info.Name, "rumor"))
	}
	configs = append(configs, viewer{}.over(t, protocolNamed(t, "gossipsub")), coder{count: 3, needed: 2}.config(t))

	hashOf := func(cfg runspec.Config) string {
		hasher := NewHasher(cfg)
		cfg.Observer = hasher
		_, err := Run(t.Context(), cfg)
		require.NoError(t, err)
		return hasher.Hex()
	}
	for _, cfg := range configs {
		cfg.Until = 3 * time.Second
		cfg.Faults = crashOfNodeFour()
		if !cfg.Protocol.Info().SpreadsMessages() {
			cfg.Messages = nil
		}
		observed := withObserver(t, cfg, measure.PerTime, readEverything)
		observed.Request.MinTick = 100 * time.Millisecond
		assert.Equal(t, hashOf(cfg), hashOf(observed), cfg.Protocol.Info().Name)
	}
}

func TestObserverHasTheTimeOfItsSample(t *testing.T) {
	r, err := Run(t.Context(), withObserver(t, lineOfFive(t, "static", "dedup"), measure.PerTime, readEverything))
	require.NoError(t, err)

	// The key of the message has the time 1 ns, because its origin has the ID 1.
	assert.Equal(t, 0.014999999, r.Series["probe_value"].At(0.015), "no event happens at 15 ms")
	assert.Equal(t, 0.039999999, r.Series["probe_value"].At(1), "the last value holds after the end")
}

// atFirstNode returns a Measure function that calls act with the first node.
func atFirstNode(act func(protocol.Oracle)) func(protocol.Network) float64 {
	return func(n protocol.Network) float64 {
		for node := range n.Nodes() {
			act(node)
			break
		}
		return 0
	}
}

func TestMistakesOfObservers(t *testing.T) {
	var keptNetwork protocol.Network
	var keptNode protocol.Oracle
	var calls float64
	mistakes := map[string]func(protocol.Network) float64{
		"calls Relay":      atFirstNode(func(o protocol.Oracle) { o.Relay(2, 0) }),
		"calls Flood":      atFirstNode(func(o protocol.Oracle) { o.Flood(0, 0) }),
		"calls Send,":      atFirstNode(func(o protocol.Oracle) { o.Send(2, protocol.Packet{}) }),
		"calls SendNotice": atFirstNode(func(o protocol.Oracle) { o.SendNotice(2, nil, protocol.Notice{}) }),
		"calls PullFrom":   atFirstNode(func(o protocol.Oracle) { o.PullFrom(2) }),
		"calls SetTimer":   atFirstNode(func(o protocol.Oracle) { o.SetTimer(0, 0) }),
		"calls DropTimer":  atFirstNode(func(o protocol.Oracle) { o.DropTimer(0) }),
		"calls Contacts":   atFirstNode(func(o protocol.Oracle) { o.Contacts(1) }),
		"calls Cut":        atFirstNode(func(o protocol.Oracle) { o.Cut(0, 0, 1) }),
		"calls Deliver":    atFirstNode(func(o protocol.Oracle) { o.Deliver() }),

		"panicked: the node has no message": atFirstNode(func(o protocol.Oracle) { o.Sender(7) }),
		"keeps a Network or an Oracle": atFirstNode(func(o protocol.Oracle) {
			if keptNode == nil {
				keptNode = o
			}
			keptNode.ID()
		}),
		"keeps a Network": func(n protocol.Network) float64 {
			if keptNetwork == nil {
				keptNetwork = n
			}
			return float64(len(keptNetwork.Messages()))
		},
		"is not deterministic": func(protocol.Network) float64 {
			calls++
			return calls
		},
	}

	inRounds := lineOfFive(t, "static", "dedup")
	inRounds.Network = link.Settings{}
	inRounds.Rounds.Synchronous = true
	for text, read := range mistakes {
		for _, cfg := range []runspec.Config{lineOfFive(t, "static", "dedup"), inRounds} {
			for _, per := range []measure.Per{"", measure.PerTime} {
				_, err := Run(t.Context(), withObserver(t, cfg, per, read))
				assert.ErrorContains(t, err, "observer probe "+text)
				assert.Regexp(t, `observers_test.go:\d+|order of a map`, problem.HintOf(err))
			}
		}
	}
}

func TestObserverMayHaveNoValueOrRoundDifferently(t *testing.T) {
	cfg := lineOfFive(t, "static", "dedup")
	for _, value := range []float64{math.NaN(), math.Inf(1)} {
		r, err := Run(t.Context(), withObserver(t, cfg, "", func(protocol.Network) float64 { return value }))
		require.NoError(t, err)
		_, hasValue := r.Value("probe_value")
		assert.False(t, hasValue)
	}

	sum := 1.0
	_, err := Run(t.Context(), withObserver(t, cfg, "", func(protocol.Network) float64 {
		sum = math.Nextafter(sum, 2)
		return sum
	}))
	assert.NoError(t, err)
}

func TestObserverThatHangs(t *testing.T) {
	release := make(chan struct{})
	defer close(release)
	cfg := lineOfFive(t, "static", "dedup")

	ctx, interrupt := context.WithCancel(t.Context())
	_, err := Run(ctx, withObserver(t, cfg, "", func(protocol.Network) float64 {
		interrupt()
		<-release
		return 0
	}))
	assert.ErrorIs(t, err, context.Canceled)

	defer func(usual time.Duration) { maxCallTime = usual }(maxCallTime)
	maxCallTime = 40 * time.Millisecond
	_, err = Run(t.Context(), withObserver(t, cfg, "", func(protocol.Network) float64 {
		<-release
		return 0
	}))
	assert.ErrorContains(t, err, "observer probe hangs")
	assert.Contains(t, problem.HintOf(err), "observers_test.go")
}
