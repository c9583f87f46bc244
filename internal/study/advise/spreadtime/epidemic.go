package spreadtime

import "math"

// epidemic is a message among nodes that contact one random peer in each round, whether it is alive or not.
// A node with few live peers gets the message late, so nodes are grouped by their number of live peers. In a
// complete graph this is the recursion of Demers et al. 1987, section 1.3.
type epidemic struct {
	Network
	nodes groups // all nodes
	ends  groups // the nodes at the end of an edge, not counting the peer at its other end

	// Fractions of the edges from a node without the message to a live peer that has it, but has not sent it
	// over this edge. An eager peer still pushes the message, and an idle one has stopped.
	eager, idle float64

	hot     float64 // fraction of the live nodes that pushes the message
	hotEnds float64 // the same among ends
}

func newEpidemic(n Network) *epidemic {
	origin := 1 / n.Living
	e := &epidemic{Network: n, eager: origin, hot: origin, hotEnds: origin,
		nodes: newGroups(n.Degree, n.Alive, 1-origin), ends: newGroups(n.Degree-1, n.Alive, 1-origin)}
	e.nodes.dropIsolated()
	return e
}

func (e *epidemic) newCourse() course { return course{[]float64{e.missed()}, e.Living} }

// missed returns the fraction of the nodes that lacks the message.
func (e *epidemic) missed() float64 { return e.nodes.total() }

// amongPeers converts a fraction of all edges to one of the live peers of a node without the message.
func (e *epidemic) amongPeers(edges float64) float64 {
	return edges / (e.ends.total() + e.eager + e.idle)
}

// reconcile is a round of anti-entropy, in which a push takes three packets and a pull takes two.
func (e *epidemic) reconcile() (copies float64) {
	a := e.arrives()
	return e.exchange(a*a*a, a*a)
}

// exchange is a round in which each node pushes to one peer and pulls from it. push and pull are the chances
// of success between two live nodes. It returns the copies that arrive, per live node.
func (e *epidemic) exchange(push, pull float64) (copies float64) {
	degree, informed := float64(e.Degree), e.amongPeers(e.eager+e.idle)
	unsent := (1 - push/degree) * (1 - pull/degree)
	e.eager, e.idle = e.eager*unsent, e.idle*unsent
	return e.deliver(informed, push, pull)
}

// monger is a round in which each eager node pushes to one peer. If the peer replies that it has the message
// already, the node stops with a chance of 1/k.
func (e *epidemic) monger(k float64) {
	degree, informed := float64(e.Degree), e.amongPeers(e.eager)
	needless := 0.0 // fraction of the live peers of an eager node that has the message
	if e.hotEnds > 0 {
		needless = max(0, 1-e.ends.total()*e.eager/e.hotEnds)
	}
	stops := e.passes() * e.arrives() / k * needless
	stopsElsewhere := stops * (degree - 1) / degree // after a push over another edge
	unsent := e.eager * (1 - e.arrives()/degree)
	e.eager, e.idle = unsent*(1-stopsElsewhere), e.idle+unsent*stopsElsewhere
	e.hot, e.hotEnds = e.hot*(1-stops), e.hotEnds*(1-stops)
	e.deliver(informed, e.arrives(), 0)
}

// deliver lets nodes get the message from their peers, and makes them eager.
func (e *epidemic) deliver(informed, push, pull float64) (copies float64) {
	degree, nodes, ends := float64(e.Degree), e.nodes.total(), e.ends.total()
	copies = e.nodes.deliver(informed*push/degree, informed*pull/degree)
	e.ends.deliver(informed*push/degree, informed*pull/degree)
	reached := ends - e.ends.total()
	e.eager += reached
	e.hotEnds += reached
	e.hot += nodes - e.nodes.total()
	return copies
}

// groups are nodes by their number of live peers.
type groups struct {
	minPeers int
	share    []float64 // share[i] is the fraction of the nodes that has minPeers+i live peers
	missed   []float64 // missed[i] is the fraction of those that lacks the message
}

// newGroups returns the binomial distribution, without its negligible tails.
func newGroups(peers int, alive, missed float64) groups {
	g := groups{minPeers: peers}
	for k := range peers + 1 {
		if share := binomial(peers, k, alive); share >= 1e-20 {
			g.minPeers = min(g.minPeers, k)
			g.share, g.missed = append(g.share, share), append(g.missed, missed)
		}
	}
	return g
}

// binomial returns the chance of k successes in n attempts.
func binomial(n, k int, chance float64) float64 {
	if chance == 1 {
		return math.Pow(0, float64(n-k))
	}
	logFactorial := func(n int) float64 {
		v, _ := math.Lgamma(float64(n + 1))
		return v
	}
	return math.Exp(logFactorial(n) - logFactorial(k) - logFactorial(n-k) +
		float64(k)*math.Log(chance) + float64(n-k)*math.Log1p(-chance))
}

// dropIsolated removes the nodes without a live peer, which no message reaches.
func (g *groups) dropIsolated() {
	if g.minPeers > 0 || len(g.share) < 2 {
		return
	}
	isolated := g.share[0]
	g.minPeers, g.share, g.missed = 1, g.share[1:], g.missed[1:]
	for i := range g.share {
		g.share[i] /= 1 - isolated
	}
}

// total returns the fraction of all nodes that lacks the message.
func (g *groups) total() (sum float64) {
	for i, share := range g.share {
		sum += share * g.missed[i]
	}
	return sum
}

// deliver is a round in which a node gets the message from each live peer with these chances: because the peer
// pushes, or because the node pulls from it. It returns the copies that arrive, per node.
func (g *groups) deliver(push, pull float64) (copies float64) {
	noPush := math.Pow(1-push, float64(g.minPeers))
	for i, share := range g.share {
		peers := float64(g.minPeers + i)
		copies += share * g.missed[i] * peers * (push + pull)
		g.missed[i] *= (1 - peers*pull) * noPush
		noPush *= 1 - push
	}
	return copies
}
