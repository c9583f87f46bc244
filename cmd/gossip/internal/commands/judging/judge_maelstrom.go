package judging

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/judge"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// maelstromTest holds the flags of gossip judge test, which are those of Maelstrom's command "maelstrom test". It
// translates them into the flags of judge.
type maelstromTest struct {
	*judgeOptions
	judgeFlags *pflag.FlagSet // the flags of judge, which translate sets

	bin       string
	nodeCount int
	nodes     []string
	nodesFile string

	timeLimit   float64 // seconds
	latency     float64 // milliseconds
	latencyDist string
	topology    string

	nemesis      []string
	interval     float64 // the value of --nemesis-interval, in seconds
	availability *float64
	testCount    int
}

// These flags of judge are also flags of judge test.
const (
	// sharedWorkloadFlags are the flags that Maelstrom has too.
	sharedWorkloadFlags = "workload rate concurrency"
	// ownJudgeFlags are the flags that Maelstrom lacks.
	ownJudgeFlags = "seed search crashes fault loss duplicate duration recovery timeout init-timeout " +
		"first-value queue-clients " + gradingFlags + " " + explanationFlags + " output"
)

// newMaelstromTest returns the options of judge test. The flags that it shares with judge have Maelstrom's defaults.
func newMaelstromTest() *maelstromTest {
	m := &maelstromTest{judgeOptions: &judgeOptions{Config: judge.DefaultConfig(), programFlag: "--bin"}}
	m.Workload = "" // Maelstrom's default is not supported, so -w is required; see checkRequired
	m.Rate = 5
	m.QueuesClients = true
	return m
}

func newJudgeTestCommand(c *running.Command) *cobra.Command {
	m := newMaelstromTest()
	cmd := &cobra.Command{
		Use:   "test -w WORKLOAD --bin FILE [flags] [-- ARGUMENT...]",
		Short: "Judge a program with a command line of Maelstrom",
		Long: `
Judge a program with a command line of Maelstrom: write gossip judge in place of maelstrom. The flags have Maelstrom's
units and defaults, and the report and the exit codes are those of gossip judge.

doc/guides/own-node.md has the command for each of the Gossip Glomers challenges 1 to 4. doc/reference/judge.md lists
the differences from Maelstrom.

` + judgeExitStatus(),
		Example: `  gossip judge test -w broadcast --bin ./node --node-count 5 \
    --time-limit 20 --rate 10 --nemesis partition`,
		Args:                  cobra.ArbitraryArgs,
		DisableFlagsInUseLine: true,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return m.parse(cmd, c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return m.run(cmd.Context(), c)
		},
	}
	cmd.Flags().SortFlags = false
	m.addFlags(cmd, c)
	syntax.MarkTakesProgram(cmd)
	return cmd
}

func (m *maelstromTest) addFlags(cmd *cobra.Command, c *running.Command) {
	// The flags of judge are declared on a separate command, and only some of them are shared with this one.
	judgeCmd := &cobra.Command{}
	m.judgeOptions.addFlags(judgeCmd, c)
	m.judgeFlags = judgeCmd.Flags()

	fs := cmd.Flags()
	share := func(names string) {
		for name := range strings.FieldsSeq(names) {
			fs.AddFlag(m.judgeFlags.Lookup(name))
		}
	}
	topologies := append([]string{"grid"}, slices.Sorted(maps.Keys(maelstromTopologies()))...)

	share(sharedWorkloadFlags)
	m.addMaelstromFlags(fs, topologies)
	declaredSoFar := strings.Join(helppage.FlagNames(fs), " ")
	helppage.GroupFlags(cmd,
		helppage.FlagGroup{Title: "Maelstrom's Flags:", Flags: declaredSoFar},
		helppage.FlagGroup{Title: "Flags of gossip judge:", Flags: ownJudgeFlags})
	share(ownJudgeFlags)
	addIgnoredMaelstromFlags(fs)

	syntax.MarkExclusive(cmd, "time-limit", "duration")
	settings.MarkEveryday(fs, "bin", "node-count", "time-limit", "latency", "nemesis")
	complete.Register(cmd, map[string]complete.Func{
		"bin":        complete.Files(),
		"nodes-file": complete.Files(),
		"topology":   complete.Words(topologies...),
		"nemesis":    complete.Words(judge.NemesisKinds()...),
	})
}

// addMaelstromFlags declares the flags of Maelstrom that judge lacks, or that have another form there.
func (m *maelstromTest) addMaelstromFlags(fs *pflag.FlagSet, topologies []string) {
	const maxLatencyMS = 3_600_000 // one hour
	seconds := func(to *float64, initial float64) pflag.Value {
		return flags.Number(to, initial, 0.001, judge.MaxTime.Seconds(), "seconds", "a number of seconds")
	}

	fs.Var(flags.Text(&m.bin, "", syntax.FileNoun), "bin",
		"the `file` of the program; arguments after -- are passed to it")
	fs.Var(flags.Int(&m.nodeCount, 0, 1, judge.MaxNodes), "node-count",
		"`number` of nodes, which are called n0, n1 and so on (default: five, n1 to n5)")
	fs.StringSliceVar(&m.nodes, "nodes", nil, "`names` of the nodes, such as n1,n2; --node-count overrides them")
	fs.VarP(fs.Lookup("nodes").Value, "node", "n", "`name` of a node; can be repeated")
	fs.Var(flags.Text(&m.nodesFile, "", syntax.FileNoun), "nodes-file", "`file` with the name of a node on each line")

	fs.Var(seconds(&m.timeLimit, 60), "time-limit", "`seconds` for which clients send requests")
	fs.Var(flags.Number(&m.latency, 0, 0, maxLatencyMS, "ms", "a number of milliseconds"), "latency",
		"mean delay of a message between nodes, in `ms`")
	fs.Var(flags.Choice(&m.latencyDist, "constant", "uniform", "exponential"), "latency-dist",
		"`distribution` of that delay: constant, uniform or exponential")
	fs.Var(flags.Choice(&m.topology, topologies...), "topology", "`name` of the topology: "+text.Or(topologies))

	fs.StringSliceVar(&m.nemesis, "nemesis", nil, "`kinds` of random faults: "+text.And(judge.NemesisKinds()))
	fs.Var(seconds(&m.interval, 10), "nemesis-interval",
		"mean length in `seconds` of a --nemesis fault, and of the gap between two faults")
	fs.Var(optionalFlag(&m.availability, "fraction", readAvailability), "availability",
		"`fraction` of the operations that must succeed; total means all")

	fs.Var(flags.Int(&m.testCount, 1, 1, judge.MaxOperations), "test-count",
		"`number` of runs, with consecutive seeds; the test stops at the first run that is not valid")
	fs.BoolVar(&m.echo.stderr, "log-stderr", false, "print the standard error of the nodes")
	fs.BoolVar(&m.echo.sent, "log-net-send", false, "print each message that a node sends")
	fs.BoolVar(&m.echo.received, "log-net-recv", false, "print each message that reaches a node or is dropped")
}

// addIgnoredMaelstromFlags accepts and ignores the flags that Maelstrom also ignores for our workloads: the flags of
// its other workloads, and the flags that it inherits from Jepsen.
func addIgnoredMaelstromFlags(fs *pflag.FlagSet) {
	for name := range strings.FieldsSeq("consistency-models key-count max-txn-length max-writes-per-key " +
		"username password ssh-private-key") {
		fs.String(name, "", "")
		fs.Lookup(name).Hidden = true
	}
	for name := range strings.FieldsSeq("strict-host-key-checking no-ssh leave-db-running logging-json") {
		fs.Bool(name, false, "")
		fs.Lookup(name).Hidden = true
	}
}

// maelstromTopologies maps the names of Maelstrom's topologies to our arguments TOPOLOGY [PARAM]. It omits the default,
// grid, which has the same name in both programs.
func maelstromTopologies() map[string]string {
	return map[string]string{
		"line":  "line",
		"total": "full",
		"tree":  "tree 2",
		"tree2": "tree 2",
		"tree3": "tree 3",
		"tree4": "tree 4",
	}
}

func readAvailability(arg string) (fraction float64, err error) {
	if arg == "total" {
		return 1, nil
	}
	err = flags.Number(&fraction, 0, 0, 1, "fraction", "total, or a fraction").Set(arg)
	return fraction, err
}

// parse translates the command line, and checks it as one of judge.
func (m *maelstromTest) parse(cmd *cobra.Command, c *running.Command, args []string) error {
	m.givenSettings = listGivenSettings(cmd.LocalFlags(), nil)
	topology, err := m.translate(cmd.Flags(), args)
	if err != nil {
		return err
	}
	return m.judgeOptions.parse(cmd, c, topology)
}

func (m *maelstromTest) run(ctx context.Context, c *running.Command) error {
	if m.searchRuns > 0 {
		return m.search(ctx, c)
	}

	result, err := m.runTests(ctx, c)
	return m.conclude(ctx, c, result, err)
}

// translate sets the options of judge from Maelstrom's flags, and returns the arguments TOPOLOGY [PARAM] for judge.
func (m *maelstromTest) translate(fs *pflag.FlagSet, args []string) (topology []string, err error) {
	if err := m.checkRequired(); err != nil {
		return nil, err
	}

	m.Program = append([]string{m.bin}, args...)
	if isLocalFile(m.bin) { // without ./, the program would be looked up in PATH
		m.Program[0] = "./" + m.bin
	}

	if err := m.readNames(); err != nil {
		return nil, err
	}

	m.Limits.MinAvailability = cmp.Or(m.availability, m.Limits.MinAvailability)
	if err := m.setJudgeFlags(fs); err != nil {
		return nil, problem.AsUsage(err)
	}

	m.AllowsRateZero = m.searchRuns == 0
	if m.searchRuns > 0 {
		m.adaptToSearch(fs)
	}

	if fs.Changed("topology") {
		topology = strings.Fields(cmp.Or(maelstromTopologies()[m.topology], m.topology))
	}
	return topology, nil
}

// adaptToSearch replaces Maelstrom's defaults by those of judge --search. A search draws its own faults, so the
// nemesis kill turns into --crashes.
func (m *maelstromTest) adaptToSearch(fs *pflag.FlagSet) {
	m.Names = nil // the default names n0, n1 and so on, which fit any number of nodes
	if !fs.Changed("queue-clients") {
		m.QueuesClients = false
	}
	if slices.Contains(m.nemesis, "kill") {
		m.crashes = true
	}
}

// setJudgeFlags passes the number of nodes, the duration and the latency on to the flags of judge. In a search, it
// passes on only the values that were given, so that the search draws the others.
func (m *maelstromTest) setJudgeFlags(fs *pflag.FlagSet) (err error) {
	translations := []struct{ maelstromFlag, judgeFlag, value string }{
		{"node-count", "num-nodes", strconv.Itoa(cmp.Or(m.nodeCount, len(m.Names)))},
		{"time-limit", "duration", durationOfSeconds(m.timeLimit).String()},
		{"latency", "latency", m.linkLatency().String()},
	}

	for _, t := range translations {
		// A default is passed on only outside a search. It must not overwrite a flag of judge that the user has given,
		// such as --duration.
		passesDefault := m.searchRuns == 0 && !m.judgeFlags.Changed(t.judgeFlag)
		if fs.Changed(t.maelstromFlag) || passesDefault {
			setErr := m.judgeFlags.Set(t.judgeFlag, t.value)
			err = errors.Join(err, setErr)
		}
	}
	return err
}

// linkLatency returns the latency that --latency and --latency-dist describe.
func (m *maelstromTest) linkLatency() link.Latency {
	mean := time.Duration(m.latency * float64(time.Millisecond))
	switch {
	case mean > 0 && m.latencyDist == "uniform":
		return link.Uniform(0, 2*mean)
	case mean > 0 && m.latencyDist == "exponential":
		return link.Exponential(mean)
	}
	return link.Constant(mean)
}

// durationOfSeconds converts a number of seconds to a duration in whole milliseconds.
func durationOfSeconds(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// checkRequired checks -w, --bin and --nemesis. The workload comes first: if it needs Maelstrom itself, correcting
// the other flags would not help.
func (m *maelstromTest) checkRequired() error {
	if m.Workload == "" {
		return problem.Usagef("judge test needs -w: Maelstrom's default workload, lin-kv, needs Maelstrom itself").
			WithHint("add -w with " + text.Or(judge.Workloads()))
	}
	if err := judge.CheckWorkload(m.Workload); err != nil {
		return err
	}

	if m.bin == "" {
		return problem.Usagef("judge test needs --bin with the file of the program").
			WithHint("write --bin ./node, or --bin python3 -- node.py")
	}

	for i, word := range m.nemesis {
		kind := strings.TrimSpace(word) // Maelstrom allows spaces around the commas
		m.nemesis[i] = kind
		if !slices.Contains(judge.NemesisKinds(), kind) {
			return problem.Usagef("unknown --nemesis %q", kind).
				WithHint("the kinds are " + text.And(judge.NemesisKinds()))
		}
	}
	return nil
}

// readNames sets the names of the nodes. As in Maelstrom, --node-count overrides the other flags. The names then stay
// empty, which means n0, n1 and so on.
func (m *maelstromTest) readNames() error {
	if m.nodeCount > 0 {
		return nil
	}
	for _, name := range m.nodes {
		m.Names = append(m.Names, strings.TrimSpace(name))
	}

	if m.nodesFile != "" {
		names, err := readNodesFile(m.nodesFile)
		if err != nil {
			return problem.Usagef("--nodes-file: %v", err).WithHint("give a file with the name of a node on each line")
		}
		m.Names = append(m.Names, names...)
	}

	if m.Names == nil {
		m.Names = []string{"n1", "n2", "n3", "n4", "n5"} // Maelstrom's default
	}
	return judge.CheckNames(m.Names)
}

// readNodesFile returns the names in the file of --nodes-file. It fails if there are none.
func readNodesFile(path string) ([]string, error) {
	const maxSize = 1 << 20 // bytes
	content, err := nodecmd.ReadInput(path, maxSize)
	if err != nil {
		return nil, err
	}

	const byteOrderMark = "\uFEFF"
	names := strings.Fields(strings.TrimPrefix(string(content), byteOrderMark))
	if len(names) == 0 {
		return nil, fmt.Errorf("%q is empty", path)
	}
	return names, nil
}

// runTests makes the runs of --test-count, each with the next seed and its own random faults.
func (m *maelstromTest) runTests(ctx context.Context, c *running.Command) (*judge.Result, error) {
	given := m.Faults
	firstSeed := m.Spec.Seed
	nemesis := judge.Nemesis{Kinds: m.nemesis, Interval: durationOfSeconds(m.interval)}

	return m.judgeUntilFailure(ctx, c, m.testCount, func(number int) error {
		m.Spec.Seed = firstSeed + uint64(number-1)
		drawn, err := nemesis.Draw(&m.Config)
		m.Faults = slices.Concat(given, drawn)
		return err
	})
}
