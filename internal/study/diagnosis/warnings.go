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
		return c, ShowsWrongSetup
	}

	open := c.onlyAt(w.isOpen)
	switch {
	case slices.ContainsFunc(open.lines, w.hasFailedToJoin):
		return open, ShowsWrongSetup
	case open.lines == nil && len(w.incidents) > 0:
		return clue{}, Transient
	case open.lines == nil:
		return c, Transient
	case c.hint.Class == agentlog.OfSetup:
		return open, w.statusByTime(open, ShowsWrongSetup)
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
	return w.wouldShowJoin(lines.Agent) || goesOn(lines.Times, lines.EndOfLog)
}

// weighAgainstOutages weighs a clue whose lines also appear while a member is down, leaves or loses packets.
func (w weighing) weighAgainstOutages(c clue) (clue, Status) {
	count := c.count()
	isUnexplained := func(_ *agentlog.ErrorLines, at time.Duration) bool {
		return !w.isNearLeave(at) && w.incidentAt(at, c.hint, count) == nil
	}
	unexplained := c.onlyAt(isUnexplained)

	// If the probes go over TCP too, a closed port would make them fail, and a log at the level INFO would show that.
	wouldFailProbes := c.hint == agentlog.NoTCP && w.hasOnlyTCP && w.countInfoLogs() > 0

	lasting := Persists
	if c.hint.Class == agentlog.OfLink && !wouldFailProbes {
		lasting = ShowsWrongSetup
	}
	if status := w.statusByTime(unexplained, lasting); status != Transient {
		return unexplained, status
	}

	during := c.onlyAt(func(_ *agentlog.ErrorLines, at time.Duration) bool {
		incident := w.incidentAt(at, c.hint, count)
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
		return i.Verdict == CannotTell && i.FailedProbes == 0
	case hint == agentlog.NoTCP, hint.IsVague, hint.Class == agentlog.OfStart:
		return i.Verdict == CannotTell && 2*lines >= i.Accusations
	}
	return true
}

// incidentAt returns an incident that can explain one of so many lines of a hint, or nil.
func (w weighing) incidentAt(at time.Duration, hint *agentlog.Hint, lines int) *Incident {
	const margin = time.Minute // memberlist goes on sending to a dead member for a while
	when := w.timeOf(at)
	for _, i := range w.incidents {
		if when.Before(i.From.Add(-margin)) || when.After(i.Until.Add(margin)) {
			continue
		}

		// An outage fails more probes than connections, unless the probes are connections too.
		isSlight := i.Verdict == CannotTell && len(i.Deaths) == 0 && i.Accusations < lines
		if hint != agentlog.NoTCP || w.hasOnlyTCP || !isSlight {
			return i
		}
	}
	return nil
}

// isNearLeave reports whether any member left in good order at about a time.
func (w weighing) isNearLeave(at time.Duration) bool {
	return len(between(w.allLeaves, at-w.intervals(afterLeave), at+w.intervals(beforeLeave))) > 0
}

// statusByTime returns the status lasting if the lines of a clue recur until the logs end. In logs that can show a
// healthy pool, a single burst at the end proves less: it only forbids that verdict, and not even that if it is vague.
func (w weighing) statusByTime(c clue, lasting Status) Status {
	var times []time.Duration
	for _, lines := range c.lines {
		times = append(times, lines.Times...)
	}
	slices.Sort(times)
	if !goesOn(times, w.end) {
		return Transient
	}

	const longestBurst = 5 * time.Second
	latest := between(times, w.end-recent, w.end)
	isBurst := times[0] != 0 && latest[len(latest)-1]-latest[0] < longestBurst
	switch {
	case !isBurst || !w.hasEnoughLogs():
		return lasting
	case c.hint.IsVague:
		return Transient
	}
	return Persists
}

// recent is the time before the end of the logs in which an error must recur to count as lasting.
const recent = 10 * time.Minute

// goesOn reports whether lines at some ascending times may not have stopped before the end of their log. Lines without
// a time always may.
func goesOn(times []time.Duration, end time.Duration) bool {
	if len(times) == 0 {
		return false
	}
	if times[0] == 0 {
		return true
	}

	longestGap := time.Duration(0)
	latest := between(times, end-recent, end)
	for i := 1; i < len(latest); i++ {
		longestGap = max(longestGap, latest[i]-latest[i-1])
	}

	const usualRetry = time.Minute // joins and push/pull repeat within this time
	return len(latest) > 0 && end-latest[len(latest)-1] <= usualRetry+2*longestGap
}
