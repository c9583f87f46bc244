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
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// network is the network of a question, with a sample of its latencies.
type network struct {
	question Question
	sweep    *scenario.Sweep // the scenario with the settings of the field start; only its variants are run
	setup    *scenario.Setup // the only setup in sweep
	nodes    int
	system   system
	preset   Settings // the settings of the preset, without Question.Params
	start    Settings // the starting point: the preset with Question.Params

	otherParams   []param.Setting // the elements of Question.Params that Settings has no field for
	probesOverTCP bool            // the value of swim_tcp
	unmodeled     []string        // the given settings that the formulas do not cover

	meanLatency time.Duration // the mean one-way latency

	// longestRoundTrip is the 99.9th percentile of the sampled round trips, or the longest round trip in the latency
	// matrix if that is longer. It is rounded up to milliseconds.
	longestRoundTrip time.Duration

	// direct and indirect are the sampled times of direct and indirect probes between random nodes, ascending.
	direct, indirect []time.Duration
}

// newNetwork checks the flags of a question, and reads its latency matrix, if it has one.
func newNetwork(q Question) (*network, error) {
	if q.Topology == nil {
		if err := checkNetworkFlags(q.Network); err != nil {
			return nil, err
		}
	}

	words := slices.Concat(q.presetWords(), noMessages)
	preset, err := scenario.Parse(words...)
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	sweep, err := preset.Variant(slices.Concat(words, paramWords(q.Params))...)
	if err != nil {
		return nil, problem.AsUsage(err)
	}

	if len(sweep.Swept) > 0 {
		return nil, listError(sweep.Swept[0].Name)
	}
	setup := sweep.Points[0].Setup
	if setup.Topology.N < MinNodes {
		return nil, problem.Usagef("the network has %s, but failure detection needs at least %d",
			text.Amount(setup.Topology.N, "node"), MinNodes).WithHint("give larger --zone-sizes, or --num-nodes")
	}
	if settingsOf(setup.Protocol).Suspicion == 0 {
		return nil, problem.Usagef("swim_suspicion is 0, but the formulas of the advice need a suspicion timeout").
			WithHint("use a multiplier of at least 1, or measure 0 with gossip simulate")
	}

	n := &network{
		question: q,
		sweep:    sweep,
		setup:    setup,
		nodes:    setup.Topology.N,
		system:   systemOf(q.Preset.Name),
		preset:   settingsOf(preset.Points[0].Setup.Protocol),
		start:    settingsOf(setup.Protocol),

		otherParams:   slices.DeleteFunc(slices.Clone(q.Params), isSetting),
		probesOverTCP: param.ByName(setup.Protocol.Settings())[fullName("tcp")] == "true",
	}
	n.findUnmodeled()
	n.sampleLatencies()
	return n, nil
}

// findUnmodeled lists the given settings that change failure detection in a way that the formulas do not cover.
func (n *network) findUnmodeled() {
	inPreset := param.ByName(n.question.Preset.Params)
	for _, p := range n.otherParams {
		if p.Name != fullName("tcp") && p.Value != inPreset[p.Name] {
			n.unmodeled = append(n.unmodeled, p.Name)
		}
	}

	for _, f := range n.question.Network {
		if f.Name == "bandwidth" || f.Name == "upload" {
			n.unmodeled = append(n.unmodeled, f.Name)
		}
	}
}

// wholeScenario checks all settings of the question together, including those that only the incident uses.
func (n *network) wholeScenario() (*scenario.Sweep, error) {
	q := n.question
	words := slices.Concat(q.presetWords(), paramWords(q.Params), q.incidentWords())
	if q.Loss > 0 {
		words = append(words, "--loss", fmt.Sprint(q.Loss))
	}
	if q.Until != "" {
		words = append(words, "--until", q.Until)
	} else if len(q.Faults) == 0 { // each check sets its own length, so no note must ask for one
		words = append(words, "--until", "1h")
	}

	sweep, err := n.sweep.Variant(words...)
	return sweep, problem.AsUsage(err)
}

// presetWords returns the arguments of gossip simulate for the question's network and preset, without its Params.
func (q Question) presetWords() []string {
	graph := q.Topology
	if graph == nil {
		graph = []string{topology.Line} // a line exists for any number of nodes
	}

	words := slices.Concat(graph, []string{"--preset", q.Preset.Name})
	if q.Nodes > 0 {
		words = append(words, "-n", strconv.Itoa(q.Nodes))
	}
	return append(words, flagWords(q.Network)...)
}

// checkNetworkFlags refuses the flags that do not work with the default topology of presetWords. gossip simulate would
// refuse them too, but its hint would be to change the topology.
func checkNetworkFlags(given []param.Setting) error {
	flags := param.ByName(given)
	if latency, _ := settings.ParseLatency(flags["latency"]); latency.Source.NeedsGraphFile() {
		return problem.Usagef("--latency %s needs a graph file", latency.Source).
			WithHint("name the file as the topology of a --scenario, or give a latency like 10ms")
	}

	hasMatrix := flags[netmodel.RTTMatrixFlag] != "" || flags[netmodel.LatencyMatrixFlag] != ""
	choosesColumns := flags["node-columns"] != "" || flags["edge-column"] != ""
	if choosesColumns && !hasMatrix {
		return problem.Usagef("--node-columns and --edge-column need a list of latencies").
			WithHint("add --rtt-matrix FILE, or omit them")
	}

	hasZones := flags["zone-sizes"] != "" || hasMatrix
	if flags["latency-between"] != "" && !hasZones {
		return problem.Usagef("--latency-between needs zones").
			WithHint("give the number of nodes in each zone, like --zone-sizes 100,100,100")
	}
	return nil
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
	latency := sim.Latencies(links, zoneOf, seed)
	roundTrip := func(a, b int) time.Duration { return latency(a, b) + latency(b, a) }

	random := rand.New(rand.NewPCG(seed, seed))
	otherThan := func(node int) int { return (node + 1 + random.IntN(n.nodes-1)) % n.nodes }
	var sum time.Duration
	for range samples {
		// An indirect probe is a helper's direct probe, plus the round trip between the prober and the helper.
		helper := random.IntN(n.nodes)
		target := otherThan(helper)
		direct := roundTrip(helper, target)
		prober := otherThan(helper)
		n.direct = append(n.direct, direct)
		n.indirect = append(n.indirect, direct+roundTrip(prober, helper))
		sum += direct
	}
	slices.Sort(n.direct)
	slices.Sort(n.indirect)

	percentile999 := n.direct[samples-samples/1000]
	longest := max(percentile999, longestInMatrix(n.setup.Links.Table))
	n.meanLatency = sum / (2 * samples) // each sample is a round trip
	n.longestRoundTrip = roundUp(longest, time.Millisecond)
}

// longestInMatrix returns the longest round trip between two rows of a latency matrix. The random sample is not
// enough, because it may miss a small region.
func longestInMatrix(table *link.Table) (longest time.Duration) {
	if table == nil || table.Regions == nil { // the latencies of a graph file have no regions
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

// fractionBelow returns the fraction of the times that are less than a limit. The times must be ascending.
func fractionBelow(times []time.Duration, limit time.Duration) float64 {
	count, _ := slices.BinarySearch(times, limit)
	return float64(count) / float64(len(times))
}

// fits reports whether the timeout covers the longest round trip, and the rest of the period covers the two round
// trips of an indirect probe.
func (n *network) fits(s Settings) bool {
	return s.Timeout > n.longestRoundTrip && s.Interval-s.Timeout > 2*n.longestRoundTrip
}

// minNodes returns the size to which the network can be scaled down without losing a zone or a row of the matrix.
func (n *network) minNodes() int {
	const enoughForFormulas = 100
	if n.question.Topology != nil {
		return n.nodes // the given topology may not exist in another size
	}
	if n.unmodeled != nil {
		return n.nodes // only the formulas could extrapolate from a smaller network
	}

	sizes := n.setup.Topology.GroupSizes()
	table := n.setup.Links.Table
	if table != nil && !netmodel.IsWorld(table) && len(table.Regions.Times) != len(sizes) {
		return n.nodes // each row of the matrix is a single node, not a zone
	}
	return min(n.nodes, max(enoughForFormulas, 2*len(sizes)))
}

// words returns the arguments of gossip simulate for the given settings, in the network scaled to a number of nodes.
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
	params = append(params, n.otherParams...)

	sizeAndPreset := []string{"-n", strconv.Itoa(nodes), "--preset", n.question.Preset.Name}
	return slices.Concat(n.question.Topology, sizeAndPreset, paramWords(params), flagWords(flags))
}

// scaleZones returns the value of --zone-sizes for fewer nodes. Each zone keeps its name and at least one node.
func (n *network) scaleZones(nodes int) string {
	value := param.ByName(n.question.Network)["zone-sizes"]
	zones := strings.Split(value, ",")

	// Each zone gets one node, and its share of the spare nodes. The shares are differences of rounded running totals,
	// so that rounding errors do not add up.
	spareNodes := nodes - len(zones)
	scale := float64(spareNodes) / float64(n.nodes)
	totalSize, totalShare := 0, 0
	for i, size := range n.setup.Topology.GroupSizes() {
		totalSize += size
		share := int(math.Round(float64(totalSize)*scale)) - totalShare
		totalShare += share

		prefix := zones[i][:strings.Index(zones[i], "=")+1] // "NAME=", or "" for a zone without a name
		zones[i] = prefix + strconv.Itoa(1+share)
	}
	return strings.Join(zones, ",")
}
