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

// Write writes a row. Flush reports its error.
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

// EscapeCell returns text for a cell of a CSV file. If a spreadsheet would take it for a formula, it gets an
// apostrophe in front. So does text that UnescapeCell would change. Numbers stay as they are.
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

func needsEscape(text string) bool {
	const formulaStarts = "=+-@\t\r\n＝＋－＠" // East Asian spreadsheets also take the full-width signs
	start := strings.TrimLeft(text, "' ")
	if first, _ := utf8.DecodeRuneInString(start); !strings.ContainsRune(formulaStarts, first) {
		return false
	}
	_, err := strconv.ParseFloat(start, 64)
	return err != nil || strings.Trim(start, "+-.0123456789eE") != ""
}
