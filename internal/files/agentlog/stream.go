package agentlog

import (
	"cmp"
	"time"
)

// A stream has the lines of one file that have the same origin. It divides them into segments, each of which may have
// another writer: a segment ends where an agent starts, and where the time jumps back.
type stream struct {
	source   source
	segments []*segment // never empty

	last       [withZone + 1]time.Duration // the time of the last line of each precision, or 0
	steps      int                         // the steps forward in time, minus those back
	lastJoin   time.Duration
	lastStart  time.Duration // the time of the last sign of a start
	lastTime   time.Duration // the time of the last line that had one, or 0
	wasWAN     bool          // the last line with a time was of the WAN pool
	burst      burst
	hasLevels  bool // an event has had a level
	lacksTimes bool // an event has had no time
}

// A segment is a part of a stream that one process has written, unless the logs of several were merged.
type segment struct {
	entries   tape
	spans     [withZone + 1]Span // the first and the last line of each precision
	precision precision          // the precision of the events, or else the best one

	complaints tape   // the error lines; the name of an entry is its number in the complaintTable
	file       string // the file of the error lines
	hasErrors  bool   // a complaint is about more than a successful join

	hasInfo       bool // a line has had the level INFO or below
	hasOtherLines bool // a line has been neither from memberlist nor from Serf

	software   software
	hasPool    bool // the events tell their pool
	isServer   bool
	datacenter string

	isStart   bool          // the segment begins with the start of an agent
	startedAt time.Duration // the time of the first line after that start
	own       nameID        // the name that the agent gives itself
	ownIsWAN  bool

	followsJump bool // the time has jumped back before this segment

	survey
	writer        nameID // the name in the LAN pool; 0 if it is unknown
	isNameGuessed bool
	covered       Span // the span of this segment and of the next ones with the same writer
}

// A burst is a series of joins that follow each other closely. An agent logs one when it starts, and its own join is
// the first.
type burst struct {
	first  entry
	before segment // the current segment as it was before the first join
}

const (
	// maxDisorder is how much earlier than the line before it a line of the same agent may be.
	maxDisorder = 2 * time.Second

	// burstGap is the longest pause within a burst.
	burstGap = time.Second

	// maxReadyDelay is the longest time from an agent's own join to a line of the kind ready.
	maxReadyDelay = 2 * time.Second

	// startDuration is how far apart the signs of one start may be.
	startDuration = time.Minute
)

func newStream(source source) *stream {
	return &stream{source: source, segments: []*segment{{}}}
}

func (s *stream) current() *segment { return s.segments[len(s.segments)-1] }

// add takes the next line. The argument name is the ID of its name.
func (s *stream) add(l *line, name nameID) {
	isEvent := l.kind.isStored()

	// Other lines without a level, such as banners, have only the time of an envelope, which may come late.
	isTimed := l.precision != noTime && (l.level != noLevel || isEvent)

	// A further line of an error has at most the time of its envelope, which may lack the year and the zone.
	if isTimed || (l.precision != noTime && l.precision >= s.current().precision) {
		s.lastTime, s.wasWAN = l.at, l.isWAN
	}
	if isEvent && s.isCopy(l) {
		return
	}
	if isEvent && !isTimed {
		s.lacksTimes = s.lacksTimes || l.kind < Leaving
		return
	}

	e := entry{at: l.at, kind: l.kind, isWAN: l.isWAN, name: name}
	if isTimed {
		s.followTime(l)
	}
	s.followStarts(l, e)
	if isEvent {
		s.addEvent(l, e)
	}
	s.current().describe(l)
	if isTimed {
		s.cover(l)
	}
}

// isCopy reports whether a line of a library repeats an earlier one. Under systemd, Consul's option -syslog repeats
// each line without its level and its own time.
func (s *stream) isCopy(l *line) bool { return l.level == noLevel && s.hasLevels && s.source.hasPrefix }

// followTime begins a segment if the time jumps back.
func (s *stream) followTime(l *line) {
	g := s.current()
	last := s.last[l.precision]
	s.last[l.precision] = l.at

	// A library may log in another form, and in another zone, than the agent.
	isOfOtherLogger := l.precision < g.precision && !l.kind.isStored()
	if last == 0 || isOfOtherLogger {
		return
	}

	s.steps += cmp.Compare(l.at, last)

	// Serf logs the joins of a pool under a lock, so these are never out of order.
	isEarlyJoin := l.kind == Joined && !l.isWAN && l.at < s.lastJoin && l.precision == g.precision
	isAfterBanner := g.precision == noTime && l.at < last
	isJump := l.at < last-maxDisorder || isEarlyJoin || isAfterBanner
	if !isJump || s.isReversed() {
		return
	}

	s.lastJoin, s.lastStart = 0, 0
	s.burst = burst{}
	s.last = [withZone + 1]time.Duration{}
	s.last[l.precision] = l.at
	if g.precision != noTime { // otherwise the segment has only a banner so far
		g = s.begin()
	}
	g.followsJump = true
}

// isReversed reports whether the newest line comes first, as in the output of journalctl -r and of Grafana.
func (s *stream) isReversed() bool { return s.steps < -2 }

// finish forgets what only the order of the lines has told, if that order is reversed.
func (s *stream) finish() {
	if !s.isReversed() {
		return
	}

	for _, g := range s.segments {
		g.followsJump = false
		if g.software != dskit {
			g.isStart = false
			g.startedAt = 0
			g.own = 0
		}
	}
}

// followStarts begins a segment if an agent starts, and finds the name of that agent.
func (s *stream) followStarts(l *line, e entry) {
	g := s.current()
	isInUse := !g.entries.isEmpty()

	switch l.kind {
	case banner:
		s.start(isInUse || g.own != 0)
	case preparing:
		s.start(isInUse)
	case startedAs:
		s.start(isInUse || g.own != 0).own = e.name
	case named:
		if g.own != e.name {
			s.start(isInUse || g.own != 0).own = e.name
		}
	case ready:
		s.startAtBurst(l.at)
	case Joined, notified:
		if g.isStart && g.own == 0 && !isInUse {
			g.own, g.ownIsWAN = e.name, e.isWAN
		}
	}
}

// start returns the segment of an agent that starts, which is a new one if isNew is set.
func (s *stream) start(isNew bool) *segment {
	if isNew {
		s.begin()
	}
	s.current().isStart = true
	return s.current()
}

func (s *stream) begin() *segment {
	s.burst = burst{}
	s.segments = append(s.segments, &segment{})
	return s.current()
}

// startAtBurst finds the start of an agent that has written no banner, as in JSON and in Consul's -log-file.
func (s *stream) startAtBurst(now time.Duration) {
	g, b := s.current(), s.burst
	isKnown := s.lastStart != 0 && now-s.lastStart < startDuration
	s.lastStart = now
	if isKnown || b.first.kind == 0 || (now-b.first.at).Abs() > maxReadyDelay {
		return
	}

	if !b.before.entries.isEmpty() {
		whole := *g
		*g = b.before
		g = s.begin()
		for e := range whole.entries.since(b.before.entries) {
			g.entries.add(e)
		}
		for e := range whole.complaints.since(b.before.complaints) {
			g.complaints.add(e)
		}
		g.file, g.hasErrors = whole.file, whole.hasErrors
		g.precision = whole.precision
		g.hasPool = whole.hasPool
		g.spans[g.precision] = Span{b.first.at, b.first.at}
	}
	g.isStart = true
	g.startedAt = b.first.at
	g.own, g.ownIsWAN = b.first.name, b.first.isWAN
}

func (s *stream) addEvent(l *line, e entry) {
	g := s.current()
	if l.hasPool && g.hasPool && l.software != g.software { // a line of another product
		g = s.begin()
	}

	if e.kind == Joined && !e.isWAN {
		if e.name == g.own {
			s.lastStart = e.at
		}
		if s.burst.first.kind == 0 || e.at-s.lastJoin > burstGap {
			s.burst = burst{first: e, before: *g}
		}
		s.lastJoin = e.at
	}

	g.entries.add(e)
	g.precision = l.precision
	g.hasPool = g.hasPool || l.hasPool
	s.hasLevels = s.hasLevels || l.level != noLevel
}

// cover extends the current segment to the time of a line.
func (s *stream) cover(l *line) {
	g := s.current()

	// A banner has no time, and the next line tells it only if an agent logs such a line as it starts.
	isOfStart := l.level != aboveInfo && g.entries.isEmpty()
	if g.isStart && g.startedAt == 0 && isOfStart {
		g.startedAt = l.at
		s.lastStart = l.at
	}

	g.spans[l.precision] = g.spans[l.precision].With(Span{l.at, l.at})
	g.hasInfo = g.hasInfo || l.level != aboveInfo || l.software == alertmanager
	g.hasOtherLines = g.hasOtherLines || (l.kind == 0 && !l.isOfLibrary)
	if g.entries.isEmpty() {
		g.precision = max(g.precision, l.precision)
	}
}

// describe takes what a line tells about the agent.
func (g *segment) describe(l *line) {
	g.software = max(g.software, l.software)
	g.isServer = g.isServer || l.isServer
	if l.kind == datacenter {
		g.datacenter = l.name
	}
}

// span returns the time from the first to the last line, or the zero Span.
func (g *segment) span() Span { return g.spans[g.precision] }

// With returns the shortest span that includes both. The zero Span includes nothing.
func (s Span) With(other Span) Span {
	switch {
	case s == Span{}:
		return other
	case other == Span{}:
		return s
	}
	return Span{min(s.From, other.From), max(s.Until, other.Until)}
}

func (s Span) middle() time.Duration { return s.From + (s.Until-s.From)/2 }
