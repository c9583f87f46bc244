package text

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Page is where a result is written as text. Write errors are found when the stream behind it is flushed.
type Page struct {
	io.Writer
	Painter
	Label func(node int) string // the printable name of a node in its graph file, or ""; may be nil
	Typed map[string]string     // the settings of the command as the user typed them, by flag
}

// AsTyped returns the value of a setting in the user's unit, if the user has given it.
func (p Page) AsTyped(flag, value string) string { return cmp.Or(p.Typed[flag], value) }

// Printf writes a part of the result.
func (p Page) Printf(format string, args ...any) { fmt.Fprintf(p, format, args...) }

// Paragraph writes text in lines that fit a terminal, with a margin of two columns on each side.
func (p Page) Paragraph(text string) {
	p.Printf("  %s\n", strings.Join(Wrap(text, Width-4), "\n  "))
}

// Table prints rows in aligned columns. The last cell of a row is folded if it is too wide.
type Table struct {
	// Keys is how many first columns name what a row is about. If it is not 0, columns that do not fit go
	// into another table below, after the same first columns.
	Keys int
	rows [][]string
}

// Row appends a row. Its cells must be printable.
func (t *Table) Row(cells ...string) { t.rows = append(t.rows, cells) }

// Write prints the table, with two spaces between columns.
func (t *Table) Write(w io.Writer) error {
	var widths Columns
	for _, row := range t.rows {
		widths.Fit(row...)
	}
	for i, end := 0, 0; i < len(widths) && t.Keys > 0; i++ {
		if end += widths[i]; end-2 > Width && i > t.Keys {
			return t.writeParts(w, i)
		}
	}
	var b strings.Builder
	for _, row := range t.rows {
		b.WriteString(widths.Line(row...))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeParts prints the first n columns, and the others in a table below.
func (t *Table) writeParts(w io.Writer, n int) error {
	first, rest := Table{}, Table{Keys: t.Keys}
	for _, row := range t.rows {
		first.Row(row[:n]...)
		rest.Row(slices.Concat(row[:t.Keys], row[n:])...)
	}
	_ = first.Write(w) // the other write fails, too
	fmt.Fprintln(w)
	return rest.Write(w)
}

// Columns has the widths of the columns of a table, each with the two spaces that follow it. It prints a
// table that is too large for a Table: call Fit for all rows, and then Line for each.
type Columns []int

// Fit widens the columns for a row.
func (c *Columns) Fit(cells ...string) {
	for i, cell := range cells {
		if i == len(*c) {
			*c = append(*c, 0)
		}
		(*c)[i] = max((*c)[i], columns(cell)+2)
	}
}

// Line returns the text of a row, with its newline.
func (c Columns) Line(cells ...string) string {
	var b strings.Builder
	start := 0
	for i, cell := range cells {
		if i < len(cells)-1 {
			cell += strings.Repeat(" ", c[i]-columns(cell))
		} else if start+columns(cell) > Width {
			cell = strings.Join(Wrap(cell, Width-start), "\n"+strings.Repeat(" ", start))
		}
		b.WriteString(cell)
		start += c[i]
	}
	b.WriteByte('\n')
	return strings.ReplaceAll(b.String(), NoBreak, " ")
}
