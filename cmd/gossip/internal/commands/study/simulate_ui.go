package study

import (
	"context"
	"net/url"

	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/internal/study/scenario"
	"gossip/internal/web"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// openWebUI shows the experiment in the web UI, which makes the runs itself.
func (o *simulateOptions) openWebUI(ctx context.Context, c *running.Command) error {
	warnUnused(c, "runs metrics metric chart baseline every-run trace-hash "+plotfile.ChartFlagNames, "with --ui")

	// The page shows the notes on the run, so the terminal needs only those about the command line.
	c.PrintNotes(o.experiment.Notes.Only(note.Arguments, note.Default, note.Param, note.Refused)...)
	return o.webUI.Open(ctx, c, web.Options{}, o.query)
}

// webUIQuery returns the URL query with which the web UI shows an experiment. It fails if the web UI could only
// show an error.
func webUIQuery(d *experiment.Design) (url.Values, error) {
	if d.AnyPoint(scenario.Point.Learns) {
		return nil, form.NothingToShow(true).WithHint(withoutUIHint(d))
	}
	if len(d.Points) > 2 {
		return nil, problem.Usagef("--ui shows one run or compares two, but the sweep has %s points",
			text.Thousands(len(d.Points))).WithHint("sweep over at most two values; or " + withoutUIHint(d))
	}
	for _, p := range d.Points {
		if err := recording.CheckSize(p.Setup.Topology.N); err != nil {
			return nil, err
		}
	}

	query := d.PageSettings()
	if err := form.Check(query); err != nil {
		return nil, problem.Usagef("%v", err).WithHint(withoutUIHint(d))
	}
	return query, nil
}

// withoutUIHint says how to see an experiment that the web UI cannot show. It suggests --plot only if that works.
func withoutUIHint(d *experiment.Design) string {
	if _, err := report.ChooseFigure(d); err != nil {
		return "omit --ui to print the results as a table"
	}
	return "replace --ui by --plot FILE"
}
