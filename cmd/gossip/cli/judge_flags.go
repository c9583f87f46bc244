package cli

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/judge"
	"gossip/internal/judge/search"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

type judgeOptions struct {
	judge.Config
	network    networkArgs
	firstValue int
	logs       string
	trace      string
	ui         bool
	page       pageFlags
	echo       echoed
	searchRuns int // 0 without --search
	crashes    bool
	began      time.Time
}

// echoed says what is printed while the program runs.
type echoed struct{ stderr, sent, received bool }

const (
	gradingFlags     = "max-messages-per-op max-latency max-median-latency min-rate min-availability"
	explanationFlags = "value ui no-browser listen trace probe logs"
)

func judgeExitStatus() string {
	return exitStatusWith(map[int]string{
		exitDone:   "the run is valid, or the search found no failure",
		exitFailed: "the program broke the protocol or exited",
		exitUsage:  "the command line is invalid, or the program cannot be run",
		exitGoal:   "a run is invalid, or a figure misses its limit",
		exitBusy:   "the port of --listen is in use",
	}, exitGoal, exitInconclusive, exitBusy)
}

func (o *judgeOptions) addFlags(cmd *cobra.Command, c *cli) {
	fs := cmd.Flags()
	o.addWorkloadFlags(fs)
	o.network.addTo(cmd, settings.Judge)
	o.addLimitFlags(fs)
	fs.Var(optional(&o.Value, "number", readInteger), "value",
		"`value` to explain and show (default: the first lost one, or else the slowest)")
	fs.Var(duration(&o.Probe, 0), "probe", "also read every node at this `interval`, to narrow down when values "+
		"arrive; these reads affect no figure")
	fs.Var(flags.Text(&o.trace, "", fileNoun), "trace",
		"write the spread of that value to a `file` for gossip replay")
	fs.BoolVar(&o.ui, "ui", false, "after the run, replay the spread of one value (see --value) in the web UI")
	o.page.addTo(fs)
	fs.Var(flags.Text(&o.logs, "", "a directory"), "logs",
		"keep each node's standard error (n0.log and so on) and all messages in this `directory`; with --search, "+
			"those of the failure")
	fs.VarPF(flags.Int(&o.searchRuns, 0, 1, judge.MaxOperations), "search", "",
		"look for a failure in this number of short `RUNS` with random faults (default "+
			strconv.Itoa(search.DefaultRuns)+")").NoOptDefVal = strconv.Itoa(search.DefaultRuns)
	fs.BoolVar(&o.crashes, "crashes", false, "let the search also crash a node, which restarts empty")
	fs.VarP(flags.Choice(&c.output, outputText, outputJSON, outputJUnit), "output", "o",
		"output `format`: text, json or junit")
	settings.MarkEveryday(cmd.Flags(), "workload", "rate", "duration", "search", "ui", "logs")
	groupFlags(cmd, scenarioFlagGroups(map[settings.Section]string{
		settings.ProtocolSection: "*",
		settings.WorkloadSection: "workload rate duration concurrency recovery timeout init-timeout first-value " +
			"queue-clients *",
		settings.RunSection: "search crashes scenario preset *",
	},
		flagGroup{"Grading Flags:", gradingFlags + " output"},
		flagGroup{"Explanation Flags:", explanationFlags})...)
	registerCompletions(cmd, map[string]completer{"workload": completeWords(judge.Workloads()...),
		"trace": completeFiles(), "logs": completeFiles(), "output": completeWords("text", "json", "junit")})
}

func (o *judgeOptions) addWorkloadFlags(fs *pflag.FlagSet) {
	fs.StringVarP(&o.Workload, "workload", "w", o.Workload, "`name` of the workload: "+text.Or(judge.Workloads()))
	fs.Var(flags.Number(&o.Rate, o.Rate, 0, judge.MaxOperations, "number", "a number of operations per second"),
		"rate", "`number` of operations per second, of all clients together")
	fs.Var(duration(&o.Duration, time.Millisecond), "duration", "`time` for which clients send requests")
	fs.Var(duration(&o.Recovery, 0), "recovery",
		"longest `time` from the last request and fault to the final reads")
	fs.Var(flags.New(&o.Concurrency, judge.Concurrency{}, "clients", judge.ParseConcurrency, judge.Concurrency.String),
		"concurrency", "number of `clients`, or with n their number for each node, such as 2n")
	fs.Var(duration(&o.Timeout, time.Millisecond), "timeout", "`time` that a client waits for a reply")
	fs.Var(duration(&o.InitTimeout, time.Millisecond), "init-timeout",
		"`time` that a node may take to start and answer init")
	fs.Var(flags.Int(&o.firstValue, int(o.FirstValue), 0, judge.MaxFirstValue), "first-value",
		"first `value` that clients submit; Maelstrom starts at 0, but small values cannot be followed")
	fs.BoolVar(&o.QueuesClients, "queue-clients", o.QueuesClients,
		"let requests wait behind messages in flight, as Maelstrom does; latencies then look shorter")
}

func (o *judgeOptions) addLimitFlags(fs *pflag.FlagSet) {
	number := func(to **float64, high float64, noun string) pflag.Value {
		return optional(to, "number", func(arg string) (x float64, err error) {
			err = flags.Number(&x, 0, 0, high, "number", noun).Set(arg)
			return x, err
		})
	}
	latency := func(to **time.Duration) pflag.Value {
		return optional(to, "time", func(arg string) (time.Duration, error) { return readDuration(arg, 0) })
	}
	l := &o.Limits
	fs.Var(number(&l.MaxMessagesPerOp, 1e9, "a number of messages"), "max-messages-per-op",
		"fail if the nodes send more than this `number` of messages per operation")
	fs.Var(latency(&l.MaxLatency), "max-latency", "fail if a value takes longer than this `time` to become stable")
	fs.Var(latency(&l.MaxMedianLatency), "max-median-latency", "fail if the median latency is above this `time`")
	fs.Var(number(&l.MinRate, judge.MaxOperations, "a number of operations per second"), "min-rate",
		"fail if the clients reach fewer than this `number` of operations per second")
	fs.Var(number(&l.MinAvailability, 1, "a fraction (such as 0.99 or 100%)"), "min-availability",
		"fail if a smaller `fraction` of the operations succeeds than this, such as 100%")
}

// optional is a flag whose variable is nil unless the flag is given.
func optional[T any](to **T, kind string, read func(string) (T, error)) pflag.Value {
	return flags.New(to, nil, kind, func(arg string) (*T, error) {
		value, err := read(arg)
		return &value, err
	}, func(value *T) string {
		if value == nil {
			return ""
		}
		return fmt.Sprint(*value)
	})
}

func readInteger(arg string) (int64, error) {
	var n int
	err := flags.Int(&n, 0, 0, judge.MaxFirstValue+judge.MaxOperations).Set(arg)
	return int64(n), err
}

// duration is a flag for a time of at least low. The variable has the default.
func duration(to *time.Duration, low time.Duration) pflag.Value {
	return flags.New(to, *to, "time", func(arg string) (time.Duration, error) { return readDuration(arg, low) },
		time.Duration.String)
}

func readDuration(arg string, low time.Duration) (time.Duration, error) {
	d, err := time.ParseDuration(arg)
	if _, notNumber := strconv.ParseUint(arg, 10, 32); err != nil && notNumber == nil {
		return 0, fmt.Errorf("it needs a unit, as in %ss or %[1]sms", arg)
	}
	if err != nil || d < low || d > judge.MaxTime {
		return 0, fmt.Errorf("it must be a time from %v to %gh, such as 500ms or 20s", low, judge.MaxTime.Hours())
	}
	return d, nil
}

// complete turns the arguments before -- and the flags into a valid config.
func (o *judgeOptions) complete(ctx context.Context, c *cli, args []string) error {
	if o.began = time.Now(); o.crashes && o.searchRuns == 0 {
		return problem.Usagef("--crashes needs --search").
			WithHint("add --search, or give --fault 'crash n1 at 5s for 2s'")
	}
	if !o.network.Seed.Given { // the requests need one with any topology; a scenario file replaces it
		o.network.Seed = flags.Seed{Value: rand.Uint64N(randomSeedLimit), Given: true}
	}
	if err := o.network.read(ctx, args, 0); err != nil {
		return err
	}
	o.Spec, o.Graph, o.Network = o.network.setup.Topology, o.network.graph, o.network.setup.Links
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
	o.network.printNotes(c)
	return o.checkOutputs()
}

// parseFault reads a fault whose nodes have the names of the program, or else those of the graph file. As in the
// report and in gossip replay, n0 is node 1 even if the file has that name too; name:n0 is the node in the file.
func (o *judgeOptions) parseFault(words string) (fault.Fault, error) {
	clock, inFile := fault.Clock{End: o.Duration}, nodename.FromFile(o.Graph.FileInfo())
	f, err := fault.ParseWithNames(words, clock, o.Names.Table(o.Graph.Len()))
	if inFile.Len() > 0 && (err != nil || strings.Contains(words, nodename.Prefix)) {
		return fault.ParseWithNames(words, clock, inFile)
	}
	return f, err
}

// checkOutputs refuses a trace or a web UI that cannot be made.
func (o *judgeOptions) checkOutputs() error {
	switch {
	case (o.ui || o.trace != "") && !o.HasValues():
		return judge.NoValuesError(o.Workload, "--ui and --trace do")
	case o.page.given() && !o.ui:
		return problem.Usagef("--no-browser and --listen need --ui").WithHint("add --ui, or omit them")
	case o.trace == "":
		return nil
	case o.trace == "-":
		return problem.Usagef("--trace cannot write to standard output (-)").
			WithHint("the report goes to standard output; give a file name for the trace")
	}
	if err := o.network.checkOverwrite("--trace", o.trace, o.Program...); err != nil {
		return err
	}
	return checkWritable("the trace", o.trace)
}
