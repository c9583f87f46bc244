package diagnosis

import (
	"slices"
	"time"

	"gossip/internal/files/agentlog"
)

// trouble is what the logs say about a member that stands out. Its counts leave out the accusations that it shares
// with another such member.
type trouble struct {
	member  id
	kind    Kind
	isClear bool          // the member stands out clearly; see clearChance
	span    agentlog.Span // the time of its accusations and widely known deaths

	against     []time.Duration // the times of the accusations against the member
	accusers    set
	accuses     int // the accusations that the member has made, unless it had just woken up
	accusations int // the accusations at either end
	onlyTCP     int // the accusations at either end that TCP has answered

	// outages are the times in which the member was stalled or down. Each begins at the first accusation, which comes a
	// few probe intervals late, and ends when the member woke up or started, or never.
	outages []agentlog.Span

	// mayBeTruncated says that the member seems to have crashed because its log ends, but the others end soon after.
	mayBeTruncated bool
}

// troubleOf describes one of the members that stand out. noise is the number of accusations per member that none of
// them explains.
func (e *evidence) troubleOf(member id, all set, noise float64) trouble {
	t := trouble{member: member, accusers: make(set)}
	isShared := func(a accusation) bool { return all[a.accuser] && all[a.accused] }
	own := slices.DeleteFunc(slices.Clone(e.accusationsOf[member]), isShared)
	if noise > 0 {
		own = e.withoutStrays(own)
	}

	times := e.count(&t, own)
	for _, d := range e.deathsOf[member] {
		if e.isWidelyKnown(d) {
			times = append(times, d.from)
		}
	}
	if times == nil {
		return trouble{member: member, kind: Unknown, span: e.span}
	}

	slices.Sort(times)
	t.span = agentlog.Span{From: times[0], Until: times[len(times)-1]}
	e.classify(&t, times, noise)
	return t
}

// withoutStrays removes the few accusations that are far from all others. They belong to the background, and would
// make a single outage look like a long trouble.
func (e *evidence) withoutStrays(all []accusation) []accusation {
	var kept []accusation
	for i, a := range all {
		followsOne := i > 0 && a.at-all[i-1].at <= e.intervals(longestProbe)
		precedesOne := i+1 < len(all) && all[i+1].at-a.at <= e.intervals(longestProbe)
		if followsOne || precedesOne {
			kept = append(kept, a)
		}
	}

	if 3*len(kept) < 2*len(all) { // the trouble itself is sparse
		return all
	}
	return kept
}

// count fills in the counts of a trouble, and returns the times of its accusations.
func (e *evidence) count(t *trouble, accusations []accusation) (times []time.Duration) {
	for _, a := range accusations {
		times = append(times, a.at)
		if a.accused == t.member {
			t.against = append(t.against, a.at)
			t.accusers[a.accuser] = true
		} else if !e.isWaking(t.member, a.at) {
			t.accuses++
		}

		t.accusations++
		if a.isOnlyTCP {
			t.onlyTCP++
		}
	}
	return times
}

// isWaking reports whether a member refuted a suspicion at almost the same time. The probe that a stall has interrupted
// fails then, and says nothing about the network.
func (e *evidence) isWaking(member id, at time.Duration) bool {
	const moment = 100 * time.Millisecond
	return len(between(e.refutations[member], at-moment, at+moment)) > 0
}

// classify sets the kind of a trouble, and its outages.
func (e *evidence) classify(t *trouble, times []time.Duration, noise float64) {
	// Only a member that runs can accuse others, or answer over TCP. Even with the worst health, it sends one probe in
	// the time of longestProbe that it receives.
	signsOfLoss := t.accuses + t.onlyTCP
	losesPackets := float64(signsOfLoss) >= 2+outlierOdds*noise && longestProbe*signsOfLoss >= len(t.against)

	awakenings := e.awakeningsOf(*t)
	stalls := e.outagesUntil(awakenings, times)
	restarts := e.restartsOf(*t, times, awakenings)
	wasRestarted := len(restarts) > 0 && 2*len(restarts) >= len(stalls) // a member may refute its death as it starts
	crash, hasCrashed := e.lastingOutage(*t)

	switch {
	case t.answersOnlyOverTCP() && !e.hasOnlyTCP:
		t.kind = NoUDP
	case hasCrashed:
		t.kind = Crashed
		t.outages = []agentlog.Span{crash}
		t.mayBeTruncated = e.endOfLogs-crash.From < e.intervals(briefTime)
	case losesPackets:
		t.kind = LosesPackets
	case wasRestarted && !e.mayBeReplaced(*t):
		t.kind = Restarted
		t.outages = restarts
	case !wasRestarted && e.wasSilentIn(stalls, t.member):
		t.kind = Stalls
		t.outages = stalls
	default:
		t.kind = Unknown
	}
}

// wasSilentIn reports whether the log of a member covers the incident, and has no failed probe in most of some outages.
// A member that is cut off refutes a suspicion at the end too, but it goes on probing until then.
func (e *evidence) wasSilentIn(outages []agentlog.Span, member id) bool {
	probes := slices.Clone(e.probes[member])
	for _, a := range e.accusationsOf[member] {
		if a.accuser == member && !a.isHearsay {
			probes = append(probes, a.at)
		}
	}
	slices.Sort(probes)

	silent := 0
	for _, outage := range outages {
		if len(between(probes, outage.From+e.interval, outage.Until-2*e.interval)) == 0 {
			silent++
		}
	}
	return 2*silent > len(outages) && e.isActive(member)
}

// awakeningsOf returns when a member refuted a suspicion or its death during its trouble, in ascending order.
func (e *evidence) awakeningsOf(t trouble) []time.Duration {
	// Later refutations belong to another incident, unless the member was dead until then.
	end := t.span.Until
	for _, d := range e.deathsOf[t.member] {
		end = max(end, d.until)
	}
	end = min(end, never-quietGap-1) + quietGap

	awakenings := slices.Concat(
		between(e.refutations[t.member], t.span.From, end),
		between(e.revivals[t.member], t.span.From, end))
	slices.Sort(awakenings)
	return awakenings
}

// restartsOf returns the outages that end with a start of a member, unless it had left in good order.
func (e *evidence) restartsOf(t trouble, times, awakenings []time.Duration) []agentlog.Span {
	member := t.member
	var starts []time.Duration
	for i, at := range e.starts[member] {
		if len(between(awakenings, t.span.Until-e.noticeTime(), at-e.intervals(longestProbe))) > 0 {
			break // the trouble was over before this start
		}

		// After a quick restart, the first failed probe may end later than the start.
		hasRunBefore := i > 0 || e.covers(member, at-e.interval)
		if hasRunBefore && at < times[0] && times[0]-at <= e.intervals(spreadTime) {
			at = times[0]
		}
		starts = append(starts, at)
	}

	return slices.DeleteFunc(e.outagesUntil(starts, times), func(s agentlog.Span) bool {
		return len(between(e.leaves[member], s.From, s.Until)) > 0
	})
}

// outagesUntil returns an outage for each return of a member that follows some of the times of its trouble.
func (e *evidence) outagesUntil(returns, times []time.Duration) (outages []agentlog.Span) {
	for _, back := range returns {
		if len(times) == 0 {
			break
		}
		if back < times[0] {
			continue
		}

		outages = append(outages, agentlog.Span{From: times[0], Until: back})

		// The probes that were under way at the return belong to the same outage.
		next, _ := slices.BinarySearch(times, back+e.intervals(2))
		times = times[next:]
	}
	return outages
}

// mayBeReplaced reports whether a member may have left in good order, although no log says so. Loki and Mimir log
// that only on the member itself, and the log of a replaced pod is usually gone.
func (e *evidence) mayBeReplaced(t trouble) bool {
	covered := e.Members[t.member].Covered
	hasEarlierLog := len(covered) > 0 && covered[0].From < t.span.From
	return e.Product == agentlog.Dskit && !hasEarlierLog
}

// lastingOutage returns the outage of a member whose log ends before most of the accusations against it, and which
// neither returns nor accuses anybody after that.
func (e *evidence) lastingOutage(t trouble) (outage agentlog.Span, found bool) {
	end := e.endOfLog(t.member)
	deaths := e.deathsOf[t.member]
	staysDead := len(deaths) == 0 || deaths[len(deaths)-1].until == never
	accusesLater := slices.ContainsFunc(e.accusationsOf[t.member], func(a accusation) bool {
		return a.accuser == t.member && a.at > end+e.intervals(longestProbe)
	})
	if !e.hasInfoLog(t.member) || !staysDead || accusesLater {
		return agentlog.Span{}, false
	}

	// A quiet log also ends with a return. Only Serf's events then show whether the member stayed away.
	returns := [][]time.Duration{e.starts[t.member], e.refutations[t.member], e.revivals[t.member]}
	hasReturned := slices.ContainsFunc(returns, func(times []time.Duration) bool {
		return len(times) > 0 && times[len(times)-1] >= t.span.From-e.noticeTime()
	})
	if hasReturned && (!e.hasViews || len(deaths) == 0) {
		return agentlog.Span{}, false
	}

	if len(t.against) == 0 {
		return agentlog.Span{From: t.span.From, Until: never}, end <= t.span.From
	}

	later := between(t.against, end-e.interval, t.span.Until)
	if 2*len(later) <= len(t.against) {
		return agentlog.Span{}, false
	}
	return agentlog.Span{From: later[0], Until: never}, later[len(later)-1]-later[0] <= e.intervals(briefTime)
}

// briefTime is the number of probe intervals within which the accusations of a single outage lie.
const briefTime = 30
