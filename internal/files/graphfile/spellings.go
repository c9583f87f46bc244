package graphfile

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"gossip/internal/files/table"
)

// ifNameHint ends the hint for a node that spellings refuses.
const ifNameHint = "; if it is the name of a node, add --graph-format edgelist"

// spellings finds the nodes of an edge list that are probably mistakes. The parser cannot refuse them by their
// syntax, because any text can be a name.
type spellings struct {
	unchecked bool // the user has said that the file is an edge list, so every name is accepted

	hasHeader bool // a header has titles for the nodes, so the file is not a list in brackets

	// nextToCheck lets add check each name only once. It is one more than the handle of the last name that was checked.
	// New nodes get ascending handles, so a name with a smaller handle has already been checked.
	nextToCheck int32

	names     [2]int // how many sources and how many targets were names
	ids       [2]int // how many sources and how many targets were IDs
	largestID int
	stray     error // the error about the first name, which check returns if the file has mostly IDs
}

// add counts one node of a record, and checks it if it is a new name. end is 0 for the source, and 1 for the target.
func (s *spellings) add(node int32, text string, end int, r record) error {
	id, isID := smallID(text) // the fast path
	if !isID {
		var digits string
		digits, isID = integerDigits(text)
		if isID {
			id, _ = strconv.Atoi(digits) // if the ID is out of range, Atoi returns the largest or smallest int
		}
	}

	if isID {
		s.ids[end]++
		s.largestID = max(s.largestID, id)
		return nil
	}

	s.names[end]++
	if s.unchecked || node < s.nextToCheck {
		return nil
	}
	s.nextToCheck = node + 1
	return s.checkWord(text, r)
}

// checkWord refuses a node that is neither an integer nor a plausible name.
func (s *spellings) checkWord(text string, r record) error {
	hasOnlyDigitsAndCommas := strings.Trim(text, "0123456789, ") == ""
	if hasOnlyDigitsAndCommas {
		return errNotAnID(text, "write one edge per line, with the same separator in every line"+ifNameHint)
	}

	if s.stray == nil && r.dictionary == "" { // a name before a dictionary is certainly intended
		const hint = "correct or delete the line" + ifNameHint
		s.stray = table.AtLine(r.line, table.Hinted(hint,
			"%s is not a node ID, but at least half of the nodes in the file are numbers", table.Quote(text)))
	}

	switch {
	case hasControls(text):
		return fmt.Errorf("%s is not a node ID: a name cannot contain control characters", table.Quote(text))
	case isInteger(strings.TrimSuffix(text, ":")):
		return errNotAnID(text, `write lines such as "1: 2, 3", without a title, and name each node in one way`)
	case hasUnmatchedBracket(text) && !s.hasHeader:
		return table.Hinted("write the edges without brackets"+ifNameHint,
			"%s is not a node ID: it has an unmatched bracket", table.Quote(text))
	}
	return nil
}

func errNotAnID(text, hint string) error {
	return table.Hinted(hint, "%s is not a node ID: IDs are integers, such as 3, or names", table.Quote(text))
}

// hasControls reports whether a text may be binary data.
func hasControls(text string) bool { return strings.ContainsFunc(text, unicode.IsControl) }

// hasUnmatchedBracket reports whether a text may be the first or the last element of a list in brackets.
func hasUnmatchedBracket(text string) bool {
	return strings.Count(text, "[") != strings.Count(text, "]")
}

func (s *spellings) hasNames() bool { return s.names != [2]int{} }

// check refuses names in a column of mostly IDs, where they are more likely typos, missing values such as NA, or a
// repeated header. It then calls checkLeadingZeros.
func (s *spellings) check(nodes *nodeTable, hasSeparator bool) error {
	if s.unchecked {
		return nil
	}

	sourcesAreMixed := s.names[0] > 0 && s.ids[0] > 0
	targetsAreMixed := s.names[1] > 0 && s.ids[1] > 0
	hasMostlyIDs := s.names[0]+s.names[1] <= s.ids[0]+s.ids[1]
	if (sourcesAreMixed || targetsAreMixed) && hasMostlyIDs && s.stray != nil {
		return s.stray
	}
	return checkLeadingZeros(nodes, hasSeparator)
}

// checkLeadingZeros refuses a file that has both 01 and 1, or both 01 and 001, because these may be the codes of two
// different nodes. It makes an exception for a plain list of IDs that count from 1. hasSeparator says whether the
// splitter had to choose a separator, which it does not for a plain list.
func checkLeadingZeros(nodes *nodeTable, hasSeparator bool) error {
	var conflict error
	padded := make(map[string]bool) // the IDs that have occurred with leading zeros
	for _, entry := range nodes.byText.entries {
		text := entry.text
		if text[0] != '0' || !isInteger(text) {
			continue
		}

		digits, _ := integerDigits(text)
		_, hasUsualSpelling := nodes.find(digits)
		if conflict == nil && (hasUsualSpelling || padded[digits]) {
			conflict = table.Hinted("if they are different nodes, begin their names with a letter; if they are one "+
				"node, add --graph-format edgelist",
				"the ID %s is also written as %s", table.Quote(digits), table.Quote(text))
		}
		padded[digits] = true
	}

	_, hasZero := nodes.find("0")
	countsFromOne := !hasZero && !padded["0"]
	if countsFromOne && !hasSeparator {
		return nil
	}
	return conflict
}
