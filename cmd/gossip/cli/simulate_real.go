package cli

import (
	"gossip/internal/live/realrun"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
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

	isDefault := !o.IsGiven("num-nodes") && maxNodes == scenario.SimulatedNodes
	if isDefault {
		c.note("starting %d processes, the default; -n or the key num-nodes sets their number", maxNodes)
	} else if maxNodes >= manyProcesses {
		c.note("starting %d processes; gossip simulate takes the same settings, and needs none", maxNodes)
	}
	return nil
}
