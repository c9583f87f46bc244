package spreadtime

import "math"

// The default times of plumtree, in ticks of 5 ms. A packet takes one round of 10 ms. A graft is the request for a
// message that a peer has announced.
const (
	ticksPerRound = 2
	graftTimeout  = 20 * ticksPerRound // a node waits between this time and twice as long before its first request
	graftRetry    = 10 * ticksPerRound // the time between requests; it doubles after each pass over the announcers
	graftPasses   = 8                  // how often a node asks each announcer
	announceTime  = 1 + ticksPerRound  // announce_delay, and the latency of the announcement
	graftTime     = 2 * ticksPerRound  // the latencies of a request and its reply
)

// The recursion ends when the expected number of waiting nodes is negligible, or after maxTicks, which is 10 s.
const (
	negligible = 1e-4
	maxTicks   = 1000 * ticksPerRound
)

// Plumtree returns the number of rounds that a message takes in a tree that an earlier message has built. This includes
// the time that nodes wait before they request a lost copy. The result is too high if most runs miss some nodes.
func (n Network) Plumtree() float64 {
	c := n.forward(n.Degree)
	if n.Loss == 0 {
		return c.rounds()
	}

	// The tree gets further levels as long as the number of nodes that are still to be reached is not negligible.
	depth := 1
	for depth < len(c.missed) && n.LiveNodes*(c.missed[depth-1]-c.residue()) > negligible {
		depth++
	}
	t := newTree(n, depth)

	// The expected time is the sum, over all ticks, of the chance that some node is still waiting.
	ticks := 0.0
	waiting := math.Inf(1) // the expected number of nodes that wait for the message
	for now := 0; now < maxTicks && waiting > negligible; now++ {
		t.advance(now) // no node has a longer delay than the time since the start

		// At a depth that the message cannot have reached yet, all nodes wait.
		waiting = 0
		for h := 1; h < depth; h++ {
			nodes := n.LiveNodes * (c.missed[h-1] - c.missed[h]) // the nodes at depth h
			if delay := now - h*ticksPerRound; delay >= 0 {
				nodes *= t.waiting(h, delay)
			}
			waiting += nodes
		}

		someWaits := -math.Expm1(-waiting) // 1 - e^-waiting, by the Poisson distribution
		ticks += someWaits
	}
	return ticks / ticksPerRound
}

// tree models a message in a tree whose links lose packets. Without loss, the nodes at depth h get the message after
// h rounds. A node's delay is the number of ticks since that time.
//
// A node gets the message from its parent, or requests it from one of its other peers, which announce it. The model
// assumes that these peers have the same delays as the node.
type tree struct {
	loss       float64
	announcers float64 // the expected number of a node's live peers other than its parent
	levels     []level // levels[h] describes the nodes at depth h

	// unanswered[i] is the chance that no request has been answered i ticks after the first announcement.
	unanswered []float64
}

// level holds the chances for a node at one depth of the tree.
type level struct {
	missed    []float64 // missed[d] is the chance that the node lacks the message at delay d
	announced []float64 // announced[d] is the chance that the first announcement arrives at delay d
	silent    float64   // the chance that no announcement has arrived yet
	residue   float64   // the chance that the node never gets the message
}

func newTree(n Network, depth int) *tree {
	t := &tree{loss: n.Loss, announcers: float64(n.Degree-1) * n.Alive, levels: make([]level, depth)}
	for h := 1; h < depth; h++ {
		l := &t.levels[h]
		l.silent = 1

		// The residue is the least fixed point of this recursion, which approaches it from below.
		for range maxRounds {
			next := t.notFrom(t.levels[h-1].residue) * t.noAnnouncement(l.residue)
			if next-l.residue < 1e-15 {
				break
			}
			l.residue = next
		}
	}
	return t
}

// notFrom returns the chance that nothing arrives from a peer that lacks the message with the given chance.
func (t *tree) notFrom(missed float64) float64 { return t.loss + (1-t.loss)*missed }

// noAnnouncement returns the chance that no announcement arrives, if each announcer lacks the message with the given
// chance.
func (t *tree) noAnnouncement(missed float64) float64 {
	return math.Pow(t.notFrom(missed), t.announcers)
}

// advance computes the chances of all levels for the next delay.
func (t *tree) advance(delay int) {
	t.unanswered = append(t.unanswered, t.noReply(delay))
	t.levels[0].missed = append(t.levels[0].missed, 0) // the origin always has the message

	for h := 1; h < len(t.levels); h++ {
		l := &t.levels[h]

		// The announcers have the same delays as the node, and their announcements take announceTime.
		peersMissed := 1.0
		if delay >= announceTime {
			peersMissed = l.missed[delay-announceTime]
		}
		silent := min(t.noAnnouncement(peersMissed), l.silent)
		l.announced = append(l.announced, l.silent-silent)
		l.silent = silent

		// The node lacks the message if neither its parent nor a request has delivered it. notGrafted is the chance
		// that no request has delivered it. There are two cases: no announcement has arrived, or an announcement has
		// arrived but all requests since then are unanswered.
		notGrafted := silent
		for at, chance := range l.announced {
			notGrafted += chance * t.unanswered[delay-at]
		}
		notFromParent := t.notFrom(t.levels[h-1].missed[delay])
		l.missed = append(l.missed, notFromParent*notGrafted)
	}
}

// noReply returns the chance that no request has been answered when the first announcement is the given ticks old.
func (t *tree) noReply(ticks int) float64 {
	announcers := max(1, int(math.Round(t.announcers*(1-t.loss))))
	fails := 1 - (1-t.loss)*(1-t.loss) // the chance that a request or its reply is lost

	// Average over the possible waits before the first request.
	sum := 0.0
	for wait := graftTimeout; wait <= 2*graftTimeout; wait++ {
		sent := requests(ticks-wait-graftTime, announcers) // only these requests can have a reply by now
		sum += math.Pow(fails, float64(sent))
	}
	const possibleWaits = graftTimeout + 1
	return sum / possibleWaits
}

// requests returns how many requests a node has sent when its first request is the given ticks old. In each pass, the
// node asks all announcers, one after another.
func requests(ticks, announcers int) (sent int) {
	for pass := 0; pass < graftPasses && ticks >= 0; pass++ {
		gap := graftRetry << pass
		sent += min(ticks/gap+1, announcers)
		ticks -= announcers * gap
	}
	return sent
}

// waiting returns the chance that a node at depth h is still waiting for a message that its parent has. The node's
// descendants wait too, but they are not counted, because their waits depend on this one.
func (t *tree) waiting(h, delay int) float64 {
	// onlyParentHas returns the chance that the parent has the message and the node does not. Nothing arrives from the
	// parent if the parent lacks the message, or if the parent's copy is lost. The result is the part of missed that
	// falls to the second case.
	onlyParentHas := func(missed, parentMissed float64) float64 {
		return missed * t.loss * (1 - parentMissed) / t.notFrom(parentMissed)
	}

	l, parent := t.levels[h], t.levels[h-1]
	atDelay := onlyParentHas(l.missed[delay], parent.missed[delay])
	forever := onlyParentHas(l.residue, parent.residue) // a node that never gets the message does not count as waiting
	return max(0, atDelay-forever)
}
