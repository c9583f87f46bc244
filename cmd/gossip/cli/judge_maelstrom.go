package cli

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

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/judge"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// maelstromTest holds the flags of maelstrom test, and translates them into those of judge.
type maelstromTest struct {
	*judgeOptions
	judgeFlags *pflag.FlagSet

	bin          string
	nodeCount    int
	nodes        []string
	nodesFile    string
	timeLimit    float64 // seconds
	latency      float64 // milliseconds
	latencyDist  string
	topology     string
	nemesis      []string
	interval     float64 // of the nemesis, in seconds
	availability *float64
	testCount    int
}

// The flags of judge that judge test has too.
const (
	sharedWorkloadFlags = "workload rate concurrency"
	ownJudgeFlags       = "seed search crashes fault loss duplicate duration recovery timeout init-timeout " +
		"first-value queue-clients " + gradingFlags + " " + explanationFlags + " output"
)

// newMaelstromTest returns Maelstrom's defaults for the flags that judge has too.
func newMaelstromTest() *maelstromTest {
	m := &maelstromTest{judgeOptions: &judgeOptions{Config: judge.DefaultConfig()}}
	m.Workload, m.Rate, m.QueuesClients = "", 5, true
	return m
}

func newJudgeTestCommand(c *cli) *cobra.Command {
	m := newMaelstromTest()
	cmd := &cobra.Command{
		Use:   "test -w WORKLOAD --bin FILE [flags] [-- ARGUMENT...]",
		Short: "Judge a program with a command line of Maelstrom",
		Long: `
Judge a program with a command line of Maelstrom: write gossip judge in place of maelstrom. The flags have Maelstrom's
units and defaults, and the report and the exit codes are those of gossip judge.

Maelstrom's workloads kafka, txn-rw-register, txn-list-append and lin-kv are no gossip, and need Maelstrom itself.
doc/guides/own-node.md has the command for each of the Gossip Glomers challenges 1 to 4, and doc/reference/judge.md the
differences from Maelstrom.

` + judgeExitStatus(),
		Example: `  gossip judge test -w broadcast --bin ./node --node-count 5 \
    --time-limit 20 --rate 10 --nemesis partition`,
		Args:                  cobra.ArbitraryArgs,
		DisableFlagsInUseLine: true,
		RunE:                  func(cmd *cobra.Command, args []string) error { return m.run(cmd, c, args) },
	}
	cmd.Flags().SortFlags = false
	m.addFlags(cmd, c)
	return cmd
}

func (m *maelstromTest) addFlags(cmd *cobra.Command, c *cli) {
	fs, judgeCmd := cmd.Flags(), &cobra.Command{}
	m.judgeOptions.addFlags(judgeCmd, c)
	m.judgeFlags = judgeCmd.Flags()
	share := func(names string) {
		for name := range strings.FieldsSeq(names) {
			fs.AddFlag(m.judgeFlags.Lookup(name))
		}
	}
	seconds := func(to *float64, initial float64) pflag.Value {
		return flags.Number(to, initial, 0.001, judge.MaxTime.Seconds(), "seconds", "a number of seconds")
	}
	share(sharedWorkloadFlags)
	fs.Var(flags.Text(&m.bin, "", fileNoun), "bin", "the `file` of the program; arguments after -- are passed to it")
	fs.Var(flags.Int(&m.nodeCount, 0, 1, judge.MaxNodes), "node-count",
		"`number` of nodes, which are called n0, n1 and so on (default: five, n1 to n5)")
	fs.StringSliceVar(&m.nodes, "nodes", nil, "`names` of the nodes, such as n1,n2; --node-count overrides them")
	fs.VarP(fs.Lookup("nodes").Value, "node", "n", "`name` of a node; can be repeated")
	fs.Var(flags.Text(&m.nodesFile, "", fileNoun), "nodes-file", "`file` with the name of a node on each line")
	fs.Var(seconds(&m.timeLimit, 60), "time-limit", "`seconds` for which clients send requests")
	fs.Var(flags.Number(&m.latency, 0, 0, 3_600_000, "ms", "a number of milliseconds"), "latency",
		"mean delay of a message between nodes, in `ms`")
	fs.Var(flags.Choice(&m.latencyDist, "constant", "uniform", "exponential"), "latency-dist",
		"`distribution` of that delay: constant, uniform or exponential")
	topologies := append([]string{"grid"}, slices.Sorted(maps.Keys(maelstromTopologies()))...)
	fs.Var(flags.Choice(&m.topology, topologies...), "topology", "`name` of the topology: "+text.Or(topologies))
	fs.StringSliceVar(&m.nemesis, "nemesis", nil, "`kinds` of random faults: "+text.And(judge.NemesisKinds()))
	fs.Var(seconds(&m.interval, 10), "nemesis-interval",
		"mean `seconds` for which such a fault lasts, and until the next")
	fs.Var(optional(&m.availability, "fraction", readAvailability), "availability",
		"`fraction` of the operations that must succeed, or total")
	fs.Var(flags.Int(&m.testCount, 1, 1, judge.MaxOperations), "test-count",
		"`number` of runs, with consecutive seeds; the first that is not valid ends them")
	fs.BoolVar(&m.echo.stderr, "log-stderr", false, "print the standard error of the nodes")
	fs.BoolVar(&m.echo.sent, "log-net-send", false, "print each message that a node sends")
	fs.BoolVar(&m.echo.received, "log-net-recv", false, "print each message that reaches a node or is dropped")
	groupFlags(cmd, flagGroup{"Maelstrom's Flags:", strings.Join(flagNames(fs), " ")},
		flagGroup{"Flags of gossip judge:", ownJudgeFlags})
	share(ownJudgeFlags)
	addIgnoredMaelstromFlags(fs)
	markExclusive(cmd, "time-limit", "duration")
	settings.MarkEveryday(fs, "bin", "node-count", "time-limit", "latency", "nemesis")
	registerCompletions(cmd, map[string]completer{"bin": completeFiles(), "nodes-file": completeFiles(),
		"topology": completeWords(topologies...), "nemesis": completeWords(judge.NemesisKinds()...)})
}

// addIgnoredMaelstromFlags accepts the flags that have no effect on our workloads in Maelstrom either: those of its
// other workloads, and those that it inherits from Jepsen.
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

// maelstromTopologies returns our arguments for those of Maelstrom's topologies that are not the default.
func maelstromTopologies() map[string]string {
	return map[string]string{"line": "line", "total": "full", "tree": "tree 2", "tree2": "tree 2", "tree3": "tree 3",
		"tree4": "tree 4"}
}

func readAvailability(arg string) (fraction float64, err error) {
	if arg == "total" {
		return 1, nil
	}
	err = flags.Number(&fraction, 0, 0, 1, "fraction", "total, or a fraction").Set(arg)
	return fraction, err
}

func (m *maelstromTest) run(cmd *cobra.Command, c *cli, args []string) error {
	ctx := cmd.Context()
	topology, err := m.translate(cmd.Flags(), args)
	if err != nil {
		return err
	}
	if m.searchRuns > 0 {
		return m.judgeOptions.run(cmd, c, topology)
	}
	if err := m.complete(ctx, c, topology); err != nil {
		return err
	}
	result, err := m.runTests(ctx, c)
	return m.conclude(ctx, c, result, err)
}

// translate sets the flags of judge, and returns its topology. A search draws the settings that were not given.
func (m *maelstromTest) translate(fs *pflag.FlagSet, args []string) (topology []string, err error) {
	if err := m.checkRequired(); err != nil {
		return nil, err
	}
	if m.Program = append([]string{m.bin}, args...); isLocalFile(m.bin) {
		m.Program[0] = "./" + m.bin
	}
	if err := m.readNames(); err != nil {
		return nil, err
	}
	m.Limits.MinAvailability = cmp.Or(m.availability, m.Limits.MinAvailability)
	mean := time.Duration(m.latency * float64(time.Millisecond))
	latency := link.Constant(mean)
	if mean > 0 {
		latency = map[string]link.Latency{"constant": latency, "uniform": link.Uniform(0, 2*mean),
			"exponential": link.Exponential(mean)}[m.latencyDist]
	}
	for _, row := range [][3]string{
		{"node-count", "num-nodes", strconv.Itoa(cmp.Or(m.nodeCount, len(m.Names)))},
		{"time-limit", "duration", secondsOf(m.timeLimit).String()},
		{"latency", "latency", latency.String()},
	} {
		if fs.Changed(row[0]) || m.searchRuns == 0 && !m.judgeFlags.Changed(row[1]) {
			err = errors.Join(err, m.judgeFlags.Set(row[1], row[2]))
		}
	}
	if m.searchRuns > 0 {
		m.Names, m.QueuesClients = nil, m.QueuesClients && fs.Changed("queue-clients")
		m.crashes = m.crashes || slices.Contains(m.nemesis, "kill")
	}
	if fs.Changed("topology") {
		topology = strings.Fields(cmp.Or(maelstromTopologies()[m.topology], m.topology))
	}
	return topology, problem.AsUsage(err)
}

func secondsOf(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// checkRequired checks the workload first, because no other flag helps with one that needs Maelstrom.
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
	for _, kind := range m.nemesis {
		if !slices.Contains(judge.NemesisKinds(), kind) {
			return problem.Usagef("unknown --nemesis %q", kind).
				WithHint("the kinds are " + text.And(judge.NemesisKinds()))
		}
	}
	return nil
}

// readNames sets the names of the nodes. As in Maelstrom, --node-count overrides the other flags.
func (m *maelstromTest) readNames() error {
	if m.nodeCount > 0 {
		return nil
	}
	for _, name := range m.nodes {
		m.Names = append(m.Names, strings.TrimSpace(name))
	}
	if m.nodesFile != "" {
		const maxSize = 1 << 20
		content, err := nodecmd.ReadInput(m.nodesFile, maxSize)
		names := strings.Fields(strings.TrimPrefix(string(content), "\uFEFF"))
		if err == nil && len(names) == 0 {
			err = fmt.Errorf("%q is empty", m.nodesFile)
		}
		if err != nil {
			return problem.Usagef("--nodes-file: %v", err).WithHint("give a file with the name of a node on each line")
		}
		m.Names = append(m.Names, names...)
	}
	if m.Names == nil {
		m.Names = []string{"n1", "n2", "n3", "n4", "n5"}
	}
	return judge.CheckNames(m.Names)
}

// runTests makes the runs of --test-count, each with its own random faults, and returns the last.
func (m *maelstromTest) runTests(ctx context.Context, c *cli) (*judge.Result, error) {
	given, nemesis := m.Faults, judge.Nemesis{Kinds: m.nemesis, Interval: secondsOf(m.interval)}
	for number := 1; ; number++ {
		drawn, err := nemesis.Draw(&m.Config)
		if err != nil {
			return nil, err
		}
		m.Faults = slices.Concat(given, drawn)
		result, err := m.judge(ctx, c)
		if err != nil || !result.IsValid || number == m.testCount {
			return result, err
		}
		c.noteUnlessJSON("run %d of %d, with seed %d, is valid", number, m.testCount, m.Spec.Seed)
		m.Spec.Seed++
	}
}
