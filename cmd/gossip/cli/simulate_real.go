package cli

import (
	"slices"
	"strconv"

	"gossip/internal/live/realrun"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// useProcesses lets real processes make the runs, for gossip run.
func (o *simulateOptions) useProcesses(c *cli, d *experiment.Design) error {
	isOpen, err := o.open.OnLoopback(c.getenv)
	if err != nil {
		return err
	}
	realrun.Prepare(d, o.Runs > 0, realrun.NodeOptions{Open: isOpen})
	const many = 200
	most := 0
	for _, p := range d.Points {
		most = max(most, p.Setup.Nodes)
	}
	if !o.IsGiven("num-nodes") && strconv.Itoa(most) == o.Flag("num-nodes").Default {
		c.note("note: starting %d processes, the default; -n or the key num-nodes sets their number", most)
	} else if most >= many {
		c.note("note: starting %d processes; gossip simulate takes the same settings, and needs none", most)
	}
	return nil
}

// noteUnmeasured names the chosen metrics that real processes have only with other settings. A crashed process, for
// example, takes its counters with it.
func (o *simulateOptions) noteUnmeasured(c *cli, r *report.Report) {
	if o.Command != settings.Run {
		return
	}
	for _, m := range o.Metrics {
		isExplained := func(p report.Summary) bool { return p.Metrics[m.Name] != nil || !p.Expects(m) }
		if !m.IsSimulatedOnly() && !slices.ContainsFunc(r.Points, isExplained) {
			c.noteUnlessJSON("note: real processes gave no value for %s with these settings; try gossip simulate",
				m.Name)
		}
	}
}
