package gossip

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// trafficObserver is a membership that also sees the packets of the protocol and of the shared state.
type trafficObserver interface {
	// afterEvent is called after each event, whose actions begin at position first. The event is a copy,
	// because a pointer would make it escape to the heap in every Step.
	afterEvent(n *Node, ev Event, first int)
}

// membership is how one node finds its peers and notices who is gone. It is the Peers of that node, so
// protocols do not know of it. Its methods are called by Node.Step.
type membership interface {
	Peers
	isPeer(id NodeID) bool

	// members yields all other nodes that this one knows of, and member returns one of them.
	members(yield func(Member) bool)
	member(id NodeID) (Member, bool)

	// join enters the network through the contacts. If the node is late, some of them may be dead.
	join(n *Node, isLate bool)
	// joined reports whether the node has the peers that it can get.
	joined() bool
	// quit says goodbye. No other method gets an event afterwards.
	quit(n *Node)

	// receive handles a packet that has passed Check. It ignores the kinds of other memberships.
	receive(n *Node, from NodeID, kind PacketKind, p *MemberPacket)
	// linkFailed is called when the link to any node broke, or could not be opened.
	linkFailed(n *Node, id NodeID)
	timerFired(n *Node, timer Timer)
}

// MembershipInfo is a row of the table of memberships.
type MembershipInfo struct {
	Name    string  `json:"name"`
	Summary string  `json:"summary"`
	Doc     string  `json:"doc"`
	Source  string  `json:"source"`
	Params  []Param `json:"params"` // "interval" is its period

	// FullView says that each node knows all others. The nodes that start a network do so at once, whatever
	// the topology is.
	FullView bool `json:"-"`

	// prepare reads the parameters once. It returns a function that makes the membership of each node, and
	// whether that has standing links, see Protocol.StandingLinks.
	prepare func(values) (create func(contacts Peers) membership, standingLinks bool)
}

// Static is the name of the default membership, which does nothing.
const Static = "static"

// Memberships returns the table of memberships. The first is the default.
func Memberships() []MembershipInfo {
	return []MembershipInfo{staticMembership(), samplingMembership(), hyParViewMembership(), swimMembership()}
}

func staticMembership() MembershipInfo {
	return MembershipInfo{
		Name: Static, Summary: "fixed peers from the topology, without failure detection",
		Doc:     "A node's peers are its neighbors in the topology. Dead peers are not replaced.",
		Source:  "the Python program gossip-network-example",
		prepare: func(values) (func(Peers) membership, bool) { return nil, true },
	}
}

// LookupMembership returns the row of a membership. An empty name means the default one.
func LookupMembership(name string) (MembershipInfo, error) {
	if name == "" || name == Static {
		return staticMembership(), nil
	}
	var names []string
	for _, row := range Memberships() {
		if row.Name == name {
			return row, nil
		}
		names = append(names, row.Name)
	}
	return MembershipInfo{}, &ParamError{
		text: fmt.Sprintf("there is no membership %q", name),
		hint: "the memberships " +
			"are " + strings.Join(names, ", ") + "; see gossip describe-membership",
	}
}

// FullParams returns the parameters with their full names, which no protocol has: swim_interval.
func (m MembershipInfo) FullParams() []Param {
	params := slices.Clone(m.Params)
	for i := range params {
		params[i].Name = m.Name + "_" + params[i].Name
	}
	return params
}

// FullName returns the full name of a parameter. A short one belongs to the protocol if one is named that has
// it, else to the membership.
func (m MembershipInfo) FullName(param, protocol string) string {
	isNamed := func(p Param) bool { return p.Name == param }
	if !slices.ContainsFunc(m.Params, isNamed) {
		return param
	}
	if info, _ := LookupProtocol(protocol); slices.ContainsFunc(info.Params, isNamed) {
		return param
	}
	return m.Name + "_" + param
}

// Peers returns the nodes to which the protocol sends. They may be read between two Steps.
func (n *Node) Peers() Peers { return n.peers }

// Members yields the other nodes that this one knows of, in any order. Like Member, IsPeer and Joined it is
// only for a node with a membership.
func (n *Node) Members() iter.Seq[Member] { return n.membership().members }

// Member returns what the node knows of another one.
func (n *Node) Member(id NodeID) (_ Member, known bool) { return n.membership().member(id) }

// IsPeer reports whether a node is among the Peers.
func (n *Node) IsPeer(id NodeID) bool { return n.membership().isPeer(id) }

// Joined reports whether the node has found its peers since the Join.
func (n *Node) Joined() bool { return n.membership().joined() }

func (n *Node) membership() membership { return n.peers.(membership) }

// handleAsMember handles the events that are for the membership, and reports whether this was one.
func (n *Node) handleAsMember(ev *Event) bool {
	switch m := n.membership(); {
	case n.hasQuit:
	case ev.Kind == Join:
		m.join(n, ev.IsLate)
	case ev.Kind == Quit:
		m.quit(n)
		n.hasQuit = true
	case ev.Kind == TimerFired && ev.Timer >= timerPeriod:
		m.timerFired(n, ev.Timer)
	case ev.Kind == LinkDown && ev.Peer != 0:
		m.linkFailed(n, ev.Peer)
		n.forgetLink(ev.Peer)
	case ev.Kind == LinkClosed:
		n.deliverSpares(ev.Peer) // we would not notice its death any more
	case ev.Kind != Receive || ev.Packet == nil || ev.Packet.Kind.Carries() == StateContent:
		return false
	case ev.Packet.Kind.OfMembership():
		m.receive(n, ev.Peer, ev.Packet.Kind, ev.Packet.Control.Members)
	default: // protocols with a state for each link must not see what a former peer has sent
		return !n.store.shared.cfg.Protocol.info.ContactsPeers && !m.isPeer(ev.Peer)
	}
	return true
}

// forgetLink ends what the node and its protocol had to do with another node. The protocol must not wait for
// a LinkUp: if it sends there again, the driver opens a new link.
func (n *Node) forgetLink(id NodeID) {
	n.linkChanged(LinkDown, id)
	n.protocol.linkChanged(n, id, true)
}

func (n *Node) random() *rand.Rand { return n.store.shared.cfg.Rand }

// within returns a random moment of the next interval, so that nodes that start together do not act together.
func (n *Node) within(interval time.Duration) time.Duration {
	return n.now() + 1 + time.Duration(n.random().Int64N(int64(interval)))
}

// Memberships declare their parameters with these functions.

func countParam(name, preset string, least, most int64, doc, source string) Param {
	return Param{Name: name, Type: Integer, Min: least, Max: most, Default: preset, Doc: doc, Source: source}
}

func timeParam(name, preset, doc, source string) Param {
	return Param{Name: name, Type: Duration, Min: int64(10 * time.Millisecond), Max: int64(time.Hour),
		Default: preset, Doc: doc, Source: source}
}

func switchParam(name, doc, source string) Param {
	return Param{Name: name, Type: Boolean, Default: "true", Doc: doc, Source: source}
}

func choiceParam(name, choices, doc, source string) Param {
	all := strings.Fields(choices)
	return Param{Name: name, Type: Choice, Choices: all, Default: all[0], Doc: doc, Source: source}
}

func orOff(p Param) Param {
	p.Optional, p.Doc = true, p.Doc+"; 0 disables this"
	return p
}

func reconnectParam() Param {
	return orOff(timeParam("reconnect", "5s",
		"time between attempts to reconnect to lost members, which heals partitions",
		"our choice: short enough to watch a partition heal; serf uses 30s"))
}
