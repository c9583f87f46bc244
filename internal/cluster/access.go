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

// setOpen sets whether the nodes that start from now on serve every caller.
func (s *State) setOpen(isOpen bool) {
	s.NodeArgs = slices.DeleteFunc(slices.Clone(s.NodeArgs), func(arg string) bool { return arg == openFlag })
	if isOpen {
		s.NodeArgs = append(s.NodeArgs, openFlag)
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

// checkNamespaces fails if a node that this process starts could not work with the others of its network.
func (s *State) checkNamespaces() error {
	const hint = "run the command where the network was started"
	if started := s.Machine.NetNamespace; started != "" && started != currentMachine().NetNamespace {
		return &problem.Error{Text: "a node that starts here could not reach the others: they run in another " +
			"network namespace", Hint: hint}
	}
	if err := s.checkCallers(); err != nil {
		return problem.WithHint(err, hint)
	}
	return nil
}
