package settings

import (
	"fmt"
	"slices"

	"gossip/internal/base/problem"
)

// A Reason says why some commands refuse a setting.
type Reason struct {
	For     Command
	Because string // a clause that follows the word "because"; "it" is the command
}

// realNetworks is the set of the commands that start real nodes with the protocol core.
const realNetworks = Starting &^ Simulate

// The reasons that several rows share.
var (
	noRounds = []Reason{
		{realNetworks, "real nodes follow their own clocks, and have no common rounds"},
		{Advise, "it decides for each protocol whether to simulate rounds"},
	}
	nothingToOvertake = []Reason{{Compare, "it publishes one message at a time, so none can overtake another"}}
	ownSchedule       = []Reason{{Compare, "it publishes one message at a time, from each node in turn"}}
)

// usualReasons returns the reasons for the rows of a section that have none of their own.
func (s Section) usualReasons() []Reason {
	switch s {
	case TopologySection, FileSection:
		return []Reason{{Advise, "its formulas do not model the details of a graph"}}
	case ProtocolSection:
		return []Reason{{Advise, "its formulas count packets, whatever they contain"}}
	case LinkSection:
		return []Reason{{Advise, "its formulas model only the loss and the latency of links"}}

	case WorkloadSection:
		return []Reason{
			{StartNetwork, "it only starts the nodes; gossip send-message and gossip bench publish messages"},
			{Advise, "it chooses the workload of its simulations itself"},
		}

	case StorageSection:
		return []Reason{{Measuring | Advise, "its nodes store data only for the length of a run"}}
	case RunSection:
		return []Reason{{StartNetwork, "it starts one network, which runs until you stop it"}}

	case OutputSection:
		return []Reason{
			{Compare, "it prints one fixed table of the metrics that both sides measure"},
			{StartNetwork, "it only starts the nodes, and measures nothing"},
			{Advise, "it prints a recommendation, and not the results of runs"},
		}
	}
	return nil
}

// Refusal returns the error for a command that does not support the setting.
func (r Row) Refusal(c Command) error {
	message := fmt.Sprintf("gossip %v does not support --%s", c, r.Name)
	reasons := slices.Concat(r.WhyNot, r.Section.usualReasons())
	if i := slices.IndexFunc(reasons, func(reason Reason) bool { return reason.For.Has(c) }); i >= 0 {
		message += ", because " + reasons[i].Because
	}
	return problem.Usagef("%s", message).WithHint(fmt.Sprintf("remove the setting, or use gossip %v", r.For&AllDrivers))
}
