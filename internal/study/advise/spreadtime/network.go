package spreadtime

import "math"

// Network is a random regular graph in which one live node has a message.
type Network struct {
	LiveNodes float64 // number of live nodes, at least 2
	Degree    int     // peers of each node, including crashed ones
	Alive     float64 // fraction of the nodes that is alive, above 0
	Loss      float64 // chance that a packet is lost, below 1
}

// Cost holds the rounds and the packets until all nodes have the message, for a protocol that never stops sending.
type Cost struct {
	Rounds  float64
	Payload float64 // the packets that carry the message, in the whole network
	Control float64 // all other packets
}

// maxRounds ends a recursion that does not converge.
const maxRounds = 100_000

// arrives is the chance that a packet between two live nodes arrives.
func (n Network) arrives() float64 { return 1 - n.Loss }

// passes is the chance that a peer is alive and a packet to it arrives.
func (n Network) passes() float64 { return n.Alive * n.arrives() }

// contactPackets returns the packets of a node's contact with a random peer: a request if the peer is alive, and a
// reply if the request arrives.
func (n Network) contactPackets() float64 { return n.Alive + n.passes() }

// Relay returns the rounds of a message that each node forwards once to all its peers.
func (n Network) Relay() float64 { return n.Fanout(n.Degree) }

// Fanout returns the rounds of a message that each node forwards once to a number of random peers.
func (n Network) Fanout(fanout int) float64 { return n.forward(fanout).rounds() }

// forward returns the course of a message that each node forwards once to fanout random peers.
func (n Network) forward(fanout int) course {
	degree := float64(n.Degree)
	others := 1 - 1/n.LiveNodes                     // the fraction of the live nodes that is not the origin
	chance := n.passes() * float64(fanout) / degree // the chance that the message passes a given link

	c := course{missed: []float64{others}, live: n.LiveNodes}
	silent := 1.0 // the chance that a link has not delivered the message yet
	for settled := false; !settled; {
		peerMissed := others * math.Pow(silent, degree-1) // the peer is not the origin, and its other links are silent
		silent = 1 - chance*(1-peerMissed)
		settled = c.add(others * math.Pow(silent, degree))
	}

	if chance == 1 { // the graph is connected, so the message reaches every node
		c.missed[len(c.missed)-1] = 0
	}
	return c
}

// Mongering returns the rounds of rumor mongering by push, with feedback and a coin of 1/k.
func (n Network) Mongering(k int) float64 {
	e := newEpidemic(n)
	c := e.newCourse()
	for range maxRounds {
		e.monger(float64(k))
		c.add(e.missed())
		if e.eager*n.LiveNodes < 1e-9 { // no eager node is left with a peer that lacks the message
			break
		}
	}
	return c.rounds()
}

// AntiEntropy returns the cost of reconciling with a random peer in each round.
func (n Network) AntiEntropy() Cost {
	e := newEpidemic(n)
	c := e.newCourse()
	copies := 0.0 // the copies that have arrived, per live node
	for settled := false; !settled; {
		copies += e.reconcile()
		settled = c.add(e.missed())
	}

	return Cost{
		Rounds:  c.rounds(),
		Payload: n.LiveNodes * copies / n.arrives(),
		Control: c.rounds() * n.LiveNodes * n.contactPackets(),
	}
}

// PushPull returns the cost of a rumor that all nodes push and pull in each round.
func (n Network) PushPull() Cost {
	e := newEpidemic(n)
	c := e.newCourse()
	for settled := false; !settled; {
		e.exchange(n.arrives(), n.arrives()*n.arrives()) // a pull takes a request and a reply
		settled = c.add(e.missed())
	}

	// In each round, every node sends a pull request. A node with the message also pushes it, and answers requests.
	cost := Cost{Rounds: c.rounds(), Control: c.rounds() * n.LiveNodes * n.Alive}
	for _, missed := range c.missed {
		cost.Payload += c.unfinished(missed) * n.LiveNodes * (1 - missed) * n.contactPackets()
	}
	return cost
}

// Hybrid returns the cost of Mongering that adds a round of AntiEntropy after every period rounds.
func (n Network) Hybrid(k, period int) (cost Cost) {
	e := newEpidemic(n)
	c := e.newCourse()
	for settled := false; !settled; {
		// Mongering alone may stall until the next reconciliation, so only a whole period shows convergence.
		beforePeriod := c
		for round := 1; round <= period; round++ {
			cost.Payload += n.LiveNodes * e.hot * n.Alive    // the pushes
			cost.Control += n.LiveNodes * e.hot * n.passes() // the feedback
			e.monger(float64(k))

			if round == period {
				unfinished := -math.Expm1(-n.LiveNodes * e.missed()) // the chance that some node still lacks the message
				cost.Control += unfinished * n.LiveNodes * n.contactPackets()
				cost.Payload += n.LiveNodes * e.reconcile() / n.arrives()
			}
			c.add(e.missed())
		}

		settled = beforePeriod.settlesAt(e.missed())
	}

	cost.Rounds = c.rounds()
	return cost
}

// course records how a message spreads, round by round.
type course struct {
	missed []float64 // missed[t] is the chance that a live node lacks the message after t rounds
	live   float64   // the number of live nodes
}

// residue returns the fraction of the nodes that lacks the message after the last round.
func (c course) residue() float64 { return c.missed[len(c.missed)-1] }

// add adds a round, and reports whether the recursion has converged.
func (c *course) add(missed float64) (settled bool) {
	settled = c.settlesAt(missed)
	c.missed = append(c.missed, missed)
	return settled
}

// settlesAt reports whether the recursion has converged, given its next value.
func (c course) settlesAt(next float64) bool {
	last := c.residue()

	// A tiny change means that the spread has stalled. But the changes are also tiny at the very start, so the test
	// applies only once more than two nodes have the message.
	hasSpread := last < 1-2/c.live
	hasStalled := hasSpread && last-next < 1e-12*last
	hasReachedAll := next*c.live < 1e-15
	return hasStalled || hasReachedAll || len(c.missed) > maxRounds
}

// unfinished returns the chance that a delivery is still to come, given the fraction of the nodes that lacks the
// message.
func (c course) unfinished(missed float64) float64 {
	// The number of deliveries that are still to come is Poisson distributed, so it is 0 with a chance of e^-expected.
	expected := c.live * (missed - c.residue())
	return -math.Expm1(-expected)
}

// rounds returns the expected number of rounds until the last delivery.
func (c course) rounds() (sum float64) {
	for _, missed := range c.missed {
		sum += c.unfinished(missed)
	}
	return sum
}
