package graphfile

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"gossip/internal/files/table"
)

const forceHint = "correct it, or add --graph-format edgelist to accept every field as a node"

// spellings finds nodes of an edge list that are probably errors, because any text can be a name.
type spellings struct {
	unchecked bool // the user has said that the file is an edge list

	checked    int32  // the handles below it
	words, ids [2]int // how often each column has these
	largestID  int
	stray      error // for the first name, which is an error in a file of IDs
}

// add counts the source (0) or the target (1) of a record.
func (s *spellings) add(node int32, text string, end int, r record) error {
	id, isID := smallID(text)
	if !isID {
		var digits string
		if digits, isID = integerDigits(text); isID {
			id, _ = strconv.Atoi(digits) // out of range, it is the largest or smallest int
		}
	}
	if isID {
		s.ids[end]++
		s.largestID = max(s.largestID, id)
		return nil
	}
	if s.words[end]++; s.unchecked || node < s.checked {
		return nil
	}
	s.checked = node + 1
	return s.checkWord(text, r)
}

func (s *spellings) checkWord(text string, r record) error {
	if isNumber(text) && strings.Contains(text, ".") || strings.Trim(text, "0123456789, ") == "" {
		return table.Hinted("choose the columns of the nodes with --node-columns, or add --graph-format edgelist to "+
			"accept every field as a node", "%s is not a node ID: IDs are integers, such as 3, or names",
			table.Quote(text))
	}
	if s.stray == nil && r.dictionary == "" { // before a dictionary, a name is certainly meant
		s.stray = table.AtLine(r.line, table.Hinted(forceHint,
			"%s is not a node ID, but at least half of the nodes in the file are numbers", table.Quote(text)))
	}
	return checkName(text)
}

// checkName refuses binary data, and the elements of a list in brackets.
func checkName(text string) error {
	switch {
	case strings.ContainsFunc(text, unicode.IsControl):
		return fmt.Errorf("%s is not a node ID: a name cannot contain control characters", table.Quote(text))
	case strings.Count(text, "[") != strings.Count(text, "]"):
		return fmt.Errorf("%s is not a node ID: write the edges without brackets", table.Quote(text))
	}
	return nil
}

func (s *spellings) hasWords() bool { return s.words != [2]int{} }

// check refuses names in a column of mostly IDs, where they are more likely typing errors, missing values such
// as NA, or a repeated header. It also refuses a file that has both 01 and 1, which may be codes of two nodes,
// unless it is a plain list of IDs from 1.
func (s *spellings) check(nodes *nodeTable, hasSeparator bool) error {
	if s.unchecked {
		return nil
	}
	mixed := s.words[0] > 0 && s.ids[0] > 0 || s.words[1] > 0 && s.ids[1] > 0
	if mixed && s.words[0]+s.words[1] <= s.ids[0]+s.ids[1] && s.stray != nil {
		return s.stray
	}
	padded := make(map[string]bool)
	_, hasZero := nodes.find("0")
	var conflict error
	for _, entry := range nodes.byText.entries {
		text := entry.text
		if text[0] != '0' || !isInteger(text) {
			continue
		}
		digits, _ := integerDigits(text)
		if _, found := nodes.find(digits); conflict == nil && (found || padded[digits]) {
			conflict = table.Hinted("use one spelling, or begin the names of different nodes with a letter",
				"the ID %s is also written as %s", table.Quote(digits), table.Quote(text))
		}
		padded[digits], hasZero = true, hasZero || digits == "0"
	}
	if hasSeparator || hasZero {
		return conflict
	}
	return nil
}
