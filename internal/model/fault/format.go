package fault

import (
	"cmp"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// String formats the fault so that Parse, given the same Clock, reads it back.
func (f Fault) String() string {
	kind := f.kind()
	repeats := f.every != 0

	words := []string{f.WithoutTimes()}
	if repeats && !kind.redraws { // churn has no length of its own: each occurrence lasts until the next
		words = append(words, keyFor, f.clock.Format(f.length))
	}
	if repeats {
		words = append(words, keyEvery, f.clock.Format(f.every))
	}

	// In a repeating fault, "for" gives the length of an occurrence, so the end needs "to".
	if kind.end == keyTo || repeats {
		words = append(words, keyFrom, f.clock.Format(f.from))
		if f.to != 0 {
			words = append(words, keyTo, f.clock.Format(f.to))
		}
	} else {
		words = append(words, keyAt, f.clock.Format(f.from))
		if f.to != 0 {
			words = append(words, keyFor, f.clock.Format(f.to-f.from))
		}
	}
	return strings.Join(words, " ")
}

// WithoutTimes returns the part of String that says what happens.
func (f Fault) WithoutTimes() string {
	sides := make([]string, len(f.targets))
	for i, nodes := range f.targets {
		sides[i] = nodes.String()
	}
	return f.phrase(sides)
}

// phrase is WithoutTimes with the given texts for the targets.
func (f Fault) phrase(sides []string) string {
	kind := f.kind()
	separator := kind.separator
	if f.isBothWays {
		separator = bothWays
	}
	words := []string{f.Kind, strings.Join(sides, " "+separator+" ")}

	if a := kind.amount; a != nil {
		isImplied := a.implied != 0 && f.amount == a.implied
		if !isImplied {
			words = append(words, keyBy, a.format(f.amount))
		}
	}
	if f.isOnUDP {
		words = append(words, keyOn, "udp")
	}
	if f.value != nil {
		words = append(words, keyWith, FormatValue(*f.value))
	}
	return strings.Join(words, " ")
}

// String formats a change like the fault that it begins, but with the IDs of the drawn nodes and without times.
func (c Change) String() string { return c.phrase(idList) }

func idList(ids []int) string { return strings.ReplaceAll(text.Ranges(ids), " ", "") }

// phrase is String with a function that writes each list of nodes.
func (c Change) phrase(list func(ids []int) string) string {
	var sides []string
	for _, ids := range slices.Concat(c.Groups, [][]int{c.Nodes, c.Others}) {
		if len(ids) > 0 {
			sides = append(sides, list(ids))
		}
	}

	f := Fault{Kind: c.Fault(), amount: c.amount(), value: c.Value, isBothWays: c.IsBothWays, isOnUDP: c.IsOnUDP}
	return f.phrase(sides)
}

// amount returns the number after "by" in the fault that begins with the change, or 0 if the fault has none.
func (c Change) amount() float64 {
	switch c.Kind {
	case Slow:
		return c.Factor
	case Cut:
		return allPackets
	case Lose:
		return c.Percent
	case Lag:
		return float64(c.Delay)
	}
	return 0
}

// TypedAs returns the fault with the text that the user has typed for it.
func (f Fault) TypedAs(text string) Fault {
	f.typed = strings.Join(strings.Fields(text), " ")
	return f
}

// Typed returns the text of TypedAs, or else String.
func (f Fault) Typed() string { return cmp.Or(f.typed, f.String()) }
