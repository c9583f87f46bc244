package cli

import (
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/sim"
	"gossip/topology"
)

// linkArgs are the flags for what happens on all links of a real network.
type linkArgs struct {
	flags      *pflag.FlagSet
	latency    netmodel.Latency
	between    fault.Latency
	jitter     fault.Latency
	processing fault.Latency
	upload     netmodel.UploadClasses
	loss       float64
}

// addTo declares the flags that can change while a network runs.
func (a *linkArgs) addTo(fs *pflag.FlagSet) {
	a.flags = fs
	fs.Var(flags.New(&a.latency, netmodel.Latency{}, "", netmodel.ParseLatency, netmodel.Latency.String),
		"latency", "one-way `delay` on every link: constant (50ms), uniform (50ms..200ms), exponential "+
			"(exp:50ms) or normal (normal:50ms,10ms)")
	fs.Var(latencyValue(&a.between), "latency-between",
		"one-way `delay` on links between zones, such as 80ms; overrides --latency on those links")
	fs.Var(latencyValue(&a.processing), "processing-delay", netmodel.ProcessingUsage)
	addClasses := func(value string) (netmodel.UploadClasses, error) {
		if earlier := a.upload.String(); netmodel.HasClasses(earlier) {
			value = earlier + "," + value // the flag is repeated
		}
		return netmodel.ParseUpload(value)
	}
	fs.Var(flags.New(&a.upload, netmodel.UploadClasses{}, "", addClasses, netmodel.UploadClasses.String),
		"upload", netmodel.UploadUsage)
	fs.Var(flags.Number(&a.loss, 0, 0, 1, "fraction", "a fraction (such as 0.02 or 2%)"), "loss",
		"`fraction` of packets to drop on every link, such as 0.02 or 2%")
}

// addWithTables is addTo for a command that starts a network, which can also take measured latencies.
func (a *linkArgs) addWithTables(fs *pflag.FlagSet, layout *topologyArgs) {
	a.addTo(fs)
	fs.Lookup("latency").Usage = netmodel.LatencyUsage
	fs.Var(latencyValue(&a.jitter), "latency-jitter", netmodel.JitterUsage)
	layout.regions.AddFlags(fs)
}

func latencyValue(to *fault.Latency) pflag.Value {
	return flags.New(to, fault.Latency{}, "", fault.ParseLatency, fault.Latency.String)
}

// network returns the model of the links for a graph that layout has made, and prints what it has read.
// protocol is nil for a user's program, whose nodes may send to any node.
func (a *linkArgs) network(c *cli, layout *topologyArgs, spec topology.Spec, graph *topology.Graph,
	protocol *gossip.Protocol) (n sim.Network, err error) {
	n = sim.Network{Latency: a.latency.Distribution, Between: a.between, Jitter: a.jitter,
		Processing: a.processing, Loss: a.loss}
	request := netmodel.Request{Placement: layout.placement, Source: a.latency.Source,
		HasLatency: a.flags.Changed("latency"), HasBetween: n.Between.Longest() > 0,
		HasJitter: n.Jitter.Longest() > 0, HasMembership: protocol == nil || protocol.HasMembership()}
	if spec.Kind == topology.File {
		request.Graph = graph
	}
	var note string
	if n.Table, note, err = layout.regions.Table(request); err != nil {
		return n, problem.AsUsage(err)
	}
	if n.Uploads, err = a.uploads(nodename.FromFile(graph.FileInfo()), graph.Len(), spec.Seed); err != nil {
		return n, err
	}
	if note != "" && !c.quiet {
		c.noteNetwork(note)
	}
	usesNumbers := a.latency.Source == netmodel.FromEdges || protocol != nil && protocol.UsesWeights()
	if netmodel.HasEdgeNumbers(graph) && !usesNumbers && !c.quiet {
		c.noteUnlessJSON("note: %s", netmodel.UnusedNumbersNote)
	}
	return n, nil
}

// uploads gives each of n nodes its rate.
func (a *linkArgs) uploads(names nodename.Table, n int, seed uint64) (*netmodel.Uploads, error) {
	classes, err := a.upload.ResolveNames(names)
	if err != nil {
		return nil, err
	}
	return classes.Assign(n, seed)
}

// noteNetwork says what was read for the latencies, also with JSON: it changes every result.
func (c *cli) noteNetwork(notes ...string) {
	for _, note := range notes {
		c.note("note: %s", text.Printable(note))
	}
}
