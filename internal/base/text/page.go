package text

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Page is where a result is written as text. Write errors are reported when the underlying stream is flushed.
type Page struct {
	io.Writer
	Painter

	// Label returns the printable name that a node has in its graph file, or "". Label may be nil.
	Label func(node int) string
	// Typed holds the settings of the command as the user typed them, by flag name.
	Typed map[string]string
}

// AsTyped returns the value of a flag as the user typed it, and so in the user's unit. If the user has not given the
// flag, it returns fallback.
func (p Page) AsTyped(flag, fallback string) string { return cmp.Or(p.Typed[flag], fallback) }

// Printf writes a part of the result.
func (p Page) Printf(format string, args ...any) { fmt.Fprintf(p, format, args...) }

// Paragraph writes text in lines that fit a terminal, with a margin of two columns on each side.
func (p Page) Paragraph(text string) {
	p.Printf("  %s\n", strings.Join(Wrap(text, Width-4), "\n  "))
}

// columnGap is the number of spaces between two columns.
const columnGap = 2

// Table prints rows in aligned columns. The last cell of a row is wrapped if it is too wide.
type Table struct {
	// Keys is the number of leading columns that identify a row. If it is not 0, the columns that do not fit into
	// Width go into a second table below, which repeats the key columns.
	Keys int

	rows [][]string
}

// Row appends a row. Its cells must be printable.
func (t *Table) Row(cells ...string) { t.rows = append(t.rows, cells) }

// Rows returns the cells of each row.
func (t *Table) Rows() [][]string { return t.rows }

// Fits reports whether the table fits into Width, without a second table and without a wrapped cell.
func (t *Table) Fits() bool {
	total := 0
	for _, width := range t.widths() {
		total += width
	}
	return total-columnGap <= Width
}

func (t *Table) widths() (widths Columns) {
	for _, row := range t.rows {
		widths.Fit(row...)
	}
	return widths
}

// Write prints the table, with two spaces between columns.
func (t *Table) Write(w io.Writer) error {
	widths := t.widths()
	if t.Keys > 0 {
		right := 0 // the total width of the columns up to i, with their gaps
		for i, width := range widths {
			right += width
			// A table keeps at least one column after its keys, even if that column is too wide.
			if i > t.Keys && right-columnGap > Width {
				return t.writeParts(w, i)
			}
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

	_ = first.Write(w) // if w fails here, rest.Write reports that too
	fmt.Fprintln(w)
	return rest.Write(w)
}

// Columns holds the widths of the columns of a table, each including the gap that follows it. Use it to print a table
// that is too large to keep in a Table: call Fit for all rows, and then Line for each row.
type Columns []int

// Fit widens the columns for a row.
func (c *Columns) Fit(cells ...string) {
	for i, cell := range cells {
		if i == len(*c) {
			*c = append(*c, 0)
		}
		(*c)[i] = max((*c)[i], screenWidth(cell)+columnGap)
	}
}

// Line returns the text of a row, with its newline.
func (c Columns) Line(cells ...string) string {
	var b strings.Builder
	start := 0 // the total width of the cells before this one
	for i, cell := range cells {
		isLast := i == len(cells)-1
		if !isLast {
			cell += strings.Repeat(" ", c[i]-screenWidth(cell))
		} else if start+screenWidth(cell) > Width {
			indent := strings.Repeat(" ", start)
			cell = strings.Join(Wrap(cell, Width-start), "\n"+indent)
		}
		b.WriteString(cell)
		start += c[i]
	}

	line := strings.TrimRight(b.String(), " ") // the last cells may be empty
	return strings.ReplaceAll(line, NoBreak, " ") + "\n"
}
