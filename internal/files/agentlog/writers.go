package agentlog

import (
	"cmp"
	"slices"
)

// A writerSearch finds the writer of each segment. A wrong writer can get a healthy member blamed, so a writer stays
// unknown in case of doubt.
type writerSearch struct {
	*reader
	labels *labeler

	logs        map[software]int   // the number of stretches of each product
	ownOfFamily map[wordKey]nameID // the name that the agent of a family gives itself, or ambiguous
}

// findWriters sets the writer of each segment. In this order, it relies on the name that an agent gives itself, on a
// source that matches a member, on the first join of a trimmed log, and on any name of the source.
func (r *reader) findWriters() {
	var stretches []stretch
	for _, s := range r.streams {
		stretches = append(stretches, stretchesOf(s)...)
	}

	w := writerSearch{r, r.newLabeler(stretches), map[software]int{}, map[wordKey]nameID{}}
	for _, s := range stretches {
		w.logs[s.software()]++
		for _, own := range w.ownNames(s) {
			w.addOwnName(s, own)
		}
	}

	var open []stretch
	for _, s := range stretches {
		if !w.settle(s) {
			open = append(open, s)
		}
	}
	w.takeFirstJoins(open, stretches)

	for _, s := range open {
		if s.segments[0].writer == 0 && s.isAlone {
			w.guess(s)
		}
	}

	w.replaceRandomNames(stretches)
	for _, s := range stretches {
		s.findCoverage()
	}
}

func (w *writerSearch) addOwnName(s stretch, name nameID) {
	if other := w.ownOfFamily[s.family()]; other != 0 && other != name {
		name = ambiguous
	}
	w.ownOfFamily[s.family()] = name
}

// settle sets the writers of a stretch by sure signs. It reports false if the stretch may have one writer, but does
// not tell which.
func (w *writerSearch) settle(s stretch) bool {
	label := w.labels.match(s)
	if s.segments[0].software == anyGoKit {
		s.setWriter(label) // such lines count only as the quiet log of a known member
		return true
	}

	owns := w.ownNames(s)
	if len(owns) > 0 {
		isConfirmed := s.source.hasPrefix && len(owns) == 1 && owns[0] == label
		if isConfirmed || !w.isMerged(s, owns) {
			w.spreadOwnNames(s, owns[0])
		}
		return true
	}

	// A rotated file has the writer of its family. Without a prefix, a stretch among others needs the label too.
	name := w.ownOfFamily[s.family()]
	switch {
	case s.hasParallels:
		name = 0
	case name == 0, name == ambiguous && s.isAlone:
		name = label
	case !s.isAlone && name != label:
		name = 0
	}

	// Only a prefix confirms a name for each line. A merged file may be named after the host that has collected it.
	isConfirmed := s.source.hasPrefix && name > 0 && name == label
	if !isConfirmed && isTooBusy(s.segments) {
		return true
	}
	if name > 0 && !w.accuses(s.segments, name) {
		s.setWriter(name)
		return true
	}
	return false
}

// guess gives a stretch the writer of its family, or else a name from its source.
func (w *writerSearch) guess(s stretch) {
	if name := w.ownOfFamily[s.family()]; name > 0 && !w.accuses(s.segments, name) {
		s.setWriter(name)
		return
	}

	s.setWriter(w.labels.guess(s))
	for _, g := range s.segments {
		g.isNameGuessed = true
	}
}

// ownNames returns the distinct names that the agents of a stretch give themselves.
func (w *writerSearch) ownNames(s stretch) []nameID {
	var names []nameID
	seen := map[nameID]bool{0: true}
	for _, g := range s.segments {
		name := w.nodeOf(g, g.own, g.ownIsWAN)
		if !seen[name] {
			seen[name] = true
			names = append(names, name)
		}
	}
	return names
}

// isMerged reports whether the lines of several agents may alternate in a stretch. If so, the lines after a start need
// not be from the agent that has started.
func (w *writerSearch) isMerged(s stretch, owns []nameID) bool {
	// In logs that are joined one after the other, the time jumps back somewhere. A file of Alertmanager may have
	// several names, because it gets a new one at each start.
	changesNames := s.software() == alertmanager && w.logs[alertmanager] > 1
	if len(owns) > 1 && s.isAlone && !changesNames {
		return true
	}

	w.spreadOwnNames(s, owns[0])
	isAnyAccused := slices.ContainsFunc(s.segments, func(g *segment) bool { return g.writer == 0 })
	s.setWriter(0)
	return isAnyAccused || isTooBusy(s.segments)
}

// spreadOwnNames gives each segment its own name, or else that of the segment before it. A segment that accuses the
// member of that name gets no writer.
func (w *writerSearch) spreadOwnNames(s stretch, name nameID) {
	for _, g := range s.segments {
		isAccused := false
		if g.own != 0 {
			// After a restart, dskit may accuse its earlier name, which differs only in the suffix.
			name = w.nodeOf(g, g.own, g.ownIsWAN)
			isAccused = slices.ContainsFunc(g.mentions, func(m mention) bool { return m.isAccused && m.name == g.own })
		} else {
			isAccused = w.accuses([]*segment{g}, name)
		}

		if !isAccused {
			g.writer = name
		}
	}
}

// accuses reports whether segments accuse a member, which is then not their writer. The WAN pool does not count,
// because servers of different datacenters may have the same name.
func (w *writerSearch) accuses(segments []*segment, member nameID) bool {
	for _, g := range segments {
		for _, m := range g.mentions {
			if m.isAccused && !m.isWAN && w.nodeOf(g, m.name, false) == member {
				return true
			}
		}
	}
	return false
}

// takeFirstJoins names the writers of the open stretches that begin with their own join. In an excerpt, the first join
// is that of another member. Then other logs usually begin with it too, or that member has a log of its own.
func (w *writerSearch) takeFirstJoins(open, all []stretch) {
	type claim struct {
		software software
		name     nameID
	}
	claims := map[claim]int{}
	beginnings := map[wordKey]Span{} // by family
	for _, s := range all {
		claims[claim{s.software(), s.segments[0].writer}]++
		beginnings[s.family()] = beginnings[s.family()].With(s.segments[0].span())
	}

	names := make([]nameID, len(open))
	for i, s := range open {
		isRotated := s.isAlone && s.segments[0].span().From > beginnings[s.family()].From
		hasOthers := w.logs[s.software()] > 1 // a single log has nothing to be compared with
		if hasOthers && !isRotated {
			names[i] = w.firstJoin(s)
			claims[claim{s.software(), names[i]}]++
		}
	}

	for i, s := range open {
		if names[i] != 0 && claims[claim{s.software(), names[i]}] == 1 {
			s.setWriter(names[i])
			w.addOwnName(s, names[i])
		}
	}
}

// firstJoin returns the member whose join begins a stretch, if the stretch looks like a whole log of that member that
// was trimmed to the lines of Serf and memberlist. In such a log, the first event about each member is its join.
func (w *writerSearch) firstJoin(s stretch) nameID {
	g := s.segments[0]
	if g.hasOtherLines || len(g.mentions) < 2 {
		return 0
	}
	if slices.ContainsFunc(g.mentions, func(m mention) bool { return !m.hasJoined }) {
		return 0
	}

	name := w.nodeOf(g, g.mentions[0].name, g.mentions[0].isWAN)
	if w.accuses(s.segments, name) {
		return 0
	}
	return name
}

// replaceRandomNames calls each Alertmanager after the source of its log. The name that it gives itself tells a user
// nothing, and changes at each start.
func (w *writerSearch) replaceRandomNames(stretches []stretch) {
	stretches = slices.DeleteFunc(slices.Clone(stretches), func(s stretch) bool { return s.software() != alertmanager })
	for _, s := range stretches {
		names := w.labels.namesOf(s)
		for _, g := range s.segments {
			namesItself := g.own != 0 && g.own == g.writer
			if namesItself && s.isAlone && len(names) > 0 {
				w.aliases[g.own] = w.names.id(names[0])
			}
		}
	}

	for _, s := range stretches {
		for _, g := range s.segments {
			g.writer = w.nodeOf(g, g.writer, false)
		}
	}
}

// nodeOf returns the name of an agent without what differs between its pools and its starts.
func (r *reader) nodeOf(g *segment, name nameID, isWAN bool) nameID {
	switch {
	case isWAN:
		node, _ := cutLastLabel(r.names.texts[name])
		return r.names.id(node)
	case g.software == dskit:
		return r.names.id(withoutDskitSuffix(r.names.texts[name]))
	case g.software == swarm:
		return cmp.Or(r.aliases[name], r.names.id(withoutSwarmSuffix(r.names.texts[name])))
	case g.software == alertmanager:
		return cmp.Or(r.aliases[name], name)
	}
	return name
}
