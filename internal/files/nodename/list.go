package nodename

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// maxCommas is the largest number of commas that a name in a list may contain without being quoted.
const maxCommas = 7

// ReplaceNames returns a comma-separated list of nodes and ranges with each name replaced by its ID. It leaves
// numbers and the keywords unchanged for the caller to parse; the case of a keyword does not matter. If the table has
// no names, it changes only the words that begin with Prefix.
//
// A name may contain commas. For example, "(0, 1)" is one item if a node has that name.
func (t Table) ReplaceNames(list string, keywords ...string) (string, error) {
	var items []string
	pieces := Split(list, ",")
	for len(pieces) > 0 {
		n := t.piecesOfName(pieces)
		item := strings.Join(pieces[:n], ",")
		pieces = pieces[n:]

		word := strings.TrimSpace(item)
		isKeyword := slices.Contains(keywords, strings.ToLower(word))
		if !isKeyword {
			ids, err := t.replaceItem(word)
			if err != nil {
				return "", err
			}
			item = strings.Replace(item, word, ids, 1) // keeps the spaces around the word
		}
		items = append(items, item)
	}
	return strings.Join(items, ","), nil
}

// piecesOfName takes a list that has been split at its commas, and returns how many pieces make up its first item. The
// result is 1 unless that item is a name with commas. The longest such name wins.
func (t Table) piecesOfName(pieces []string) int {
	if isNumeric(strings.TrimSpace(pieces[0])) {
		return 1
	}
	for n := min(len(pieces), maxCommas+1); n > 1; n-- {
		name := strings.TrimSpace(strings.Join(pieces[:n], ","))
		if t.isName(name) {
			return n
		}
	}
	return 1
}

// isName reports whether a word, with or without Prefix, is the name of some node.
func (t Table) isName(word string) bool {
	name := strings.TrimPrefix(word, Prefix)
	return len(t.lookup(name)) > 0
}

// replaceItem is ReplaceNames for one node or range.
func (t Table) replaceItem(word string) (string, error) {
	ends := Split(word, "..")
	switch {
	case word == "":
		return word, nil
	case t.Len() == 0 && !strings.HasPrefix(word, Prefix): // the table has no names
		return word, nil
	case isNumeric(word):
		return word, t.checkNumbers(word, ends)
	case len(ends) == 2 && !t.isName(word):
		return t.replaceRange(strings.TrimSpace(ends[0]), strings.TrimSpace(ends[1]))
	}

	id, err := t.Find(word)
	return strconv.Itoa(id), err
}

// checkNumbers refuses a number that is not the ID of a node but is the name of a node. word is a number or a range
// of numbers, and ends holds that number or the two ends of that range.
func (t Table) checkNumbers(word string, ends []string) error {
	for _, end := range ends {
		if id, err := text.ParseNode(end); err == nil && t.has(id) {
			continue
		}
		if hint := t.NumberHint(end); hint != "" {
			return problem.Usagef("there is no node %s", end).WithHint(hint)
		}
	}

	isOtherNumber := len(ends) == 1 && !isDigits(word) && !strings.HasSuffix(word, "%") // such as -1 or 2.5
	if isOtherNumber && len(t.lookup(word)) > 0 {
		return problem.Usagef("%q is not a node ID", word).
			WithHint("write " + Prefix + word + " for the node with that name")
	}
	return nil
}

// replaceRange returns the range of IDs from one named node to another.
func (t Table) replaceRange(from, to string) (string, error) {
	if isDigits(from) || isDigits(to) { // in name:0..5, the 5 was probably meant as a name
		return "", problem.Usagef("the range %q has a name at one end and an ID at the other", from+".."+to).
			WithHint("write two IDs, or two names such as " + Prefix + "0.." + Prefix + "5")
	}

	first, err := t.Find(from)
	if err != nil {
		return "", err
	}
	last, err := t.Find(to)
	if err != nil {
		return "", err
	}

	if last < first {
		return "", problem.Usagef("the range %q ends before it begins: it is %d..%d", from+".."+to, first, last).
			WithHint("write " + to + ".." + from)
	}
	return strconv.Itoa(first) + ".." + strconv.Itoa(last), nil
}

// FindAll returns the nodes of a comma-separated list of nodes and ranges, in the order of the list.
func (t Table) FindAll(list string) ([]int, error) { return t.FindWithGaps(list, nil) }

// FindWithGaps is like FindAll, but skips the given IDs between the two ends of a range.
func (t Table) FindWithGaps(list string, gaps []int) (ids []int, err error) {
	if list, err = t.ReplaceNames(list); err != nil {
		return nil, err
	}

	for item := range strings.SplitSeq(list, ",") {
		from, to, isRange := strings.Cut(item, "..")
		if !isRange {
			to = from
		}
		first, err := t.Find(strings.TrimSpace(from))
		if err != nil {
			return nil, err
		}
		last, err := t.Find(strings.TrimSpace(to))
		if err != nil {
			return nil, err
		}

		if last < first {
			return nil, problem.Usagef("the range %d..%d ends before it begins", first, last).
				WithHint("write " + strconv.Itoa(last) + ".." + strconv.Itoa(first))
		}
		for id := first; id <= last; id++ {
			if id == first || id == last || !slices.Contains(gaps, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids, nil
}

// HasNames reports whether a comma-separated list has anything besides numbers, ranges of numbers,
// Gossip-Node-ID and the keywords.
func HasNames(list string, keywords ...string) bool {
	return slices.ContainsFunc(strings.Split(list, ","), func(item string) bool {
		word := strings.TrimPrefix(strings.TrimSpace(item), text.NodePrefix)
		return word != "" && !isNumeric(word) && !slices.Contains(keywords, word)
	})
}

func isDigits(word string) bool { return word != "" && strings.Trim(word, "0123456789") == "" }

// numberPattern matches a number or a percentage.
const numberPattern = `[-+]?\d*\.?\d+(e\d+)?( *%)?`

// numeric matches a number, a percentage, or a range of them with an optional step, such as 1..9:2.
var numeric = lazyre.New(`^` + numberPattern + `( *\.\. *` + numberPattern + `(:` + numberPattern + `)?)?$`)

func isNumeric(word string) bool { return numeric().MatchString(word) }
