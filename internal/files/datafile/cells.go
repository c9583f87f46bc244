package datafile

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/core/dataset"
)

// isMissing reports whether a cell is empty, or has one of the usual marks for a missing value.
func isMissing(cell string) bool {
	return slices.ContainsFunc([]string{"", "?", "na", "n/a", "#n/a", "nan", "null"}, func(mark string) bool {
		return strings.EqualFold(cell, mark)
	})
}

// parseNumber reads a decimal number, with a point or a comma.
func parseNumber(cell string) (float64, bool) {
	cell = strings.Replace(strings.Replace(cell, ",", ".", 1), "\u2212", "-", 1) // the typographic minus
	isForeign := func(r rune) bool { return (r < '0' || r > '9') && !strings.ContainsRune("+-.eE", r) }
	if strings.ContainsFunc(cell, isForeign) { // ParseFloat also reads inf, nan and hexadecimal
		return 0, false
	}
	x, err := strconv.ParseFloat(cell, 64)
	return x, err == nil || math.IsInf(x, 0)
}

// parseFeature reads a number, or a truth value as pandas, R and spreadsheets write it.
func parseFeature(cell string) (float64, bool) {
	switch {
	case strings.EqualFold(cell, "true"):
		return 1, true
	case strings.EqualFold(cell, "false"):
		return 0, true
	}
	return parseNumber(cell)
}

func isNumber(cell string) bool {
	_, ok := parseNumber(cell)
	return ok
}

// canonicalLabel returns the same text for 1, +1 and 1.0.
func canonicalLabel(cell string) string {
	if x, ok := parseNumber(cell); ok && math.Abs(x) <= dataset.MaxValue {
		return strconv.FormatFloat(x+0, 'g', -1, 64) // adding 0 turns -0 into 0
	}
	return cell
}

// decimalMarks finds out whether the commas in the numbers of a table can be trusted to be decimal marks.
type decimalMarks struct {
	point, comma place // the first number with each
	isDecimal    bool  // some comma cannot be a thousands separator
}

// place is a cell and its line; the line is 0 if there is none.
type place struct {
	line int
	cell string
}

func (m *decimalMarks) add(line int, number string) {
	whole, fraction, hasComma := strings.Cut(strings.TrimLeft(number, "+-\u2212"), ",")
	if hasComma && m.comma.line == 0 {
		m.comma = place{line, number}
	}
	if m.point.line == 0 && strings.Contains(number, ".") {
		m.point = place{line, number}
	}
	if hasComma && (len(fraction) != 3 || len(whole) > 3 || whole == "" || whole[0] == '0') {
		m.isDecimal = true
	}
}

func (m *decimalMarks) check() error {
	const hint = "save the numbers without thousands separators, and with one decimal mark"
	switch {
	case m.comma.line > 0 && m.point.line > 0:
		return problem.Usagef("line %d has the number %s with a comma, but line %d has %s with a point",
			m.comma.line, quote(m.comma.cell), m.point.line, quote(m.point.cell)).WithHint(hint)
	case m.comma.line > 0 && !m.isDecimal:
		return problem.Usagef("line %d: the comma in %s could be a decimal mark or a thousands separator",
			m.comma.line, quote(m.comma.cell)).WithHint("save the numbers without commas")
	}
	return nil
}
