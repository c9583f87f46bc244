// Package table reads the tables that users save: graphs, latency matrices and data sets. What it accepts or
// refuses holds for all three.
//
//	t, err := table.Read(file, dialect, maxSize)
//	for row, err := range t.Rows {
//		x, ok := table.ParseNumber(row.Cell(2))
//	}
//
// Decode undoes gzip and the encoding. Lines numbers the lines, and skips what spreadsheets put above a table. Read
// chooses the separator and splits the cells; graph files have a splitter of their own on the same Lines, for the
// tuples and dictionaries of Python. ParseNumber and Marks read numbers, and refuse ambiguous ones. Headers, units
// and the meaning of a missing value are left to the callers.
package table
