package study

import (
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/live/realrun"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// useProcesses lets real processes make the runs, for gossip run.
func (o *simulateOptions) useProcesses(c *running.Command, d *experiment.Design) error {
	isOpen, err := o.open.OnLoopback(c.Getenv)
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
		c.Note("starting %d processes, the default; -n or the key num-nodes sets their number", maxNodes)
	} else if maxNodes >= manyProcesses {
		c.Note("starting %d processes; gossip simulate takes the same settings, and needs none", maxNodes)
	}
	return nil
}
