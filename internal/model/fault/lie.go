package fault

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/gossip"
)

func lie(f Fault, net *network) ([]Change, error) {
	return f.beginAndEnd(Change{Kind: Lie, Nodes: net.pickHonest(f), Value: f.value}), nil
}

// HasValue reports whether a lie of the plan gives its nodes a value to claim.
func (p Plan) HasValue() bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.value != nil })
}

// HasEndlessLie reports whether a lie of the plan has no end.
func (p Plan) HasEndlessLie() bool {
	return slices.ContainsFunc(p, func(f Fault) bool {
		isEndless := f.to == 0 && f.every == 0 && !f.isEmpty
		return f.Kind == Lie.Fault() && isEndless
	})
}

// Lies returns the changes that make nodes lie.
func (t Timeline) Lies() (lies Timeline) {
	for _, c := range t {
		if c.Kind == Lie {
			lies = append(lies, c)
		}
	}
	return lies
}

// Claim returns the value that a node claims: the Value of the last Lie that names the node and has a Value. Without
// such a Lie, found is false, and the node claims its input.
func (t Timeline) Claim(id int) (_ float64, found bool) {
	for _, c := range slices.Backward(t) {
		if c.Kind != Lie || c.Value == nil {
			continue
		}
		if _, isNamed := slices.BinarySearch(c.Nodes, id); isNamed {
			return *c.Value, true
		}
	}
	return 0, false
}

// ParseValue reads a value that liars can claim.
func ParseValue(text string) (float64, error) {
	value, err := strconv.ParseFloat(text, 64)
	if err != nil || !(math.Abs(value) <= gossip.MaxValue) { // also refuses NaN
		return 0, refuse(fmt.Sprintf("write a number from %g to %g", -gossip.MaxValue, gossip.MaxValue),
			"%.40q is not a value that a node can have", text)
	}
	return value, nil
}

// endsWithValue reports whether a text looks like nodes and a value without "with" between them, as in "1..10 1000".
func endsWithValue(text string) bool {
	words := strings.Fields(text)
	if len(words) < 2 {
		return false
	}

	previous, last := words[len(words)-2], words[len(words)-1]
	if strings.HasSuffix(previous, ",") { // the last word continues a list of nodes, as in "1, 2"
		return false
	}
	_, err := ParseValue(last)
	return err == nil
}

// FormatValue writes a value as ParseValue reads it. Only very large and very small values get an exponent.
func FormatValue(value float64) string {
	if size := math.Abs(value); size >= 1e15 || size < 1e-6 {
		return strconv.FormatFloat(value, 'g', -1, 64)
	}
	return strconv.FormatFloat(value, 'f', -1, 64)
}
