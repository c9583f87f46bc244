package observe

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// A Transit is the way of one copy over the last link of its path.
type Transit struct {
	Arrival
	ReadyAt time.Duration // when the copy arrived at its sender, and so the earliest time at which it can have left

	// IsDelivery says that the copy is known to be the first at its node. Either the node reports that, or the copy
	// is on the path of a reported delivery. The path of a duplicate proves no delivery.
	IsDelivery bool
	// IsRefetch says that the copy brought the message to a restarted node; see Node.HasRefetched.
	IsRefetch bool
	// IsInferred says that the receiver does not report the copy, for example because it was removed or restarted. The
	// copy is known from the paths of later copies, and its time is an estimate.
	IsInferred bool
}

// Transits lists the copies that the nodes report, and those that their paths imply, in the order of their arrival. So
// each copy follows the one that it was forwarded from, back to the origin. Every picture of a message draws these.
func (t *Traced) Transits() []Transit {
	b := newTransitBuilder(t)
	for _, reported := range b.reported {
		b.add(reported)
	}

	slices.SortStableFunc(b.transits, byArrival)
	return b.transits
}

// byArrival orders copies by their arrival. Of two copies that arrive together, one may have caused the other, so the
// shorter path comes first.
func byArrival(a, b Transit) int {
	return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Path.Len(), b.Path.Len()))
}

// maxClockError is how much earlier than its cause a copy may seem to arrive, because each node has its own clock.
// A reported cause that is later still counts as another copy with the same path, as a restarted node fetches one.
const maxClockError = 100 * time.Millisecond

// A transitBuilder finds the cause of each reported copy.
type transitBuilder struct {
	traced   *Traced
	reported []Transit // ordered by arrival, and without ReadyAt
	transits []Transit // the result so far

	paths       pathTree
	deliveredAt map[gossip.NodeID]time.Duration // the earliest known delivery at each node
}

// A pathTree stands for a path, and has a subtree for each longer path that begins with it.
type pathTree struct {
	next    map[gossip.NodeID]*pathTree
	isKnown bool          // a copy with this path was reported or inferred
	at      time.Duration // when that copy arrived

	leadsToDelivery bool // the path of a reported delivery begins with this path
}

// follow returns the subtree of a path that continues with the given nodes, and adds it if there is none yet.
func (p *pathTree) follow(nodes ...gossip.NodeID) *pathTree {
	for _, node := range nodes {
		if p.next == nil {
			p.next = make(map[gossip.NodeID]*pathTree)
		}
		if p.next[node] == nil {
			p.next[node] = new(pathTree)
		}
		p = p.next[node]
	}
	return p
}

// markDelivery sets leadsToDelivery along the path of a reported delivery.
func (p *pathTree) markDelivery(path *gossip.Path) {
	for _, node := range path.AppendIDs(nil) {
		p = p.follow(node)
		p.leadsToDelivery = true
	}
}

func newTransitBuilder(t *Traced) *transitBuilder {
	b := &transitBuilder{traced: t, deliveredAt: make(map[gossip.NodeID]time.Duration)}
	for _, node := range t.Live {
		for i, a := range node.Arrivals {
			a.At = max(a.At, 0)
			c := Transit{Arrival: a}
			if i == 0 {
				c.IsRefetch = node.HasRefetched
				c.IsDelivery = !node.HasRefetched
			}
			b.reported = append(b.reported, c)
		}
	}
	slices.SortStableFunc(b.reported, byArrival)

	for _, c := range b.reported {
		if end := b.paths.follow(c.Path.AppendIDs(nil)...); !end.isKnown && !c.IsRefetch {
			end.isKnown = true
			end.at = c.At
		}
		if c.IsDelivery {
			b.deliveredAt[c.Path.Last()] = c.At
			b.paths.markDelivery(c.Path)
		}
	}
	return b
}

// add adds a reported copy, and the copies before it on its path that are not known yet.
func (b *transitBuilder) add(c Transit) {
	latestCause := c.At + maxClockError
	if b.traced.HasParts { // several parts may take the same path, so a later one is not the cause
		latestCause = c.At
	}

	path := c.Path.AppendIDs(nil)
	hops := len(path) - 1
	step := &b.paths
	for hop, node := range path[:hops] {
		step = step.follow(node)
		if !step.isKnown || step.at > latestCause {
			inferred := Transit{Arrival: Arrival{Path: gossip.NewPath(path[:hop+1])}, ReadyAt: c.ReadyAt}
			if hop > 0 { // as if the remaining hops took equally long
				inferred.At = c.ReadyAt + max(c.At-c.ReadyAt, 0)/time.Duration(hops-hop+1)
			}
			step.at = b.addInferred(inferred, latestCause, step.leadsToDelivery)
			step.isKnown = true
		}
		c.ReadyAt = max(c.ReadyAt, step.at)
	}

	c.At = max(c.At, c.ReadyAt)
	b.transits = append(b.transits, c)

	// Later copies come from this one, even if an earlier process has got one by the same path.
	if c.IsDelivery || c.IsRefetch {
		step = step.follow(c.Path.Last())
		step.isKnown = true
		step.at = c.At
	}
}

// addInferred adds a copy that has arrived by the time latest, and returns its final time.
func (b *transitBuilder) addInferred(c Transit, latest time.Duration, leadsToDelivery bool) time.Duration {
	node := c.Path.Last()
	deliveredAt, wasDelivered := b.deliveredAt[node]
	isAtOrigin := c.Path.Len() == 1

	switch {
	case b.traced.HasParts && b.traced.isLive(int(node)):
		// The node has forwarded a part, which says nothing about its delivery.
	case wasDelivered && deliveredAt <= latest && !isAtOrigin:
		c.At = max(c.At, deliveredAt) // a duplicate follows the delivery
	case leadsToDelivery || isAtOrigin:
		c.IsDelivery = true
		b.deliveredAt[node] = c.At
	}

	c.IsInferred = true
	b.transits = append(b.transits, c)
	return c.At
}

func (t *Traced) isLive(node int) bool {
	return slices.ContainsFunc(t.Live, func(n Node) bool { return n.ID == node })
}
