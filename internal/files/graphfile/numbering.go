package graphfile

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// A sortKey is what decides the position of a handle among the nodes.
type sortKey struct {
	node  int32
	class keyClass
	id    int    // if the class is fitsInt
	text  string // else the digits or the name

	prefix [24]byte // of a name, see namePrefix
}

// The classes are in ascending order.
type keyClass uint8

const (
	hugeNegative keyClass = iota
	fitsInt
	hugePositive
	named
)

// number gives the graph its nodes with their IDs and names, and returns the index of each handle. Spellings
// of one integer, such as 7, 007 and 7.0, are one node, unless the file defines more than one of them, or has more
// than one and its IDs are strings.
func (t *nodeTable) number(g *Graph) (indexes []int32) {
	keys := t.sortKeys(true)
	for i := 1; i < len(keys); i++ {
		if compareKeys(keys[i-1], keys[i]) == 0 &&
			(t.idsAreStrings || t.declared[keys[i-1].node] && t.declared[keys[i].node]) {
			keys = t.sortKeys(false)
			break
		}
	}
	indexes = make([]int32, t.len())
	distinct := keys[:0]
	for _, key := range keys {
		if len(distinct) == 0 || compareKeys(distinct[len(distinct)-1], key) != 0 {
			distinct = append(distinct, key)
		}
		indexes[key.node] = int32(len(distinct) - 1)
	}
	g.Nodes = len(distinct)
	g.setIDs(distinct)
	for node, label := range t.labels {
		if label.text != "" {
			g.Names = extended(g.Names, g.Nodes, "")
			g.Names[indexes[node]] = label.text
		}
	}
	g.dropCountingLabels()
	return indexes
}

// sortKeys returns the keys of all handles, ascending. Without anySpelling, texts such as 007 are names.
func (t *nodeTable) sortKeys(anySpelling bool) []sortKey {
	keys := make([]sortKey, 0, t.len())
	for id, node := range t.bySmallID {
		if node > 0 {
			keys = append(keys, sortKey{node: node - 1, class: fitsInt, id: id})
		}
	}
	for _, entry := range t.byText.entries {
		keys = append(keys, newSortKey(entry.node, entry.text, anySpelling))
	}
	if len(t.byText.entries) > 0 {
		slices.SortFunc(keys, compareKeys)
	}
	return keys
}

func newSortKey(node int32, text string, anySpelling bool) sortKey {
	digits, isID := integerDigits(text)
	if !isID || !anySpelling && digits != text {
		return sortKey{node: node, class: named, text: text, prefix: namePrefix(text)}
	}
	if id, err := strconv.Atoi(digits); err == nil {
		return sortKey{node: node, class: fitsInt, id: id}
	}
	if digits[0] == '-' {
		return sortKey{node: node, class: hugeNegative, text: digits}
	}
	return sortKey{node: node, class: hugePositive, text: digits}
}

func compareKeys(a, b sortKey) int {
	switch {
	case a.class != b.class:
		return cmp.Compare(a.class, b.class)
	case a.class == fitsInt:
		return cmp.Compare(a.id, b.id)
	case a.class == hugeNegative:
		return compareNames(b.text, a.text)
	case a.prefix != b.prefix:
		return bytes.Compare(a.prefix[:], b.prefix[:])
	}
	return compareNames(a.text, b.text)
}

// setIDs sets the IDs if all nodes have one, and else the names.
func (g *Graph) setIDs(keys []sortKey) {
	if keys[0].class == fitsInt && keys[len(keys)-1].class == fitsInt {
		g.IDs = make([]int, len(keys))
		for i, key := range keys {
			g.IDs[i] = key.id
		}
		return
	}
	g.Names = make([]string, len(keys))
	for i, key := range keys {
		if g.Names[i] = CleanName(key.text); key.class == fitsInt {
			g.Names[i] = strconv.Itoa(key.id)
		}
	}
}

// dropCountingLabels makes the labels 1 to n the IDs. networkx writes the nodes of GML as labels, next to IDs
// of its own.
func (g *Graph) dropCountingLabels() {
	for i, name := range g.Names {
		if name != strconv.Itoa(i+1) {
			return
		}
	}
	if g.Names != nil {
		g.Names, g.IDs = nil, make([]int, g.Nodes)
		for i := range g.IDs {
			g.IDs[i] = i + 1
		}
	}
}

// integerDigits returns the usual spelling of the integer that a text is, and whether it is one. NumPy and
// pandas write 7.0 or 7.000e+00, and R writes 1e+05. A text such as 1e35 is a name.
func integerDigits(text string) (string, bool) {
	if isInteger(text) {
		digits := cmp.Or(strings.TrimLeft(text, "+-0"), "0")
		if text[0] == '-' && digits != "0" {
			digits = "-" + digits
		}
		return digits, true
	}
	if text == "" || text[0] > '9' { // most names
		return "", false
	}
	if whole, zeros, _ := strings.Cut(text, "."); isInteger(whole) && strings.Trim(zeros, "0") == "" {
		return integerDigits(whole)
	}
	if !strings.Contains(text, "e+") && !strings.Contains(text, "E+") || !isNumber(text) {
		return "", false
	}
	x, _ := strconv.ParseFloat(text, 64)
	return strconv.FormatInt(int64(x), 10), x == math.Trunc(x) && math.Abs(x) <= 1<<53
}

// compareNames orders names by their bytes, and runs of digits by their values.
func compareNames(a, b string) int {
	x, y := a, b
	for x != "" && y != "" {
		i, j := leadingDigits(x), leadingDigits(y)
		order := cmp.Compare(x[0], y[0])
		if i > 0 && j > 0 {
			m, n := strings.TrimLeft(x[:i], "0"), strings.TrimLeft(y[:j], "0")
			order = cmp.Or(cmp.Compare(len(m), len(n)), strings.Compare(m, n))
		}
		if order != 0 {
			return order
		}
		x, y = x[max(i, 1):], y[max(j, 1):]
	}
	return cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(a, b))
}

// namePrefix returns bytes whose order is that of compareNames, unless they are equal. Comparing them saves
// loading the names from memory. A run of digits becomes a zero, its length, and its digits.
func namePrefix(name string) (prefix [24]byte) {
	for at := 0; name != "" && at < len(prefix); {
		run := leadingDigits(name)
		if run == 0 {
			prefix[at], at, name = name[0], at+1, name[1:]
			continue
		}
		digits := strings.TrimLeft(name[:run], "0")
		at += copy(prefix[at:], []byte{'0', byte(min(len(digits), math.MaxUint8))})
		if len(digits) >= math.MaxUint8 {
			break
		}
		at, name = at+copy(prefix[at:], digits), name[run:]
	}
	return prefix
}

func leadingDigits(text string) int {
	n := 0
	for n < len(text) && '0' <= text[n] && text[n] <= '9' {
		n++
	}
	return n
}

func isInteger(text string) bool {
	if text != "" && (text[0] == '+' || text[0] == '-') {
		text = text[1:]
	}
	return text != "" && leadingDigits(text) == len(text)
}

// isNumber reports whether a text is a decimal number. Words such as Infinity and Nan are not.
func isNumber(text string) bool {
	if leadingDigits(strings.TrimLeft(text, "+-.")) == 0 || strings.ContainsAny(text, "_xX") {
		return false
	}
	x, err := strconv.ParseFloat(text, 64)
	return err == nil || math.IsInf(x, 0)
}
