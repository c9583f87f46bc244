package cli

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/files/outfile"
	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// scenarioArgs describe a whole network: the arguments, the settings and --scenario.
type scenarioArgs struct {
	topologyArgs
	file string // the scenario file; empty if there is none
}

// addTo declares the flags. If the command has its own flag with the name of a setting, declare that flag first.
func (a *scenarioArgs) addTo(cmd *cobra.Command, command settings.Command) {
	a.topologyArgs.addTo(cmd, command)
	a.addFileFlag(cmd)
	registerProtocolCompletions(cmd)
	registerCompletions(cmd, map[string]completer{
		"values":  completeFiles(),
		"data":    completeFiles(),
		"preset":  completePresets,
		"latency": completeWords(string(settings.FromWorld), string(settings.FromGeo), string(settings.FromEdges)),
	})
}

func (a *scenarioArgs) addFileFlag(cmd *cobra.Command) {
	cmd.Flags().Var(flags.Text(&a.file, "", fileNoun), "scenario",
		"read the settings from a TOML `file`; see gossip help scenarios\n"+
			"the JSON of earlier results works too; flags override the file")
	registerCompletions(cmd, map[string]completer{"scenario": completeFiles()})
}

// readSettings completes the flags. It reads the scenario file, and then replaces a textbook name, as in
// --protocol push, with the protocol and the parameters that the name stands for.
func (a *scenarioArgs) readSettings(ctx context.Context) error {
	if err := a.readFile(ctx); err != nil {
		return err
	}
	return a.ExpandTextbookNames()
}

// readFile takes the settings that the command line lacks from the scenario file, if there is one.
func (a *scenarioArgs) readFile(ctx context.Context) error {
	if a.file == "" {
		return nil
	}

	maxSize := int64(1 << 20) // bytes
	if strings.EqualFold(filepath.Ext(a.file), ".json") {
		maxSize = 1 << 30 // results can have a million runs
	}

	content, err := parallel.Interruptible(ctx, func() ([]byte, error) { return nodecmd.ReadInput(a.file, maxSize) })
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil && !a.IsGiven("scenario") { // the file is the argument of gossip run
		return problem.Usagef("read the scenario: %v", err).
			WithHint("the argument of gossip run is a topology or a TOML file; see gossip help scenarios")
	}
	if err != nil {
		return problem.Usagef("--scenario: %v", err).WithHint("give the path of a TOML file; see gossip help scenarios")
	}
	return a.ReadFile(a.file, content)
}

// networkArgs are the scenarioArgs of a command that starts one network of processes.
type networkArgs struct {
	scenarioArgs

	// read sets these fields.
	sweep *scenario.Sweep // a sweep with a single point
	setup *scenario.Setup // the settings of that point
	graph *topology.Graph
}

// noOtherHosts is the number of hosts to pass to read for a network on this machine.
const noOtherHosts = 0

// read checks the settings, and generates the graph. hosts is the number of machines that the network is spread over.
func (a *networkArgs) read(ctx context.Context, args []string, hosts int) (err error) {
	a.Topology = args
	if err := a.readSettings(ctx); err != nil {
		return err
	}
	a.sweep, err = parallel.Interruptible(ctx, a.Single) // reading an input from a pipe may block
	if err != nil {
		return err
	}

	a.setup = a.sweep.Points[0].Setup
	if err := cluster.CheckSize(a.setup.Topology, hosts); err != nil {
		return err
	}

	drawsCities := netmodel.IsWorld(a.setup.Links.Table) // --latency world puts each node into a random city
	seed := a.chooseSeed(a.setup.Topology.Kind, drawsCities)
	a.graph, err = a.setup.Draw(seed)
	return err
}

// checkOverwrite fails if writing the file output would replace an input file of the network, or a file in otherInputs.
// flag is the flag that names output, for the error.
func (a *networkArgs) checkOverwrite(flag, output string, otherInputs ...string) error {
	inputs := append([]string{a.setup.Topology.Path, a.file}, otherInputs...)
	for _, input := range a.InputFiles() {
		inputs = append(inputs, input.Path)
	}

	for _, input := range inputs {
		if _, err := os.Stat(input); err == nil && outfile.Same(output, input) {
			return problem.Usagef("%s would overwrite %s", flag, input).WithHint("choose a different file for " + flag)
		}
	}
	return nil
}

// printNotes says how the settings were understood.
func (a *networkArgs) printNotes(c *cli) {
	c.printNotes(a.notes())
	if !c.quiet {
		notePresetSettings(c, &a.Preset, a.Topology)
		a.noteSeed(c)
	}
}

// printBriefNotes is like printNotes, but has only the most important notes, and no seed.
func (a *networkArgs) printBriefNotes(c *cli) {
	for _, line := range a.notes().Brief() {
		c.inform("%s", line)
	}
	notePresetSettings(c, &a.Preset, a.Topology)
}

// notes returns all notes, the most important first: how the input was read, what distorts or limits the results, and
// which settings were ignored or adapted.
func (a *networkArgs) notes() note.List {
	notes := a.sweep.Notes.StartingWith(note.Graph, note.Arguments, note.Latency, note.Model, note.General,
		note.Unused, note.Ignored, note.Param, note.Refused, note.Default)
	return notes.Ranked()
}

// notePreset prints how a preset was adapted, and the settings that it has chosen.
func notePreset(c *cli, preset *scenario.PresetUse, args []string) {
	c.noteEach(preset.Notes...)
	notePresetSettings(c, preset, args)
}

// notePresetSettings prints the settings that a preset has chosen, as a command line that begins with args, the
// arguments TOPOLOGY [PARAM].
func notePresetSettings(c *cli, preset *scenario.PresetUse, args []string) {
	if preset.Name == "" {
		return
	}

	words := slices.Concat(args, preset.Words())
	line := "preset " + preset.Name + ": " + text.Printable(strings.Join(words, " "))
	wrapped := strings.Join(text.Wrap(line, text.Width), "\n")
	// preset.Words joins each --param to its value with a no-break space, which keeps the two on one line. Print a
	// normal space instead, because a shell does not split words at a no-break space.
	c.informUnlessJSON("%s", strings.ReplaceAll(wrapped, text.NoBreak, " "))
}

// scenarioFlagGroups returns the flag groups of a command's help: one group for each section of the settings, followed
// by extraGroups. To place its own flags in a section, a command passes the whole flag list of that section in
// ownLists; see flagGroup.flags for the format.
func scenarioFlagGroups(ownLists map[settings.Section]string, extraGroups ...flagGroup) (groups []flagGroup) {
	usualLists := map[settings.Section]string{settings.ProtocolSection: "preset *", settings.RunSection: "scenario *"}
	for _, section := range settings.Sections() {
		names := cmp.Or(ownLists[section], usualLists[section], "*")
		groups = append(groups, flagGroup{title: string(section), flags: names})
	}
	return append(groups, extraGroups...)
}
