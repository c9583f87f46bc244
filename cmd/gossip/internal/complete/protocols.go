package complete

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
)

// RegisterProtocolFlags completes --protocol, --membership and --param.
func RegisterProtocolFlags(cmd *cobra.Command) {
	Register(cmd, map[string]Func{
		"protocol":   Protocols,
		"membership": Memberships,
		"param":      Params,
	})
}

// Protocols offers the protocols of the catalog.
func Protocols(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, info := range catalog.Protocols() {
		words = append(words, cobra.CompletionWithDesc(info.Name, info.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
}

// Memberships offers the memberships of the catalog.
func Memberships(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, info := range catalog.Memberships() {
		words = append(words, cobra.CompletionWithDesc(info.Name, info.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
}

// Params offers the parameters of the chosen protocol and membership. After NAME=, it offers the values of
// that parameter.
func Params(cmd *cobra.Command, _ []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	const directive = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
	var words []cobra.Completion

	if name, values, hasName := strings.Cut(word, "="); hasName {
		for _, value := range offerParamValues(cmd, name, values) {
			words = append(words, name+"="+value)
		}
		return words, directive
	}

	given, _ := cmd.Flag("param").Value.(*flags.Params)
	for _, p := range chosenParams(cmd) {
		if !given.Has(p.Name) {
			words = append(words, cobra.CompletionWithDesc(p.Name+"=", p.Doc))
		}
	}
	for _, membership := range chosenNames(cmd, "membership") {
		words = append(words, OtherParamNames(cmd, membership, word)...)
	}
	return words, directive | cobra.ShellCompDirectiveNoSpace
}

// offerParamValues offers the values of a parameter, which may have any of its names. typed is the text after NAME=.
func offerParamValues(cmd *cobra.Command, name, typed string) []cobra.Completion {
	params := chosenParams(cmd)
	for _, membership := range chosenNames(cmd, "membership") {
		if info, err := catalog.LookupMembership(membership); err == nil && !param.Has(params, name) {
			name = catalog.FullParamName(info, "", name)
		}
	}
	if !param.Has(params, name) {
		return nil
	}

	values := offeredValues(params[param.Index(params, name)])
	if sweepsLists(cmd) {
		return continueList(listBefore(typed), values)
	}
	return values
}

// OtherParamNames offers the names that real systems have for the parameters of a membership. Until the user begins a
// word, it offers only those of the system after which the preset is named.
func OtherParamNames(cmd *cobra.Command, membership, word string) (offers []cobra.Completion) {
	info, _ := catalog.LookupMembership(membership) // an unknown membership has no names
	preset := ""
	if flag := cmd.Flag("preset"); flag != nil {
		preset = flag.Value.String()
	}

	for short, names := range info.OtherNames.Names {
		for i, name := range names {
			isOfPreset := strings.HasPrefix(preset, strings.ToLower(info.OtherNames.Systems[i]))
			isOtherName := name != "" && name != info.FullName(short)
			if isOtherName && (isOfPreset || word != "") {
				offers = append(offers, cobra.CompletionWithDesc(name+"=", "the same as "+info.FullName(short)))
			}
		}
	}
	slices.Sort(offers)
	return slices.Compact(offers)
}

// chosenParams returns the parameters of the protocols and memberships that the flags or their preset select. A
// simulation also has those of the observers.
func chosenParams(cmd *cobra.Command) (params []param.Param) {
	add := func(more []param.Param) {
		for _, p := range more {
			if !param.Has(params, p.Name) {
				params = append(params, p)
			}
		}
	}

	if isObservable(cmd) {
		add(catalog.ObserverParams())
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

// chosenNames returns the comma-separated names in a flag. If the flag was not given, the preset's value replaces the
// default.
func chosenNames(cmd *cobra.Command, flagName string) []string {
	flag := cmd.Flag(flagName)
	if flag == nil {
		return nil
	}

	list := flag.Value.String()
	if presetFlag := cmd.Flag("preset"); presetFlag != nil && !flag.Changed {
		preset, _ := scenario.LookupPreset(presetFlag.Value.String()) // the zero Preset if the name is empty or unknown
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

// isObservable reports whether a command runs the user's observers.
func isObservable(cmd *cobra.Command) bool { return cmd.Name() == settings.Simulate.String() }

// Presets offers the presets of real systems.
func Presets(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, p := range scenario.Presets() {
		words = append(words, cobra.CompletionWithDesc(p.Name, p.Summary))
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}
