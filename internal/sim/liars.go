package sim

import (
	"math"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
)

// liars says which nodes lie.
type liars struct {
	all     fault.Timeline  // the lies of the run
	ever    []int           // the IDs of the nodes that lie at any time, ascending
	active  fault.Timeline  // the lies that have begun and not ended
	current gossip.PeerList // the IDs of the nodes that currently lie
}

func (l *liars) prepare(cfg runspec.Config) {
	all := cfg.FaultsInTime().Lies()
	*l = liars{all: all, ever: all.Byzantine()}
}

func (l *liars) update(applied fault.Timeline) {
	l.active = applied.Misbehaving().Lies()
	l.current = l.current[:0]
	for _, id := range l.active.Byzantine() {
		l.current = append(l.current, gossip.NodeID(id))
	}
}

// has reports whether a node lies at any time of the run.
func (l *liars) has(id gossip.NodeID) bool {
	_, found := slices.BinarySearch(l.ever, int(id))
	return found
}

// claim returns the value that the node with index i reports under the given lies. The default is its true input.
func (s *simulation) claim(lies fault.Timeline, i int) float64 {
	if value, found := lies.Claim(i + 1); found {
		return value
	}
	return s.input(i)
}

// isDisturbedTooLong reports whether Byzantine nodes are still disturbing the estimates LiarRounds rounds after the
// last fault, so that the run must end.
func (e *estimates) isDisturbedTooLong(s *simulation) bool {
	faults := s.cfg.Faults
	if s.cfg.Until > 0 || len(faults) == 0 {
		return false
	}
	lastFault := int64(faults[len(faults)-1].At)
	if s.now < lastFault+runspec.LiarRounds*e.roundLength {
		return false
	}

	hasLiars := len(s.liars.current) > 0
	// A node with the conduct Corrupts sends 0 in place of each value, which keeps a median from settling.
	hasCorruptMedian := e.isMedian() && slices.Contains(s.audience.conducts, gossip.Corrupts)
	return hasLiars || hasCorruptMedian
}

// setLiarPull sets liar_pull: the mean error of the honest nodes, as a fraction of the mean error of the liars' claims.
// It sets nothing if the liars claim the true result on average.
func (e *estimates) setLiarPull(s *simulation, r *measure.Result) {
	var claims float64
	for _, id := range s.liars.ever {
		claims += s.claim(s.liars.all, id-1)
	}
	claimError := claims/float64(len(s.liars.ever)) - e.truth // NaN if there are no liars
	isClaimFalse := math.Abs(claimError) > nearZero*e.scale   // false for NaN
	if !isClaimFalse {
		return
	}

	var errorSum, count float64
	for i := range s.nodes {
		if estimate, ok := s.nodes[i].Estimate(); ok && s.isLiveHonest(i) {
			errorSum += estimate - e.truth
			count++
		}
	}
	r.Set("liar_pull", errorSum/count/claimError)
}
