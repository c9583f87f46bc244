package graphfile

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// A matrixMarketParser reads a matrix in the Matrix Market exchange format (NIST IR 5935). A square matrix is an
// adjacency matrix. Any other matrix is a bipartite graph, with a node for each row and a node for each column.
//
// A file has a banner, a line with the size, and one entry per line. If the banner says "array", the entries are the
// numbers of all cells. Otherwise each entry has a row, a column and an optional number.
type matrixMarketParser struct {
	*builder
	banner []string // the words of the %%MatrixMarket line, in lower case
	fields []string // the fields of the current line

	commentedSize []string // the words of the last comment that looks like the size of a square matrix

	sized         bool // the size of the matrix has been read
	rows, columns int
	offset        int32 // added to the index of a column to get its node: rows, or 0 if the matrix is square
	entries       int64 // the number of entries that the file declares
	read          int64 // the number of entries that have been read

	row, column int // the position of the next entry, if the matrix is an array
}

func parseMatrixMarket(src *source, b *builder) error {
	p := matrixMarketParser{builder: b}
	lines := table.NewLines(src.Reader)
	if err := lines.Each(p.addLine); err != nil {
		return err
	}
	if p.read < p.entries {
		return fmt.Errorf("the file ends after %d of the %d entries that it declares", p.read, p.entries)
	}
	return nil
}

func (p *matrixMarketParser) bannerHas(word string) bool { return slices.Contains(p.banner, word) }

func (p *matrixMarketParser) addLine(line string) error {
	p.fields = slices.AppendSeq(p.fields[:0], strings.FieldsSeq(line))
	switch {
	case len(p.fields) == 0:
		return nil
	case beginsComment(p.fields[0]):
		p.readComment(line)
		return nil
	case p.sized:
		return p.addEntry()
	}

	p.sized = true
	sizeIsInComment := p.commentedSize != nil && !p.bannerHas("array") && !isSquareSize(p.fields)
	if !sizeIsInComment {
		return p.setSize()
	}

	// Some files of the Network Repository have the size only in a comment, so this line is already an entry.
	p.fields = p.commentedSize
	p.remark("took the size of the matrix from a comment")
	if err := p.setSize(); err != nil {
		return err
	}
	return p.addLine(line)
}

// readComment keeps the banner, and a comment that may have the size of the matrix.
func (p *matrixMarketParser) readComment(line string) {
	if p.banner == nil && isMatrixMarketBanner(line) {
		p.banner = strings.Fields(strings.ToLower(line))
	}
	if words := strings.Fields(strings.TrimLeft(line, "% ")); isSquareSize(words) {
		p.commentedSize = words
	}
}

// addEntry adds the entry in p.fields.
func (p *matrixMarketParser) addEntry() error {
	if p.read == p.entries {
		return fmt.Errorf("the file has more than the %d entries that it declares", p.entries)
	}
	p.read++

	if !p.bannerHas("array") {
		return p.addCoordinates()
	}
	if len(p.fields) > 1 && !p.bannerHas("complex") {
		return errors.New("an array has one entry per line")
	}
	return p.addArrayEntry()
}

// isSquareSize reports whether fields can be the numbers of rows, columns and entries of a square matrix.
func isSquareSize(fields []string) bool {
	return len(fields) == 3 && fields[0] == fields[1] && isInteger(fields[0]) && isInteger(fields[2])
}

// setSize reads the size of the matrix from p.fields, and adds the nodes.
func (p *matrixMarketParser) setSize() (err error) {
	wantedFields := 3
	if p.bannerHas("array") {
		wantedFields = 2
	}
	if len(p.fields) != wantedFields {
		return errors.New("expected the numbers of rows and columns, and of entries unless the matrix is an array")
	}

	if p.rows, err = parseNodeCount(p.fields[0]); err != nil {
		return err
	}
	if p.columns, err = parseNodeCount(p.fields[1]); err != nil {
		return err
	}
	if err := p.setEntries(); err != nil {
		return err
	}
	p.row = p.firstRow()

	if p.bannerHas("complex") {
		p.remark("took the real parts of the complex numbers")
	}
	if p.rows != p.columns {
		// The rows and the columns are different nodes, so their sum must be within the limit too.
		if _, err := parseNodeCount(strconv.Itoa(p.rows + p.columns)); err != nil {
			return err
		}
		p.offset = int32(p.rows)
		p.remark("the matrix is not square, so its rows are the nodes 1 to %d, and its columns the others",
			p.rows)
	}
	return p.addNumberedNodes(int(p.offset) + p.columns)
}

// setEntries sets the number of entries that must follow. For an array, that number follows from the rows and the
// columns. Any other matrix declares the number.
func (p *matrixMarketParser) setEntries() (err error) {
	n := int64(p.rows)
	switch {
	case !p.bannerHas("array"):
		p.entries, err = strconv.ParseInt(p.fields[2], 10, 64)
		if err != nil || p.entries < 0 || p.entries > MaxEdges {
			return fmt.Errorf("the number of entries is %s, but must be from 0 to %d", table.Quote(p.fields[2]),
				MaxEdges)
		}
	case !p.isTriangular():
		p.entries = n * int64(p.columns)
	case p.rows != p.columns:
		return errors.New("a symmetric matrix must be square")
	case p.bannerHas("skew-symmetric"): // the triangle below the diagonal
		p.entries = n * (n - 1) / 2
	default: // the triangle that includes the diagonal
		p.entries = n * (n + 1) / 2
	}
	return nil
}

// isTriangular reports whether the file has only the lower triangle of the matrix.
func (p *matrixMarketParser) isTriangular() bool {
	return p.bannerHas("symmetric") || p.bannerHas("hermitian") || p.bannerHas("skew-symmetric")
}

// firstRow returns the first row that an array stores for the current column.
func (p *matrixMarketParser) firstRow() int {
	switch {
	case p.bannerHas("skew-symmetric"):
		return p.column + 1
	case p.isTriangular():
		return p.column
	}
	return 0
}

// addArrayEntry adds the next entry of an array, which lists its entries column by column.
func (p *matrixMarketParser) addArrayEntry() error {
	err := p.addCell(int32(p.row), p.offset+int32(p.column), p.fields[0])

	p.row++
	if p.row == p.rows {
		p.column++
		p.row = p.firstRow()
	}
	return err
}

// addCoordinates adds an entry that has a row, a column and an optional number.
func (p *matrixMarketParser) addCoordinates() error {
	if len(p.fields) < 2 {
		return errors.New("a node ID is missing")
	}
	if slices.Contains(p.fields[:2], "0") {
		return table.Hinted("if the file counts from 0, use --graph-format edgelist, and --graph-header yes if its "+
			"first line has the size", `"0" is not a node from 1 to %d`, max(p.rows, p.columns))
	}

	row, err := parseIndex(p.fields[0], p.rows)
	if err != nil {
		return err
	}
	column, err := parseIndex(p.fields[1], p.columns)
	if err != nil {
		return err
	}

	if err := p.join(row, p.offset+column); err != nil {
		return err
	}
	if len(p.fields) == 2 {
		return nil
	}
	return p.setEdgeNumber(p.fields[2])
}

// parseNodeCount reads the number of nodes that a file declares.
func parseNodeCount(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 || n > MaxNodes {
		return 0, fmt.Errorf("the number of nodes is %s, but must be from 1 to %d", table.Quote(text), MaxNodes)
	}
	return n, nil
}

// parseIndex reads a number from 1 to n, and returns it minus 1.
func parseIndex(text string, n int) (int32, error) {
	i, err := strconv.Atoi(text)
	if err != nil || i < 1 || i > n {
		return 0, fmt.Errorf("%s is not a node from 1 to %d", table.Quote(text), n)
	}
	return int32(i - 1), nil
}

// addNumberedNodes adds the nodes 1 to n to an empty builder, so their handles are 0 to n-1.
func (b *builder) addNumberedNodes(n int) error {
	for id := 1; id <= n; id++ {
		if _, err := b.node(strconv.Itoa(id)); err != nil {
			return err
		}
	}
	return nil
}

// addCell adds the edge for a cell of a full matrix, unless the cell is 0 or has a missing value.
func (b *builder) addCell(from, to int32, text string) error {
	x, err := parseNumber(text)
	if err != nil {
		return fmt.Errorf("%s is not a number", table.Quote(text))
	}
	if x == 0 || math.IsNaN(x) {
		return nil
	}

	if err := b.join(from, to); err != nil {
		return err
	}
	return b.setEdgeNumber(text)
}
