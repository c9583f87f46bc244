package agentlog

import (
	"iter"
	"slices"
)

// A survey says which members a segment names.
type survey struct {
	mentions   []mention
	findsWANBy []bool // the pool of each nameID; nil if the events tell their pools
}

// A mention stands for all events of a segment that have one name in one pool.
type mention struct {
	name      nameID
	isWAN     bool
	isAccused bool // the writer has probed the member in vain, or takes it for failed
	hasJoined bool // the first of the events is a join
}

// survey finds the mentions and the software of each segment.
func (r *reader) survey() {
	var segments []*segment
	places := make([]int32, 2*len(r.names.texts))
	for _, s := range r.streams {
		s.finish()
		shareSoftware(s.segments)
		for _, g := range s.segments {
			g.findMentions(places)
			if g.software == anySerf || g.software == anyMemberlist {
				g.software = max(g.software, s.source.software)
			}
			if g.software == anySerf && r.hasBothPools(g) {
				g.software = consul
			}
		}
		segments = append(segments, s.segments...)
	}

	// Only logs whose lines do not tell their pool can be from the same program as those of plain Serf or memberlist.
	segments = slices.DeleteFunc(segments, func(g *segment) bool { return g.hasPool || g.software > nomad })
	for _, vague := range []software{anySerf, anyMemberlist} {
		isSpecific := func(s software) bool { return s > vague }
		adopt(segments, vague, func(g *segment) *software { return &g.software }, isSpecific)
	}

	isWAN := r.findWANNames(segments)
	for _, g := range segments {
		if g.software == consul {
			g.splitPools(isWAN)
		}
	}
}

// shareSoftware gives a segment the software of its neighbors, if it tells less than these and the time runs on.
func shareSoftware(segments []*segment) {
	share := func(from, to *segment) {
		if to.software.isVague() {
			to.software = max(to.software, from.software)
		}
	}

	for i := len(segments) - 1; i > 0; i-- {
		if !segments[i].followsJump {
			share(segments[i], segments[i-1])
		}
	}
	for i := 1; i < len(segments); i++ {
		if !segments[i].followsJump {
			share(segments[i-1], segments[i])
		}
	}
}

// findMentions sets g.mentions. It borrows places, which has two zeros for each name.
func (g *segment) findMentions(places []int32) {
	for e := range g.entries.all() {
		if e.name == 0 {
			continue
		}

		place := &places[keyOf(e.name, e.isWAN)]
		if *place == 0 {
			g.mentions = append(g.mentions, mention{name: e.name, isWAN: e.isWAN, hasJoined: e.kind == Joined})
			*place = int32(len(g.mentions))
		}
		switch e.kind {
		case ProbeFailed, OnlyTCP, Marked, Confirmed, Failed:
			g.mentions[*place-1].isAccused = true
		}
	}

	for _, m := range g.mentions {
		places[keyOf(m.name, m.isWAN)] = 0
	}
}

func keyOf(name nameID, isWAN bool) int32 {
	if isWAN {
		return 2*name + 1
	}
	return 2 * name
}

// adopt replaces the vague value of a property in the segments that have it. A segment gets the value of the segments
// with which it shares most names, or the only value that there is. Only values for which isSpecific holds count.
func adopt[T comparable](segments []*segment, vague T, property func(*segment) *T, isSpecific func(T) bool) {
	var values []T
	namesOf := map[T]map[nameID]bool{}
	for _, g := range segments {
		value := *property(g)
		if !isSpecific(value) {
			continue
		}

		if namesOf[value] == nil {
			values = append(values, value)
			namesOf[value] = map[nameID]bool{}
		}
		for name := range g.names() {
			namesOf[value][name] = true
		}
	}

	for _, g := range segments {
		if *property(g) != vague {
			continue
		}

		most := -1
		for _, value := range values {
			shared := g.countNamesIn(namesOf[value])
			if shared == most {
				*property(g) = vague
			} else if shared > most {
				*property(g) = value
				most = shared
			}
		}
	}
}

// names returns the names in a segment, and that of its writer.
func (g *segment) names() iter.Seq[nameID] {
	return func(yield func(nameID) bool) {
		for _, m := range g.mentions {
			if !yield(m.name) {
				return
			}
		}
		if g.writer != 0 {
			yield(g.writer)
		}
	}
}

func (g *segment) countNamesIn(set map[nameID]bool) int {
	count := 0
	for name := range g.names() {
		if set[name] {
			count++
		}
	}
	return count
}
