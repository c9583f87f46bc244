package sim

import (
	"fmt"
	"hash/fnv"
	"math"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// contents is an observer that hashes what packets contain, without their addresses in memory.
type contents struct{ sum uint64 }

func (c *contents) Observe(r trace.Record) {
	p := &r.Packet
	c.add(uint64(r.At), uint64(r.Kind), uint64(r.Node), uint64(r.Peer), uint64(p.Relays),
		math.Float64bits(p.SumWeight.Sum), math.Float64bits(p.SumWeight.Weight))
	if p.Kind != nil {
		c.addText(p.Kind.Name)
	}
	if m := p.Message; m != nil {
		c.add(uint64(m.Origin), uint64(m.Time))
		c.addText(m.Text)
		for _, id := range p.Path.AppendIDs(nil) {
			c.add(uint64(id))
		}
	}
	if p.Control != nil {
		for _, n := range p.Control.Notices {
			c.add(uint64(n.Origin), uint64(n.Time), uint64(n.Value))
		}
	}
	if p.Kind == gossip.Sync {
		c.addText(fmt.Sprint(p.Control.Sync))
	}
}

func (c *contents) add(numbers ...uint64) {
	for _, n := range numbers {
		c.sum = gossip.Scramble(c.sum + n)
	}
}

func (c *contents) addText(text string) {
	h := fnv.New64a()
	_, _ = h.Write([]byte(text))
	c.add(h.Sum64())
}

// traced makes a run and returns the hash of its contents.
func traced(t *testing.T, w *Worker, cfg runspec.Config) (uint64, measure.Result) {
	t.Helper()
	var c contents
	cfg.Observer = &c
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	return c.sum, r
}

// TestSameSeedSameRun: the same seed gives the same run, whatever the worker did before, and with or
// without the line protocol. Another seed gives another run.
func TestSameSeedSameRun(t *testing.T) {
	faults := fault.Timeline{
		{At: 30 * ms, Kind: fault.Down, Nodes: []int{3, 4}},
		{At: 50 * ms, Kind: fault.Split, Number: 1, Groups: [][]int{{1, 2, 5, 6, 7}}},
		{At: 90 * ms, Kind: fault.Up, Nodes: []int{3}},
		{At: 200 * ms, Kind: fault.Pause, Number: 2, Nodes: []int{1, 5, 9}},
		{At: 300 * ms, Kind: fault.SplitEnd, Number: 1},
		{At: 400 * ms, Kind: fault.Resume, Number: 2, Nodes: []int{1, 5, 9}},
	}
	worker := NewWorker()
	for _, info := range catalog.Protocols() {
		for name, change := range testenv.SampleByName(8, map[string]func(*runspec.Config){
			"uniform": func(c *runspec.Config) { c.Network.Latency = link.Uniform(5*ms, 20*ms) },
			"per link": func(c *runspec.Config) {
				c.Network = link.Settings{Latency: link.Exponential(10 * ms), PerLink: true, Bandwidth: 50_000}
			},
			"upload": func(c *runspec.Config) {
				c.Network = link.Settings{Processing: link.Uniform(0, 9*ms), Uploads: &link.Uploads{Rest: 20_000}}
				c.Faults = faults
			},
			"lossy": func(c *runspec.Config) {
				c.Network = link.Settings{Latency: link.Normal(10*ms, 3*ms), Loss: .1, Duplicate: .1}
			},
			"datagrams": func(c *runspec.Config) {
				c.Network = link.Settings{Latency: link.Exponential(10 * ms), Datagrams: true}
			},
			"faults":      func(c *runspec.Config) { c.Network.Latency = link.Uniform(5*ms, 20*ms); c.Faults = faults },
			"synchronous": func(c *runspec.Config) { c.Rounds.Synchronous = true },
			"pause in rounds": func(c *runspec.Config) {
				c.Rounds.Synchronous = true
				c.Faults = pause(c.Protocol.RoundLength(), 2*c.Protocol.RoundLength(), 2, 9)
			},
		}) {
			t.Run(info.Name+" "+name, func(t *testing.T) {
				cfg := runspec.Config{
					Graph: graph(t, topology.Random, 24, 5), Protocol: newProtocol(t, info.Name), Seed: 7,
					Until: 3 * time.Second,
					Messages: []runspec.Message{{Origin: 1}, {At: 40 * ms, Origin: 9, Text: `"two" \ ☂`, Relays: 2},
						{At: 41 * ms, Origin: 9}},
				}
				if !info.SpreadsMessages() {
					cfg.Messages = nil
				}
				change(&cfg)
				sum, result := traced(t, NewWorker(), cfg)
				again, resultAgain := traced(t, worker, cfg)
				assert.Equal(t, sum, again, "a worker that has run before")
				assert.Equal(t, result, resultAgain)
				cfg.ThroughWire = true
				coded, resultCoded := traced(t, worker, cfg)
				assert.Equal(t, sum, coded, "through the line protocol")
				assert.Equal(t, result, resultCoded)
				cfg.ThroughWire, cfg.Seed = false, 8
				if other, _ := traced(t, worker, cfg); !cfg.Rounds.Synchronous || info.Name == "rumor" {
					assert.NotEqual(t, sum, other, "another seed")
				}
			})
		}
	}
}

// TestLinksKeepTheOrder: packets overtake each other only as datagrams.
func TestLinksKeepTheOrder(t *testing.T) {
	for _, kind := range []string{topology.Random, topology.Full} {
		for _, datagrams := range []bool{false, true} {
			o := &order{t: t, sent: map[[2]gossip.NodeID][]*gossip.Path{}}
			run(t, runspec.Config{
				Graph: graph(t, kind, 12, 3), Protocol: newProtocol(t, "flood"), Seed: 3, Observer: o,
				Network:  link.Settings{Latency: link.Exponential(10 * ms), Datagrams: datagrams},
				Messages: []runspec.Message{{Origin: 1, Relays: 20}, {Origin: 2, Relays: 20}},
			})
			assert.Equal(t, datagrams, o.overtook > 0, "%s, datagrams %v", kind, datagrams)
		}
	}
}

// A pause ends at the very time at which more packets arrive.
func TestPacketsForAPausedNodeKeepTheirOrder(t *testing.T) {
	o := &order{t: t, sent: map[[2]gossip.NodeID][]*gossip.Path{}}
	cfg := runspec.Config{
		Graph: graph(t, topology.Full, 6, 3), Protocol: newProtocol(t, "flood"), Observer: o,
		Network: link.Settings{Latency: link.Constant(10 * ms)}, Faults: pause(15*ms, 60*ms, 2, 3),
	}
	for k := range 10 {
		cfg.Messages = append(cfg.Messages, runspec.Message{At: time.Duration(k) * 10 * ms, Origin: 1, Relays: 2})
	}
	run(t, cfg)
	assert.Zero(t, o.overtook)
}

// order counts packets that arrive before a packet that was sent earlier on the same link.
type order struct {
	t        *testing.T
	sent     map[[2]gossip.NodeID][]*gossip.Path
	overtook int
}

func (o *order) Observe(r trace.Record) {
	switch link := [2]gossip.NodeID{r.Node, r.Peer}; r.Kind {
	case trace.Sent:
		o.sent[link] = append(o.sent[link], r.Packet.Path)
	case trace.Received:
		link[0], link[1] = link[1], link[0]
		for i, path := range o.sent[link] {
			if path == r.Packet.Path {
				if i > 0 {
					o.overtook++
				}
				o.sent[link] = append(o.sent[link][:i:i], o.sent[link][i+1:]...)
				return
			}
		}
		assert.Fail(o.t, "a packet that nobody sent")
	}
}

func TestLatencyPerLinkIsAlwaysTheSame(t *testing.T) {
	o := &delays{}
	run(t, runspec.Config{
		Graph: graph(t, topology.Circular, 10, 3), Protocol: newProtocol(t, "dedup"), Seed: 3, Observer: o,
		Network:  link.Settings{Latency: link.Uniform(1*ms, 100*ms), PerLink: true},
		Messages: []runspec.Message{{Origin: 1}, {At: time.Second, Origin: 1}},
	})
	require.Len(t, o.first, 11,
		"around the ring to the far side, and a relay back over each of its last links")
	assert.Equal(t, o.first, o.second)
}

// delays notes how long the packets of two messages took on each link.
type delays struct {
	sent          map[[2]gossip.NodeID]time.Duration
	first, second map[[2]gossip.NodeID]time.Duration
}

func (d *delays) Observe(r trace.Record) {
	if d.sent == nil {
		d.sent = map[[2]gossip.NodeID]time.Duration{}
		d.first = map[[2]gossip.NodeID]time.Duration{}
		d.second = map[[2]gossip.NodeID]time.Duration{}
	}
	switch r.Kind {
	case trace.Sent:
		d.sent[[2]gossip.NodeID{r.Node, r.Peer}] = r.At
	case trace.Received:
		link, which := [2]gossip.NodeID{r.Peer, r.Node}, d.first
		if r.At >= time.Second {
			which = d.second
		}
		which[link] = r.At - d.sent[link]
	}
}
