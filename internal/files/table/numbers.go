package table

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// ParseNumber reads a decimal number as spreadsheets write it: "0.5", "0,5", "1.234,5" or "1,234.5". A number that
// is too large becomes infinite.
func ParseNumber(cell string) (float64, bool) {
	cell = Normalize(cell)
	isForeign := func(r rune) bool { return (r < '0' || r > '9') && !strings.ContainsRune("+-.eE", r) }
	if strings.ContainsFunc(cell, isForeign) { // ParseFloat also reads inf, nan and hexadecimal
		return 0, false
	}

	x, err := strconv.ParseFloat(cell, 64)
	return x, err == nil || math.IsInf(x, 0)
}

// Normalize rewrites a number in Go's notation. A unit may follow the number.
func Normalize(cell string) string {
	cell = strings.Map(func(r rune) rune {
		switch r {
		case '\u00a0', '\u202f': // the no-break spaces that group digits
			return -1 // drop the character
		case '\u2212': // the minus sign
			return '-'
		}
		return r
	}, cell)

	if !strings.Contains(cell, ",") {
		return cell
	}
	return withDecimalPoint(cell)
}

// withDecimalPoint rewrites numbers such as "0,5", "1.234,5" and "1,234.5" in Go's notation. It takes the last comma
// or point as the decimal mark, and returns the text unchanged if the other separators contradict this.
func withDecimalPoint(text string) string {
	mark := lastSeparator(text)
	if mark < 0 {
		return text
	}
	isRepeated := strings.IndexByte(text, text[mark]) < mark
	if isRepeated { // as in 1,234,567; a decimal mark occurs only once
		return text
	}

	// The separators before the mark must separate thousands, so every group but the first needs three digits.
	groups := strings.FieldsFunc(text[:mark], func(r rune) bool { return r == ',' || r == '.' })
	hasWrongLength := func(group string) bool { return len(group) != 3 }
	if len(groups) > 1 && slices.ContainsFunc(groups[1:], hasWrongLength) {
		return text
	}
	return strings.Join(groups, "") + "." + text[mark+1:]
}

// lastSeparator returns the index of the last comma or point, or -1.
func lastSeparator(text string) int {
	return max(strings.LastIndexByte(text, ','), strings.LastIndexByte(text, '.'))
}

// IsMissing reports whether a cell has one of the usual spellings of a missing number.
func IsMissing(cell string) bool {
	spellings := []string{"", "na", "n/a", "#n/a", "<na>", "nan", "inf", "none", "null", "-", "–", "—", "?"}
	return slices.Contains(spellings, strings.ToLower(cell))
}

// Marks collects the decimal marks of a file's numbers, so that Check can refuse marks that may be thousands
// separators. The zero value is ready to use.
type Marks struct {
	point place // the first number whose decimal mark is a point
	comma place // the first number whose decimal mark is a comma

	// commaIsDecimal is set once some number has a comma that cannot be a thousands separator, as in 0,5.
	commaIsDecimal bool
}

// A place is a cell and its line number, which is 0 if the format has no lines.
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

// thousands matches a number such as 1,230, whose only comma could be a thousands separator.
var thousands = lazyre.New(`^[^\d,]*[1-9]\d{0,2},\d{3}(\D*)$`)

// Add records the decimal mark of a cell that holds a number.
func (m *Marks) Add(line int, cell string) {
	at := lastSeparator(cell)
	if at < 0 {
		return
	}

	first := &m.point
	if cell[at] == ',' {
		first = &m.comma
		if !m.commaIsDecimal && !thousands().MatchString(cell) {
			m.commaIsDecimal = true
		}
	}
	if first.cell == "" {
		*first = place{line, strings.Clone(cell)} // without a clone, the cell would keep its block of lines in memory
	}
}

// Check refuses a file that mixes decimal points and decimal commas. It also refuses a file in which every comma
// could be a thousands separator, as in 1,230, unless semicolons separate the cells. Spreadsheets use semicolons in
// the locales whose decimal mark is the comma.
func (m *Marks) Check(separator rune) error {
	const hint = "save the numbers without thousands separators, and with one decimal mark"
	switch {
	case m.comma.cell != "" && m.point.cell != "":
		return Hinted(hint, "the numbers %v and %v have different decimal separators", m.comma, m.point)
	case m.comma.cell != "" && !m.commaIsDecimal && separator != ';':
		return Hinted("remove the commas, or write decimal points", "the comma of %v can mark thousands or decimals",
			m.comma)
	}
	return nil
}

// Remark says how commas were read, or returns "" if no number has a decimal comma.
func (m *Marks) Remark() string {
	if m.comma.cell == "" {
		return ""
	}
	return fmt.Sprintf("read commas as decimal separators (%s is %s)", Quote(m.comma.cell), Normalize(m.comma.cell))
}
