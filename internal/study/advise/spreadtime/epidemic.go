package spreadtime

import "math"

// epidemic models the spread of a message among nodes that each contact one random peer per round, whether that peer
// is alive or not. A node with few live peers gets the message late, so nodes are grouped by their number of live
// peers. In a complete graph, this is the recursion of Demers et al. 1987, section 1.3.
type epidemic struct {
	Network
	nodes groups // all live nodes
	ends  groups // the nodes at the end of a random edge, grouped by their live peers on the other edges

	// eager and idle are fractions of all edges that lead to a live peer. Both count edges on which the peer has the
	// message, but has not sent it over this edge. An eager peer still pushes the message, and an idle peer has
	// stopped.
	eager, idle float64

	// hot is the fraction of e.nodes that is eager, and hotEnds is the fraction of e.ends that is eager.
	hot, hotEnds float64
}

func newEpidemic(n Network) *epidemic {
	origin := 1 / n.LiveNodes // the fraction of the live nodes that has the message at first
	e := &epidemic{
		Network: n,
		nodes:   newGroups(n.Degree, n.Alive, 1-origin),
		ends:    newGroups(n.Degree-1, n.Alive, 1-origin),
		eager:   origin,
		hot:     origin,
		hotEnds: origin,
	}
	e.nodes.dropIsolated()
	return e
}

func (e *epidemic) newCourse() course {
	return course{missed: []float64{e.missed()}, live: e.LiveNodes}
}

// missed returns the fraction of the nodes that lacks the message.
func (e *epidemic) missed() float64 { return e.nodes.missedShare() }

// amongPeers converts a fraction of all edges, such as e.eager, to a fraction of the edges that the message has not
// crossed. A node without the message has only such edges. The live peer on such an edge lacks the message, is eager,
// or is idle.
func (e *epidemic) amongPeers(edges float64) float64 {
	return edges / (e.ends.missedShare() + e.eager + e.idle)
}

// reconcile computes one round of anti-entropy, in which a push takes three packets and a pull takes two. It returns
// the copies that arrive, per live node.
func (e *epidemic) reconcile() (copies float64) {
	a := e.arrives()
	return e.exchange(a*a*a, a*a)
}

// exchange computes one round in which each node pushes to one peer and pulls from it. push and pull are the chances
// of success between two live nodes. It returns the copies that arrive, per live node.
func (e *epidemic) exchange(push, pull float64) (copies float64) {
	degree := float64(e.Degree)
	senders := e.amongPeers(e.eager + e.idle)

	unsent := (1 - push/degree) * (1 - pull/degree) // the chance that the message does not cross a given edge
	e.eager *= unsent
	e.idle *= unsent
	return e.deliver(senders, push, pull)
}

// monger computes one round in which each eager node pushes to one peer. If the peer replies that it already has the
// message, the node stops with a chance of 1/k.
func (e *epidemic) monger(k float64) {
	degree := float64(e.Degree)
	senders := e.amongPeers(e.eager)

	needless := 0.0 // the fraction of an eager node's live peers that already has the message
	if e.hotEnds > 0 {
		useful := e.ends.missedShare() * e.eager / e.hotEnds // the fraction that lacks the message
		needless = max(0, 1-useful)
	}

	// A node stops with a chance of 1/k if its push arrives, the push was needless, and the reply arrives.
	stops := e.passes() * e.arrives() / k * needless // the chance that an eager node stops in this round
	stopsElsewhere := stops * (degree - 1) / degree  // the chance that it stops after a push over another edge

	unsent := e.eager * (1 - e.arrives()/degree) // the eager edges that the message does not cross in this round
	e.eager = unsent * (1 - stopsElsewhere)
	e.idle += unsent * stopsElsewhere
	e.hot *= 1 - stops
	e.hotEnds *= 1 - stops

	const noPull = 0
	e.deliver(senders, e.arrives(), noPull)
}

// deliver lets nodes get the message from their peers, and makes the receivers eager. senders is the fraction of the
// live peers that can send the message. push and pull are the chances that a push or a pull between two live nodes
// succeeds. deliver returns the copies that arrive, per live node.
func (e *epidemic) deliver(senders, push, pull float64) (copies float64) {
	degree := float64(e.Degree)
	pushPerPeer := senders * push / degree
	pullPerPeer := senders * pull / degree

	nodesBefore, endsBefore := e.nodes.missedShare(), e.ends.missedShare()
	copies = e.nodes.deliver(pushPerPeer, pullPerPeer)
	e.ends.deliver(pushPerPeer, pullPerPeer)

	reachedEnds := endsBefore - e.ends.missedShare()
	e.eager += reachedEnds
	e.hotEnds += reachedEnds
	e.hot += nodesBefore - e.nodes.missedShare()
	return copies
}

// groups divides nodes into groups by their number of live peers.
type groups struct {
	minPeers int       // the number of live peers in group 0; group i has minPeers+i
	share    []float64 // share[i] is the fraction of the nodes that is in group i
	missed   []float64 // missed[i] is the fraction of group i that lacks the message
}

// newGroups returns groups with binomially distributed sizes, without the negligible tails of the distribution. peers
// is the number of peers of each node, and alive is the chance that a peer is alive. missed is the fraction of each
// group that lacks the message.
func newGroups(peers int, alive, missed float64) groups {
	g := groups{minPeers: peers}
	for k := range peers + 1 {
		if share := binomial(peers, k, alive); share >= 1e-20 {
			g.minPeers = min(g.minPeers, k)
			g.share = append(g.share, share)
			g.missed = append(g.missed, missed)
		}
	}
	return g
}

// binomial returns the chance of k successes in n attempts.
func binomial(n, k int, chance float64) float64 {
	if chance == 1 { // the formula below would take the logarithm of 0
		if k == n {
			return 1
		}
		return 0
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
	hasIsolated := g.minPeers == 0
	hasOthers := len(g.share) > 1
	if !hasIsolated || !hasOthers {
		return
	}

	isolated := g.share[0]
	g.minPeers = 1
	g.share = g.share[1:]
	g.missed = g.missed[1:]
	for i := range g.share {
		g.share[i] /= 1 - isolated
	}
}

// missedShare returns the fraction of all nodes that lacks the message.
func (g *groups) missedShare() (sum float64) {
	for i, share := range g.share {
		sum += share * g.missed[i]
	}
	return sum
}

// deliver computes one round. For each live peer of a node, push is the chance that the peer pushes the message to the
// node, and pull the chance that the node pulls it from that peer. It returns the copies that arrive, per node.
func (g *groups) deliver(push, pull float64) (copies float64) {
	noPush := math.Pow(1-push, float64(g.minPeers)) // the chance that no peer of a node in group i pushes
	for i, share := range g.share {
		peers := float64(g.minPeers + i)
		copies += share * g.missed[i] * peers * (push + pull)
		noPull := 1 - peers*pull // a node pulls from only one peer, so the chances add up
		g.missed[i] *= noPull * noPush
		noPush *= 1 - push // the next group has one more peer
	}
	return copies
}
