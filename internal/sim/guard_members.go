package sim

import (
	"fmt"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
)

// memberGuard is the part of a guard that looks for the mistakes of a user's membership. Checks that need memory for
// each pair of nodes cover only the watched nodes: all nodes of a small network, and a sample of a large one.
type memberGuard struct {
	sim  *simulation
	name string // the name of the membership

	stride int         // every stride-th node is watched
	known  []idset.Set // the nodes whose addresses each watched node would have as a real node

	named  []gossip.NodeID // the buffer of noteNamed
	others []gossip.Action // the buffer of checkStep

	pace   memberPace
	mutual mutualCheck
}

// memberPace counts how much a membership does in a short time.
type memberPace struct {
	windowEnd time.Duration // when the count of actions begins again, on the clocks of the nodes
	actions   int           // the packets and timers of all nodes in the window

	node   uint32        // the index of the node that has acted last
	at     time.Duration // when that node has acted
	streak int           // the number of steps in a row in which that node has acted at that time
}

// mutualCheck finds links that stay one-sided.
type mutualCheck struct {
	spacing  time.Duration   // the time between two checks; 0 if the run has none
	next     time.Duration   // the time of the next check, on the clocks of the nodes
	oneSided map[linkEnd]int // the number of checks in a row at which each link was one-sided
}

const maxWatchedNodes = 256

// newMemberGuard returns nil unless the membership of the run is a user's.
func newMemberGuard(s *simulation) *memberGuard {
	cfg := &s.cfg
	if !cfg.Protocol.Membership().IsAdded {
		return nil
	}

	g := &memberGuard{
		sim:    s,
		name:   cfg.Protocol.Membership().Name,
		stride: (s.n + maxWatchedNodes - 1) / maxWatchedNodes,
		known:  make([]idset.Set, maxWatchedNodes),
	}

	// If packets can be lost, reordered or held up, one-sided links are a result, which the metric one_sided reports.
	network := cfg.Network
	hasBacklog := network.Processing != link.Settings{}.Processing
	isCalm := len(cfg.Faults) == 0 && network.IsPlain() && !network.Datagrams && !hasBacklog
	if cfg.Protocol.StandingLinks() && isCalm {
		roundTrip := 2 * (max(network.Latency.Longest(), network.Between.Longest()) + network.Jitter.Longest())
		g.mutual.spacing = max(cfg.Protocol.Period(), cfg.Protocol.RoundLength(), roundTrip, time.Second)
	}
	return g
}

func (g *memberGuard) errorf(format string, args ...any) *problem.Error {
	return &problem.Error{Text: "membership " + g.name + " " + fmt.Sprintf(format, args...)}
}

// knownTo returns the nodes whose addresses a node has learned, or nil if that node is not watched.
func (g *memberGuard) knownTo(id gossip.NodeID) *idset.Set {
	i := int(id - 1)
	if i%g.stride != 0 {
		return nil
	}
	return &g.known[i/g.stride]
}

// hasAddress reports whether a node would have the address of another. It is true for a node that is not watched.
func (g *memberGuard) hasAddress(node, other gossip.NodeID) bool {
	known := g.knownTo(node)
	return known == nil || node == other || known.Has(int(other))
}

// noteContacts records the first contacts of a node that starts.
func (g *memberGuard) noteContacts(id gossip.NodeID, contacts gossip.Peers) {
	known := g.knownTo(id)
	if known == nil {
		return
	}
	for k := range contacts.Len() {
		known.Add(int(contacts.At(k)))
	}
}

// checkStep checks the actions of the membership in one step of the node with index i. It returns the other actions, in
// a list that is valid until the next call.
func (g *memberGuard) checkStep(i uint32, actions []gossip.Action) ([]gossip.Action, error) {
	g.others = g.others[:0]
	for k := range actions {
		if !isOfMembership(&actions[k]) {
			g.others = append(g.others, actions[k])
			continue
		}
		if err := g.checkAction(i, &actions[k]); err != nil {
			return nil, err
		}
	}

	if own := len(actions) - len(g.others); own > 0 {
		if err := g.checkPace(i, own); err != nil {
			return nil, err
		}
	}
	return g.others, g.checkMutual()
}

// isOfMembership reports whether a membership has taken an action, and not the protocol that runs over it.
func isOfMembership(a *gossip.Action) bool {
	switch a.Kind {
	case gossip.Send:
		return a.Packet.Kind.OfMembership()
	case gossip.SetTimer, gossip.DropTimer:
		return gossip.IsMembershipTimer(a.Timer)
	}
	return a.Kind == gossip.NewPeers
}

// checkAction checks one action of the membership at the node with index i.
func (g *memberGuard) checkAction(i uint32, a *gossip.Action) error {
	id := gossip.NodeID(i + 1)
	switch {
	case a.Kind == gossip.Send:
		return g.checkPacket(id, a.Peer, &a.Packet)
	case a.Kind == gossip.NewPeers:
		return g.checkView(id)
	case a.Kind == gossip.SetTimer && a.At < longAgo:
		return pastTimerError("membership "+g.name, a.Timer-gossip.FirstMembershipTimer, a.At)
	}
	return nil
}

const addressHint = "a real node knows only its first contacts, senders, and the IDs in received bodies\n" +
	"give each ID in a body the type protocol.NodeID, and do not compute IDs"

// checkPacket refuses a packet that a real node could not address. It also notes whom the receiver will hear of.
func (g *memberGuard) checkPacket(from, to gossip.NodeID, p *gossip.Packet) error {
	isOtherNode := to != 0 && to != from && int64(to) <= int64(g.sim.n)
	if !isOtherNode {
		return situationalError{g.errorf("sends a packet of kind %s from node %d to the ID %d, which is no other node",
			p.Kind, from, to).WithHint("IDs start at 1; skip e.ID() and empty slots when you choose a receiver")}
	}
	if !g.hasAddress(from, to) {
		return situationalError{g.errorf("sends a packet of kind %s from node %d to node %d, without its address",
			p.Kind, from, to).WithHint(addressHint)}
	}

	if known := g.knownTo(to); known != nil {
		if err := g.noteNamed(known, from, p); err != nil {
			return err
		}
	}
	return g.sim.guard.checkContent(p)
}

// noteNamed adds to known the nodes whose addresses a packet brings. It refuses a body that a real node would refuse.
func (g *memberGuard) noteNamed(known *idset.Set, from gossip.NodeID, p *gossip.Packet) error {
	known.Add(int(from))
	if p.Kind.AppendIDs == nil {
		return nil
	}

	g.named = p.Kind.AppendIDs(g.named[:0], p.Control.Body)
	for _, id := range g.named {
		if int64(id) > int64(g.sim.n) {
			return situationalError{g.errorf("sends a packet of kind %s whose body has the ID %d, which no node has",
				p.Kind, id).WithHint("use 0 for no node, and another type than protocol.NodeID for other numbers")}
		}
		if g.hasAddress(from, id) {
			known.Add(int(id))
		}
	}
	return nil
}

// checkView refuses a view with a node that a real node could not address.
func (g *memberGuard) checkView(id gossip.NodeID) error {
	if g.knownTo(id) == nil {
		return nil
	}

	peers := g.sim.nodes[id-1].Peers()
	for k := range peers.Len() {
		if !g.hasAddress(id, peers.At(k)) {
			return situationalError{g.errorf("puts node %d into the view of node %d, without its address",
				peers.At(k), id).WithHint(addressHint)}
		}
	}
	return nil
}

// checkPace counts the actions of the membership in a step of the node with index i. It returns an error if they show
// that the run would never end. A membership is never idle, so the signs are how often and how much its nodes act.
func (g *memberGuard) checkPace(i uint32, actions int) error {
	s, pace := g.sim, &g.pace
	now := s.clock()
	if now >= pace.windowEnd {
		pace.windowEnd = now + min(s.cfg.Protocol.Period(), time.Second)
		pace.actions = 0
	}
	pace.actions += actions

	if pace.node != i || pace.at != now {
		pace.node = i
		pace.at = now
		pace.streak = 0
	}
	pace.streak++

	// The limits leave room for a node that tries all others in turn, and for floods in a small network.
	maxStreak := 10_000 + 4*s.n
	maxActions := 50_000 + s.n*1000 + min(16*s.n*s.n, 10_000_000)
	switch {
	case pace.streak > maxStreak:
		return g.errorf("never lets time pass: node %d keeps acting at one instant", i+1).
			WithHint("set timers later than e.Now(), and in LinkChanged do not send to the same node again")
	case pace.actions > maxActions:
		return g.errorf("does too much work: its packets or timers multiply, to %d per node in one period",
			maxActions/s.n).
			WithHint("set timers later than e.Now(), do not answer an answer, and limit the hops of a forwarded packet")
	}
	return nil
}

// checkMutual returns an error if a watched node has long had a peer that lacks it.
func (g *memberGuard) checkMutual() error {
	const patience = 8 // in checks; less than the usual warm-up, so that even a short run has enough of them

	s, check := g.sim, &g.mutual
	if check.spacing == 0 || s.clock() < check.next {
		return nil
	}
	check.next = s.clock() + check.spacing

	before := check.oneSided
	check.oneSided = make(map[linkEnd]int)
	for i := 0; i < s.n; i += g.stride {
		id := gossip.NodeID(i + 1)
		for m := range s.nodes[i].Members() {
			if s.nodes[m.ID-1].IsPeer(id) {
				continue
			}

			end := linkEnd{node: uint32(i), peer: uint32(m.ID - 1)}
			check.oneSided[end] = before[end] + 1
			duration := patience * check.spacing
			if check.oneSided[end] > patience && s.clock()-m.Since >= duration {
				return g.oneSidedError(id, m.ID, duration)
			}
		}
	}
	return nil
}

func (g *memberGuard) oneSidedError(node, peer gossip.NodeID, duration time.Duration) error {
	return g.errorf("keeps one-sided links: node %d has had node %d in its view for %v, but not the reverse",
		node, peer, duration).WithHint("tell a node when you add or drop it, or declare the membership Periodic")
}
