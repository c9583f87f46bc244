package human

import (
	"strings"

	"gossip/internal/gossip"
	"gossip/internal/problem"
)

// LookupProtocol returns the protocol with a name. If there is none, the hint suggests similar names.
func LookupProtocol(name string) (gossip.ProtocolInfo, error) {
	if name == "" {
		return gossip.ProtocolInfo{}, problem.Usagef("the protocol name cannot be empty").
			WithHint("the protocols are " + strings.Join(protocolNames(), ", "))
	}
	info, err := gossip.LookupProtocol(name)
	if err == nil {
		return info, nil
	}
	if near := Nearest(name, protocolNames()); len(near) > 0 {
		return info, problem.Usagef("%v", err).WithHint("did you mean " + Or(near) + "?")
	}
	return info, problem.AsUsage(err)
}

func protocolNames() []string {
	var names []string
	for _, info := range gossip.Protocols() {
		names = append(names, info.Name)
	}
	return names
}
