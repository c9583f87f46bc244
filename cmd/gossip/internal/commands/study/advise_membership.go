package study

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/proc"
	"gossip/internal/study/advise/tuning"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// The flags of advise that belong to only one kind of advice.
const (
	protocolAdviceFlags = "reliability crash topology degree prefer"
	detectionGoalFlags  = "preset param detect false-alarms pause fault among until scenario"
	latencyAdviceFlags  = "latency latency-between zone-sizes rtt-matrix latency-matrix latency-unit node-columns " +
		"edge-column latency-jitter latency-per"
)

// membershipAdvice has the flags of advise --membership.
type membershipAdvice struct {
	membership string // the value of --membership; empty if none was chosen
	preset     scenario.Preset
	goals      tuning.Goals

	// parse sets these fields.
	task *tuning.Task
	seed uint64
}

func (m *membershipAdvice) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.Var(flags.Text(&m.membership, "", "the name of a membership"), "membership",
		"tune failure detection instead of choosing a protocol; the `name` must be "+tuning.Membership())

	var presets []string
	for _, p := range tuning.Presets() {
		presets = append(presets, p.Name)
	}
	fs.Var(scenario.PresetVar(&m.preset), "preset",
		"`name` of the settings to start from: "+text.Or(presets)+" (default "+tuning.DefaultPreset+")")

	goals := &m.goals
	fs.Var(syntax.DurationFlag(&goals.Detect, time.Millisecond), "detect",
		"goal: the mean `time` until all nodes have declared a crashed node dead, like 10s")
	fs.Var(flags.New(&goals.FalseAlarms, tuning.Rate{}, "rate", tuning.ParseRate, tuning.Rate.String), "false-alarms",
		"goal: the highest `rate` at which live nodes are declared dead, like 1/cluster/day or 1/node/year\n"+
			"a plain number, like 0.001, is per node and hour")
	fs.Var(syntax.DurationFlag(&goals.Pause, time.Millisecond), "pause",
		"goal: the `time` for which a node may stall without being declared dead, like 15s")

	complete.Register(cmd, map[string]complete.Func{
		"membership":  complete.Words(tuning.Membership()),
		"preset":      complete.Words(presets...),
		"param":       completeAdviceParams,
		"among":       complete.Words("affected", "unaffected"),
		"latency-per": complete.Words("message", "link"),
		"latency":     complete.Words(string(settings.FromWorld)),
	})
}

// completeAdviceParams offers NAME= for each parameter of the failure detection. It offers no values.
func completeAdviceParams(cmd *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	if !strings.Contains(word, "=") {
		for _, name := range tuning.Params() {
			words = append(words, name+"=")
		}
		words = append(words, complete.OtherParamNames(cmd, tuning.Membership(), word)...)
	}
	return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}

// isMembershipAdvice reports whether the flags and their scenario ask for advice on failure detection rather than on a
// protocol. It refuses the flags that belong to the other kind of advice.
func isMembershipAdvice(fs *pflag.FlagSet, given *scenario.Scenario) (bool, error) {
	preset := given.Preset.Preset
	membership, chosenBy := preset.Flag("membership"), "--preset "+preset.Name
	if given.IsGiven("membership") {
		membership = given.Text("membership")
		chosenBy = "--membership " + membership
	} else if given.IsGiven("fault") && preset.Name == "" {
		membership = tuning.Membership() // the only membership that advise has formulas for
		chosenBy = "--fault"
	}

	if strings.Contains(membership, ",") {
		return false, problem.Usagef("advise takes one membership, not the list %s", membership).
			WithHint("add --membership "+tuning.Membership()).Lacking("--membership", tuning.Membership())
	}
	info, err := catalog.LookupMembership(membership)
	if err != nil {
		return false, problem.AsUsage(err)
	}

	switch {
	case info.Name == tuning.Membership() && !info.IsAdded:
		if flag := firstChanged(fs, protocolAdviceFlags); flag != "" {
			return false, protocolFlagError(flag, chosenBy)
		}
		return true, nil
	case info.Name != catalog.Static:
		return false, noFormulasError(given, info.Name, chosenBy)
	case preset.Name != "" && preset.Flag("membership") == "":
		return false, problem.Usagef("advise takes a preset only for failure detection, and %s has none", preset.Name).
			WithHint("omit --preset to choose a protocol").
			WithCommand(problem.ExactCommand("to simulate it", "simulate", "--preset", preset.Name))
	}

	return false, refuseDetectionFlags(fs, given.IsGiven("membership"))
}

// protocolFlagError returns the error for a flag of the advice on a protocol, although the setting chosenBy has asked
// for advice on failure detection.
func protocolFlagError(flag, chosenBy string) error {
	message := fmt.Sprintf("--%s is for choosing a protocol, and cannot be used with %s", flag, chosenBy)
	if chosenBy == "--fault" {
		return problem.Usagef("%s, which asks for advice on failure detection; "+
			"to choose a protocol, give the fraction of crashed nodes as --crash", message)
	}
	return problem.Usagef("%s", message).
		WithHint("omit it; the goals of failure detection are --detect, --false-alarms and --pause")
}

// refuseDetectionFlags returns an error if a flag for failure detection was given. Call it only if the membership is
// static, which means that the user wants advice on a protocol.
func refuseDetectionFlags(fs *pflag.FlagSet, namesMembership bool) error {
	flag := firstChanged(fs, detectionGoalFlags+" "+latencyAdviceFlags)
	if flag == "" {
		return nil
	}

	neededFlag := "--membership " + tuning.Membership()
	if namesMembership {
		return problem.Usagef("--%s is for failure detection, and membership %s detects no failures", flag,
			catalog.Static).WithHint("use " + neededFlag)
	}

	reason := "advice on a protocol follows only from the graph, --loss, --crash and --reliability"
	if slices.Contains(strings.Fields(latencyAdviceFlags), flag) {
		reason = "the formulas of the protocols count rounds and packets, and assume one fixed latency"
	}
	return problem.Usagef("--%s applies only to advice on failure detection, because %s", flag, reason).
		WithHint("add " + neededFlag + ", or omit --" + flag + " to choose a protocol").
		Lacking(strings.Fields(neededFlag)...)
}

// noFormulasError returns the error for a membership that advise does not support. chosenBy is the flag that chose it.
func noFormulasError(given *scenario.Scenario, membership, chosenBy string) error {
	nodes := "100"
	if given.IsGiven("num-nodes") {
		nodes = given.Text("num-nodes")
	}

	hint := fmt.Sprintf("simulate it instead, and compare the parameters of gossip help %s, each with --param\n"+
		"for false alarms, use --fault 'pause 1 node for 15s'", membership)
	words := append(strings.Fields("simulate "+chosenBy), "-n", nodes, "--fault", "crash 1 node")
	return problem.Usagef("advise has no formulas for membership %s, only for %s", membership, tuning.Membership()).
		WithHint(hint).WithCommand(problem.ExactCommand("for a crash", words...))
}

// firstChanged returns the first of the space-separated flag names that was given, or "" if none was.
func firstChanged(fs *pflag.FlagSet, names string) string {
	for name := range strings.FieldsSeq(names) {
		if fs.Changed(name) {
			return name
		}
	}
	return ""
}

// parse checks the question that the flags and their scenario ask.
func (m *membershipAdvice) parse(ctx context.Context, c *running.Command, given *scenario.Scenario, theory bool) error {
	q, notes, err := tuning.QuestionOf(given)
	if err != nil {
		return err
	}
	q.Goals = m.goals
	c.PrintNotes(note.Of(note.General, notes...)...)

	hasIncident := len(q.Faults) > 0
	if hasIncident && theory {
		return problem.Usagef("--theory has no formulas for faults").WithHint("omit --theory to simulate the incident")
	}

	m.seed = given.Seed.Value
	newTask := func() (*tuning.Task, error) { return tuning.NewTask(q, theory) }
	m.task, err = parallel.Interruptible(ctx, newTask) // reading an input from a pipe may block
	return err
}

// run recommends settings for failure detection.
func (m *membershipAdvice) run(ctx context.Context, c *running.Command, theory bool) error {
	c.SetGCPercent(experiment.GCSmallRuns)
	o := tuning.Options{
		Seed:     m.seed,
		Theory:   theory,
		IsBrief:  !c.WantsJSON(),
		Memory:   proc.LimitHeap(),
		Progress: adviceProgress(c),
	}
	advice, err := parallel.Interruptible(ctx, func() (tuning.Advice, error) { // reading an input from a pipe may block
		return m.task.Run(ctx, o)
	})
	c.EraseProgress()
	if err != nil {
		return err
	}

	c.PrintNotes(advice.Notes...)
	if err := c.Print(advice); err != nil {
		return err
	}
	return advice.Err()
}
