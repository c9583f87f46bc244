package cli

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/study/scenario"
)

// presetArgs is the flag --preset of a command that starts real processes.
type presetArgs struct {
	scenario.PresetUse
	flags   *pflag.FlagSet
	applied []string // the topology, the flags and the parameters, as on a command line
}

func (p *presetArgs) addTo(cmd *cobra.Command) {
	p.flags = cmd.Flags()
	scenario.AddPresetFlag(p.flags, &p.Preset)
	registerCompletions(cmd, map[string]completer{"preset": completePresets})
}

// apply sets the flags that the user has left to the preset, and returns the arguments TOPOLOGY [PARAM].
func (p *presetArgs) apply(args []string, nodes int, layout *topologyArgs,
	protocol *nodecmd.ProtocolFlags) (_ []string, err error) {
	if p.Name == "" {
		return args, nil
	}
	if nodes, err = layout.readRegions(args, nodes, p.flags.Changed("num-nodes")); err != nil {
		return nil, err
	}
	if err := p.SetFlags(p.flags); err != nil {
		return nil, err
	}
	if args, err = p.SetTopology(args, []int{nodes}); err != nil {
		return nil, err
	}
	p.applied = slices.Clone(args)
	return args, p.addParams(protocol)
}

// applyToNode is apply for a single node, which has no topology.
func (p *presetArgs) applyToNode(protocol *nodecmd.ProtocolFlags) error {
	if p.Name == "" {
		return nil
	}
	if err := p.SetFlags(p.flags); err != nil {
		return err
	}
	return p.addParams(protocol)
}

// addParams notes the flags that apply, and sets the parameters that the user has left to the preset.
func (p *presetArgs) addParams(protocol *nodecmd.ProtocolFlags) (err error) {
	for _, f := range p.Flags {
		if p.flags.Changed(f.Name) {
			p.applied = append(p.applied, "--"+f.Name+"="+p.flags.Lookup(f.Name).Value.String())
		}
	}
	given := protocol.Params.Values()
	params := p.AddParams(p.flags.Lookup("membership").Value.String(), protocol.GivenName(), given)
	for _, name := range slices.Sorted(maps.Keys(params)) {
		setting := name + "=" + params[name]
		p.applied = append(p.applied, "--param"+text.NoBreak+setting)
		if _, isGiven := given[name]; !isGiven {
			err = cmp.Or(err, protocol.Params.Set(setting))
		}
	}
	return err
}

// printNotes says which settings the preset has led to.
func (p *presetArgs) printNotes(c *cli) {
	if p.Name == "" || c.quiet {
		return
	}
	c.noteNetwork(p.Notes...)
	settings := "preset " + p.Name + ": " + text.Printable(strings.Join(p.applied, " "))
	c.noteUnlessJSON("%s", strings.ReplaceAll(strings.Join(text.Wrap(settings, text.Width), "\n"), text.NoBreak, " "))
}

func completePresets(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, p := range scenario.Presets() {
		words = append(words, cobra.CompletionWithDesc(p.Name, p.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}
