package complete

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/topology"
)

// Topology offers the kinds, and then the argument of the chosen kind.
func Topology(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	continuesList := sweepsLists(cmd) && strings.Contains(word, ",") && !slices.Contains(args, topology.File)
	if continuesList {
		return List(Topology)(cmd, nil, word)
	}

	var offers []cobra.Completion
	if len(args) == 0 {
		for _, kind := range topology.Kinds() {
			offers = append(offers, cobra.CompletionWithDesc(topology.UsualName(kind.Name), kind.Summary))
		}
		return offers, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
	}

	kind, err := topology.Lookup(args[0])
	if err != nil || len(args) > 1 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	for _, param := range kind.Params {
		if param.Type == topology.Path {
			return nil, cobra.ShellCompDirectiveDefault
		}

		value, _, _ := strings.Cut(param.Default, ",") // a default may read "8, or fewer below 17 nodes"
		_, err := param.Parse(value)
		isFormula := err != nil
		if param.Positional() && !isFormula {
			doc := text.Words(param.Name) + ": " + param.Doc
			offers = append(offers, cobra.CompletionWithDesc(value, doc))
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}
