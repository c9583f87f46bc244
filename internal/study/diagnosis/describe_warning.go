package diagnosis

import (
	"cmp"
	"maps"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
)

// This file turns a clue into the fields of a warning.

func (w weighing) describe(c clue, status Status) Warning {
	c = w.withCommonestFirst(c)
	c.hint = w.asShown(c.hint)

	warning := Warning{
		Phrase:  c.lines[0].Phrase,
		Meaning: c.hint.Meaning,
		Lines:   c.count(),
		Cause:   c.hint.Name,
		Status:  status,
		Line:    c.lines[0].Quote,
		Remedy:  w.remedyOf(c),
		hint:    c.hint,
	}

	var members, addresses, subjects, writers distinct
	for _, lines := range c.lines {
		name, address := w.otherEnd(lines)
		if !members.seen[name] {
			subjects.add(withAddress(name, address))
		}
		members.add(name)
		addresses.add(address)
		writers.add(w.writerName(lines))
	}
	warning.Members = text.OrEmpty(members.values)
	warning.Addresses = text.OrEmpty(addresses.values)

	warning.origin = w.originOf(c, writers.values, subjects.values)
	warning.focus = w.focusOf(c, status)
	warning.namesNoCause = c.hint == agentlog.UnknownError || w.isOfSpareAddress(c)
	warning.isOverByJoin = status == Transient && c.onlyAt(w.isOpen).lines == nil
	return warning
}

// remedyOf returns what to do about a clue, in the terms of the pool's product.
func (w weighing) remedyOf(c clue) string {
	remedy := c.hint.Remedy
	if setting := c.hint.Settings[w.Product]; setting != "" {
		remedy += " The setting is " + setting + "."
	}

	isOfJoinAddress := c.hint.Class == agentlog.OfStart && c.lines[0].Target != ""
	switch {
	case w.Product != agentlog.Alertmanager || !isOfJoinAddress:
		return remedy
	case w.isOfSpareAddress(c):
		return "Alertmanager retries the address of a former member for six hours by default, which does no harm. " +
			"If a member should run there, check that it does, and that its gossip port can be reached."
	}
	return remedy + " If this is the address of a former member, the retries do no harm."
}

// asShown returns the hint that has the right words for the product of the pool.
func (p *pool) asShown(hint *agentlog.Hint) *agentlog.Hint {
	if hint == agentlog.NoUDP && p.hasOnlyTCP {
		return agentlog.NoReplies
	}
	return hint
}

// withCommonestFirst sorts the lines of a clue by how many lines have the same phrase, and then the same other end. The
// lines about a join come last, because they name the member that is in the pool.
func (w weighing) withCommonestFirst(c clue) clue {
	type end struct{ name, address string }
	endOf := func(lines *agentlog.ErrorLines) end {
		name, address := w.otherEnd(lines)
		return end{name, address}
	}

	byPhrase, byEnd := map[string]int{}, map[end]int{}
	for _, lines := range c.lines {
		byPhrase[lines.Phrase] += len(lines.Times)
		byEnd[endOf(lines)] += len(lines.Times)
	}

	c.lines = slices.SortedStableFunc(slices.Values(c.lines), func(a, b *agentlog.ErrorLines) int {
		return cmp.Or(
			rankIf(!a.IsOfStart)-rankIf(!b.IsOfStart),
			byPhrase[b.Phrase]-byPhrase[a.Phrase],
			byEnd[endOf(b)]-byEnd[endOf(a)])
	})
	return c
}

// otherEnd returns the name and the address of what some error lines are about. Either may be empty.
func (p *pool) otherEnd(lines *agentlog.ErrorLines) (name, address string) {
	name, address = lines.Member, addressIn(lines)

	// A health check may come from the host of a member, and is not from that member.
	if subject := p.subjectOf(lines); subject != agentlog.Nobody && lines.Hint.Class != agentlog.Harmless {
		name = cmp.Or(name, p.nameOf(subject))
		address = cmp.Or(address, p.addressOf(subject))
	}
	return name, address
}

func withAddress(name, address string) string {
	if name == "" || address == "" {
		return name + address
	}
	return name + " (" + address + ")"
}

// writerName returns the agent or the file that has some error lines. It is empty if that would tell the user nothing.
func (w weighing) writerName(lines *agentlog.ErrorLines) string {
	isConfirmed := lines.Agent != agentlog.Nobody && !w.Members[lines.Agent].IsNameGuessed
	switch {
	case isConfirmed:
		return w.nameOf(lines.Agent)
	case w.hasOneWriter:
		return ""
	case lines.Agent == agentlog.Nobody:
		return lines.File
	}
	return w.nameOf(lines.Agent)
}

// originOf returns the words before the quoted line, such as "oak logged 1 line about yew (10.0.0.4) at 10:00:01".
func (w weighing) originOf(c clue, writers, subjects []string) string {
	if c.lines[0].Phrase == joinPhrase {
		return "This concerns " + someNames(subjects)
	}

	origin := "The logs have "
	if writers != nil {
		origin = someNames(writers) + " logged "
	}
	origin += text.Count(c.count(), "line")

	if subjects != nil {
		origin += " about " + someNames(subjects)
	}

	span := c.span()
	layout := clockLayout(w.end - span.From)
	from, until := w.timeOf(span.From).Format(layout), w.timeOf(span.Until).Format(layout)
	switch {
	case span.From == 0:
	case from == until:
		origin += " at " + from
	default:
		origin += " between " + from + " and " + until
	}

	if c.count() > 1 {
		origin += ", such as"
	}
	return origin
}

// focusOf returns a sentence that says where to look first, or "".
func (w weighing) focusOf(c clue, status Status) string {
	failedJoins := c.only(w.hasFailedToJoin)
	var names distinct
	for _, lines := range failedJoins.only(w.wouldShowJoin).lines {
		names.add(w.writerName(lines))
	}

	isProven := status == ShowsWrongSetup
	mayBeNormal := !isProven && c.hint.Class == agentlog.OfStart
	switch {
	case isProven && len(names.values) == 1:
		return someNames(names.values) + " has not joined the pool."
	case isProven && len(names.values) > 1:
		return someNames(names.values) + " have not joined the pool."
	case mayBeNormal && failedJoins.lines != nil:
		return "These lines show no later success. If there was one, the errors of a start are normal."
	case w.isOfSpareAddress(c):
		return "The agent is in the pool, so this may be the old address of a member that was replaced."
	}

	if common := w.commonEnd(c); c.hint.HasTwoEnds && common != "" {
		return "All of the lines involve " + printableName(common) + ", so check that agent first."
	}
	if status == DuringIncident {
		return "The lines may also be a consequence of the incident."
	}
	return ""
}

// isOfSpareAddress reports whether a clue is about a join address that its writer did not need.
func (w weighing) isOfSpareAddress(c clue) bool {
	_, hasJoined := w.joined[writerOf(c.lines[0])]
	return c.hint.Class == agentlog.OfStart && hasJoined
}

// commonEnd returns the only agent that is at an end of all lines of a clue, if these are about several members.
func (w weighing) commonEnd(c clue) string {
	counts := make(map[string]int)
	var subjects distinct
	for _, lines := range c.lines {
		name, address := w.otherEnd(lines)
		subject := cmp.Or(name, address)
		subjects.add(subject)
		counts[subject]++
		counts[cmp.Or(w.writerName(lines), "the writer of the log")]++
	}

	maps.DeleteFunc(counts, func(_ string, count int) bool { return count < len(c.lines) })
	if len(subjects.values) < 2 || len(counts) != 1 {
		return ""
	}
	return slices.Collect(maps.Keys(counts))[0]
}

// A distinct collects different texts in the order of their arrival, and ignores the empty one.
type distinct struct {
	values []string
	seen   map[string]bool
}

func (d *distinct) add(value string) {
	if value == "" || d.seen[value] {
		return
	}

	if d.seen == nil {
		d.seen = make(map[string]bool)
	}
	d.seen[value] = true
	d.values = append(d.values, value)
}

// hasOneWriter reports whether the error lines of a pool are all from one log, and the pool has no other.
func hasOneWriter(logs *agentlog.Pool) bool {
	writers := make(map[writer]bool)
	for _, lines := range logs.Errors {
		writers[writerOf(lines)] = true
	}
	for member, m := range logs.Members {
		if m.HasLog {
			writers[writer{agent: id(member)}] = true
		}
	}
	return len(writers) == 1
}
