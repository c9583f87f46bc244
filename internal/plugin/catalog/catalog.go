package catalog

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/hyparview"
	"gossip/internal/plugin/membership/phi"
	"gossip/internal/plugin/membership/sampling"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/protocol/aggregate"
	"gossip/internal/plugin/protocol/bimodal"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/plugin/protocol/gossipsub"
	"gossip/internal/plugin/protocol/inv"
	"gossip/internal/plugin/protocol/learning"
	"gossip/internal/plugin/protocol/plumtree"
)

// Protocols returns all protocols, in the order of the help.
func Protocols() []gossip.ProtocolInfo {
	return []gossip.ProtocolInfo{
		flood.Flood,
		flood.Dedup,
		epidemic.Rumor,
		epidemic.AntiEntropy,
		epidemic.Hybrid,
		epidemic.Serf,
		plumtree.Protocol,
		gossipsub.Protocol,
		inv.Protocol,
		bimodal.Protocol,
		aggregate.PushSum,
		aggregate.Averaging,
		aggregate.Median,
		learning.Protocol,
	}
}

// Memberships returns all memberships, in the order of the help.
func Memberships() []gossip.MembershipInfo {
	return []gossip.MembershipInfo{
		static,
		sampling.Membership,
		hyparview.Membership,
		swim.Membership,
		phi.Membership,
	}
}

// DefaultProtocol is the name of the protocol that runs if none is named. Over a membership without standing
// links, it is DefaultPeriodicProtocol.
var DefaultProtocol, DefaultPeriodicProtocol = flood.Flood.Name, epidemic.Hybrid.Name

// Static is the name of the default membership, which keeps the peers of the topology.
const Static = "static"

var static = gossip.MembershipInfo{
	Name: Static, Summary: "fixed peers from the topology, without failure detection",
	Doc:    "A node's peers are its neighbors in the topology. Dead peers are not replaced.",
	Source: "the Python program gossip-network-example",
}
