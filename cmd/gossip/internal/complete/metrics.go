package complete

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
)

// Against offers the flags that the command line sweeps, and the metrics.
func Against(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var swept []cobra.Completion
	cmd.Flags().Visit(func(f *pflag.Flag) {
		list, isList := f.Value.(*distinctValue) // see Prepare
		if isList && len(list.Value.(*settings.Flag).Values) > 1 {
			swept = append(swept, f.Name)
		}
	})

	metrics, directive := Metrics(cmd, args, word)
	return append(swept, metrics...), directive
}

// Metrics offers the metrics that a command can report.
func Metrics(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, m := range measure.Metrics() {
		if !m.IsObserved() || isObservable(cmd) {
			words = append(words, cobra.CompletionWithDesc(m.Name, m.Doc))
		}
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}
