package catalog

import (
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/declare"
	"gossip/internal/plugin/membership/hyparview"
	"gossip/internal/plugin/membership/phi"
	"gossip/internal/plugin/membership/sampling"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/protocol/aggregate"
	"gossip/internal/plugin/protocol/bimodal"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/plugin/protocol/gossipsub"
	"gossip/internal/plugin/protocol/inv"
	"gossip/internal/plugin/protocol/learning"
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/plugin/protocol/probabilistic"
	"gossip/internal/plugin/protocol/rumor"
)

// Protocols returns all protocols, in the order in which the help lists them. The caller must not change the list.
func Protocols() []gossip.ProtocolInfo { return protocols }

var protocols = []gossip.ProtocolInfo{
	flood.Flood,
	declare.BuiltIn(dedup.Protocol, gossip.Extension{}),
	declare.BuiltIn(rumor.Protocol, gossip.Extension{Notes: rumorNotes, LaterParams: rumor.LaterParams}),
	epidemic.AntiEntropy,
	epidemic.Hybrid,
	epidemic.Serf,
	declare.BuiltIn(plumtree.Protocol, gossip.Extension{
		WarmupNote: "messages are flooded as with dedup until the first one has built the tree",
	}),
	declare.BuiltIn(gossipsub.Protocol, gossip.Extension{Notes: gossipsubNotes}),
	declare.BuiltIn(inv.Protocol, gossip.Extension{Notes: invNotes}),
	declare.BuiltIn(bimodal.Protocol, gossip.Extension{}),
	declare.BuiltIn(probabilistic.Protocol, gossip.Extension{}),
	aggregate.PushSum,
	aggregate.Averaging,
	aggregate.Median,
	learning.Protocol,
}

// Add adds a user's protocol. It must be called before the program does anything else. The new protocol replaces any
// protocol of the same name. So a user's program keeps working if a later release has a built-in protocol of that name.
func Add(row gossip.ProtocolInfo) {
	i := slices.IndexFunc(protocols, func(p gossip.ProtocolInfo) bool { return p.Name == row.Name })
	if i >= 0 {
		protocols[i] = row
	} else {
		protocols = append(protocols, row)
	}
}

// HasAdded reports whether the program has a user's protocol or membership.
func HasAdded() bool {
	return slices.ContainsFunc(protocols, func(p gossip.ProtocolInfo) bool { return p.IsAdded }) ||
		slices.ContainsFunc(memberships, func(m gossip.MembershipInfo) bool { return m.IsAdded })
}

// Memberships returns all memberships, in the order in which the help lists them. The caller must not change the list.
func Memberships() []gossip.MembershipInfo { return memberships }

var memberships = []gossip.MembershipInfo{
	static,
	sampling.Membership,
	hyparview.Membership,
	swim.Membership,
	phi.Membership,
}

// AddMembership is like Add, for a user's membership.
func AddMembership(row gossip.MembershipInfo) {
	i := slices.IndexFunc(memberships, func(m gossip.MembershipInfo) bool { return text.SameName(m.Name, row.Name) })
	if i >= 0 {
		memberships[i] = row
	} else {
		memberships = append(memberships, row)
	}
}

var (
	// DefaultProtocol is the name of the protocol that runs if the user names none.
	DefaultProtocol = flood.Flood.Name

	// DefaultPeriodicProtocol replaces DefaultProtocol if the membership keeps no standing links.
	DefaultPeriodicProtocol = epidemic.Hybrid.Name
)

// Static is the name of the default membership, which keeps the peers of the topology.
const Static = "static"

var static = gossip.MembershipInfo{
	Name:    Static,
	Summary: "fixed peers from the topology, without failure detection",
	Doc:     "A node's peers are its neighbors in the topology. Dead peers are not replaced.",
	Source:  "the Python program jyscao/gossip-network-example",
}
