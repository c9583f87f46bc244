package graphfile

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// A sortKey determines where a handle comes in the order of the nodes. See nodeTable for handles.
type sortKey struct {
	handle int32
	class  keyClass
	id     int    // the ID, if the class is fitsInt
	text   string // the digits of a huge ID, or the name

	prefix [24]byte // the result of namePrefix, if the class is named
}

// A keyClass is a kind of ID or name. The nodes are sorted by class first, in the order of the constants.
type keyClass uint8

const (
	hugeNegative keyClass = iota // an integer that is too small for an int
	fitsInt                      // an integer that fits an int
	hugePositive                 // an integer that is too large for an int
	named                        // any other text
)

// assignIndexes sorts the nodes, and gives the graph their IDs and names. It returns the index of the node of each
// handle. Spellings of the same integer, such as 7, 007 and 7.0, become one node, unless the file distinguishes them.
func (t *nodeTable) assignIndexes(g *Graph) (indexes []int32) {
	keys := t.sortKeys(true)
	if t.distinguishesSpellings(keys) {
		keys = t.sortKeys(false) // sort again, with spellings such as 007 as names
	}

	// Handles with equal keys get the same index.
	indexes = make([]int32, t.len())
	distinct := keys[:0]
	for _, key := range keys {
		if len(distinct) == 0 || compareKeys(distinct[len(distinct)-1], key) != 0 {
			distinct = append(distinct, key)
		}
		indexes[key.handle] = int32(len(distinct) - 1)
	}

	g.Nodes = len(distinct)
	g.setIDs(distinct)
	if len(t.labels) > 0 {
		g.TextIDs = slices.Clone(g.Names) // the labels replace the IDs in g.Names
	}
	for handle, label := range t.labels {
		if label.text != "" {
			g.Names = extended(g.Names, g.Nodes, "")
			g.Names[indexes[handle]] = label.text
		}
	}
	if slices.Equal(g.TextIDs, g.Names) { // all labels were canceled
		g.TextIDs = nil
	}
	g.dropCountingLabels()
	return indexes
}

// distinguishesSpellings reports whether two spellings of the same integer stand for different nodes. They do if the
// file defines a node for each spelling, or if the file's IDs are strings. The keys must be sorted.
func (t *nodeTable) distinguishesSpellings(keys []sortKey) bool {
	for i := 1; i < len(keys); i++ {
		if compareKeys(keys[i-1], keys[i]) != 0 {
			continue
		}
		definesBoth := t.declared[keys[i-1].handle] && t.declared[keys[i].handle]
		if definesBoth || t.idsAreStrings {
			return true
		}
	}
	return false
}

// sortKeys returns the keys of all handles, in ascending order. If anySpelling is false, unusual spellings of integers,
// such as 007, are names.
func (t *nodeTable) sortKeys(anySpelling bool) []sortKey {
	keys := make([]sortKey, 0, t.len())
	for id, handlePlusOne := range t.bySmallID {
		if handlePlusOne > 0 {
			keys = append(keys, sortKey{handle: handlePlusOne - 1, class: fitsInt, id: id})
		}
	}
	for _, entry := range t.byText.entries {
		keys = append(keys, newSortKey(entry.node, entry.text, anySpelling))
	}

	if len(t.byText.entries) > 0 { // the small IDs are already in order
		slices.SortFunc(keys, compareKeys)
	}
	return keys
}

func newSortKey(handle int32, text string, anySpelling bool) sortKey {
	digits, isID := integerDigits(text)
	if !isID || (!anySpelling && digits != text) {
		return sortKey{handle: handle, class: named, text: text, prefix: namePrefix(text)}
	}

	if id, err := strconv.Atoi(digits); err == nil {
		return sortKey{handle: handle, class: fitsInt, id: id}
	}
	if digits[0] == '-' {
		return sortKey{handle: handle, class: hugeNegative, text: digits}
	}
	return sortKey{handle: handle, class: hugePositive, text: digits}
}

func compareKeys(a, b sortKey) int {
	switch {
	case a.class != b.class:
		return cmp.Compare(a.class, b.class)
	case a.class == fitsInt:
		return cmp.Compare(a.id, b.id)
	case a.class == hugeNegative: // reversed, because the number with the larger magnitude is the smaller one
		return compareNames(b.text, a.text)
	case a.prefix != b.prefix:
		return bytes.Compare(a.prefix[:], b.prefix[:])
	}
	return compareNames(a.text, b.text)
}

// setIDs sets g.IDs if all nodes have IDs that fit an int, and g.Names otherwise. The keys must be sorted.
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
		if key.class == fitsInt {
			g.Names[i] = strconv.Itoa(key.id)
		} else {
			g.Names[i] = CleanName(key.text)
		}
	}
}

// dropCountingLabels turns the names into IDs if they are 1, 2, 3 and so on. In GML, networkx writes the original
// nodes as labels, next to IDs of its own.
func (g *Graph) dropCountingLabels() {
	if g.Names == nil {
		return
	}
	for i, name := range g.Names {
		if name != strconv.Itoa(i+1) {
			return
		}
	}

	g.Names = nil
	g.IDs = make([]int, g.Nodes)
	for i := range g.IDs {
		g.IDs[i] = i + 1
	}
}

// integerDigits reports whether a text is an integer, and returns its usual spelling. It accepts 7.0 and 7.000e+00,
// which NumPy and pandas write, and 1e+05, which R writes. A text such as 1e35 is a name.
func integerDigits(text string) (string, bool) {
	if isInteger(text) {
		digits := cmp.Or(strings.TrimLeft(text, "+-0"), "0")
		if text[0] == '-' && digits != "0" {
			digits = "-" + digits
		}
		return digits, true
	}
	if text == "" || text[0] > '9' { // a shortcut for most names: letters come after the digits and signs in ASCII
		return "", false
	}

	whole, fraction, _ := strings.Cut(text, ".")
	if isInteger(whole) && strings.Trim(fraction, "0") == "" {
		return integerDigits(whole)
	}

	hasExponent := strings.Contains(text, "e+") || strings.Contains(text, "E+")
	if !hasExponent || !isPlainNumber(text) {
		return "", false
	}
	x, _ := strconv.ParseFloat(text, 64)
	const maxExact = 1 << 53 // beyond this, a float64 cannot hold every integer
	isExactInteger := x == math.Trunc(x) && math.Abs(x) <= maxExact
	return strconv.FormatInt(int64(x), 10), isExactInteger
}

// compareNames orders names by their bytes, and runs of digits by their values.
func compareNames(a, b string) int {
	restA, restB := a, b
	for restA != "" && restB != "" {
		runA, runB := leadingDigits(restA), leadingDigits(restB)
		order := cmp.Compare(restA[0], restB[0])
		if runA > 0 && runB > 0 {
			// Without leading zeros, the longer number is the larger one.
			digitsA := strings.TrimLeft(restA[:runA], "0")
			digitsB := strings.TrimLeft(restB[:runB], "0")
			order = cmp.Or(cmp.Compare(len(digitsA), len(digitsB)), strings.Compare(digitsA, digitsB))
		}
		if order != 0 {
			return order
		}

		// Skip the run of digits, or else one byte.
		restA = restA[max(runA, 1):]
		restB = restB[max(runB, 1):]
	}

	// A name that ends first comes first. The bytes break a tie such as n01 and n1.
	return cmp.Or(cmp.Compare(len(restA), len(restB)), strings.Compare(a, b))
}

// namePrefix encodes the beginning of a name for faster sorting. If the prefixes of two names differ, comparing their
// bytes gives the same order as compareNames, so the names need not be loaded from memory.
//
// A run of digits is encoded in three parts: the byte '0', which sorts the run like a digit among other characters;
// the length of the number, which sorts shorter numbers first; and the digits without leading zeros.
func namePrefix(name string) (prefix [24]byte) {
	for at := 0; name != "" && at < len(prefix); {
		run := leadingDigits(name)
		if run == 0 {
			prefix[at] = name[0]
			at++
			name = name[1:]
			continue
		}

		digits := strings.TrimLeft(name[:run], "0")
		length := byte(min(len(digits), math.MaxUint8))
		at += copy(prefix[at:], []byte{'0', length})
		if length == math.MaxUint8 { // the length may be capped, and then the digits do not give the order
			break
		}
		at += copy(prefix[at:], digits)
		name = name[run:]
	}
	return prefix
}

// leadingDigits returns the number of digits with which a text begins.
func leadingDigits(text string) int {
	n := 0
	for n < len(text) && '0' <= text[n] && text[n] <= '9' {
		n++
	}
	return n
}

// isInteger reports whether a text consists of digits and an optional sign. Unlike isID, it does not accept 7.0.
func isInteger(text string) bool {
	if text != "" && (text[0] == '+' || text[0] == '-') {
		text = text[1:]
	}
	return text != "" && leadingDigits(text) == len(text)
}

// isPlainNumber reports whether a text is a decimal number such as 2.5 or 1e3. Unlike strconv.ParseFloat, it does not
// accept underscores, hexadecimal numbers, or words such as Infinity and Nan.
func isPlainNumber(text string) bool {
	beginsWithDigit := leadingDigits(strings.TrimLeft(text, "+-.")) > 0
	if !beginsWithDigit || strings.ContainsAny(text, "_xX") {
		return false
	}
	x, err := strconv.ParseFloat(text, 64)
	return err == nil || math.IsInf(x, 0)
}
