package netspec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

// ExplainRefusals makes a command give its reason when it refuses a flag of gossip simulate, or a list of values.
func ExplainRefusals(cmd *cobra.Command, command settings.Command) {
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
			if row, exists := SimulateRow(unknown.GetSpecifiedName()); exists {
				return row.Refusal(command)
			}
		}
		if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok && isRefusedList(invalid) {
			return ListRefusal(command, invalid.GetFlag().Name, invalid.GetValue())
		}
		return syntax.FlagError(cmd, err)
	})
}

// SimulateRow returns the row of the flag of gossip simulate that has a name or a shorthand.
func SimulateRow(name string) (_ settings.Row, exists bool) {
	rows := ownRowsOfSimulate()
	for _, f := range scenario.Simulation().All {
		rows = append(rows, *f.Row)
	}

	for _, row := range rows {
		if row.Name == name || row.Short == name {
			return row, true
		}
	}
	return settings.Row{}, false
}

// ownRowsOfSimulate describes the flags that gossip simulate declares itself, as far as their refusals need it.
func ownRowsOfSimulate() (rows []settings.Row) {
	add := func(names string, commands settings.Command, reasons ...settings.Reason) {
		for name := range strings.FieldsSeq(names) {
			row := settings.Row{Name: name, Section: settings.OutputSection, For: commands, WhyNot: reasons}
			rows = append(rows, row)
		}
	}

	add("plot chart metric "+plotfile.ChartFlagNames, settings.Sweeps,
		settings.Reason{For: settings.StartNetwork, Because: "its --plot draws only the topology; see gossip plot"})
	add("trace", settings.Simulate,
		settings.Reason{For: settings.Starting, Because: "real nodes do not record every event"})
	add("shard merge", settings.Simulate,
		settings.Reason{For: settings.Run, Because: "real runs on different machines are not comparable"},
		settings.Reason{For: ^settings.Sweeps, Because: "it has no sweep to split into shards"})
	add("ui no-browser listen", settings.Simulate,
		settings.Reason{For: settings.Run, Because: "the web UI starts real processes itself; see gossip help ui"},
		settings.Reason{For: settings.StartNetwork, Because: "gossip ui shows the network once it runs"})
	return rows
}

// isRefusedList reports whether a flag that takes one value has refused a list or a range of valid values. It changes
// the value of the flag, so the command must not run afterwards.
func isRefusedList(invalid *pflag.InvalidValueError) bool {
	flag := invalid.GetFlag()
	setting, isSetting := flag.Value.(*settings.Flag)
	hasOwnError := isSetting && setting.Form == settings.List
	isScalar := slices.Contains([]string{"int", "number", "fraction", "duration", "bool", "format"}, flag.Value.Type())
	if hasOwnError || !isScalar || !settings.LooksLikeList(invalid.GetValue()) {
		return false
	}

	items := strings.Split(strings.ReplaceAll(invalid.GetValue(), "..", ","), ",")
	last, _, _ := strings.Cut(items[len(items)-1], ":") // only the last value is sure to have its unit
	hasThousands := settings.DomainOf(settings.Whole).ThousandsError(invalid.GetValue()) != nil
	return flag.Value.Set(last) == nil || (hasThousands && flag.Value.Type() == "int")
}

// ListRefusal returns the error for a list that was given to a flag that takes one value.
func ListRefusal(command settings.Command, flag, list string) error {
	reason := fmt.Errorf("it takes one value, because gossip %v makes no sweeps", command)
	if command.Has(settings.Sweeps) {
		reason = errors.New("it takes one value, which applies to all points of a sweep")
	}

	reason = cmp.Or(settings.DomainOf(settings.Whole).ThousandsError(list), reason)
	return problem.Usagef("invalid value %q for --%s: %v", list, flag, reason)
}
