package sim

import (
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var wantKind = &protocol.Kind{Name: "want", Role: protocol.Request}

// dealt is the number of parts that the origin of a puller gives each of its two peers.
const dealt = 100

// puller is an Endless protocol for one message. Once per second, a node requests a part from each peer. The peers
// reply with the parts that the origin has dealt to them, in turn and for ever.
type puller struct {
	protocol.Base
	needed, replies int
	parts           []protocol.Part
}

func (n *puller) Start(e protocol.Env) { e.SetTimer(0, e.Now()+time.Second) }

func (n *puller) TimerFired(e protocol.Env, _ protocol.Timer) {
	n.Start(e)
	for k := range e.Peers().Len() {
		if len(n.parts) > 0 {
			e.Send(e.Peers().At(k), protocol.Packet{Kind: wantKind})
		}
	}
}

func (n *puller) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
	for index := range 2 * dealt {
		e.Send(e.Peers().At(index%2), protocol.Packet{Kind: pieceKind, Part: e.Cut(i, index, n.needed)})
	}
}

func (n *puller) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch {
	case p.Kind == pieceKind:
		n.parts = append(n.parts, p.Part)
		e.Deliver(n.parts...)
	case len(n.parts) >= dealt:
		e.Send(from, protocol.Packet{Kind: pieceKind, Part: n.parts[n.replies%dealt]})
		n.replies++
	}
}

// pullingTriangle returns a run in which node 1 publishes, and a hop takes 10 ms.
func pullingTriangle(t *testing.T, needed int) runspec.Config {
	row, err := declare.Added(protocol.Protocol{
		Name: "puller", Kinds: []*protocol.Kind{pieceKind, wantKind},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			create := func() protocol.Behavior { return &puller{needed: needed} }
			return protocol.Setup{New: create, Interval: time.Second, Endless: true}, nil
		},
	})
	require.NoError(t, err)

	cfg := runspec.Config{
		Messages: []runspec.Message{{Origin: 1, Text: "hello"}},
		Network:  link.Settings{Latency: link.Constant(10 * time.Millisecond)},
	}
	cfg.Protocol, err = gossip.NewProtocol(gossip.Selection{Protocol: row})
	require.NoError(t, err)
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: "complete", N: 3})
	require.NoError(t, err)
	return cfg
}

// Nodes 2 and 3 need 100 rounds to get each other's parts, which is more than idleRounds.
func TestARunLastsWhileNodesPullNewParts(t *testing.T) {
	const afterDealing = 500 * time.Millisecond
	crash := fault.Change{Kind: fault.Down, Nodes: []int{1}, At: afterDealing}
	partition := fault.Change{Kind: fault.Split, Groups: [][]int{{1}}, At: afterDealing}

	for name, c := range map[string]struct {
		change fault.Change
		needed int
		end    trace.End
	}{
		"the origin crashes":         {crash, 2 * dealt, trace.Covered},
		"the origin is cut off":      {partition, 2 * dealt, trace.Covered},
		"too few parts, and a crash": {crash, 2*dealt + 1, trace.Quiet},
		"too few parts, and a cut":   {partition, 2*dealt + 1, trace.Stuck},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := pullingTriangle(t, c.needed)
			cfg.Faults = []fault.Change{c.change}
			r, err := runWithoutTrials(cfg)
			require.NoError(t, err)

			assert.Equal(t, c.end, r.End)
			if c.end == trace.Covered {
				assert.InDelta(t, dealt+0.02, r.ValueOrNaN("t_100"), 1e-9)
			}
		})
	}
}
