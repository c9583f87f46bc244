package graphfile

import (
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// A contact list has a time and two nodes in each line, as SocioPatterns publishes it. Without a header, only the
// values tell it from an edge list with weights.

// timestamp matches a date, a time of day, both, or a Unix time in seconds or milliseconds.
var timestamp = lazyre.New(`^((\d{4}[-/]\d\d[-/]\d\d|\d\d?[./]\d\d?[./]\d{4})([T ]\d\d?:\d\d.*)?|` +
	`\d\d?:\d\d:\d\d(\.\d+)?|1\d{9}(\d{3}|\.\d+)?)$`)

// findContacts chooses the columns of the nodes if times certainly precede them. It reports whether the first
// column may have times although that is not certain.
func (t *textTable) findContacts() (isDoubtful bool) {
	rows := t.sample
	if len(rows) > 1 && (t.header != nil || t.opts.Header == HeaderYes) {
		rows = rows[1:]
	}
	times := countTimestampColumns(rows)
	if least, most := widths(rows); times == 0 && least == most && least >= 3 {
		var isCertain bool
		if isCertain, isDoubtful = beginsWithTimes(rows); isCertain {
			times = 1
		}
	}
	if times > 0 {
		t.opts.NodeColumns = fmt.Sprintf("%d,%d", times+1, times+2)
		t.remark("the lines begin with a time, so the nodes are in columns %d and %d (to choose others, add "+
			"--node-columns)", times+1, times+2)
	}
	return isDoubtful
}

func errContactsOrEdges() error {
	return table.Hinted("add --node-columns 2,3 if each line has a time and two nodes, or --node-columns 1,2 if it "+
		"has two nodes and a number", "the first column can have times or nodes")
}

// countTimestampColumns returns the number of leading columns of timestamps, if two other columns follow.
func countTimestampColumns(rows []record) (count int) {
	isOther := func(field string) bool { return !timestamp().MatchString(field) }
	least, _ := widths(rows)
	for count < least && !columnHas(rows, count, isOther) {
		count++
	}
	if count == 0 || count+2 > least || columnHas(rows, count, timestamp().MatchString) ||
		count > 1 && isID(rows[0].fields[0]) && overlap(rows, count, count+1) == 0 { // long IDs and two numbers
		return 0
	}
	return count
}

// beginsWithTimes judges rows of at least three fields. In a contact list, the second and third columns share many
// nodes, but no line has the same node in both. A column of weights rarely has both properties.
func beginsWithTimes(rows []record) (isCertain, isDoubtful bool) {
	const minRows = 8 // fewer can look like contacts by chance
	times, second, third := columnNumbers(rows, 0), columnNumbers(rows, 1), columnNumbers(rows, 2)
	selfContacts := 0
	for _, r := range rows {
		if r.fields[1] == r.fields[2] {
			selfContacts++
		}
	}
	if len(times) < len(rows) || 100*selfContacts > len(rows) {
		return false, false
	}
	isSeries := len(rows) >= minRows && slices.IsSorted(times)
	repeatsEdges := countRepeatedPairs(rows, 0) > 0 // if the first two columns were the nodes
	// A sorted edge list begins with consecutive IDs, which the second column may lack.
	first, last, distinct := slices.Min(times), slices.Max(times), len(columnSet(rows, 0))
	ids := slices.Concat(second, third)
	isConsecutive := last-first < float64(2*distinct)
	couldBeIDs := isConsecutive && (distinct == 1 && !repeatsEdges ||
		ids != nil && last >= slices.Min(ids)-1 && last <= slices.Max(ids)+1)

	shared, sharedWithFirst := overlap(rows, 1, 2), overlap(rows, 0, 1)
	isApart := !couldBeIDs && sharedWithFirst < 0.1
	switch {
	case shared < 1.0/3 || shared <= sharedWithFirst: // a few contacts among many nodes share hardly any
		return false, isApart && isSeries && haveSimilarRanges(second, third)
	case isApart: // consecutive numbers may also be one side of a bipartite graph, but contacts recur
		isCertain = isSeries && (!isConsecutive || distinct == 1 || 10*countRepeatedPairs(rows, 1) > len(rows))
		return isCertain, !isCertain
	}
	return false, isSeries && selfContacts == 0 && (repeatsEdges || !couldBeIDs)
}

// countRepeatedPairs returns how many rows repeat an earlier one in the columns i and i+1.
func countRepeatedPairs(rows []record, i int) int {
	pairs := make(map[[2]string]bool)
	for _, r := range rows {
		pairs[[2]string(r.fields[i:])] = true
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

// haveSimilarRanges reports whether the ranges of two lists have more than a quarter in common.
func haveSimilarRanges(a, b []float64) bool {
	if a == nil || b == nil {
		return false
	}
	common := min(slices.Max(a), slices.Max(b)) - max(slices.Min(a), slices.Min(b))
	return 4*common > max(slices.Max(a), slices.Max(b))-min(slices.Min(a), slices.Min(b))
}

func columnSet(rows []record, i int) map[string]bool {
	set := make(map[string]bool)
	for _, r := range rows {
		if i < len(r.fields) {
			set[r.fields[i]] = true
		}
	}
	return set
}

// overlap returns the fraction of the distinct fields of a column that another column has, too. Of the two columns,
// it takes the one with more distinct fields.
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
