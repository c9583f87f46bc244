package spreadtime

import "math"

// The default times of plumtree, in ticks. A packet takes one round of 10 ms.
const (
	ticksPerRound = 2
	graftTimeout  = 20 * ticksPerRound // the wait is drawn from this to twice as much
	graftRetry    = 10 * ticksPerRound // doubles each time that all announcers were asked
	graftPasses   = 8                  // how often each announcer is asked
	announceTime  = 1 + ticksPerRound  // announce_delay, and the latency of the announcement
	graftTime     = 2 * ticksPerRound  // the latencies of a request and its reply
)

// The recursion ends when fewer nodes than this are expected to wait, or after 10 s.
const (
	negligible = 1e-4
	maxTicks   = 1000 * ticksPerRound
)

// Plumtree returns the rounds of a message in a tree that an earlier message has built, including the time
// that nodes wait before they request a lost copy. It is too high if most runs miss some nodes.
func (n Network) Plumtree() float64 {
	c := n.forward(n.Degree)
	if n.Loss == 0 {
		return c.rounds()
	}
	depth := 1
	for depth < len(c.missed) && n.Living*(c.missed[depth-1]-c.residue()) > negligible {
		depth++
	}
	t := newTree(n, depth)
	ticks := 0.0
	for now, waiting := 0, math.Inf(1); now < maxTicks && waiting > negligible; now++ {
		t.advance(now)
		waiting = 0
		for h := 1; h < depth; h++ {
			nodes := n.Living * (c.missed[h-1] - c.missed[h])
			if delay := now - h*ticksPerRound; delay >= 0 {
				nodes *= t.waiting(h, delay)
			}
			waiting += nodes
		}
		ticks -= math.Expm1(-waiting)
	}
	return ticks / ticksPerRound
}

// tree is a message in a tree whose links lose packets. Without loss, the nodes at depth h get it after h
// rounds; a delay is the number of ticks since then. A node gets the message from its parent, or requests it
// from the other peers, which announce it and are assumed to have the same delays as the node.
type tree struct {
	loss       float64
	announcers float64
	levels     []level   // by depth
	unanswered []float64 // the chance that all requests have failed, by ticks since the first announcement
}

// level has the chances of a node at one depth.
type level struct {
	missed    []float64 // that it lacks the message, by delay
	announced []float64 // that the first announcement arrives, by delay
	silent    float64   // that none has arrived yet
	residue   float64   // that it never gets the message
}

func newTree(n Network, depth int) *tree {
	t := &tree{loss: n.Loss, announcers: float64(n.Degree-1) * n.Alive, levels: make([]level, depth)}
	for h := 1; h < depth; h++ {
		l := &t.levels[h]
		l.silent = 1
		for range maxRounds { // ascends to the least root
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

func (t *tree) noAnnouncement(missed float64) float64 {
	return math.Pow(t.notFrom(missed), t.announcers)
}

// advance computes the chances of all levels for the next delay.
func (t *tree) advance(delay int) {
	t.unanswered = append(t.unanswered, t.noReply(delay))
	t.levels[0].missed = append(t.levels[0].missed, 0) // the origin
	for h := 1; h < len(t.levels); h++ {
		l, peersMissed := &t.levels[h], 1.0
		if delay >= announceTime {
			peersMissed = l.missed[delay-announceTime]
		}
		silent := min(t.noAnnouncement(peersMissed), l.silent)
		l.announced, l.silent = append(l.announced, l.silent-silent), silent
		notGrafted := silent
		for at, chance := range l.announced {
			notGrafted += chance * t.unanswered[delay-at]
		}
		l.missed = append(l.missed, t.notFrom(t.levels[h-1].missed[delay])*notGrafted)
	}
}

// noReply returns the chance that no request has been answered some ticks after the first announcement.
func (t *tree) noReply(ticks int) float64 {
	announcers := max(1, int(math.Round(t.announcers*(1-t.loss))))
	fails, sum := 1-(1-t.loss)*(1-t.loss), 0.0
	for wait := graftTimeout; wait <= 2*graftTimeout; wait++ {
		sum += math.Pow(fails, float64(requests(ticks-wait-graftTime, announcers)))
	}
	return sum / (graftTimeout + 1)
}

// requests returns how many requests a node has sent some ticks after its first one.
func requests(ticks, announcers int) (sent int) {
	for pass := 0; pass < graftPasses && ticks >= 0; pass++ {
		gap := graftRetry << pass
		sent += min(ticks/gap+1, announcers)
		ticks -= announcers * gap
	}
	return sent
}

// waiting returns the chance that a node at depth h still waits for a message that its parent has. The nodes
// below it wait too, but they are not independent of it, so they do not count.
func (t *tree) waiting(h, delay int) float64 {
	belowHolder := func(missed, parentMissed float64) float64 {
		return missed * t.loss * (1 - parentMissed) / t.notFrom(parentMissed)
	}
	l, parent := t.levels[h], t.levels[h-1]
	return max(0, belowHolder(l.missed[delay], parent.missed[delay])-belowHolder(l.residue, parent.residue))
}
