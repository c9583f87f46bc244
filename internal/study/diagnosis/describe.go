package diagnosis

import (
	"slices"

	"gossip/internal/files/agentlog"
)

// This file turns a finding into the fields of a report.

const (
	maxCounts = 20 // the length of Incident.Counts, unless there are more culprits and leads
	maxNames  = 5  // the length of a list that gives only some members
)

func (e *evidence) describe(f finding) *Incident {
	span := e.shownSpan()
	i := &Incident{
		Pool:        e.title(),
		From:        e.timeOf(span.From),
		Until:       e.timeOf(span.Until),
		IsScattered: e.isScattered,
		Members:     e.size,
		Logs:        len(e.logs),
		Accusations: len(e.accusations),
		Verdict:     f.verdict,
		Reason:      e.reasonFor(f),
		Culprits:    []Culprit{},
		Sides:       [][]string{},
		Leads:       e.namesOf(membersOf(f.leads)),
		Fetch:       e.namesOf(e.toFetch(f)),
		Deaths:      e.describeDeaths(),
		plan:        e.planFor(f),
	}
	e.countLines(i)
	if f.verdict == CannotTell {
		i.doubt = e.doubtSentences(f)
	}

	for _, t := range f.culprits {
		i.Culprits = append(i.Culprits, Culprit{
			Name:     e.nameOf(t.member),
			Kind:     t.kind,
			Evidence: e.evidenceFor(t),
			Address:  e.addressOf(t.member),
		})
	}
	for _, side := range f.split.sides {
		i.Sides = append(i.Sides, e.namesOf(side))
	}

	ranked := e.ranked(f)
	for _, member := range ranked[:min(len(ranked), max(maxCounts, len(f.culprits)+len(f.leads)))] {
		i.Counts = append(i.Counts, e.countOf(member))
	}
	i.picture = e.pictureOf(f, ranked, span)
	return i
}

// shownSpan returns the time of the incident up to the return of its members, unless that is much later.
func (e *evidence) shownSpan() agentlog.Span {
	span := e.span
	for _, d := range e.deaths {
		if d.until-e.span.Until <= longStretch && (e.isWidelyKnown(d) || len(d.listings) > 1) {
			span.Until = max(span.Until, d.until)
		}
	}
	return span
}

func (e *evidence) countLines(i *Incident) {
	for _, a := range e.accusations {
		switch {
		case a.isOnlyTCP:
			i.OnlyTCP++
		case !a.isHearsay:
			i.FailedProbes++
		}
	}

	span := e.shownSpan()
	for _, times := range e.refutations {
		i.Refutations += len(between(times, span.From, span.Until+e.intervals(briefTime)))
	}
}

// ranked returns the culprits, the leads, and the other members that were accused or declared failed, in this order.
func (e *evidence) ranked(f finding) []id {
	first := membersOf(slices.Concat(f.culprits, f.leads))
	isFirst := setOf(first)
	others := slices.DeleteFunc(e.involved(), func(member id) bool {
		onlyAccuses := e.countOf(member).Accused == 0 && e.deathsOf[member] == nil
		isWitness := onlyAccuses && f.verdict != CannotTell
		return isFirst[member] || isWitness
	})

	// With a verdict, the other members are victims, and those that were declared failed matter most.
	if f.verdict != CannotTell {
		slices.SortStableFunc(others, func(a, b id) int {
			return rankIf(e.deathsOf[a] != nil) - rankIf(e.deathsOf[b] != nil)
		})
	}
	for _, side := range slices.Backward(f.split.sides) {
		isOnSide := setOf(side)
		slices.SortStableFunc(others, func(a, b id) int { return rankIf(isOnSide[a]) - rankIf(isOnSide[b]) })
	}
	return append(first, others...)
}

// rankIf returns a rank that sorts the members for which a condition is true before the others.
func rankIf(condition bool) int {
	if condition {
		return 0
	}
	return 1
}

func (e *evidence) countOf(member id) Count {
	c := Count{Name: e.nameOf(member), HasLog: e.hasLog(member)}
	for _, a := range e.accusationsOf[member] {
		if a.accused == member {
			c.Accused++
		} else {
			c.Accuses++
		}
	}
	return c
}

// toFetch returns the members whose missing logs could settle what is open.
func (e *evidence) toFetch(f finding) (members []id) {
	var wanted []id
	for _, t := range slices.Concat(f.culprits, f.leads) {
		if t.kind == Unknown || f.verdict == CannotTell {
			wanted = append(wanted, t.member)
		}
	}
	if f.verdict == CannotTell {
		wanted = slices.Concat(wanted, e.involved(), e.present)
	}

	for _, member := range wanted {
		if !e.hasLog(member) && !slices.Contains(members, member) && len(members) < maxNames {
			members = append(members, member)
		}
	}
	return members
}

func (e *evidence) describeDeaths() []Death {
	deaths := []Death{}
	for _, d := range e.deaths {
		agents := d.agents()
		described := Death{
			Name:   e.nameOf(d.member),
			At:     e.timeOf(d.from),
			Agents: len(agents),
			By:     e.namesOf(agents[:min(len(agents), maxNames)]),
			ByMost: e.isByMost(d),
		}
		if d.until != never && e.hasViews {
			described.Until = e.timeOf(d.until)
		}
		deaths = append(deaths, described)
	}
	return deaths
}

// summary describes the pool after all of its events were read, and its incidents were judged.
func (p *pool) summary(incidents []*Incident) Pool {
	s := Pool{
		Name:     p.title(),
		Members:  max(p.givenSize, len(p.Members)),
		Leaves:   len(p.allLeaves),
		Warnings: p.warnings(incidents),
		Fetch:    []string{},

		hasEnoughLogs: p.hasEnoughLogs(),
	}

	start := never
	for member, m := range p.Members {
		switch {
		case m.HasLog:
			s.Logs++
		case len(s.Fetch) < maxNames:
			s.Fetch = append(s.Fetch, m.Name)
		}
		start = min(start, p.firstSigns[member])
	}
	for _, c := range p.clues {
		if first := c.span().From; first != 0 {
			start = min(start, first)
		}
	}

	if start != never {
		s.From, s.Until = p.timeOf(start), p.timeOf(p.end())
	}
	return s
}
