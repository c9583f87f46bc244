package complete

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/model/settings"
)

// takesList reports whether the value of a flag is a comma-separated list. The flag may be nil.
func takesList(f *pflag.Flag) bool {
	if f == nil {
		return false
	}

	switch value := f.Value.(type) {
	case *settings.Flag:
		return value.IsList()
	case *distinctValue, pflag.SliceValue:
		return f.Value.Type() != "stringArray" // such a flag is repeated, and does not split at commas
	}
	return f.Value.Type() == "names"
}

// sweepsLists reports whether a command takes lists of protocols, topologies and values of parameters.
func sweepsLists(cmd *cobra.Command) bool { return takesList(cmd.Flags().Lookup("protocol")) }

// List turns the completer of one item into that of a comma-separated list.
func List(item cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		listed := listBefore(word)
		offers, directive := item(cmd, args, word[len(listed):])
		return continueList(listed, offers), directive
	}
}

// listBefore returns a comma-separated list up to its last comma, that is, without the item that is being typed.
func listBefore(word string) string { return word[:strings.LastIndexByte(word, ',')+1] }

// continueList puts listed, a result of listBefore, before each offer. It omits the items that are listed already.
func continueList(listed string, offers []cobra.Completion) (continued []cobra.Completion) {
	items := strings.Split(listed, ",")
	for _, offer := range offers {
		item, _, _ := strings.Cut(offer, "\t") // a description may follow
		if !slices.Contains(items, item) {
			continued = append(continued, listed+offer)
		}
	}
	return continued
}

// distinctValue wraps the value of a flag, and passes each distinct text on to it only once.
type distinctValue struct {
	pflag.Value
	seen []string
}

func (v *distinctValue) Set(arg string) error {
	if slices.Contains(v.seen, arg) {
		return nil
	}
	v.seen = append(v.seen, arg)
	return v.Value.Set(arg)
}
