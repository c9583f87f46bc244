package sim

import (
	"math"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// LiarRounds is how many rounds after the last fault an aggregation ends if Config.Until is 0, and the Byzantine
// nodes keep the estimates from ever settling on the true result.
const LiarRounds = 100

// liars says which nodes lie.
type liars struct {
	all    fault.Timeline  // the lies of the run
	ever   []int           // their nodes, ascending
	active fault.Timeline  // the lies that have begun and not ended
	now    gossip.PeerList // their nodes
}

func (l *liars) prepare(cfg Config) {
	all := cfg.faultsInTime().Lies()
	*l = liars{all: all, ever: all.Byzantine()}
}

func (l *liars) update(applied fault.Timeline) {
	l.active, l.now = applied.Misbehaving().Lies(), l.now[:0]
	for _, id := range l.active.Byzantine() {
		l.now = append(l.now, gossip.NodeID(id))
	}
}

// has reports whether a node lies at any time of the run.
func (l *liars) has(id gossip.NodeID) bool {
	_, found := slices.BinarySearch(l.ever, int(id))
	return found
}

// MeasuresLiars reports whether the result has the metrics of liars.
func (c Config) MeasuresLiars() bool { return c.CountLiars || len(c.Faults.Lies()) > 0 }

// claim returns the value that some lies make the node with index i report.
func (s *simulation) claim(lies fault.Timeline, i int) float64 {
	if value, found := lies.Claim(i + 1); found {
		return value
	}
	return s.input(i)
}

// outlastsLiars reports whether a run has had its LiarRounds. Besides liars, nodes that corrupt keep a median
// from settling: they report 0.
func (e *estimates) outlastsLiars(s *simulation) bool {
	faults := s.cfg.Faults
	if s.cfg.Until > 0 || len(faults) == 0 || s.now < int64(faults[len(faults)-1].At)+LiarRounds*e.roundLength {
		return false
	}
	corrupts := func(c gossip.Conduct) bool { return c == gossip.Corrupts }
	return len(s.liars.now) > 0 || e.ranks != nil && slices.ContainsFunc(s.audience.conducts, corrupts)
}

// setPull sets liar_pull, unless the liars claim the true result on average.
func (e *estimates) setPull(s *simulation, r *Result) {
	var claims, distances, count float64
	for _, id := range s.liars.ever {
		claims += s.claim(s.liars.all, id-1)
	}
	way := claims/float64(len(s.liars.ever)) - e.truth
	if !(math.Abs(way) > nearZero*e.scale) { // also without liars
		return
	}
	for i := range s.nodes {
		if estimate, ok := s.nodes[i].Estimate(); ok && s.isLiveHonest(i) {
			distances += estimate - e.truth
			count++
		}
	}
	r.Set("liar_pull", distances/count/way)
}
