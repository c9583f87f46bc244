package diagnosis

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gossip/internal/files/agentlog"
)

// evidence is what the logs say about one incident.
type evidence struct {
	*history
	accusations []accusation
	deaths      []death
	span        agentlog.Span
	isScattered bool

	present    []id          // the members of the pool at that time
	size       int           // the number of members, including those that no log names
	logs       []id          // the present members that have a log
	activeLogs int           // the number of logs for which isActive holds
	endOfLogs  time.Duration // the time of the last line of any of the logs

	accusationsOf map[id][]accusation // the accusations that have a member at either end
	deathsOf      map[id][]death
}

func (h *history) evidenceOf(s stretch) *evidence {
	e := &evidence{
		history:       h,
		accusations:   s.accusations,
		deaths:        s.deaths,
		span:          s.span(),
		isScattered:   s.isScattered,
		present:       make([]id, 0, len(h.Members)),
		logs:          make([]id, 0, len(h.Members)),
		accusationsOf: make(map[id][]accusation),
		deathsOf:      make(map[id][]death),
	}

	e.endOfLogs = e.span.Until
	for i := range h.Members {
		e.addIfPresent(id(i))
	}
	e.size = max(h.givenSize, h.countDistinct(e.present))

	for _, a := range e.accusations {
		e.accusationsOf[a.accuser] = append(e.accusationsOf[a.accuser], a)
		e.accusationsOf[a.accused] = append(e.accusationsOf[a.accused], a)
	}
	delete(e.accusationsOf, agentlog.Nobody)

	for _, d := range e.deaths {
		e.deathsOf[d.member] = append(e.deathsOf[d.member], d)
	}
	return e
}

// countDistinct returns the least number of agents that some members can be. A guessed name may be a second name of a
// member whose log seems to be missing, and in a pool of twice the size, healthy members would stand out.
func (p *pool) countDistinct(members []id) int {
	named, logs := 0, 0
	for _, member := range members {
		if !p.Members[member].IsNameGuessed {
			named++
		}
		if p.Members[member].HasLog {
			logs++
		}
	}
	return max(named, logs)
}

func (e *evidence) addIfPresent(member id) {
	if !e.isPresent(member) {
		return
	}

	e.present = append(e.present, member)
	if e.Members[member].HasLog {
		e.logs = append(e.logs, member)
		e.endOfLogs = max(e.endOfLogs, e.endOfLog(member))
	}
	if e.isActive(member) {
		e.activeLogs++
	}
}

func (e *evidence) isPresent(member id) bool {
	return overlaps(e.stays[member], e.span)
}

// isActive reports whether the log of a member has lines at the level INFO in the time of the incident.
func (e *evidence) isActive(member id) bool {
	return e.coversPartOf(member, widened(e.span, e.interval))
}

func (e *evidence) hasLog(member id) bool { return e.Members[member].HasLog && e.isPresent(member) }

// otherLogs returns the number of logs besides that of a member.
func (e *evidence) otherLogs(member id) int {
	if e.hasLog(member) {
		return len(e.logs) - 1
	}
	return len(e.logs)
}

// isByMost reports whether several agents declared a death, and wrote most of the logs.
func (e *evidence) isByMost(d death) bool {
	return len(d.listings) > 1 && 2*len(d.listings) > e.otherLogs(d.member)
}

// isWidelyKnown reports whether most agents may have believed a death. Without Serf, only those agents log a death
// whose own timer expires, and they tell the others.
func (e *evidence) isWidelyKnown(d death) bool {
	return !e.hasViews || 2*len(d.listings) > e.otherLogs(d.member)
}

// confirmedDeaths returns the members whose deaths other members have supported, the most involved first.
func (e *evidence) confirmedDeaths() []id {
	span := widened(e.span, e.interval)
	return slices.DeleteFunc(e.involved(), func(member id) bool {
		return len(between(e.confirmations[member], span.From, span.Until)) == 0
	})
}

// involved returns the members that are at an end of an accusation or were declared failed, the most involved first.
func (e *evidence) involved() []id {
	listings := make(map[id]int)
	for member := range e.accusationsOf {
		listings[member] = 0
	}
	for _, d := range e.deaths {
		listings[d.member] += len(d.listings)
	}

	return slices.SortedFunc(maps.Keys(listings), func(a, b id) int {
		return cmp.Or(
			cmp.Compare(len(e.accusationsOf[b]), len(e.accusationsOf[a])),
			cmp.Compare(listings[b], listings[a]),
			cmp.Compare(a, b))
	})
}

// A set is a set of members.
type set map[id]bool

func setOf(members []id) set {
	s := make(set)
	for _, member := range members {
		s[member] = true
	}
	return s
}

// unexplained returns the number of accusations that have none of some members at an end.
func (e *evidence) unexplained(members set) (count int) {
	for _, a := range e.accusations {
		if !members[a.accuser] && !members[a.accused] {
			count++
		}
	}
	return count
}
