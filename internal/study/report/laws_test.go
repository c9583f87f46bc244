package report

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

// TestLaws checks the laws of doc/reference/simulator.md for each protocol and membership of the catalog, with and
// without loss. By itself it takes one of these cases, and TestLongLaws takes the others.
//
// Each case names its protocol, its topology and its number of runs. A sweep chooses one default of these for all rows,
// so that the rows can be compared, and its heading names the choice.
func TestLaws(t *testing.T) {
	t.Parallel()
	const quickCases = 1
	cases := drawLawCases()
	for _, i := range testenv.Cases(t, quickCases, len(cases)) {
		c := cases[i]
		t.Run(c.String(), func(t *testing.T) {
			t.Parallel()
			t.Run("metrics and formats change no other metric", c.checkChoiceOfMetrics)
			t.Run("a row equals its runs alone", c.checkRowOfSweep)
			t.Run("neutral settings change nothing", c.checkNeutralSettings)
			t.Run("names and numbers change nothing", c.checkNamesAndNumbers)
			t.Run("all commands use the same parameters", c.checkParamsOfCommands)
		})
	}
}

func TestLongLaws(t *testing.T) {
	testenv.Long(t)
	t.Run("TestLaws", TestLaws)
}

const (
	exactly = "--runs 2 "                     // for comparing each value of each run
	inMeans = "--runs 30 --metrics end_time " // for comparing means; the runs have the usual metrics anyway
)

func (c lawCase) checkChoiceOfMetrics(t *testing.T) {
	for _, workload := range []string{"", "--messages 0 ", "--messages 0 --fault crash_2 "} {
		if c.accepts(workload) {
			c.checkChoiceOfMetricsWith(t, workload)
		}
	}

	// The default number of runs falls in large networks.
	for _, flags := range []string{"--metrics all", "--metrics messages", "--metrics member_bandwidth"} {
		if c.accepts(flags) {
			assert.Equal(t, c.design(t, "-n 400").Runs, c.design(t, "-n 400 "+flags).Runs, flags)
		}
	}
}

// checkChoiceOfMetricsWith compares the runs of a workload with all metrics, and with other choices.
func (c lawCase) checkChoiceOfMetricsWith(t *testing.T, workload string) {
	base := exactly + workload
	all := c.simulate(t, base+"--metrics all").Points[0]

	// The output is JSON or CSV unless the design is told otherwise.
	table, plot := c.design(t, base), c.design(t, base)
	table.RequestOnlyTable()
	_, _ = ChooseFigure(plot) // runs without messages may have no default plot
	designs := map[string]*experiment.Design{"a table": table, "a plot": plot}
	for _, flags := range []string{
		"", "--per run", "--per time", "--per node", "--per message", "--metrics messages,end_time,max_load",
		"--metrics traffic,duplicates,t_last,coverage", "--metrics messages,end_time,member_bandwidth",
		"--metrics sent_bytes,lost,member_messages", "--metrics in_degree,view_accuracy", "--metrics node_hours",
	} {
		if c.accepts(base + flags) {
			designs[flags] = c.design(t, base+flags)
		}
	}

	for name, d := range designs {
		r := reportOf(t, d)
		shown := r.metrics()

		// Observing a membership makes a simulation about five times as slow, so the default metrics may do without it.
		// The metrics that need it then cover the shorter run, and a table that shows them says so.
		if d.Scenario.Metrics == nil && !d.Points[0].Setup.ObservesMembership {
			shown = slices.DeleteFunc(shown, measure.Metric.NeedsObservation)
		}
		assertSameRuns(t, all, r.Points[0], shown, workload+name)
	}
}

func (c lawCase) checkRowOfSweep(t *testing.T) {
	sweeps := []struct{ flag, other, own string }{
		{"--loss", "10%", c.loss},
		{"-n", "6", fmt.Sprint(lawNodes)},
		{"--membership", otherThan(c.membership.Name, "swim", "static"), c.membership.Name},
		{"--protocol", otherThan(c.protocol.Name, "antientropy", "hybrid"), c.protocol.Name},
		{"--messages", "0", "1"},
		{"--upload", "2KB", "1000GB"},
	}
	for _, s := range sweeps {
		swept, alone := s.flag+" "+s.other+","+s.own, s.flag+" "+s.own
		if !c.accepts(swept) || !c.accepts(alone) {
			continue
		}

		r := c.simulate(t, exactly+alone)
		row := c.simulate(t, exactly+swept).Points[1]
		assertSameRuns(t, r.Points[0], row, r.metrics(), swept)
	}
}

// otherThan returns the first choice that is not own.
func otherThan(own string, choices ...string) string {
	return slices.DeleteFunc(choices, func(choice string) bool { return choice == own })[0]
}

func (c lawCase) checkNeutralSettings(t *testing.T) {
	neutral := []string{"--loss " + c.loss, "--duplicate 0", "--processing-delay 0", "--param linger=0"}
	// With a membership, and for learning, --until is the length of the runs, and no limit.
	if c.membership.Name == "static" && !c.protocol.Learns() {
		neutral = append(neutral, "--until 1h")
	}

	plain := c.simulate(t, exactly)
	for _, flags := range slices.DeleteFunc(neutral, func(flags string) bool { return !c.accepts(flags) }) {
		assertSameRuns(t, plain.Points[0], c.simulate(t, exactly+flags).Points[0], plain.metrics(), flags)
	}

	// These limits change the order of the random draws.
	type limit struct{ base, flags string }
	limits := []limit{{"", "--upload 1000GB"}, {"", "--bandwidth 1000GB"}}

	// A connection limit shuffles the timers of a round. That matters if a round is as long as a period of the
	// membership, because a probe and its timeout then fall into the same round.
	protocol := plain.Points[0].Setup.Protocol
	if !protocol.HasMembership() || protocol.RoundLength() < protocol.Period() {
		limits = append(limits, limit{"--synchronous ", "--connection-limit 1000"})
	}

	for _, limit := range limits {
		if !c.accepts(limit.base + limit.flags) {
			continue
		}

		without := c.simulate(t, inMeans+limit.base).Points[0]
		with := c.simulate(t, inMeans+limit.base+limit.flags).Points[0]
		assert.Equal(t, without.Setup.Protocol.Settings(), with.Setup.Protocol.Settings(), limit.flags)
		assertSameMeans(t, without, with, limit.flags)
	}
}

// withoutRolesByID has the parameters that turn off the rules in which IDs have a meaning. Real nodes need such rules
// to agree without asking each other.
var withoutRolesByID = map[string]string{
	"swim": " --param swim_rings=0", // hashes of the IDs order the rings
	"phi":  " --param phi_seeds=0",  // the lowest IDs are the seed nodes

	// A hash of two IDs decides which end has dialed a link.
	"inv": " --param inbound_interval=2s --param inbound_delay=0 --param shared_timer=false",
}

func (c lawCase) checkNamesAndNumbers(t *testing.T) {
	ascending := c.numberedFlags(t, func(place int) string { return fmt.Sprint(place) })
	descending := c.numberedFlags(t, func(place int) string { return fmt.Sprint(lawNodes + 1 - place) })
	named := c.numberedFlags(t, func(place int) string { return "host-" + string(rune('a'+place)) })

	numbered := c.simulate(t, exactly+ascending)
	assertSameRuns(t, numbered.Points[0], c.simulate(t, exactly+named).Points[0], numbered.metrics(), "names")

	for _, fanouts := range slices.Compact([]string{"", c.fanoutsOfAllPeers()}) {
		params := fanouts + withoutRolesByID[c.protocol.Name] + withoutRolesByID[c.membership.Name]
		if !c.accepts(params) { // the protocol needs the links of the rings
			continue
		}

		up := c.simulate(t, inMeans+ascending+params).Points[0]
		down := c.simulate(t, inMeans+descending+params).Points[0]
		assertSameMeans(t, up, down, "descending IDs"+params)
	}
}

// numberedFlags returns the flags for one network, whose nodes have the places 1 to lawNodes and the given names. The
// last node is a leaf, and all others are linked to each other. Messages are measured at the first three nodes.
func (c lawCase) numberedFlags(t *testing.T, nameOf func(place int) string) string {
	var edges strings.Builder
	for b := 2; b < lawNodes; b++ {
		for a := 1; a < b; a++ {
			fmt.Fprintln(&edges, nameOf(a), nameOf(b))
		}
	}
	fmt.Fprintln(&edges, nameOf(lawNodes-1), nameOf(lawNodes))

	path := filepath.Join(t.TempDir(), "graph.txt")
	require.NoError(t, os.WriteFile(path, []byte(edges.String()), 0o600))

	flags := "file " + path
	switch {
	case c.protocol.SpreadsMessages():
		flags += fmt.Sprintf(" --among %s,%s,%s --from %s", nameOf(1), nameOf(2), nameOf(3), nameOf(4))
	case c.protocol.Aggregates():
		flags += " --values uniform" // by default, the IDs are the values
	}
	return flags
}

// fanoutsOfAllPeers returns the flags that let a node contact all its peers at once.
func (c lawCase) fanoutsOfAllPeers() (flags string) {
	for _, p := range slices.Concat(c.protocol.Params, c.membership.FullParams()) {
		if strings.HasSuffix(p.Name, "fanout") {
			flags += fmt.Sprintf(" --param %s=%d", p.Name, lawNodes-1)
		}
	}
	return flags
}

func (c lawCase) checkParamsOfCommands(t *testing.T) {
	for _, flags := range []string{
		"", "--upload 1000GB", "--upload 1KB", "--processing-delay 1s",
		"--upload 5KB", "--upload 5KB --messages 5", // one copy takes less than a cycle of rumor, and five take more
	} {
		if !c.accepts(flags) {
			continue
		}

		words := c.words(flags)
		simulated := c.design(t, flags).Points[0].Setup.Protocol.Settings()

		run, err := scenario.ParseFor(settings.Run, nil, words...)
		require.NoError(t, err, flags)
		assert.Equal(t, simulated, run.Points[0].Setup.Protocol.Settings(), "run %s", flags)

		compare := scenario.New(pflag.NewFlagSet("compare", pflag.ContinueOnError), settings.Compare)
		require.NoError(t, compare.FlagSet.Parse(words), flags)
		compare.Topology = compare.FlagSet.Args()
		compared, err := compare.Single()
		require.NoError(t, err, flags)
		assert.Equal(t, simulated, compared.Points[0].Setup.Protocol.Settings(), "compare %s", flags)
	}
}
