package fault

import (
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// String writes the fault as Parse with the same Clock reads it.
func (f Fault) String() string {
	kind, words := f.kind(), []string{f.WithoutTimes()}
	if f.every != 0 && !kind.redraws {
		words = append(words, keyFor, f.clock.Format(f.length))
	}
	if f.every != 0 {
		words = append(words, keyEvery, f.clock.Format(f.every))
	}
	beginKey, endKey, end := keyAt, keyFor, f.to-f.from
	if kind.end == keyTo || f.every != 0 {
		beginKey, endKey, end = keyFrom, keyTo, f.to
	}
	words = append(words, beginKey, f.clock.Format(f.from))
	if f.to != 0 {
		words = append(words, endKey, f.clock.Format(end))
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
	if f.isBothWays {
		kind.separator = bothWays
	}
	words := []string{f.Kind, strings.Join(sides, " "+kind.separator+" ")}
	if a := kind.amount; a != nil && (a.implied == 0 || f.amount != a.implied) {
		words = append(words, keyBy, a.format(f.amount))
	}
	if f.isOnUDP {
		words = append(words, keyOn, "udp")
	}
	if f.value != nil {
		words = append(words, keyWith, FormatValue(*f.value))
	}
	return strings.Join(words, " ")
}

// String writes the beginning of a fault as users do, with the nodes that were drawn and without times.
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
	amount := map[ChangeKind]float64{Slow: c.Factor, Cut: allPackets, Lose: c.Percent, Lag: float64(c.Delay)}[c.Kind]
	f := Fault{Kind: c.Fault(), amount: amount, value: c.Value, isBothWays: c.IsBothWays, isOnUDP: c.IsOnUDP}
	return f.phrase(sides)
}
