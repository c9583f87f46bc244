package diagnosis

import (
	"maps"
	"slices"
	"time"

	"gossip/internal/files/agentlog"
)

// This file decides what the error lines of a pool prove, after all of its incidents were judged.

// warnings returns a warning for each hint that the pool has, the most important first.
func (p *pool) warnings(incidents []*Incident) []Warning {
	others := p.isolatedAgents()
	for _, member := range slices.Sorted(maps.Keys(p.unreachables)) {
		others = append(others, p.joinLine(member, agentlog.Unreachable))
	}

	w := weighing{pool: p, incidents: incidents, joined: p.joinTimes(), end: p.end()}
	warnings := []Warning{}
	for _, c := range slices.Concat(p.cluesOf(others), p.clues) {
		if part, status := w.weigh(c); part.lines != nil {
			warnings = append(warnings, w.describe(part, status))
		}
	}

	slices.SortStableFunc(warnings, byStatus)
	return warnings
}

func byStatus(a, b Warning) int {
	return slices.Index(statuses, a.Status) - slices.Index(statuses, b.Status)
}

// A weighing has what decides about the error lines of a pool.
type weighing struct {
	*pool
	incidents []*Incident
	joined    map[writer]time.Duration // the result of joinTimes
	end       time.Duration            // the time of the last line of any log
}

// weigh returns what a clue proves, and the part of it that does. That part is empty if the clue needs no mention.
func (w weighing) weigh(c clue) (clue, Status) {
	// In an incident, the members break a few connections too, which look like those of another program.
	const few = 10
	mayBeOfMembers := c.count() < few && len(w.incidents) > 0

	switch {
	case c.hint.Class == agentlog.Harmless && mayBeOfMembers:
		return clue{}, Harmless
	case c.hint.Class == agentlog.Harmless:
		return c, Harmless
	case w.causes[c.hint]:
		return c, ShowsWrongSetup
	case w.hasMoved(c):
		return c, Transient
	case c.hint == agentlog.SameName && w.usesSerf(): // the lines stop when Serf ends one of the two agents
		return c, w.lastingStatus(c)
	}

	open := c.onlyAt(w.isOpen)
	failedJoins := open.only(w.hasFailedToJoin)
	switch {
	case open.lines == nil && len(w.incidents) > 0:
		return clue{}, Transient
	case open.lines == nil:
		return c, Transient
	case c.hint.Class == agentlog.OfSetup:
		if failedJoins.lines != nil || goesOn(open.times(), w.end) {
			return open, ShowsWrongSetup
		}
		return open, Transient
	case failedJoins.lines != nil:
		return failedJoins, w.lastingStatus(failedJoins)
	}
	return w.weighAgainstOutages(open)
}

// isOpen reports whether a line still counts. An error of a start does not if its writer has joined afterwards.
func (w weighing) isOpen(lines *agentlog.ErrorLines, at time.Duration) bool {
	joined, hasJoined := w.joined[writerOf(lines)]
	if !lines.IsOfStart || !hasJoined {
		return true
	}

	// An agent tries all of its join addresses, so it may log the failure of one just after the success of another.
	hasStarted := lines.Agent != agentlog.Nobody && w.contacts[lines.Agent].started != 0
	if hasStarted {
		joined += startupTime
	}
	return at > joined
}

// hasFailedToJoin reports whether the writer of some errors has failed to start or to join, without a later success.
func (w weighing) hasFailedToJoin(lines *agentlog.ErrorLines) bool {
	_, hasJoined := w.joined[writerOf(lines)]
	if !lines.IsOfStart || hasJoined {
		return false
	}
	return w.wouldShowJoin(lines) || goesOn(lines.Times, lines.EndOfLog)
}

// lastingStatus returns the status of a clue whose lines may go on. Healthy agents write the errors of a start or a
// link for a short time too, so these are a proof only if they recur in logs that would show a join.
func (w weighing) lastingStatus(c clue) Status {
	// If the probes go over TCP too, a closed port would make them fail.
	wouldFailProbes := c.hint == agentlog.NoTCP && w.hasOnlyTCP

	var proof clue
	switch {
	case c.hint.Class == agentlog.OfStart:
		proof = c.only(w.wouldShowJoin).only(w.hasFailedToJoin)
	case c.hint.Class == agentlog.OfLink && !wouldFailProbes:
		proof = c.only(w.wouldShowJoin)
	}

	if span := proof.span(); span.Until-span.From < usualRetry {
		return Persists
	}
	return ShowsWrongSetup
}

// weighAgainstOutages weighs a clue whose lines also appear while a member is down, leaves or loses packets.
func (w weighing) weighAgainstOutages(c clue) (clue, Status) {
	isUnexplained := func(_ *agentlog.ErrorLines, at time.Duration) bool {
		return !w.isNearLeave(at) && w.incidentAt(at) == nil
	}
	unexplained := c.onlyAt(isUnexplained)
	if goesOn(unexplained.times(), w.end) {
		return unexplained, w.lastingStatus(unexplained)
	}

	count := c.count()
	during := c.onlyAt(func(_ *agentlog.ErrorLines, at time.Duration) bool {
		incident := w.incidentAt(at)
		return incident != nil && mayExplain(c.hint, count, incident)
	})
	if during.lines != nil {
		return during, DuringIncident
	}
	return unexplained, Transient
}

// mayExplain reports whether so many lines of a hint add anything to an incident. The errors that every outage has
// would only distract, unless they are frequent and the cause is unknown.
func mayExplain(hint *agentlog.Hint, lines int, i *Incident) bool {
	switch {
	case hint == agentlog.NoUDP:
		return i.Verdict == CannotTell && isNearlyAll(i.OnlyTCP, i.Accusations)
	case hint == agentlog.NoTCP, hint.IsVague, hint.Class == agentlog.OfStart:
		return i.Verdict == CannotTell && 2*lines >= i.Accusations
	}
	return true
}

// incidentAt returns an incident that can explain an error line, or nil.
func (w weighing) incidentAt(at time.Duration) *Incident {
	const margin = time.Minute // memberlist goes on sending to a dead member for a while
	when := w.timeOf(at)
	for _, i := range w.incidents {
		if !when.Before(i.From.Add(-margin)) && !when.After(i.Until.Add(margin)) {
			return i
		}
	}
	return nil
}

// isNearLeave reports whether any member left in good order at about a time.
func (w weighing) isNearLeave(at time.Duration) bool {
	return len(between(w.allLeaves, at-w.intervals(afterLeave), at+w.intervals(beforeLeave))) > 0
}

// usualRetry is the time within which joins and push/pull repeat.
const usualRetry = time.Minute

// goesOn reports whether lines at some ascending times may not have stopped before the end of their log. Lines without
// a time always may.
func goesOn(times []time.Duration, end time.Duration) bool {
	if slices.Contains(times, 0) {
		return true
	}

	const recent = 10 * time.Minute
	latest := between(times, end-recent, end)

	longestGap := time.Duration(0)
	for i := 1; i < len(latest); i++ {
		longestGap = max(longestGap, latest[i]-latest[i-1])
	}
	return len(latest) > 0 && end-latest[len(latest)-1] <= usualRetry+2*longestGap
}
