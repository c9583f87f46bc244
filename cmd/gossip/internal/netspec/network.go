package netspec

import (
	"context"
	"os"
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/files/outfile"
	"gossip/internal/model/netmodel"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// NetworkArgs are the ScenarioArgs of a command that starts one network of processes.
type NetworkArgs struct {
	ScenarioArgs

	// read sets these fields.
	sweep *scenario.Sweep // a sweep with a single point
	Setup *scenario.Setup // the settings of that point
	Graph *topology.Graph
}

// NoOtherHosts is the number of hosts to pass to Read for a network on this machine.
const NoOtherHosts = 0

// Read checks the settings, and generates the graph. hosts is the number of machines that the network is spread over.
func (a *NetworkArgs) Read(ctx context.Context, args []string, hosts int) (err error) {
	a.Topology = args
	if err := a.ReadSettings(ctx); err != nil {
		return err
	}
	a.sweep, err = parallel.Interruptible(ctx, a.Single) // reading an input from a pipe may block
	if err != nil {
		return err
	}

	a.Setup = a.sweep.Points[0].Setup
	if err := cluster.CheckSize(a.Setup.Topology, hosts); err != nil {
		return err
	}

	drawsCities := netmodel.IsWorld(a.Setup.Links.Table) // --latency world puts each node into a random city
	seed := a.chooseSeed(a.Setup.Topology.Kind, drawsCities)
	a.Graph, err = a.Setup.Draw(seed)
	return err
}

// CheckOverwrite fails if writing the file output would replace an input file of the network, or a file in otherInputs.
// flag is the flag that names output, for the error.
func (a *NetworkArgs) CheckOverwrite(flag, output string, otherInputs ...string) error {
	inputs := append([]string{a.Setup.Topology.Path, a.FilePath}, otherInputs...)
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

// PrintNotes says how the settings were understood.
func (a *NetworkArgs) PrintNotes(c *running.Command) {
	c.PrintNotes(a.Notes()...)
	if !c.Quiet {
		notePresetSettings(c, &a.Preset, a.Topology)
		a.NoteSeed(c)
	}
}

// PrintBriefNotes is like PrintNotes, but has only the most important notes, and no seed.
func (a *NetworkArgs) PrintBriefNotes(c *running.Command) {
	for _, line := range a.Notes().Brief() {
		c.Inform("%s", line)
	}
	notePresetSettings(c, &a.Preset, a.Topology)
}

// Notes returns all notes about the settings.
func (a *NetworkArgs) Notes() note.List { return a.sweep.Notes }

// NotePreset prints how a preset was adapted, and the settings that it has chosen.
func NotePreset(c *running.Command, preset *scenario.PresetUse, args []string) {
	c.PrintNotes(note.Of(note.General, preset.Notes...)...)
	notePresetSettings(c, preset, args)
}

// notePresetSettings prints the settings that a preset has chosen, as a command line that begins with args, the
// arguments TOPOLOGY [PARAM].
func notePresetSettings(c *running.Command, preset *scenario.PresetUse, args []string) {
	if preset.Name == "" {
		return
	}

	words := slices.Concat(args, preset.Words())
	line := "preset " + preset.Name + ": " + text.Printable(strings.Join(words, " "))
	wrapped := strings.Join(text.Wrap(line, text.Width), "\n")
	// preset.Words joins each --param to its value with a no-break space, which keeps the two on one line. Print a
	// normal space instead, because a shell does not split words at a no-break space.
	c.UnlessJSON().Inform("%s", strings.ReplaceAll(wrapped, text.NoBreak, " "))
}
