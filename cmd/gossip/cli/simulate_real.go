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

// noteUnmeasured names each chosen metric that real processes can measure, but for which these runs gave no value.
// For example, the counters of a crashed process are lost.
func (o *simulateOptions) noteUnmeasured(c *cli, r *report.Report) {
	if o.Command != settings.Run {
		return
	}
	for _, m := range o.Metrics {
		hasValue := func(p report.Summary) bool { return p.Metrics[m.Name] != nil }
		lacksValueByDesign := func(p report.Summary) bool { return !p.Expects(m) }
		if m.IsSimulatedOnly() || slices.ContainsFunc(r.Points, hasValue) {
			continue
		}
		if !slices.ContainsFunc(r.Points, lacksValueByDesign) {
			c.noteUnlessJSON("note: real processes gave no value for %s with these settings; try gossip simulate",
				m.Name)
		}
	}
}
