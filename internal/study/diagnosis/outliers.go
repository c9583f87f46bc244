package diagnosis

import (
	"cmp"
	"math"
	"slices"

	"gossip/internal/files/agentlog"
)

// This file finds the members that are in more accusations than chance explains. If no member is at fault, each log has
// about the same number of accusations, and each of them names a random member.

const (
	// If the accusations are random, some member is an outlier with at most the probability outlierChance, and a clear
	// one with at most clearChance. Only a clear outlier can be a culprit.
	outlierChance, clearChance = 0.05, 0.005

	// An outlier also has at least outlierOdds times the expected odds, because in long logs trivial differences are
	// significant too. A clear one has clearOdds, because healthy members differ as well, as in their load.
	outlierOdds, clearOdds = 3, 10

	// A member whose count has a higher probability than this is not worth a closer look.
	candidateChance = 0.05
)

// An outlier is a member that stands out.
type outlier struct {
	member  id
	isClear bool // see clearChance
}

// outliers returns the members that stand out, the most significant first. incidents is the number of incidents in the
// logs, which share the chances.
//
// One culprit can hide another, and makes its victims look bad. So the function first sets aside candidates, one after
// the other. It then keeps those that stand out without the accusations of the other candidates.
func (e *evidence) outliers(incidents int) []outlier {
	isBeyond := func(b binomial, chance, odds float64) bool {
		return b.logChance() < math.Log(chance/float64(incidents*e.size)) && b.hasOdds(odds)
	}

	rest := e.newTally()
	candidates := rest.removeCandidates()
	for {
		var found []outlier
		var kept, dropped []id
		for _, member := range candidates {
			result := rest.testAlone(member)
			if isBeyond(result, outlierChance, outlierOdds) && rest.hasAccusers(member) {
				found = append(found, outlier{member, isBeyond(result, clearChance, clearOdds)})
				kept = append(kept, member)
			} else {
				dropped = append(dropped, member)
			}
		}
		if dropped == nil {
			return found
		}

		for _, member := range dropped {
			rest.restore(member)
		}
		candidates = kept
	}
}

// A tally counts the accusations among the members that are not set aside.
type tally struct {
	*evidence
	aside   set
	total   int
	written map[id]int // the accusations in the log of each member
	named   map[id]int // the accusations in other logs that name each member

	// These numbers are means over the times of the accusations, because members come and go, and logs begin and end.
	members float64 // the members in the pool
	writers float64 // the logs that would show an accusation
}

func (e *evidence) newTally() *tally {
	t := &tally{evidence: e, aside: make(set), written: make(map[id]int), named: make(map[id]int)}
	for _, a := range e.accusations {
		t.count(a, +1)
	}

	limit := float64(e.reachedSize())
	t.members = min(limit, max(float64(e.givenSize), e.population.meanAt(e.accusations)))
	t.writers = min(limit, e.coverage.meanAt(e.accusations))
	return t
}

// reachedSize returns the number of members that probe each other. If many accusations in most logs leave some members
// out, these are not really in the pool. They may be in another network segment, and would make the rest stand out.
func (e *evidence) reachedSize() int {
	const perMember = 5 // random accusations would then miss hardly any member
	involved := len(e.accusationsOf)
	if len(e.accusations) >= perMember*involved && 2*e.activeLogs >= e.size && involved > 2 {
		return min(e.size, involved)
	}
	return e.size
}

func (t *tally) count(a accusation, step int) {
	if t.aside[a.accuser] || t.aside[a.accused] {
		return
	}

	writer, named := a.ends()
	t.total += step
	t.written[writer] += step
	t.named[named] += step
}

func (t *tally) setAside(member id) {
	for _, a := range t.accusationsOf[member] {
		t.count(a, -1)
	}
	t.aside[member] = true
	t.members--
	t.writers -= t.coveredShare(member, t.span)
}

func (t *tally) restore(member id) {
	delete(t.aside, member)
	t.members++
	t.writers += t.coveredShare(member, t.span)
	for _, a := range t.accusationsOf[member] {
		t.count(a, +1)
	}
}

// removeCandidates sets aside the members with remarkable counts, the least probable first. It stops at a third of the
// pool, because with more it is unclear which side is at fault.
func (t *tally) removeCandidates() (candidates []id) {
	involved := t.involved()
	for {
		ranked := t.remarkable(involved)
		if len(ranked) == 0 {
			return candidates
		}

		for _, member := range ranked {
			if len(candidates) == max(1, t.reachedSize()/3) {
				return candidates
			}
			if t.test(member).logChance() < math.Log(candidateChance) { // a victim is unremarkable by now
				t.setAside(member)
				candidates = append(candidates, member)
			}
		}
	}
}

// remarkable returns those of some members that are worth a closer look, the least probable first.
func (t *tally) remarkable(members []id) (ranked []id) {
	chances := make(map[id]float64)
	for _, member := range members {
		chance := t.test(member).logChance()
		if chance < math.Log(candidateChance) {
			chances[member] = chance
			ranked = append(ranked, member)
		}
	}

	slices.SortStableFunc(ranked, func(a, b id) int { return cmp.Compare(chances[a], chances[b]) })
	return ranked
}

// testAlone tests a member that is set aside, without the accusations of the other such members.
func (t *tally) testAlone(member id) binomial {
	t.restore(member)
	defer t.setAside(member)
	return t.test(member)
}

// hasAccusers reports whether several members accuse a member, if the logs can show that. Between only two members,
// either could be at fault. And a member that is rarely accused in return may pass on the accusations of others, or
// have a wrong clock that puts its log beside the quiet hours of the others.
func (t *tally) hasAccusers(member id) bool {
	var accusers []id
	accuses := 0
	for _, a := range t.accusationsOf[member] {
		switch {
		case a.accused == member && !t.aside[a.accuser]:
			accusers = append(accusers, a.accuser)
		case a.accuser == member && !t.aside[a.accused]:
			accuses++
		}
	}
	if slices.Contains(accusers, agentlog.Nobody) {
		return true
	}

	needed := min(2, max(1, t.otherLogs(member)))
	isAccusedInReturn := clearOdds*len(accusers) >= accuses
	return len(setOf(accusers)) >= needed && isAccusedInReturn
}

// test returns the more remarkable of two counts: how often the other logs name a member, and how often it is at
// either end of an accusation. The second count proves nothing without other logs, so one log cannot convict its
// writer.
func (t *tally) test(member id) binomial {
	others := max(1, t.members-1)
	named := binomial{hits: t.named[member], trials: t.total - t.written[member], p: 1 / others}
	if t.written[member] == 0 {
		return named
	}

	// The own log counts in full, even if it covers only a part of the incident. That favors the member.
	otherWriters := min(t.writers-t.coveredShare(member, t.span), float64(t.otherLogs(member)))
	ownShare := 1 / (1 + max(0, otherWriters))
	atAnEnd := binomial{hits: named.hits + t.written[member], trials: t.total, p: 1 - (1-ownShare)*(1-named.p)}
	if atAnEnd.logChance() < named.logChance() {
		return atAnEnd
	}
	return named
}

// A binomial is the outcome of some trials, each of which is a hit with probability p.
type binomial struct {
	hits, trials int
	p            float64
}

// logChance returns the logarithm of the probability of at least so many hits. It is a close upper bound: the terms of
// the sum shrink at least as fast as the first two.
func (b binomial) logChance() float64 {
	k, n := float64(b.hits), float64(b.trials)
	if k <= n*b.p {
		return 0
	}

	first := logFactorial(n) - logFactorial(k) - logFactorial(n-k) + k*math.Log(b.p) + (n-k)*math.Log1p(-b.p)
	ratio := (n - k) / (k + 1) * b.p / (1 - b.p)
	return min(0, first-math.Log1p(-ratio))
}

// hasOdds reports whether the odds of a hit are at least so many times the expected odds.
func (b binomial) hasOdds(factor float64) bool {
	return float64(b.hits)*(1-b.p) >= factor*float64(b.trials-b.hits)*b.p
}

func logFactorial(n float64) float64 {
	value, _ := math.Lgamma(n + 1)
	return value
}
