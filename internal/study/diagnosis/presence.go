package diagnosis

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/files/agentlog"
)

// This file answers when a member belonged to the pool, and which times its log covers.

// notePresence extends the presence of the members in an event. After a join, a member is present until it fails or
// leaves, or the log with the join ends.
func (p *pool) notePresence(e agentlog.Event) {
	p.lastEvent = e.At
	for _, member := range [...]id{e.Agent, e.Member} {
		if member != agentlog.Nobody {
			p.firstSigns[member] = min(p.firstSigns[member], e.At)
			p.extendPresence(member, e.At)
		}
	}

	switch e.Kind {
	case agentlog.Started:
		p.noteArrival(e.Agent, e.At)
	case agentlog.Joined:
		p.noteArrival(e.Member, e.At)
		latest := p.latestPresence(e.Member)
		latest.Until = max(latest.Until, p.endOfView(e.Agent, e.At))
	case agentlog.Failed, agentlog.Left:
		p.latestPresence(e.Member).Until = e.At
	}
}

// extendPresence makes a member present at a time. After a long absence, it begins a new span.
func (p *pool) extendPresence(member id, at time.Duration) {
	if len(p.presence[member]) == 0 || at-longStretch > p.latestPresence(member).Until {
		p.presence[member] = append(p.presence[member], agentlog.Span{From: at, Until: at})
	}

	latest := p.latestPresence(member)
	latest.Until = max(latest.Until, at)
}

func (p *pool) latestPresence(member id) *agentlog.Span {
	return &p.presence[member][len(p.presence[member])-1]
}

// endOfView returns until when the log of an agent shows what becomes of the members that it knows at a time.
func (p *pool) endOfView(agent id, at time.Duration) time.Duration {
	if agent == agentlog.Nobody || !p.covers(agent, at) {
		return never
	}
	return endingFrom(p.Members[agent].Covered, at)[0].Until
}

// startupTime is how long a new member may need before it answers probes.
const startupTime = 10 * time.Second

// noteArrival records a start or a join, if the member is new.
func (p *pool) noteArrival(member id, at time.Duration) {
	_, hasArrived := p.arrivals[member]
	if !hasArrived && at-p.firstSigns[member] <= p.interval {
		p.arrivals[member] = at
	}
}

// isStartingUp reports whether a member was new at a time.
func (p *pool) isStartingUp(member id, at time.Duration) bool {
	arrival, hasArrived := p.arrivals[member]
	return hasArrived && arrival <= at && at < arrival+startupTime
}

// presences returns for each member when it may have belonged to the pool. Logs may miss its first and last minutes.
func (p *pool) presences() [][]agentlog.Span {
	const margin = 2 * time.Minute
	all := make([][]agentlog.Span, len(p.Members))
	for member, m := range p.Members {
		var spans []agentlog.Span
		for _, s := range slices.Concat(p.presence[member], m.Covered) {
			spans = append(spans, widened(s, margin))
		}
		if spans == nil && m.HasLog { // an empty log
			spans = []agentlog.Span{{From: -never, Until: never}}
		}
		all[member] = agentlog.Disjoint(spans)
	}
	return all
}

// widened returns a span that begins earlier and ends later by a margin.
func widened(s agentlog.Span, margin time.Duration) agentlog.Span {
	return agentlog.Span{From: s.From - margin, Until: min(s.Until, never-margin) + margin}
}

// covers reports whether the log of a member would show a failed probe at a time.
func (p *pool) covers(member id, at time.Duration) bool {
	return p.coversPartOf(member, agentlog.Span{From: at, Until: at})
}

func (p *pool) coversPartOf(member id, s agentlog.Span) bool {
	return overlaps(p.Members[member].Covered, s)
}

// overlaps reports whether one of some ascending spans overlaps another span.
func overlaps(spans []agentlog.Span, s agentlog.Span) bool {
	later := endingFrom(spans, s.From)
	return len(later) > 0 && later[0].From <= s.Until
}

// coveredShare returns the fraction of a time that the log of a member covers.
func (p *pool) coveredShare(member id, s agentlog.Span) float64 {
	var covered time.Duration
	for _, c := range endingFrom(p.Members[member].Covered, s.From-p.interval) {
		if c.From > s.Until+p.interval {
			break
		}
		covered += min(c.Until, s.Until) - max(c.From, s.From) + p.interval
	}
	return min(1, float64(covered)/float64(s.Until-s.From+p.interval))
}

// endingFrom returns those of some ascending spans that end at a time or later.
func endingFrom(spans []agentlog.Span, at time.Duration) []agentlog.Span {
	first := sort.Search(len(spans), func(i int) bool { return spans[i].Until >= at })
	return spans[first:]
}

// hasInfoLog reports whether a member has a log at the level INFO. A log that has only warnings lacks failed probes and
// starts, and its end says nothing about its writer.
func (p *pool) hasInfoLog(member id) bool { return len(p.Members[member].Covered) > 0 }

// endOfLog returns the time of the last line of a member's log, or 0 if it has no log at the level INFO.
func (p *pool) endOfLog(member id) time.Duration {
	if !p.hasInfoLog(member) {
		return 0
	}
	covered := p.Members[member].Covered
	return covered[len(covered)-1].Until
}

// end returns the time of the last line of any log, or 0.
func (p *pool) end() time.Duration {
	end := p.lastEvent
	for member := range p.Members {
		end = max(end, p.endOfLog(id(member)))
	}
	for _, lines := range p.Errors {
		end = max(end, lines.EndOfLog)
	}
	return end
}

// hasEnoughLogs reports whether the logs can show that the pool is healthy: at least two members, and half of all, have
// a log at the level INFO.
func (p *pool) hasEnoughLogs() bool {
	witnesses := p.countInfoLogs()
	return witnesses > 1 && 2*witnesses >= max(p.givenSize, len(p.Members))
}

func (p *pool) countInfoLogs() (count int) {
	for member := range p.Members {
		if p.hasInfoLog(id(member)) {
			count++
		}
	}
	return count
}

// A census counts how many of some spans include a time. Its lists are ascending.
type census struct{ starts, ends []time.Duration }

func newCensus(spans []agentlog.Span) (c census) {
	for _, s := range spans {
		c.starts = append(c.starts, s.From)
		c.ends = append(c.ends, s.Until)
	}

	slices.Sort(c.starts)
	slices.Sort(c.ends)
	return c
}

func (c census) countAt(at time.Duration) int {
	begun, _ := slices.BinarySearch(c.starts, at+1)
	ended, _ := slices.BinarySearch(c.ends, at)
	return begun - ended
}

// meanAt returns the harmonic mean of the counts at the times of some accusations. Its inverse is the share of the
// accusations that chance gives to a span that includes all of them.
func (c census) meanAt(accusations []accusation) float64 {
	if len(accusations) == 0 {
		return 1
	}

	sum := 0.0
	for _, a := range accusations {
		sum += 1 / float64(max(1, c.countAt(a.at)))
	}
	return float64(len(accusations)) / sum
}
