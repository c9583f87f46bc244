package cluster

import (
	"context"
	"errors"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// Baseline has the processes of a network before a change, by node ID. It is nil before a start.
type Baseline map[int]baselineProcess

type baselineProcess struct {
	pid     int
	isAlive bool
}

// Baseline returns the present processes, for a later call of Confirm.
func (n *Network) Baseline() Baseline {
	_ = n.reachableHosts() // asks all hosts at once; see countProcesses

	processes := make(Baseline)
	for _, node := range n.record.Nodes {
		processes[node.ID] = baselineProcess{pid: node.PID, isAlive: n.Alive(node.ID)}
	}
	return processes
}

// Confirm checks the outcome of a start or a change that has returned no error. The waits for links, meshes and data
// that follow a change never fail, because the change is made by then. So Confirm reports what may have cut them short.
//
// It fails if the network or ctx has ended, or if a process that was started after the baseline has died. It warns of
// any other node that has died since the baseline.
func (n *Network) Confirm(ctx context.Context, before Baseline) error {
	if n.record.HasEnded() {
		return nil // the change has removed the last live node
	}

	now, err := n.Reload()
	if err != nil {
		return err
	}
	newDead, oldDead := n.diedSince(before, now)
	if len(newDead)+len(oldDead) > 0 {
		if err := n.CheckRunning(); err != nil {
			return err
		}
	}

	if len(oldDead) > 0 {
		n.stateDir.warn(note.Warningf("%s died while this command was running", text.Nodes(oldDead)).
			Offer("", "restart-node", nodeList(oldDead)))
	}

	switch {
	case len(newDead) > 0:
		return problem.Newf(problem.Failed, "the network is running, but %s died after starting", text.Nodes(newDead)).
			Offer("to look for the cause", "logs", newDead[0]).
			Offer("to try again", "restart-node", nodeList(newDead))
	case ctx.Err() == nil:
		return nil
	case before == nil:
		return problem.Newf(problem.Failed, "interrupted: the network is running, but its nodes may not be ready yet").
			WithCommand(StopCommand("to stop it", n.record.Network))
	}
	return errors.New("interrupted: the network is running with the change, but its nodes may not be ready yet")
}

// diedSince returns the nodes that have died since a baseline: those with a new process, and those with their old one.
// now is the network with its present record. The nodes that the change has crashed on purpose do not count.
func (n *Network) diedSince(before Baseline, now *Network) (newDead, oldDead []int) {
	for _, node := range n.record.Nodes {
		if now.Alive(node.ID) || n.record.InFault(fault.Down, node.ID) {
			continue
		}

		isRemoved := now.CheckNode(node.ID) != nil || now.record.Removing == node.ID
		switch old := before[node.ID]; {
		case isRemoved:
		case old.pid != node.PID:
			newDead = append(newDead, node.ID)
		case old.isAlive:
			oldDead = append(oldDead, node.ID)
		}
	}
	return newDead, oldDead
}
