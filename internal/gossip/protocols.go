package gossip

import (
	"fmt"
	"strings"
)

// protocolState is a protocol at one node: it decides what the node sends to whom. Its methods are called by
// Node.Step. They read the node's peers and store, send packets with Node.send, and set timers with
// resettableTimer.set. The position of a message is its place in the store.
type protocolState interface {
	// start is called once, at the Start event.
	start(n *Node)

	// published is called when a client has published a message at this node. The message is in the store, at
	// position i; the protocol has to spread it.
	published(n *Node, i int)

	// receive handles a packet from a peer. It ignores the kinds of other protocols, and never gets a
	// Repair, Sync or Poke: the node handles these itself. The packet has passed Check, and is valid only
	// during the call. A relay is not in the store yet, see Node.storeArrival; its path ends at the sender.
	receive(n *Node, from NodeID, p *Packet)

	// repaired is called when a reconciliation brought the message at position i. It returns true if the
	// protocol itself tells the other peers of this message. If it returns false, the node tells them to
	// reconcile with it.
	repaired(n *Node, i int) (spread bool)

	// forgot is called when the store has forgotten messages. The protocol must not use their positions any
	// more, see Store.Has.
	forgot(n *Node)

	// linkChanged is called when the link to a peer comes up or goes down. Links that are up from the start
	// are not reported, and a link can come up twice in a row.
	linkChanged(n *Node, peer NodeID, up bool)

	// timerFired is called when a timer fires. It may be an old one: resettableTimer.due tells.
	timerFired(n *Node, timer Timer)

	// active reports whether the node will still send something new without receiving anything, see
	// Node.Active.
	active() bool
}

// emptyMethods is for protocols to embed, so that they only write the methods that they need. Its methods do
// nothing.
type emptyMethods struct{}

func (emptyMethods) start(*Node)                     {}
func (emptyMethods) published(*Node, int)            {}
func (emptyMethods) repaired(*Node, int) bool        { return false }
func (emptyMethods) forgot(*Node)                    {}
func (emptyMethods) linkChanged(*Node, NodeID, bool) {}
func (emptyMethods) timerFired(*Node, Timer)         {}
func (emptyMethods) active() bool                    { return false }

// ProtocolInfo is a row of the table of protocols.
type ProtocolInfo struct {
	Name    string  `json:"name"`
	Summary string  `json:"summary"`
	Doc     string  `json:"doc"`    // what the protocol does and what it guarantees, in sentences
	Source  string  `json:"source"` // where it was published
	Params  []Param `json:"params"`

	// GuaranteesDelivery says that every living node gets every accepted message, as long as the living
	// nodes are connected or become so. For this, both ends of a link reconcile when it comes up.
	GuaranteesDelivery bool `json:"promises"`
	// RelaysAtOnce says that an accepted message is sent to all peers at once, if their links are up and it
	// does not linger.
	RelaysAtOnce bool `json:"-"`
	// ContactsPeers says that nodes choose peers and contact them, see SharedConfig.AcceptsContact. Nodes
	// of other protocols only react to what happens.
	ContactsPeers bool `json:"-"`
	// UsesRelayLimit says that a message crosses each link as often as its relay limit allows, so its cost
	// grows with the limit. Other protocols only pass the limit on.
	UsesRelayLimit bool `json:"-"`
	// Aggregates says that the nodes compute something from one value of each node, see Node.Estimate. Such a
	// protocol spreads no messages: a published message stays at its origin.
	Aggregates bool `json:"aggregates"`

	// prepare reads the parameters once, and returns a function that makes the protocolState of each node.
	prepare func(values) func() protocolState
	// prefetch reads what the next event at a node needs, see Node.Prefetch. Protocols may leave it out.
	prefetch func(n *Node) int
}

// RepairsLoss reports whether nodes compare their messages again and again. Other protocols do so only when a
// link comes up, and miss what gets lost on a link that stays up.
func (info ProtocolInfo) RepairsLoss() bool { return info.GuaranteesDelivery && info.ContactsPeers }

// Protocols returns the table of protocols. The first is the default.
func Protocols() []ProtocolInfo {
	rows := []ProtocolInfo{
		floodProtocol(),
		dedupProtocol(),
		rumorProtocol(),
		antiEntropyProtocol(),
		hybridProtocol(),
		plumtreeProtocol(),
		pushSumProtocol(),
		averagingProtocol(),
	}
	for i, row := range rows {
		if !row.Aggregates {
			rows[i].Params = append(row.Params, lingerParam())
		}
	}
	return rows
}

// LookupProtocol returns the row of a protocol. An empty name means the default one.
func LookupProtocol(name string) (ProtocolInfo, error) {
	rows := Protocols()
	if name == "" {
		return rows[0], nil
	}
	names := make([]string, len(rows))
	for i, row := range rows {
		if row.Name == name {
			return row, nil
		}
		names[i] = row.Name
	}
	return ProtocolInfo{}, &ParamError{
		text: fmt.Sprintf("there is no protocol %q", name),
		hint: "the protocols are " + strings.Join(names, ", ") + "; see gossip describe-protocol",
	}
}
