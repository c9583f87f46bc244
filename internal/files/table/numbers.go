package table

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// ParseNumber reads a decimal number as spreadsheets write it: 0.5, 0,5, 1.234,5 or 1,234.5. One that is too large
// is infinite.
func ParseNumber(cell string) (float64, bool) {
	cell = Normalize(cell)
	isForeign := func(r rune) bool { return (r < '0' || r > '9') && !strings.ContainsRune("+-.eE", r) }
	if strings.ContainsFunc(cell, isForeign) { // ParseFloat also reads inf, nan and hexadecimal
		return 0, false
	}
	x, err := strconv.ParseFloat(cell, 64)
	return x, err == nil || math.IsInf(x, 0)
}

// Normalize rewrites a number, which a unit may follow, as Go writes it.
func Normalize(cell string) string {
	cell = strings.Map(func(r rune) rune {
		switch r {
		case '\u00a0', '\u202f': // the no-break spaces that group digits
			return -1
		case '\u2212':
			return '-'
		}
		return r
	}, cell)
	if !strings.Contains(cell, ",") {
		return cell
	}
	return withDecimalPoint(cell)
}

// withDecimalPoint rewrites 0,5 and 1.234,5 and 1,234.5 as Go writes numbers.
func withDecimalPoint(text string) string {
	at := lastSeparator(text)
	if at < 0 || strings.IndexByte(text, text[at]) < at {
		return text
	}
	groups := strings.FieldsFunc(text[:at], func(r rune) bool { return r == ',' || r == '.' })
	if len(groups) > 1 && slices.ContainsFunc(groups[1:], func(g string) bool { return len(g) != 3 }) {
		return text
	}
	return strings.Join(groups, "") + "." + text[at+1:]
}

func lastSeparator(text string) int {
	return max(strings.LastIndexByte(text, ','), strings.LastIndexByte(text, '.'))
}

// IsMissing reports whether a cell has one of the usual spellings of a missing number.
func IsMissing(cell string) bool {
	spellings := []string{"", "na", "n/a", "#n/a", "<na>", "nan", "inf", "none", "null", "-", "–", "—", "?"}
	return slices.Contains(spellings, strings.ToLower(cell))
}

// Marks collects the decimal marks of a file's numbers, to refuse those that may separate thousands. The zero value
// is ready.
type Marks struct {
	point, comma place // the first number with each
	isDecimal    bool  // some comma cannot be a thousands separator
}

// place is a cell and its line, which is 0 if the format has none.
type place struct {
	line int
	cell string
}

func (p place) String() string {
	if p.line == 0 {
		return Quote(p.cell)
	}
	return fmt.Sprintf("%s in line %d", Quote(p.cell), p.line)
}

var thousands = lazyre.New(`^[^\d,]*[1-9]\d{0,2},\d{3}(\D*)$`)

// Add notes a cell with a number.
func (m *Marks) Add(line int, cell string) {
	at := lastSeparator(cell)
	if at < 0 {
		return
	}
	first := &m.point
	if cell[at] == ',' {
		first, m.isDecimal = &m.comma, m.isDecimal || !thousands().MatchString(cell)
	}
	if first.cell == "" {
		*first = place{line, strings.Clone(cell)}
	}
}

// Check refuses numbers with different marks, and commas that all look like that in 1,230. A semicolon between the
// cells settles the latter, because spreadsheets use it where the comma is the decimal mark.
func (m *Marks) Check(separator rune) error {
	const hint = "save the numbers without thousands separators, and with one decimal mark"
	switch {
	case m.comma.cell != "" && m.point.cell != "":
		return Hinted(hint, "the numbers %v and %v have different decimal separators", m.comma, m.point)
	case m.comma.cell != "" && !m.isDecimal && separator != ';':
		return Hinted("remove the commas, or write decimal points", "the comma of %v can mark thousands or decimals",
			m.comma)
	}
	return nil
}

// Remark says how commas were read, or returns "" if no number has one.
func (m *Marks) Remark() string {
	if m.comma.cell == "" {
		return ""
	}
	return fmt.Sprintf("read commas as decimal separators (%s is %s)", Quote(m.comma.cell), Normalize(m.comma.cell))
}
