package agentlog

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// This file stores the error lines. They are kept apart from the events, because they need no time and no writer.

// ErrorLines are the lines of one writer that have the same complaint.
type ErrorLines struct {
	Complaint
	Quote string // one such line without its envelopes; it may have any bytes

	Agent ID     // the writer, or Nobody if it is no known member
	File  string // the file that has the lines, as a note would name it

	EndOfLog time.Duration // the time of the last line of the writer's process, whatever that line is about

	// Times has the time of each line, ascending. A line without a time has that of the line before it, or else 0.
	Times []time.Duration
}

// maxComplaints bounds the memory. Beyond it, new complaints lose their members and addresses.
const maxComplaints = 100_000

// A complaintTable gives each distinct complaint a number, and keeps its first line.
type complaintTable struct {
	ids    map[Complaint]int32
	firsts []ErrorLines
}

func (t *complaintTable) id(c Complaint, quote string) int32 {
	if _, isKnown := t.ids[c]; !isKnown && len(t.ids) >= maxComplaints {
		c = Complaint{Hint: c.Hint, IsOfStart: c.IsOfStart}
	}
	if id, isKnown := t.ids[c]; isKnown {
		return id
	}

	// The copies do not keep the rest of the line in memory.
	c.Phrase = strings.Clone(c.Phrase)
	c.Member = strings.Clone(c.Member)
	c.Target = strings.Clone(c.Target)
	c.Sender = strings.Clone(c.Sender)

	id := int32(len(t.firsts))
	t.ids[c] = id
	t.firsts = append(t.firsts, ErrorLines{Complaint: c, Quote: strings.Clone(quote)})
	return id
}

// addComplaint stores the complaint of a line, which its stream has just taken.
func (f *fileReader) addComplaint(s *stream, l *line) {
	g := s.current()

	// Alertmanager has no line for a successful join, but it names its peers as they join, and at each push/pull. Its
	// own name is known only from lines with a time.
	isSync := l.kind == mentioned && l.software == alertmanager && l.complaint.Hint == nil
	if (l.kind == notified || isSync) && l.precision != noTime && f.names.id(l.name) != g.own {
		l.complaint = Complaint{Hint: JoinSucceeded}
	}

	isIgnored := l.complaint.Hint == nil || l.complaint.Hint == normal
	if isIgnored || (l.isOfLibrary && s.isCopy(l)) {
		return
	}

	g.describe(l) // the stream has skipped the line if it is an event without a time
	g.file = f.file
	g.complaints.add(entry{at: s.lastTime, isWAN: s.wasWAN, name: f.complaints.id(l.complaint, l.quote)})
	g.hasErrors = g.hasErrors || l.complaint.Hint != JoinSucceeded
	f.events++
}

// An errorKey identifies ErrorLines within a pool.
type errorKey struct {
	complaint int32
	agent     ID
	file      string // empty for a known agent, whose log may have several files
}

// addErrors adds the error lines that a log has for the pool, unless an overlapping file has had them.
func (b *builder) addErrors(l log, isWAN bool) {
	agent := b.ids[l.agent]
	end := addYears(l.span().Until, b.years)
	for e := range l.complaints.all() {
		at := max(0, addYears(e.at, b.years)) // a time is of no use if its year stays unknown

		// The log of a second agent of the same name overlaps too, and its successful join must not get lost.
		isError := b.complaints.firsts[e.name].Hint != JoinSucceeded
		isCounted := isError && at != 0 && at <= b.counted[agent]
		if isCounted || b.isOfWAN(l, e) != isWAN {
			continue
		}

		lines := b.errorLinesOf(l, e.name)
		lines.Times = append(lines.Times, at)
		lines.EndOfLog = max(lines.EndOfLog, at, end)
	}

	if agent != Nobody {
		b.counted[agent] = max(b.counted[agent], end)
	}
}

// isOfWAN reports whether an error line is about Consul's WAN pool.
func (b *builder) isOfWAN(l log, e entry) bool {
	member := b.names.ids[b.complaints.firsts[e.name].Member]
	isOfWANMember := int(member) < len(l.findsWANBy) && l.findsWANBy[member]
	return e.isWAN || isOfWANMember
}

func (b *builder) errorLinesOf(l log, complaint int32) *ErrorLines {
	key := errorKey{complaint: complaint, agent: b.ids[l.agent]}
	if key.agent == Nobody {
		key.file = l.file
	}
	if lines := b.errors[key]; lines != nil {
		return lines
	}

	lines := b.complaints.firsts[complaint]
	lines.Agent = key.agent
	lines.File = printablePath(l.file)
	lines.Member = b.names.texts[b.nodeOf(l.segment, b.names.id(lines.Member), false)]

	b.errors[key] = &lines
	b.pool.Errors = append(b.pool.Errors, &lines)
	return &lines
}

// sortErrors sorts the times of the error lines, and puts the most frequent lines first.
func (p *Pool) sortErrors() {
	for _, lines := range p.Errors {
		slices.Sort(lines.Times)
	}
	slices.SortStableFunc(p.Errors, func(a, b *ErrorLines) int { return cmp.Compare(len(b.Times), len(a.Times)) })
}
