package agentlog

import (
	"cmp"
	"slices"
	"time"
)

// A builder turns groups into pools.
type builder struct {
	*reader
	years int  // the years from the placeholder year to that of the logs
	ids   []ID // the ID of each nameID of the current group

	pool    *Pool
	runs    runWriter
	errors  map[errorKey]*ErrorLines
	counted map[ID]time.Duration // the time until which each agent's error lines are counted
}

// buildPools returns the pools of segments, the one with the most logs first.
func (r *reader) buildPools(segments []*segment) []*Pool {
	groups := r.groupsOf(segments)
	b := builder{reader: r, years: yearsToAdd(segments)}

	var pools []*Pool
	for _, g := range groups {
		pool := b.build(g)

		// Each Consul server has a WAN pool, even if it is the only member.
		isUnusedWAN := g.isWAN && (len(pool.Members) < 2 || len(pool.runs) == 0) && pool.Errors == nil
		if len(g.logs) > 0 && !isUnusedWAN {
			pools = append(pools, pool)
		}
	}

	slices.SortStableFunc(pools, func(a, b *Pool) int {
		return cmp.Or(cmp.Compare(countLogs(b), countLogs(a)), cmp.Compare(a.Name, b.Name))
	})
	return pools
}

func countLogs(p *Pool) int {
	count := 0
	for _, m := range p.Members {
		if m.HasLog {
			count++
		}
	}
	return count
}

// yearsToAdd returns the number of years that takes the times without a year closest to the other times.
func yearsToAdd(segments []*segment) int {
	var yearless, dated time.Duration
	for _, g := range segments {
		yearless = min(yearless, g.span().From)
		dated = max(dated, g.span().Until)
	}

	if dated == 0 {
		return defaultYear - placeholderYear
	}
	return yearsBetween(yearless, dated)
}

func (b *builder) build(g group) *Pool {
	b.pool = &Pool{Product: products[g.software]}
	switch {
	case g.isWAN:
		b.pool.Name = WAN
	case g.software == consul:
		b.pool.Name = LAN
	}
	b.addMembers(g)
	b.addCoverage(g)

	b.runs = runWriter{}
	b.errors = map[errorKey]*ErrorLines{}
	b.counted = map[ID]time.Duration{}
	byTime := func(a, b log) int { return cmp.Compare(a.span().From, b.span().From) }
	for _, l := range slices.SortedStableFunc(slices.Values(g.logs), byTime) {
		b.addEvents(l, g.isWAN)
		b.addErrors(l, g.isWAN)
		if !g.isWAN {
			l.entries = tape{} // frees the memory; the WAN pools are built first
		}
	}

	b.pool.runs = b.runs.finish()
	b.pool.sortErrors()
	return b.pool
}

// addMembers sets the members of the pool, and b.ids.
func (b *builder) addMembers(g group) {
	memberOf := map[nameID]nameID{} // by the name in the logs
	for _, l := range g.logs {
		memberOf[l.agent] = l.agent
		for _, m := range l.mentions {
			if _, isKnown := memberOf[m.name]; !isKnown && m.isWAN == g.isWAN {
				memberOf[m.name] = b.nodeOf(l.segment, m.name, false)
			}
		}
	}
	delete(memberOf, 0)

	var names []string
	for _, member := range memberOf {
		names = append(names, b.names.texts[member])
	}
	slices.Sort(names)
	names = slices.Compact(names)
	for _, name := range names {
		b.pool.Members = append(b.pool.Members, Member{Name: name})
	}

	b.ids = append(b.ids, make([]ID, len(b.names.texts)-len(b.ids))...)
	b.ids[0] = Nobody
	for name, member := range memberOf {
		place, _ := slices.BinarySearch(names, b.names.texts[member])
		b.ids[name] = ID(place)
		if known, ok := b.addresses[name]; ok && name == member {
			b.pool.Members[place].Address = known.address
		}
	}
}

// addCoverage marks the members that have logs, and sets the times that these cover.
func (b *builder) addCoverage(g group) {
	for _, l := range g.logs {
		if l.agent == 0 {
			continue
		}

		m := &b.pool.Members[b.ids[l.agent]]
		isConfirmed := m.HasLog && !m.IsNameGuessed // by another log of the member
		m.HasLog = true
		m.IsNameGuessed = l.isNameGuessed && !isConfirmed
		if l.covered != (Span{}) {
			m.Covered = append(m.Covered, Span{addYears(l.covered.From, b.years), addYears(l.covered.Until, b.years)})
		}
	}

	for i, m := range b.pool.Members {
		b.pool.Members[i].Covered = Disjoint(m.Covered)
	}
}

// Disjoint sorts spans, and joins those that overlap.
func Disjoint(spans []Span) []Span {
	slices.SortFunc(spans, func(a, b Span) int { return cmp.Compare(a.From, b.From) })

	var result []Span
	for _, s := range spans {
		if last := len(result) - 1; last >= 0 && s.From <= result[last].Until {
			result[last] = result[last].With(s)
		} else {
			result = append(result, s)
		}
	}
	return result
}

// addEvents adds the events that a log has for the pool.
func (b *builder) addEvents(l log, isWAN bool) {
	agent := b.ids[l.agent]
	hasOwnJoin := slices.ContainsFunc(l.mentions, func(m mention) bool { return m.name == l.agent && m.hasJoined })
	if agent != Nobody && l.startedAt != 0 && !hasOwnJoin {
		b.runs.add(Event{At: addYears(l.startedAt, b.years), Kind: Started, Agent: agent, Member: Nobody})
	}

	isLeaving := false // an agent logs several lines when it leaves
	for e := range l.events() {
		if e.isWAN != isWAN && e.kind != Leaving {
			continue
		}

		event, ok := eventOf(addYears(e.at, b.years), e.kind, agent, b.ids[e.name])
		isRepeated := event.Kind == Leaving && isLeaving
		if !ok || isRepeated {
			continue
		}
		if event.Kind == Leaving || event.Kind == Started {
			isLeaving = event.Kind == Leaving
		}
		b.runs.add(event)
	}
}

// eventOf returns the event of a line. Its meaning changes if the line is about its writer.
func eventOf(at time.Duration, kind Kind, agent, member ID) (Event, bool) {
	e := Event{At: at, Kind: kind, Agent: agent, Member: member}
	if kind > Leaving {
		return e, false
	}
	if agent == Nobody {
		return e, kind != Leaving
	}
	if member != agent {
		return e, true
	}

	e.Member = Nobody
	switch kind {
	case Joined:
		e.Kind = Started
	case Left:
		e.Kind = Leaving
	}
	return e, kind == Joined || kind == Left || kind == Refuted || kind == RefutedDeath
}
