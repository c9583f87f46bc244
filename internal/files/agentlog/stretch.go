package agentlog

import (
	"cmp"
	"slices"
	"time"
)

// A stretch is a part of a stream in which the time runs on, and which one product has written.
type stretch struct {
	source   *source
	segments []*segment

	// isAlone says that the source stands for this stretch. Without a prefix, the stretches of a file may be the logs
	// of different agents.
	isAlone bool

	// hasParallels says that stretches of the file are about the same time, so that they are from different agents.
	hasParallels bool
}

// software returns the product among whose members the writer is.
func (s stretch) software() software { return s.segments[0].software.ofPool() }

func (s stretch) family() wordKey { return wordKey{s.software(), s.source.family} }

func (s stretch) span() Span {
	var span Span
	for _, g := range s.segments {
		span = span.With(g.span())
	}
	return span
}

func (s stretch) setWriter(name nameID) {
	for _, g := range s.segments {
		g.writer = name
	}
}

const longSilence = time.Hour

// findCoverage sets the time that each segment covers. A log goes on while its agent restarts, but not
// if the start follows a long silence: the agent may have been off, and in no pool.
func (s stretch) findCoverage() {
	for rest := s.segments; len(rest) > 0; {
		var span Span
		hasInfo, count := false, 0
		for ; count < len(rest) && rest[count].writer == rest[0].writer; count++ {
			if count > 0 && span != (Span{}) && rest[count].span().From-span.Until > longSilence {
				break
			}
			span = span.With(rest[count].span())
			hasInfo = hasInfo || rest[count].hasInfo
		}

		if hasInfo {
			rest[0].covered = span
		}
		rest = rest[count:]
	}
}

func stretchesOf(s *stream) []stretch {
	var stretches []stretch
	var last *segment
	for _, g := range s.segments {
		if last == nil || g.followsJump || g.software != last.software {
			stretches = append(stretches, stretch{source: &s.source})
		}
		current := &stretches[len(stretches)-1]
		current.segments = append(current.segments, g)
		last = g
	}

	stretches = slices.DeleteFunc(stretches, func(s stretch) bool { return s.segments[0].software == noSoftware })
	hasParallels := !s.source.hasPrefix && areAnyParallel(stretches)
	for i := range stretches {
		stretches[i].isAlone = s.source.hasPrefix || (len(stretches) == 1 && !s.isReversed())
		stretches[i].hasParallels = hasParallels
	}
	return stretches
}

// areAnyParallel reports whether one stretch includes the middle of another one of the same product. The rotated files
// of an agent overlap only at their ends.
func areAnyParallel(stretches []stretch) bool {
	spans := map[software][]Span{}
	for _, s := range stretches {
		if span := s.span(); span != (Span{}) {
			spans[s.software()] = append(spans[s.software()], span)
		}
	}

	for _, spans := range spans {
		slices.SortFunc(spans, func(a, b Span) int { return cmp.Compare(a.middle(), b.middle()) })
		for i := 1; i < len(spans); i++ {
			if spans[i-1].Until >= spans[i].middle() || spans[i].From <= spans[i-1].middle() {
				return true
			}
		}
	}
	return false
}
