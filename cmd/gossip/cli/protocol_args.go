package cli

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
)

func registerProtocolCompletions(cmd *cobra.Command) {
	registerCompletions(cmd, map[string]completer{
		"protocol": completeProtocols, "membership": completeMemberships, "param": completeParams,
	})
}

// noteAdaptations says which parameters do not have the given value, or their default, and which the real
// system refuses.
func (c *cli) noteAdaptations(protocol *gossip.Protocol) {
	for _, a := range protocol.Adaptations() {
		c.noteNetwork(a.String())
	}
	c.noteNetwork(protocol.ParamNotes()...)
}

func completeProtocols(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, info := range catalog.Protocols() {
		words = append(words, cobra.CompletionWithDesc(info.Name, info.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
}

func completeMemberships(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, info := range catalog.Memberships() {
		words = append(words, cobra.CompletionWithDesc(info.Name, info.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
}

// completeParams offers the parameters of the chosen protocol and membership, and after the = values.
func completeParams(cmd *cobra.Command, _ []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	name, _, chosen := strings.Cut(word, "=")
	given, _ := cmd.Flag("param").Value.(*flags.Params)
	var words []cobra.Completion
	for _, p := range chosenParams(cmd) {
		if !chosen {
			if !given.Has(p.Name) {
				words = append(words, cobra.CompletionWithDesc(p.Name+"=", p.Doc))
			}
			continue
		}
		if p.Name != name {
			continue
		}
		for _, value := range offeredValues(p) {
			words = append(words, name+"="+value)
		}
	}
	directive := cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
	if !chosen {
		directive |= cobra.ShellCompDirectiveNoSpace
	}
	return words, directive
}

// chosenParams returns the parameters of the protocols and memberships that the flags or their preset select.
func chosenParams(cmd *cobra.Command) (params []param.Param) {
	add := func(more []param.Param) {
		for _, p := range more {
			if !param.Has(params, p.Name) {
				params = append(params, p)
			}
		}
	}
	for _, name := range chosenNames(cmd, "protocol") {
		if info, err := catalog.LookupProtocol(name); err == nil {
			add(info.AllParams())
		}
	}
	for _, name := range chosenNames(cmd, "membership") {
		if info, err := catalog.LookupMembership(name); err == nil {
			add(info.FullParams())
		}
	}
	return params
}

// chosenNames returns the list in a flag. Unless the flag was given, a preset that sets it counts.
func chosenNames(cmd *cobra.Command, flagName string) []string {
	flag := cmd.Flag(flagName)
	if flag == nil {
		return nil
	}
	list := flag.Value.String()
	if presetFlag := cmd.Flag("preset"); presetFlag != nil && !flag.Changed {
		preset, _ := scenario.LookupPreset(presetFlag.Value.String()) // without one, it sets nothing
		list = cmp.Or(preset.Flag(flagName), list)
	}
	return strings.Split(list, ",")
}

// offeredValues returns all values of a parameter if they are few, otherwise its default.
func offeredValues(p param.Param) []string {
	switch p.Type {
	case param.Choice:
		return p.Choices
	case param.Boolean:
		return []string{"true", "false"}
	}
	return []string{p.Default}
}
