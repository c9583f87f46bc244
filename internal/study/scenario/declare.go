package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/sim"
	"gossip/protocol"
)

// DeclareProtocol turns a user's protocol into a row of the catalog, as declare.Added does. It also refuses the verbs,
// parameter names and metric names that gossip uses for something else.
func DeclareProtocol(p protocol.Protocol) (gossip.ProtocolInfo, error) {
	row, err := declare.Added(p)
	if err != nil {
		return row, err
	}

	for _, kind := range row.Packets {
		if slices.Contains(wire.ReservedVerbs(), kind.Verb) {
			return row, fmt.Errorf("protocol %q: kind %q: clients use the Verb %s; omit it", p.Name, kind, kind.Verb)
		}
	}

	// A parameter may have the name of a setting only if a protocol in the catalog already has such a parameter.
	taken := settingNames()
	for _, param := range row.Params {
		if slices.Contains(taken, param.Name) && catalog.ProtocolsWith(param.Name) == nil {
			return row, fmt.Errorf("protocol %q: parameter %q: a setting of gossip has this name; choose another",
				p.Name, param.Name)
		}
	}

	for _, m := range sim.Metrics() {
		// The catalog may already contain p, so a metric that p itself owns is no conflict.
		if m.IsAmong(row.Metrics) && m.Owner() != "protocol "+p.Name {
			return row, fmt.Errorf("protocol %q: there is already a metric %s; choose another name", p.Name, m.Name)
		}
	}
	return row, nil
}

// settingNames returns the names of all settings that a Point can have, except the parameters of its protocol and of
// its topology.
func settingNames() []string {
	names := []string{"module", "topology", "path", "faults", "writes"}
	for _, f := range Simulation().All {
		if !isTopologyFlag(f.Name) {
			names = append(names, f.Key())
		}
	}
	for _, m := range catalog.Memberships() {
		for _, p := range m.FullParams() {
			names = append(names, p.Name)
		}
	}
	return names
}
