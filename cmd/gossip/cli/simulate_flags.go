package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/model/flags"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/report"
)

// This file declares and completes the flags that simulate and run share.

// addTableFormats replaces the global --output flag by one that also accepts the table formats.
func (c *cli) addTableFormats(cmd *cobra.Command) {
	cmd.Flags().VarP(flags.Choice(&c.output, outputText, outputJSON, outputCSV, outputLaTeX, outputMarkdown),
		"output", "o", "output format: text, json, csv, latex or markdown")
	registerCompletions(cmd, map[string]completer{"output": completeWords("text", "json", "csv", "latex", "markdown")})
}

// sweepFlagGroups returns the sections of the help of simulate and run.
func sweepFlagGroups() []flagGroup {
	return scenarioFlagGroups(map[settings.Section]string{
		settings.RunSection:    "scenario * shard merge open",
		settings.OutputSection: "output * trace ui no-browser listen",
	}, flagGroup{title: "Plot Flags:", flags: "plot chart metric " + figureFlagNames})
}

func (o *simulateOptions) addFlags(cmd *cobra.Command, command settings.Command) {
	fs := cmd.Flags()
	o.addTo(cmd, command)
	hideEveryRun(cmd)
	fs.Var(flags.Text(&o.trace, "", fileNoun), "trace",
		"write every event of the first run to a trace `file` for gossip replay")

	o.figureStyle.addFlags(fs)
	o.figureStyle.addCurveFlags(fs)
	fs.Var(flags.Text(&o.plot, "", fileNoun), "plot",
		"write a plot to `file` (.svg, .png or .pdf)\n"+
			"a .csv file gets the plotted points; --metrics, --per and --against choose what the plot shows")
	settings.MarkEveryday(fs, "scenario", "plot")

	charts := []string{report.SweepChart, report.CoverageChart, report.TimelineChart}
	fs.Var(flags.Choice(&o.Chart, charts...), "chart",
		"`kind` of plot: sweep, cdf or timeline (default: what fits the runs)\n"+
			"sweep shows a metric against the first swept number; cdf shows the distribution of delivery times; "+
			"timeline shows suspected and dead members, each in its own row with --runs 1; the flag is for plots "+
			"without --per and --against")
	o.Chart = "" // flags.Choice has made the first kind the default, but the default depends on the runs
	fs.Lookup("chart").DefValue = ""

	fs.Var(flags.Text(&o.Metric, "", "the name of a metric"), "metric",
		"`name` of the one metric to plot, whereas --metrics chooses those to print (default: all of --metrics, or "+
			"what fits the runs)\n"+
			"the x axis is a swept number if there is one, and otherwise time; --per and --against change it")

	registerCompletions(cmd, map[string]completer{
		"trace":       completeFiles(),
		"chart":       completeWords(charts...),
		"among":       completeWords("affected", "unaffected", "reachable", "unreachable"),
		"arrivals":    completeWords("regular", "poisson"),
		"latency-per": completeWords("message", "link"),
		"from":        completeSimulatedOrigins,
		"plot":        completeFiles(append(drawingEndings(), "csv")...),
		"metric":      completeMetrics,
		"metrics":     completeMetrics,
		"per":         completeWords("time", "node", "message", "run"),
		"against":     completeAgainst,
	})
}

// completeAgainst offers the flags that the command line sweeps, and the metrics.
func completeAgainst(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var swept []cobra.Completion
	cmd.Flags().Visit(func(f *pflag.Flag) {
		list, isList := f.Value.(*distinctValue) // see prepareCompletion
		if isList && len(list.Value.(*settings.Flag).Values) > 1 {
			swept = append(swept, f.Name)
		}
	})

	metrics, directive := completeMetrics(cmd, args, word)
	return append(swept, metrics...), directive
}

func completeMetrics(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, m := range measure.Metrics() {
		if !m.IsObserved() || isObservable(cmd) {
			words = append(words, cobra.CompletionWithDesc(m.Name, m.Doc))
		}
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}
