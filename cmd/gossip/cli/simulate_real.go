package cli

import (
	"strconv"

	"gossip/internal/live/realrun"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// useProcesses lets real processes make the runs, for gossip run.
func (o *simulateOptions) useProcesses(c *cli, d *experiment.Design) error {
	isOpen, err := o.open.OnLoopback(c.getenv)
	if err != nil {
		return err
	}
	hasRunsFlag := o.Runs > 0
	realrun.Prepare(d, hasRunsFlag, realrun.NodeOptions{Open: isOpen})

	const manyProcesses = 200
	maxNodes := 0
	for _, p := range d.Points {
		maxNodes = max(maxNodes, p.Setup.Nodes)
	}

	isDefault := !o.IsGiven("num-nodes") && strconv.Itoa(maxNodes) == o.Flag("num-nodes").Default
	if isDefault {
		c.note("note: starting %d processes, the default; -n or the key num-nodes sets their number", maxNodes)
	} else if maxNodes >= manyProcesses {
		c.note("note: starting %d processes; gossip simulate takes the same settings, and needs none", maxNodes)
	}
	return nil
}

// noteUnmeasured names each chosen metric that has no value although real processes should have measured it. A value
// can be missing because the counters of a crashed process are lost, for example.
func (o *simulateOptions) noteUnmeasured(c *cli, r *report.Report) {
	if o.Command != settings.Run {
		return
	}
	for _, m := range o.Metrics {
		if !m.IsSimulatedOnly() && isExpectedButUnmeasured(m, r.Points) {
			c.noteUnlessJSON("note: real processes gave no value for %s with these settings; try gossip simulate",
				m.Name)
		}
	}
}

// isExpectedButUnmeasured reports whether every point should have a value of the metric, but no point has a value.
func isExpectedButUnmeasured(m sim.Metric, points []report.Summary) bool {
	for _, p := range points {
		hasValue := p.Metrics[m.Name] != nil
		if hasValue || !p.Expects(m) {
			return false
		}
	}
	return true
}
