package tuning

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/link"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// network is the network of a question, with a sample of its latencies.
type network struct {
	question Question
	sweep    *scenario.Sweep // of the starting point; it is never run
	setup    *scenario.Setup // of its only point
	nodes    int
	preset   Settings // without Question.Params
	start    Settings

	meanLatency      time.Duration   // one way
	longestRoundTrip time.Duration   // of 99.9 % of the probes, and of all in a matrix; rounded up
	direct, indirect []time.Duration // the times of probes between random nodes, ascending
}

// newNetwork checks the flags of a question, and reads its matrix.
func newNetwork(q Question) (*network, error) {
	if err := checkNetworkFlags(q.Network); err != nil && q.Topology == nil {
		return nil, err
	}
	words := []string{topology.Line, "--preset", q.Preset.Name, "--messages", "0"} // a graph for any size
	if q.Topology != nil {
		words = slices.Concat(q.Topology, words[1:])
	}
	if words = append(words, q.faultWords()...); q.Until != "" {
		words = append(words, "--until", q.Until)
	}
	if q.Nodes > 0 {
		words = append(words, "-n", strconv.Itoa(q.Nodes))
	}
	words = append(words, flagWords(q.Network)...)
	preset, err := experiment.ParseDesign(words...)
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	sweep, err := preset.Variant(append(words, paramWords(q.Params)...)...)
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	if len(sweep.Points) > 1 {
		return nil, problem.Usagef("advise takes one value for each setting, not a list or a sweep").
			WithHint("run it once for each value, or sweep with gossip simulate")
	}
	setup := sweep.Points[0].Setup
	if setup.Topology.N < MinNodes {
		return nil, problem.Usagef("the network has %s, but failure detection needs at least %d",
			text.Amount(setup.Topology.N, "node"), MinNodes).WithHint("give larger --zone-sizes, or --num-nodes")
	}
	n := &network{question: q, sweep: sweep, setup: setup, nodes: setup.Topology.N,
		preset: settingsOf(preset.Points[0].Setup.Protocol), start: settingsOf(setup.Protocol)}
	n.sampleLatencies()
	return n, nil
}

// checkNetworkFlags refuses the flags that gossip simulate would answer with advice about topologies.
func checkNetworkFlags(given []param.Setting) error {
	flags := param.ByName(given)
	hasZones := flags["zone-sizes"]+flags[netmodel.RTTMatrixFlag]+flags[netmodel.LatencyMatrixFlag] != ""
	if latency, _ := settings.ParseLatency(flags["latency"]); latency.Source.NeedsGraphFile() {
		return problem.Usagef("--latency %s needs a graph file, which advise does not read", latency.Source).
			WithHint("give a latency like 10ms, --latency world, or a table with --rtt-matrix")
	}
	if flags["latency-between"] != "" && !hasZones {
		return problem.Usagef("--latency-between needs zones").
			WithHint("give the number of nodes in each zone, like --zone-sizes 100,100,100")
	}
	return nil
}

func flagWords(flags []param.Setting) (words []string) {
	for _, f := range flags {
		words = append(words, "--"+f.Name, f.Value)
	}
	return words
}

func paramWords(params []param.Setting) (words []string) {
	for _, p := range params {
		words = append(words, "--param", p.Name+"="+p.Value)
	}
	return words
}

// sampleLatencies draws the times of probes. Its seed is fixed, so that predictions do not depend on --seed.
func (n *network) sampleLatencies() {
	const samples, seed = 20_000, 1
	var zoneOf []int
	for zone, size := range n.setup.Topology.GroupSizes() {
		zoneOf = append(zoneOf, slices.Repeat([]int{zone}, size)...)
	}
	links := n.setup.Links
	links.Table = netmodel.PlaceInCities(links.Table, n.nodes, seed)
	latency, random := sim.Latencies(links, zoneOf, seed), rand.New(rand.NewPCG(seed, seed))
	roundTrip := func(a, b int) time.Duration { return latency(a, b) + latency(b, a) }
	other := func(node int) int { return (node + 1 + random.IntN(n.nodes-1)) % n.nodes }
	var sum time.Duration
	for i := range samples {
		helper := random.IntN(n.nodes)
		n.direct = append(n.direct, roundTrip(helper, other(helper)))
		n.indirect = append(n.indirect, n.direct[i]+roundTrip(other(helper), helper))
		sum += n.direct[i]
	}
	slices.Sort(n.direct)
	slices.Sort(n.indirect)
	longest := max(n.direct[samples-samples/1000], longestInMatrix(n.setup.Links.Table))
	n.meanLatency, n.longestRoundTrip = sum/(2*samples), roundUp(longest, time.Millisecond)
}

// longestInMatrix returns the longest round trip between two rows. A sample may miss a small region.
func longestInMatrix(table *link.Table) (longest time.Duration) {
	if table == nil {
		return 0
	}
	times := table.Regions.All()
	for a := range times {
		for b := range a {
			longest = max(longest, times[a][b]+times[b][a])
		}
	}
	return longest
}

func roundUp(d, unit time.Duration) time.Duration { return (d + unit - 1).Truncate(unit) }

// fractionBelow returns the fraction of ascending times that are less than a limit.
func fractionBelow(times []time.Duration, limit time.Duration) float64 {
	count, _ := slices.BinarySearch(times, limit)
	return float64(count) / float64(len(times))
}

// fits reports whether the timeout covers the longest round trip, and the rest of the period two of them, which
// an indirect probe takes.
func (n *network) fits(s Settings) bool {
	return s.Timeout > n.longestRoundTrip && s.Interval-s.Timeout > 2*n.longestRoundTrip
}

// minNodes returns the size to which the network can be scaled down without losing a zone or a row of the matrix.
func (n *network) minNodes() int {
	const enoughForFormulas = 100
	if n.question.Topology != nil {
		return n.nodes // it may not exist in another size
	}
	sizes, table := n.setup.Topology.GroupSizes(), n.setup.Links.Table
	if table != nil && !netmodel.IsWorld(table) && len(table.Regions.Times) != len(sizes) {
		return n.nodes // the rows are single nodes
	}
	return min(n.nodes, max(enoughForFormulas, 2*len(sizes)))
}

// words returns the arguments of gossip simulate for some settings, in the network scaled to a number of nodes.
func (n *network) words(s Settings, nodes int) []string {
	flags := slices.Clone(n.question.Network)
	for i, f := range flags {
		if f.Name == "zone-sizes" && nodes != n.nodes {
			flags[i].Value = n.scaleZones(nodes)
		}
	}
	if n.question.Loss > 0 {
		flags = append(flags, param.Setting{Name: "loss", Value: fmt.Sprint(n.question.Loss)})
	}
	var params []param.Setting
	for _, c := range s.changesFrom(n.preset) {
		params = append(params, param.Setting{Name: c.Param, Value: c.New})
	}
	return slices.Concat(n.question.Topology, []string{"-n", strconv.Itoa(nodes), "--preset", n.question.Preset.Name},
		paramWords(params), flagWords(flags), []string{"--messages", "0"})
}

// scaleZones returns the value of --zone-sizes for fewer nodes. Each zone keeps its name and at least one node.
func (n *network) scaleZones(nodes int) string {
	value := param.ByName(n.question.Network)["zone-sizes"]
	zones, sizes := strings.Split(value, ","), n.setup.Topology.GroupSizes()
	scale, sum, taken := float64(nodes-len(zones))/float64(n.nodes), 0, 0
	for i, size := range sizes {
		sum += size
		share := int(math.Round(float64(sum)*scale)) - taken
		taken += share
		zones[i] = zones[i][:strings.Index(zones[i], "=")+1] + strconv.Itoa(1+share)
	}
	return strings.Join(zones, ",")
}
