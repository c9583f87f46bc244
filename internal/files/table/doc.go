// Package table reads the tables that users save: graphs, latency matrices and data sets. The same rules apply to
// all three.
//
//	t, err := table.Read(file, dialect, maxSize)
//	for row, err := range t.Rows {
//		x, ok := table.ParseNumber(row.Cell(2))
//	}
//
// Decode decompresses gzip and converts the encoding. Lines numbers the lines, and skips what spreadsheets put above
// a table. Read chooses the separator and splits the cells. The readers of graph files also use Lines, but split the
// cells themselves, because a line may contain Python's tuples and dictionaries. ParseNumber and Marks read numbers,
// and refuse ambiguous ones. ParseTitle says what the title of a column means, and which unit it names. Finding the
// header, and the meaning of a missing value, are left to the callers.
package table
