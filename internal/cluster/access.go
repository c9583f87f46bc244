package cluster

import (
	"slices"

	"gossip/internal/caller"
	"gossip/internal/problem"
)

// openHint says how to start nodes where the kernel cannot identify callers.
const openHint = "set GOSSIP_OPEN=1 or add --open; every user of this machine can then use and stop the nodes"

const openFlag = "--open"

func (s *State) isOpen() bool { return slices.Contains(s.NodeArgs, openFlag) }

// open makes all nodes that start from now on serve every caller.
func (s *State) open() {
	if !s.isOpen() {
		s.NodeArgs = append(slices.Clip(s.NodeArgs), openFlag)
	}
}

// checkCallers fails if the nodes would have to ask the kernel who calls, and it cannot tell.
func (s *State) checkCallers() error {
	if s.isOpen() || s.KeyFile != "" {
		return nil
	}
	if err := caller.CheckSystem(); err != nil {
		return problem.WithHint(err, openHint)
	}
	return nil
}
