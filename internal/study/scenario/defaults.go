package scenario

import (
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
)

// This file has the defaults of parameters that depend on the scenario.

// zeroParamsForRounds handles the parameters that would keep nodes from acting in every synchronous round. Such a
// parameter is set to 0 if it is not given. If it is marked AlwaysZero, any other value is refused.
func zeroParamsForRounds(declared []param.Param, params map[string]string) error {
	for _, p := range declared {
		if p.InRounds == param.Unchanged {
			continue
		}

		name := p.Name
		value, given := params[name]
		switch {
		case !given:
			params[name] = "0"
		case p.InRounds == param.AlwaysZero && value != "0":
			return problem.Usagef("%s=%s cannot be used with --synchronous: all nodes act in every round",
				name, value).WithHint("omit " + name + "; it defaults to 0 with --synchronous")
		}
	}
	return nil
}

// defaultsRevision returns the number by which results and parts tell their readers which defaults they ran with. It
// is 0 for catalog.EarlierDefaults.
func (s *Scenario) defaultsRevision() int {
	if s.hasEarlierDefaults {
		return 0
	}
	return 1
}

// newProtocol makes a protocol with the parameters of the preset. It may add to params.
func (s *Scenario) newProtocol(membership, name string, params map[string]string) (*gossip.Protocol, error) {
	protocol, err := s.Preset.NewProtocol(membership, name, params)
	if err != nil || !s.hasEarlierDefaults {
		return protocol, err
	}

	for _, earlier := range catalog.EarlierDefaults(protocol, params) {
		params[earlier.Name] = earlier.Value
		kept := fmt.Sprintf("%s keeps its earlier default %s; it is now %s",
			earlier.Name, earlier.Value, protocol.Setting(earlier.Name))
		s.InputNotes = appendNew(s.InputNotes, kept)
	}
	return s.Preset.NewProtocol(membership, name, params)
}
