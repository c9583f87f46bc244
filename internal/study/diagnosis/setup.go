package diagnosis

import (
	"slices"

	"gossip/internal/files/agentlog"
)

// This file decides whether a wrong setup has caused an incident.

// lacksUDP reports whether TCP has answered so many of all accusations that packet loss cannot be the cause. Hearsay
// counts among all, because a probe that TCP has answered causes no suspicion. In logs at the level WARN, it is the
// only sign of the other failed probes.
func lacksUDP(onlyTCP, all int) bool { return onlyTCP >= 3 && isNearlyAll(onlyTCP, all) }

func (t trouble) answersOnlyOverTCP() bool { return lacksUDP(t.onlyTCP, t.accusations) }

func isNearlyAll(part, all int) bool { return 10*part >= 9*all }

// withSetup replaces a finding if a wrong setup explains the incident, and remembers that cause for the warnings.
func (e *evidence) withSetup(f finding) finding {
	for _, c := range e.clues {
		if c.hint.Class == agentlog.OfSetup && e.isCausedBy(c) {
			return e.blameSetup(c.hint)
		}
	}

	if members := e.unreachable(); members != nil && e.isExplainedBy(setOf(members)) {
		for _, member := range members {
			e.unreachables[member] = true
		}
		return e.blameSetup(agentlog.Unreachable)
	}

	// Loss and partitions leave these lines too, so they never replace a culprit or a partition. Only a log at the
	// level INFO shows whether other probes have failed over TCP too.
	hasLinesOfUDP := slices.ContainsFunc(e.clues, func(c clue) bool { return c.hint == agentlog.NoUDP })
	switch {
	case !hasLinesOfUDP || e.countInfoLogs() == 0:
	case slices.ContainsFunc(f.culprits, trouble.answersOnlyOverTCP):
		e.causes[agentlog.NoUDP] = true
	case f.verdict != HasCulprits && f.verdict != Partition && e.isUDPBlocked():
		return e.blameSetup(agentlog.NoUDP)
	}
	return f
}

func (e *evidence) blameSetup(hint *agentlog.Hint) finding {
	e.causes[hint] = true
	return finding{verdict: WrongSetup, hint: e.asShown(hint)}
}

// isCausedBy reports whether a clue has many lines during the incident, and their members account for the incident.
func (e *evidence) isCausedBy(c clue) bool {
	span := widened(e.span, e.intervals(briefTime))
	members := make(set)
	count := 0
	for _, lines := range c.lines {
		during := between(lines.Times, span.From, span.Until)
		if subject := e.subjectOf(lines); len(during) > 0 && subject != agentlog.Nobody {
			members[subject] = true
			count += len(during)
		}
	}

	// A damaged packet of a lossy member fails to decrypt too, but that is rare.
	const accusationsPerLine = 10
	return count > 0 && accusationsPerLine*count >= len(e.accusations) && e.isExplainedBy(members)
}

// isUDPBlocked reports whether nearly all probes of the incident were answered over TCP. If the logs are enough to show
// that this happened only now and then, UDP is not blocked.
func (e *evidence) isUDPBlocked() bool {
	isOccasional := e.isSmall() && e.hasEnoughLogs()
	return lacksUDP(countOnlyTCP(e.accusations), len(e.accusations)) && !isOccasional
}

// countOnlyTCP counts the accusations that TCP has answered.
func countOnlyTCP(accusations []accusation) (count int) {
	for _, a := range accusations {
		if a.isOnlyTCP {
			count++
		}
	}
	return count
}

// unreachable returns the members that run, but that the others cannot reach at their addresses.
func (e *evidence) unreachable() (members []id) {
	for member := range e.deathsOf {
		if e.addressOf(member) != "" && e.isOnlyOutbound(member) {
			members = append(members, member)
		}
	}
	slices.Sort(members)
	return members
}

// isOnlyOutbound reports whether a member can open connections, but nothing else arrives at it. Then TCP answers its
// own probes, and nothing answers those of the others.
func (e *evidence) isOnlyOutbound(member id) bool {
	var made, received []accusation
	for _, a := range e.accusationsOf[member] {
		if a.accuser == member {
			made = append(made, a)
		} else {
			received = append(received, a)
		}
	}

	return lacksUDP(countOnlyTCP(made), len(made)) && len(received) > 0 && countOnlyTCP(received) == 0
}
