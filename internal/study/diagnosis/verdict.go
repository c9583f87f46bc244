package diagnosis

import (
	"slices"

	"gossip/internal/files/agentlog"
)

// A finding is the judgment of one incident.
type finding struct {
	verdict  Verdict
	doubt    doubt     // why the verdict is CannotTell
	culprits []trouble // the clearest comes first
	leads    []trouble
	split    split
	hint     *agentlog.Hint // the cause, if the verdict is WrongSetup
}

// A doubt is a reason to blame nobody. Of several, the last one in this list is reported.
type doubt int

const (
	noDoubt        doubt = iota // with the verdict CannotTell, no member stands out
	notClear                    // the leads do not stand out clearly, or leave too many accusations unexplained
	vanishedAtOnce              // the leads vanished together, as in a partition
	maybeReplaced               // the leads may be pods that were replaced in good order
	nameless                    // no line confirms the names of the leads
)

// judge applies the rule to an incident. incidents is the number of incidents in the logs.
func (e *evidence) judge(incidents int) finding { return e.withSetup(e.judgeAccusations(incidents)) }

func (e *evidence) judgeAccusations(incidents int) finding {
	if s, found := e.completeSplit(); found {
		return finding{verdict: Partition, split: s}
	}

	f := e.blame(e.suspects(incidents))
	hasSecondNames := e.countDistinct(e.present) < len(e.present) // the writers would seem to be a side of their own
	if f.verdict == HasCulprits || hasSecondNames {
		return f
	}
	if s, found := e.splitOff(f.leads); found {
		return finding{verdict: Partition, split: s}
	}
	if s, found := e.partialSplit(); found {
		return finding{verdict: Partition, split: s}
	}
	if f.leads == nil && e.isEven() {
		f.verdict = SpreadEvenly
	}
	return f
}

// blame divides the suspects into culprits and leads.
func (e *evidence) blame(suspects []trouble) finding {
	doubts := make([]doubt, len(suspects))
	vanished := 0
	c := e.companyOf(suspects)
	for i, t := range suspects {
		doubts[i] = e.doubtAbout(t, c)
		if doubts[i] == vanishedAtOnce {
			vanished++
		}
	}

	f := finding{verdict: CannotTell}
	for i, t := range suspects {
		mayBeOnTheirSide := vanished > 1 && t.fitsAPartition()
		if doubts[i] == noDoubt && !mayBeOnTheirSide {
			f.culprits = append(f.culprits, t)
		} else {
			f.leads = append(f.leads, t)
			f.doubt = max(f.doubt, doubts[i])
		}
	}
	if f.culprits == nil {
		return f
	}

	if !e.isExplainedBy(setOf(membersOf(f.culprits))) {
		return finding{verdict: CannotTell, doubt: max(notClear, f.doubt), leads: suspects}
	}
	f.verdict = HasCulprits
	return f
}

// isExplainedBy reports whether some members account for most of the accusations, or for all of the deaths.
func (e *evidence) isExplainedBy(members set) bool {
	isOfOther := func(d death) bool { return !members[d.member] }
	explainsDeaths := len(e.deaths) > 0 && !slices.ContainsFunc(e.deaths, isOfOther)
	return explainsDeaths || 2*e.unexplained(members) <= len(e.accusations)
}

// doubtAbout returns the reason why a suspect may be healthy.
func (e *evidence) doubtAbout(t trouble, c company) doubt {
	switch {
	case e.Members[t.member].IsNameGuessed:
		return nameless
	case !t.isClear:
		return notClear
	case !e.mayBeCutOff(t):
		return noDoubt
	case t.kind == Unknown && e.mayBeReplaced(t):
		return maybeReplaced
	case t.kind == Unknown && e.hasViews && e.endOfLog(t.member) > t.span.From: // its log would show its own outage
		return vanishedAtOnce
	case e.hasCompany(t, c):
		return vanishedAtOnce
	case t.kind != Stalls && e.mayHaveCompany(t, c): // a silent log outweighs the mere chance of company
		return vanishedAtOnce
	}
	return noDoubt
}

// isEven reports whether there are enough accusations and logs to say that no member stands out.
func (e *evidence) isEven() bool {
	const enough = 50
	if len(e.accusations) < min(enough, 2*e.size) || 2*e.activeLogs < e.size {
		return false
	}

	// In a very small pool, a member can be in nearly all accusations without being significant.
	const dominant = 0.8
	most := len(e.accusationsOf[e.involved()[0]])
	return float64(most) < dominant*float64(len(e.accusations))
}

// clearOnes returns the suspects that stand out clearly.
func clearOnes(suspects []trouble) set {
	members := make(set)
	for _, t := range suspects {
		members[t.member] = t.isClear
	}
	return members
}

func membersOf(troubles []trouble) (members []id) {
	for _, t := range troubles {
		members = append(members, t.member)
	}
	return members
}
