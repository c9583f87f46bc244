package graphfile

import (
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/lazyre"
)

// A contact list has a time and two nodes in each line, as in the data sets of SocioPatterns. Without a header, only
// the values distinguish it from an edge list with weights.

// timestamp matches a date, a time of day, both, or a Unix time in seconds or milliseconds.
var timestamp = lazyre.New(`^((\d{4}[-/]\d\d[-/]\d\d|\d\d?[./]\d\d?[./]\d{4})([T ]\d\d?:\d\d.*)?|` +
	`\d\d?:\d\d:\d\d(\.\d+)?|1\d{9}(\d{3}|\.\d+)?)$`)

// findContacts detects a contact list. If the lines certainly begin with times, it chooses the next two columns as
// the nodes. If the first column possibly has times, it reports that the table is ambiguous.
func (t *textTable) findContacts() (isAmbiguous bool) {
	rows := t.sample
	hasHeader := t.header != nil || t.opts.Header == HeaderYes
	if hasHeader && len(rows) > 1 {
		rows = rows[1:]
	}

	timeColumns := countTimestampColumns(rows)
	if timeColumns == 0 {
		isPossible, isCertain := hasTimes(rows)
		if !isCertain {
			return isPossible
		}
		timeColumns = 1
	}

	// Proceed as if the user had given --node-columns, which counts the columns from 1.
	source, target := timeColumns+1, timeColumns+2
	t.opts.NodeColumns = fmt.Sprintf("%d,%d", source, target)
	t.beginsWithTimes = true
	t.remark("the lines begin with a time, so the nodes are in columns %d and %d (to choose others, add "+
		"--node-columns)", source, target)
	return false
}

// countTimestampColumns returns the number of leading columns of timestamps. It returns 0 unless two columns that
// could be nodes follow them.
func countTimestampColumns(rows []record) (count int) {
	isNoTimestamp := func(field string) bool { return !timestamp().MatchString(field) }
	least, _ := widths(rows)
	for count < least && !columnHas(rows, count, isNoTimestamp) {
		count++
	}

	nodesFollow := count+2 <= least && !columnHas(rows, count, timestamp().MatchString)
	if count == 0 || !nodesFollow {
		return 0
	}

	// Long node IDs look like Unix times, so the leading columns may hold the nodes after all. In a contact list, the
	// two columns after the times share some values. If they share none, the leading columns are taken as IDs.
	areLongIDs := count > 1 && isID(rows[0].fields[0]) && overlap(rows, count, count+1) == 0
	if areLongIDs {
		return 0
	}
	return count
}

// hasTimes judges whether the first column has times, although it has plain numbers instead of timestamps. In a
// contact list, the second and third columns share many nodes, but hardly any line has the same node in both. A column
// of weights rarely has both properties.
func hasTimes(rows []record) (isPossible, isCertain bool) {
	const minRows = 8 // fewer rows can look like contacts by chance
	least, most := widths(rows)
	times := columnNumbers(rows, 0)
	selfContacts := countLoops(rows, 1)
	hasManySelfContacts := 100*selfContacts > len(rows) // in more than 1% of the rows
	if least != most || least < 3 || len(times) < len(rows) || hasManySelfContacts {
		return false, false
	}

	distinct := len(columnSet(rows, 0))
	largest := slices.Max(times)
	isSeries := len(rows) >= minRows && slices.IsSorted(times)
	isConsecutive := largest-slices.Min(times) < float64(2*distinct)
	repeatsEdges := countRepeatedPairs(rows, 0) > 0

	// The first column of a sorted edge list ascends too, and its IDs need not occur in the second column. Consecutive
	// numbers could be such IDs if all rows are different edges of one node, or if they reach the other numbers.
	others := slices.Concat(columnNumbers(rows, 1), columnNumbers(rows, 2))
	reachesOthers := len(others) > 0 && largest >= slices.Min(others)-1 && largest <= slices.Max(others)+1
	couldBeIDs := isConsecutive && ((distinct == 1 && !repeatsEdges) || reachesOthers)

	// The two columns of the nodes share values: 0 and 1 in an edge list, but 1 and 2 in a contact list.
	overlapAsEdges, overlapAsContacts := overlap(rows, 0, 1), overlap(rows, 1, 2)
	sharesNodes := overlapAsContacts >= 1.0/3 && overlapAsContacts > overlapAsEdges
	differsFromNodes := !couldBeIDs && overlapAsEdges < 0.1

	switch {
	case sharesNodes && differsFromNodes:
		// Consecutive numbers may also be one side of a bipartite graph. In a contact list, pairs of nodes recur.
		contactsRecur := 10*countRepeatedPairs(rows, 1) > len(rows) // in more than 10% of the rows
		couldBeBipartite := isConsecutive && distinct > 1 && !contactsRecur
		return true, isSeries && !couldBeBipartite
	case sharesNodes:
		return isSeries && selfContacts == 0 && (repeatsEdges || !couldBeIDs), false
	}

	// With few contacts among many nodes, the two columns share hardly any node, but their ranges are similar.
	return differsFromNodes && isSeries && haveSimilarRanges(columnNumbers(rows, 1), columnNumbers(rows, 2)), false
}

// countLoops returns how many rows have the same field in the columns i and i+1.
func countLoops(rows []record, i int) (count int) {
	for _, r := range rows {
		if r.field(i) == r.field(i+1) {
			count++
		}
	}
	return count
}

// countRepeatedPairs returns how many rows repeat an earlier row in the columns i and i+1.
func countRepeatedPairs(rows []record, i int) int {
	pairs := make(map[[2]string]bool)
	for _, r := range rows {
		pair := [2]string{r.fields[i], r.fields[i+1]}
		pairs[pair] = true
	}
	return len(rows) - len(pairs)
}

// columnNumbers returns the fields of a column that are numbers.
func columnNumbers(rows []record, i int) (numbers []float64) {
	for _, r := range rows {
		if x, err := parseNumber(r.field(i)); err == nil && !math.IsNaN(x) {
			numbers = append(numbers, x)
		}
	}
	return numbers
}

// haveSimilarRanges reports whether the ranges of two lists overlap in more than a quarter of their combined range.
func haveSimilarRanges(a, b []float64) bool {
	if a == nil || b == nil {
		return false
	}

	minA, maxA := slices.Min(a), slices.Max(a)
	minB, maxB := slices.Min(b), slices.Max(b)
	common := min(maxA, maxB) - max(minA, minB)
	combined := max(maxA, maxB) - min(minA, minB)
	return 4*common > combined
}

// columnSet returns the distinct fields of column i.
func columnSet(rows []record, i int) map[string]bool {
	set := make(map[string]bool)
	for _, r := range rows {
		if i < len(r.fields) {
			set[r.fields[i]] = true
		}
	}
	return set
}

// overlap returns the number of distinct fields that the columns i and j share, as a fraction of the distinct fields
// of whichever column has more.
func overlap(rows []record, i, j int) float64 {
	a, b := columnSet(rows, i), columnSet(rows, j)
	shared := 0
	for field := range a {
		if b[field] {
			shared++
		}
	}
	return float64(shared) / float64(max(len(a), len(b), 1))
}
