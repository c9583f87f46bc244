package textfile

import (
	"encoding/csv"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"
)

// A CSVWriter is a csv.Writer that passes each cell through EscapeCell.
type CSVWriter struct{ out *csv.Writer }

// NewCSVWriter returns a writer that buffers its rows until Flush.
func NewCSVWriter(w io.Writer) *CSVWriter { return &CSVWriter{csv.NewWriter(w)} }

// Write writes a row. If the write fails, Flush returns the error.
func (w *CSVWriter) Write(row []string) {
	cells := make([]string, len(row))
	for i, text := range row {
		cells[i] = EscapeCell(text)
	}
	_ = w.out.Write(cells) // the writer keeps the error
}

// Flush writes the buffered rows, and returns the first error of any write.
func (w *CSVWriter) Flush() error {
	w.out.Flush()
	return w.out.Error()
}

// EscapeCell returns text as a cell of a CSV file. It prepends an apostrophe if a spreadsheet would take the text
// for a formula: =A1 becomes '=A1. A text that already looks escaped gets another apostrophe, because UnescapeCell
// removes one. Numbers stay as they are.
func EscapeCell(text string) string {
	if needsEscape(text) {
		return "'" + text
	}
	return text
}

// UnescapeCell undoes EscapeCell.
func UnescapeCell(cell string) string {
	if text, found := strings.CutPrefix(cell, "'"); found && needsEscape(text) {
		return text
	}
	return cell
}

// needsEscape reports whether text, after any apostrophes and spaces, begins like a formula and is not a number.
func needsEscape(text string) bool {
	const formulaStarts = "=+-@\t\r\n＝＋－＠" // East Asian spreadsheets also accept the full-width signs
	trimmed := strings.TrimLeft(text, "' ")
	first, _ := utf8.DecodeRuneInString(trimmed)
	if !strings.ContainsRune(formulaStarts, first) {
		return false
	}

	// ParseFloat also accepts texts such as -Inf and -0x1p2, so check the characters too.
	_, err := strconv.ParseFloat(trimmed, 64)
	isDecimalNumber := err == nil && strings.Trim(trimmed, "+-.0123456789eE") == ""
	return !isDecimalNumber
}
