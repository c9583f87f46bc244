package netmodel

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/graphfile"
	"gossip/internal/model/link"
)

// Limits of the file of a matrix.
const (
	maxLineSize  = 1 << 20   // bytes
	maxFileSize  = 256 << 20 // bytes
	maxListLines = 1 << 20
)

// A line is a line of a table, split into cells.
type line struct {
	number int
	cells  []string
}

// readLines splits the text of a table into cells. It skips blank lines, comments and the rule below the
// header of a Markdown table. The first line with several cells decides the separator.
func readLines(r io.Reader) (lines []line, separator rune, err error) {
	decoded, err := graphfile.Decode(r)
	if err != nil {
		return nil, 0, err
	}
	scanner := bufio.NewScanner(decoded)
	scanner.Buffer(nil, maxLineSize)
	number, size := 1, 0
	for ; scanner.Scan(); number++ {
		content := scanner.Text()
		if size += len(content) + 1; size > maxFileSize {
			return nil, 0, fmt.Errorf("the file is larger than %d MiB", maxFileSize>>20)
		}
		if strings.Contains(content, "\x00") {
			return nil, 0, errors.New("the file is not text; save a spreadsheet as CSV")
		}
		if isSkipped(content) {
			continue
		}
		if separator == 0 && !isSingleCell(content) {
			separator = separatorOf(content)
		}
		cells, err := splitLine(content, cmp.Or(separator, ','))
		if err != nil {
			return nil, 0, fmt.Errorf("line %d: %w", number, err)
		}
		lines = append(lines, line{number, cells})
		if err := checkSize(len(lines), len(cells)); err != nil {
			return nil, 0, fmt.Errorf("line %d: %w", number, err)
		}
	}
	if errors.Is(scanner.Err(), bufio.ErrTooLong) {
		return nil, 0, fmt.Errorf("line %d is longer than %d MiB", number, maxLineSize>>20)
	}
	return lines, separator, scanner.Err()
}

// checkSize refuses a table that is too large as soon as a line shows it. Labels add a line and a cell, and a
// final separator one more.
func checkSize(lines, cells int) error {
	switch {
	case cells > MaxRows+2 || lines > MaxRows+1 && cells != 3:
		return fmt.Errorf("a matrix can have at most %d rows and columns", MaxRows)
	case lines > maxListLines:
		return fmt.Errorf("a list can have at most %d lines; write a matrix instead", maxListLines)
	}
	return nil
}

func isSkipped(content string) bool {
	trimmed := strings.TrimSpace(content)
	isRule := strings.Contains(trimmed, "--") && strings.Trim(trimmed, "|-: ") == ""
	return trimmed == "" || trimmed[0] == '#' || trimmed[0] == '%' || strings.HasPrefix(trimmed, "sep=") || isRule
}

var quotedText = lazyre.New(`"[^"]*"`)

// isSingleCell reports whether a line has no separator at all, as the first line of a triangle.
func isSingleCell(content string) bool {
	return !strings.ContainsAny(quotedText().ReplaceAllString(strings.Trim(content, " "), ""), "\t;|, ")
}

func separatorOf(first string) rune {
	outside := quotedText().ReplaceAllString(first, "")
	for _, separator := range "\t;|," {
		if strings.ContainsRune(outside, separator) {
			return separator
		}
	}
	return ' '
}

func splitLine(content string, separator rune) (cells []string, err error) {
	switch separator {
	case ' ':
		content = strings.TrimSpace(strings.ReplaceAll(content, "\t", " "))
	case '|':
		content = strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(content), "|"), "|")
	}
	switch {
	case strings.Contains(content, `"`):
		reader := csv.NewReader(strings.NewReader(content))
		reader.Comma, reader.TrimLeadingSpace = separator, separator != '\t'
		if cells, err = reader.Read(); err != nil {
			return nil, errors.New("its quotation marks do not match")
		}
	case separator == ' ':
		cells = strings.Fields(content)
	default:
		cells = strings.Split(content, string(separator))
	}
	kept := cells[:0]
	for _, cell := range cells {
		cell = strings.TrimSpace(cell)
		if last := len(kept) - 1; separator == ' ' && last >= 0 && isUnit(cell) && isNumber(kept[last]) {
			kept[last] += cell // "90 ms" is one cell
		} else {
			kept = append(kept, cell)
		}
	}
	return kept, nil
}

// unitOf returns the length of a unit of time, or 0 if the word is none.
func unitOf(word string) time.Duration {
	switch strings.ToLower(word) {
	case "s", "sec", "secs", "second", "seconds":
		return time.Second
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return time.Millisecond
	case "us", "µs", "μs", "usec", "usecs", "µsec", "micros", "microsecond", "microseconds":
		return time.Microsecond
	case "ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds":
		return time.Nanosecond
	}
	return 0
}

// isUnit reports whether a word behind a number is its unit. In capitals it is rather a label, such as US.
func isUnit(word string) bool { return unitOf(word) > 0 && word == strings.ToLower(word) }

func isNumber(word string) bool {
	_, unit, ok := splitTime(word, true)
	return ok && unit == 0
}

// splitTime reads a number and the unit behind it, which is 0 if there is none.
func splitTime(cell string, hasDecimalComma bool) (x float64, unit time.Duration, ok bool) {
	end := strings.LastIndexAny(cell, "0123456789.") + 1
	number, unitText := cell[:end], strings.TrimSpace(cell[end:])
	if hasDecimalComma {
		number = strings.Replace(number, ",", ".", 1)
	}
	x, err := strconv.ParseFloat(number, 64)
	unit = unitOf(unitText)
	return x, unit, err == nil && !strings.ContainsAny(number, "xX_") && (unit > 0 || unitText == "")
}

// isGapWord reports whether a cell says that nothing was measured. Tables often mark their diagonal with x.
func isGapWord(cell string) bool { return graphfile.IsMissing(cell) || strings.EqualFold(cell, "x") }

// timeFormat says how the times of a table are written.
type timeFormat struct {
	unit      time.Duration // of numbers without one
	separator rune          // of the cells; with any but the comma, numbers may have a decimal comma
}

func (f timeFormat) hasDecimalComma() bool { return f.separator != ',' }

// hasThousandsComma reports whether a number is written like 1,200.
func hasThousandsComma(number string) bool {
	whole, rest, found := strings.Cut(number, ",")
	decimals := len(rest) - len(strings.TrimLeft(rest, "0123456789"))
	return found && decimals == 3 && len(whole) >= 1 && len(whole) <= 3 && whole != "0"
}

// isLabel reports whether a cell is neither a time nor a gap.
func (f timeFormat) isLabel(cell string) bool {
	_, _, isTime := splitTime(cell, f.hasDecimalComma())
	return !isTime && !isGapWord(cell)
}

// parse returns the time in a cell, or gap. Data sets write 0 or -1 for a failed measurement, so these are
// gaps, too. With a unit, 0 is a time.
func (f timeFormat) parse(cell string) (time.Duration, error) {
	x, unit, ok := splitTime(cell, f.hasDecimalComma())
	switch {
	case ok && f.separator != ';' && hasThousandsComma(cell):
		return 0, fmt.Errorf("the comma in %s can mark thousands or decimals; remove it, or write a point",
			quoted(cell))
	case !ok && isGapWord(cell), ok && (x == -1 || x == 0 && unit == 0):
		return gap, nil
	case !ok:
		return 0, fmt.Errorf("%s is not a time such as 90, 90ms or 0.09s", quoted(cell))
	case unit == 0:
		unit = f.unit
	}
	ns := math.Round(x * float64(unit))
	if ns < 0 || ns > float64(link.MaxLatency) {
		return 0, fmt.Errorf("%s is not a time from 0 to 1h", quoted(cell))
	}
	return time.Duration(ns), nil
}

// withUnitOf returns the format with the unit at the end of a title such as "rtt (s)" or "rtt_us", unless it
// has a unit already. The default is milliseconds.
func (f timeFormat) withUnitOf(title string) (timeFormat, error) {
	words := strings.FieldsFunc(strings.ToLower(title), func(r rune) bool { return !unicode.IsLetter(r) })
	if f.unit == 0 && len(words) > 0 {
		last := words[len(words)-1]
		if slices.Contains([]string{"km", "mi", "miles", "distance", "minutes", "hours", "hops"}, last) {
			return f, fmt.Errorf("the header says %s, but the times must be in s, ms, us or ns", quoted(title))
		}
		f.unit = unitOf(last)
	}
	f.unit = cmp.Or(f.unit, time.Millisecond)
	return f, nil
}
