package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/human"
)

// scenarioFlagGroups are the sections of the help of simulate and run. The first one has all flags that no
// other one names, because the table of topologies says which of those there are.
var scenarioFlagGroups = []struct{ title, flags string }{
	{"Topology", ""},
	{"Protocol", "protocol param membership settle"},
	{"Workload", "messages warmup from rate size relays write values error"},
	{"Network", "latency latency-between latency-per loss duplicate bandwidth datagrams fault " +
		"synchronous connection-limit hunt"},
	{"Run", "scenario runs seed until shard merge"},
	{"Output", "output metrics every-run plot metric title trace trace-hash ui no-browser listen help"},
}

// writeScenarioUsage is writeUsage with the flags in groups.
func writeScenarioUsage(cmd *cobra.Command) error {
	out, local := cmd.OutOrStdout(), cmd.LocalFlags()
	fmt.Fprintf(out, "Usage:\n  %s\n\nExamples:\n%s\n", cmd.UseLine(), cmd.Example)
	var named []string
	for _, group := range scenarioFlagGroups {
		named = append(named, strings.Fields(group.flags)...)
	}
	for _, group := range scenarioFlagGroups {
		flags := &pflag.FlagSet{} // unsorted
		for name := range strings.FieldsSeq(group.flags) {
			if f := local.Lookup(name); f != nil {
				flags.AddFlag(f)
			}
		}
		local.VisitAll(func(f *pflag.Flag) {
			if group.flags == "" && !slices.Contains(named, f.Name) {
				flags.AddFlag(f)
			}
		})
		fmt.Fprintf(out, "\n%s Flags:\n%s", group.title, flags.FlagUsagesWrapped(human.Width))
	}
	fmt.Fprintf(out, "\nGlobal Flags:\n%s", cmd.InheritedFlags().FlagUsagesWrapped(human.Width))
	return nil
}
