package judging

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/cmd/gossip/internal/webui"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/files/outfile"
	"gossip/internal/judge"
	"gossip/internal/judge/program"
	"gossip/internal/judge/search"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// judgeOptions are the arguments and flags of judge. complete turns them into the Config.
type judgeOptions struct {
	judge.Config
	network       netspec.NetworkArgs
	typedTopology []string // the arguments TOPOLOGY [PARAM]; empty if a search may choose them
	firstValue    int      // the value of --first-value; Config.FirstValue is an int64
	programFlag   program.Flag

	logs  string // the directory of --logs
	trace string // the file of --trace
	ui    bool
	webUI webui.Flags
	echo  echoed

	repeats    int  // the value of --repeat
	searchRuns int  // the number of runs of --search; 0 without that flag
	crashes    bool // the search may also crash nodes

	// These fields are for the JUnit report.
	began         time.Time // when the command began
	givenSettings []string  // see listGivenSettings
}

// echoed says what is printed while the program runs.
type echoed struct {
	stderr   bool // the standard error of the nodes
	sent     bool // each message that a node sends
	received bool // each message that reaches a node or is dropped
}

// These lists of flag names are sections of the help.
const (
	gradingFlags     = "max-messages-per-op max-latency max-median-latency min-rate min-availability"
	explanationFlags = "value ui no-browser listen trace probe logs"
)

func judgeExitStatus() string {
	return exit.StatusWith(map[int]string{
		exit.Done:       "the run is valid, or the search found no failure",
		exit.Failed:     "the program broke the protocol or exited, or writing the output failed",
		exit.Usage:      "the command line is invalid, or the program cannot be run",
		exit.GoalMissed: "a run is invalid, or a figure misses its limit",
		exit.Busy:       "the port of --listen is in use",
	}, exit.Inconclusive)
}

func (o *judgeOptions) addFlags(cmd *cobra.Command, c *running.Command) {
	fs := cmd.Flags()
	o.addWorkloadFlags(fs)
	o.network.AddTo(cmd, settings.Judge)
	o.addLimitFlags(fs)

	fs.Var(optionalFlag(&o.Value, "number", readWorkloadValue), "value",
		"the submitted `value` whose spread the report, --ui and --trace show (default: the first lost or "+
			"duplicated one, or else the slowest)")
	fs.Var(syntax.DurationFlag(&o.Probe, 0), "probe",
		"also read every node at this `interval`, to narrow down when values arrive; these reads affect no figure")
	fs.Var(flags.Text(&o.trace, "", syntax.FileNoun), "trace",
		"write the spread of one value (see --value) to a `file` for gossip replay")
	fs.BoolVar(&o.ui, "ui", false, "after the run, show in the web UI how one value spread\n"+
		"--value chooses the value")
	o.webUI.AddTo(fs)
	fs.Var(flags.Text(&o.logs, "", "a directory"), "logs",
		"keep each node's standard error (n0.log and so on) and all messages in this `directory`\n"+
			"a search keeps those of the run that failed")

	defaultRuns := strconv.Itoa(search.DefaultRuns)
	searchFlag := fs.VarPF(flags.Int(&o.searchRuns, 0, 1, judge.MaxOperations), "search", "",
		"look for a failure in up to `RUNS` short runs with random faults (default "+defaultRuns+")")
	searchFlag.NoOptDefVal = defaultRuns
	fs.BoolVar(&o.crashes, "crashes", false, "let the search also crash a node, which restarts empty")
	fs.Var(flags.Int(&o.repeats, 1, 1, judge.MaxOperations), "repeat",
		"repeat the run up to this `number` of times, and stop at the first run that is not valid")
	fs.VarP(flags.Choice(&c.Output, running.OutputText, running.OutputJSON, running.OutputJUnit), "output", "o",
		"output `format`: text, json or junit")

	settings.MarkEveryday(cmd.Flags(), "workload", "rate", "duration", "search", "ui", "logs")
	sections := map[settings.Section]string{
		settings.ProtocolSection: "*",
		settings.WorkloadSection: "workload rate duration concurrency recovery timeout init-timeout first-value " +
			"queue-clients *",
		settings.RunSection: "search crashes repeat scenario preset *",
	}
	helppage.GroupFlags(cmd, netspec.FlagGroups(sections,
		helppage.FlagGroup{Title: "Grading Flags:", Flags: gradingFlags + " output"},
		helppage.FlagGroup{Title: "Explanation Flags:", Flags: explanationFlags})...)
	complete.Register(cmd, map[string]complete.Func{
		"workload": complete.Words(judge.Workloads()...),
		"trace":    complete.Files(),
		"logs":     complete.Files(),
		"output":   complete.Words("text", "json", "junit"),
	})
}

func (o *judgeOptions) addWorkloadFlags(fs *pflag.FlagSet) {
	fs.StringVarP(&o.Workload, "workload", "w", o.Workload, "`name` of the workload: "+text.Or(judge.Workloads()))
	fs.Var(flags.Number(&o.Rate, o.Rate, 0, judge.MaxOperations, "number", "a number of operations per second"),
		"rate", "`number` of operations per second, of all clients together")
	fs.Var(syntax.DurationFlag(&o.Duration, time.Millisecond), "duration", "`time` for which clients send requests")
	fs.Var(syntax.DurationFlag(&o.Recovery, 0), "recovery",
		"longest `time` from the last request and fault to the final reads")

	fs.Var(flags.New(&o.Concurrency, judge.Concurrency{}, "clients", judge.ParseConcurrency, judge.Concurrency.String),
		"concurrency", "number of `clients`, like 4, or 2n for two per node")
	fs.Var(syntax.DurationFlag(&o.Timeout, time.Millisecond), "timeout", "`time` that a client waits for a reply")
	fs.Var(syntax.DurationFlag(&o.InitTimeout, time.Millisecond), "init-timeout",
		"`time` that a node may take to start and answer init")
	fs.Var(flags.Int(&o.firstValue, int(o.FirstValue), 0, judge.MaxFirstValue), "first-value",
		"first `value` that clients submit\n"+
			"Maelstrom starts at 0, but the judge cannot trace how values spread if they start below 100000")
	fs.BoolVar(&o.QueuesClients, "queue-clients", o.QueuesClients,
		"let requests wait behind messages in flight, as Maelstrom does; latencies then look shorter")
}

func (o *judgeOptions) addLimitFlags(fs *pflag.FlagSet) {
	number := func(to **float64, high float64, noun string) pflag.Value {
		return optionalFlag(to, "number", func(arg string) (float64, error) {
			return flags.ParseNumber(arg, 0, high, noun)
		})
	}
	latency := func(to **time.Duration) pflag.Value {
		return optionalFlag(to, "time", func(arg string) (time.Duration, error) { return syntax.ReadDuration(arg, 0) })
	}

	l := &o.Limits
	fs.Var(number(&l.MaxMessagesPerOp, 1e9, "a number of messages"), "max-messages-per-op",
		"fail if the nodes send more than this `number` of messages per operation")
	fs.Var(latency(&l.MaxLatency), "max-latency", "fail if reads still lack a value after this `time`")
	fs.Var(latency(&l.MaxMedianLatency), "max-median-latency", "fail if the median latency is above this `time`")
	fs.Var(number(&l.MinRate, judge.MaxOperations, "a number of operations per second"), "min-rate",
		"fail if the clients reach fewer than this `number` of operations per second")
	fs.Var(number(&l.MinAvailability, 1, "a fraction (such as 0.99 or 100%)"), "min-availability",
		"fail if less than this `fraction` of the operations succeeds, like 100%")
}

// optionalFlag returns a flag value whose variable is nil unless the flag is given.
func optionalFlag[T any](to **T, kind string, read func(string) (T, error)) pflag.Value {
	readPointer := func(arg string) (*T, error) {
		value, err := read(arg)
		return &value, err
	}
	format := func(value *T) string {
		if value == nil {
			return ""
		}
		return fmt.Sprint(*value)
	}
	return flags.New(to, nil, kind, readPointer, format)
}

// readWorkloadValue parses --value, a value that a client submits. These values count up from --first-value.
func readWorkloadValue(arg string) (int64, error) {
	var n int
	err := flags.Int(&n, 0, 0, judge.MaxFirstValue+judge.MaxOperations).Set(arg)
	return int64(n), err
}

// complete turns the arguments before -- and the flags into a valid config.
func (o *judgeOptions) complete(ctx context.Context, c *running.Command, args []string) error {
	o.began = time.Now()
	if o.crashes && o.searchRuns == 0 {
		return problem.Usagef("--crashes needs --search").
			WithHint("add --search, or give --fault 'crash n1 at 5s for 2s'").Lacking("--search")
	}

	// Always choose a seed: the requests need one even if the topology does not. If a scenario file has a seed,
	// that seed replaces the random one.
	if !o.network.Seed.Given {
		o.network.Seed = flags.Seed{Value: rand.Uint64N(netspec.RandomSeedLimit), Given: true}
	}
	if err := o.network.Read(ctx, args, netspec.NoOtherHosts); err != nil {
		return err
	}

	o.Spec = o.network.Setup.Topology
	o.Graph = o.network.Graph
	o.Network = o.network.Setup.Links
	o.FirstValue = int64(o.firstValue)

	for _, words := range o.network.FaultTexts() {
		f, err := o.parseFault(words)
		if err != nil {
			return err
		}
		o.Faults = append(o.Faults, f)
	}

	if err := o.Validate(); err != nil {
		return err
	}
	o.network.PrintNotes(c)
	return o.checkOutputs()
}

// parseFault parses a fault. Its nodes can have the names that the program uses, such as n0, or the names from the
// graph file. The program's names are tried first, as in the report and in gossip replay: n0 is node 1 even if the file
// has another node named n0. The form name:n0 always refers to the file.
func (o *judgeOptions) parseFault(words string) (fault.Fault, error) {
	clock := fault.Clock{End: o.Duration}
	programNames := o.Names.Table(o.Graph.Len())
	f, err := fault.ParseWithNames(words, clock, programNames)

	fileNames := nodename.FromFile(o.Graph.FileInfo())
	hasPrefix := strings.Contains(words, nodename.Prefix)
	isProgramName := func(id string) bool { return slices.Contains(programNames.Names, id) }
	if !hasPrefix && slices.ContainsFunc(fileNames.TextIDs, isProgramName) {
		fileNames.TextIDs = nil // in "cut n1 -> Berlin", n1 must not become the node with that ID in the file
	}

	needsFileNames := err != nil || hasPrefix
	if needsFileNames && fileNames.Len() > 0 {
		f, err = fault.ParseWithNames(words, clock, fileNames)
	}
	return f.TypedAs(words), err
}

// checkOutputs checks, before the run, that the trace can be written and that the web UI can show it.
func (o *judgeOptions) checkOutputs() error {
	switch {
	case (o.ui || o.trace != "") && !o.HasValues():
		return judge.NoValuesError(o.Workload, "--ui and --trace do")
	case o.webUI.Given() && !o.ui:
		return problem.Usagef("--no-browser and --listen need --ui").WithHint("add --ui, or omit them").Lacking("--ui")
	case o.trace == "":
		return nil
	case o.trace == "-":
		return problem.Usagef("--trace cannot write to standard output (-)").
			WithHint("the report goes to standard output; give a file name for the trace")
	}

	if err := o.network.CheckOverwrite("--trace", o.trace, o.Program...); err != nil {
		return err
	}
	return outfile.Check("the trace", o.trace)
}
