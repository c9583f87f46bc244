package study

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/study/report"
)

// This file declares and completes the flags that simulate and run share.

// addTableFormats replaces the global --output flag by one that also accepts the table formats.
func addTableFormats(c *running.Command, cmd *cobra.Command) {
	format := flags.Choice(&c.Output,
		running.OutputText, running.OutputJSON, running.OutputCSV, running.OutputLaTeX, running.OutputMarkdown)
	cmd.Flags().VarP(format, "output", "o", "output format: text, json, csv, latex or markdown")
	complete.Register(cmd, map[string]complete.Func{
		"output": complete.Words("text", "json", "csv", "latex", "markdown"),
	})
}

// sweepFlagGroups returns the sections of the help of simulate and run.
func sweepFlagGroups() []helppage.FlagGroup {
	return netspec.FlagGroups(map[settings.Section]string{
		settings.RunSection:    "scenario * shard merge open",
		settings.OutputSection: "output * trace ui no-browser listen",
	}, helppage.FlagGroup{Title: "Plot Flags:", Flags: "plot chart metric " + plotfile.ChartFlagNames})
}

func (o *simulateOptions) addFlags(cmd *cobra.Command, command settings.Command) {
	fs := cmd.Flags()
	o.AddTo(cmd, command)
	hideEveryRun(cmd)
	fs.Var(flags.Text(&o.trace, "", syntax.FileNoun), "trace",
		"write every event of the first run to a trace `file` for gossip replay")

	o.ChartStyle.AddFlags(fs)
	o.ChartStyle.AddCurveFlags(fs)
	fs.Var(flags.Text(&o.Plot, "", syntax.FileNoun), "plot",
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

	complete.Register(cmd, map[string]complete.Func{
		"trace":       complete.Files(),
		"chart":       complete.Words(charts...),
		"among":       complete.Words("affected", "unaffected", "reachable", "unreachable"),
		"arrivals":    complete.Words("regular", "poisson"),
		"latency-per": complete.Words("message", "link"),
		"from":        complete.SimulatedOrigins,
		"plot":        complete.Files(append(plotfile.DrawingEndings(), "csv")...),
		"metric":      complete.Metrics,
		"metrics":     complete.Metrics,
		"per":         complete.Words("time", "node", "message", "run"),
		"against":     complete.Against,
	})
}
