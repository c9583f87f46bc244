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

// A matrixMarketParser reads a matrix in the Matrix Market exchange format (NIST IR 5935). A square matrix
// is an adjacency matrix, and any other joins the nodes of its rows to those of its columns.
type matrixMarketParser struct {
	*builder
	banner []string // its words in lower case
	fields []string

	commentedSize []string // the last comment that looks like the size of a square matrix

	sized         bool
	rows, columns int
	offset        int32 // the handle of the first column
	entries, read int64

	row, column int // of the next entry of an array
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

func (p *matrixMarketParser) has(word string) bool { return slices.Contains(p.banner, word) }

func (p *matrixMarketParser) addLine(line string) error {
	p.fields = slices.AppendSeq(p.fields[:0], strings.FieldsSeq(line))
	switch {
	case len(p.fields) == 0:
		return nil
	case beginsComment(p.fields[0]):
		if p.banner == nil && isMatrixMarketBanner(line) {
			p.banner = strings.Fields(strings.ToLower(line))
		}
		if words := strings.Fields(strings.TrimLeft(line, "% ")); isSquareSize(words) {
			p.commentedSize = words
		}
		return nil
	case !p.sized && p.commentedSize != nil && !p.has("array") && !isSquareSize(p.fields):
		p.sized, p.fields = true, p.commentedSize // as in some files of the Network Repository
		p.remark("took the size of the matrix from a comment")
		if err := p.setSize(); err != nil {
			return err
		}
		return p.addLine(line)
	case !p.sized:
		p.sized = true
		return p.setSize()
	case p.read == p.entries:
		return fmt.Errorf("the file has more than the %d entries that it declares", p.entries)
	}
	if p.read++; p.has("array") {
		if len(p.fields) > 1 && !p.has("complex") {
			return errors.New("an array has one entry per line")
		}
		return p.addArrayEntry()
	}
	return p.addCoordinates()
}

// isSquareSize reports whether fields can be the numbers of rows, columns and entries of a square matrix.
func isSquareSize(fields []string) bool {
	return len(fields) == 3 && fields[0] == fields[1] && isInteger(fields[0]) && isInteger(fields[2])
}

func (p *matrixMarketParser) setSize() (err error) {
	if len(p.fields) != 3 && !p.has("array") || len(p.fields) != 2 && p.has("array") {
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
	if p.has("complex") {
		p.remark("took the real parts of the complex numbers")
	}
	if p.rows != p.columns {
		if _, err := parseNodeCount(strconv.Itoa(p.rows + p.columns)); err != nil {
			return err
		}
		p.offset = int32(p.rows)
		p.remark("the matrix is not square, so its rows are the nodes 1 to %d, and its columns the others",
			p.rows)
	}
	return p.addNumberedNodes(int(p.offset) + p.columns)
}

func (p *matrixMarketParser) setEntries() (err error) {
	p.row = p.firstRow()
	switch n := int64(p.rows); {
	case !p.has("array"):
		if p.entries, err = strconv.ParseInt(p.fields[2], 10, 64); err != nil || p.entries < 0 ||
			p.entries > MaxEdges {
			return fmt.Errorf("the number of entries is %s, but must be from 0 to %d", table.Quote(p.fields[2]),
				MaxEdges)
		}
	case !p.isTriangular():
		p.entries = n * int64(p.columns)
	case p.rows != p.columns:
		return errors.New("a symmetric matrix must be square")
	default:
		p.entries = n*(n+1)/2 - n*int64(p.row)
	}
	return nil
}

func (p *matrixMarketParser) isTriangular() bool {
	return p.has("symmetric") || p.has("hermitian") || p.has("skew-symmetric")
}

// firstRow returns the row at which an array begins the current column.
func (p *matrixMarketParser) firstRow() int {
	switch {
	case p.has("skew-symmetric"):
		return p.column + 1
	case p.isTriangular():
		return p.column
	}
	return 0
}

func (p *matrixMarketParser) addArrayEntry() error {
	err := p.addCell(int32(p.row), p.offset+int32(p.column), p.fields[0])
	if p.row++; p.row == p.rows {
		p.column++
		p.row = p.firstRow()
	}
	return err
}

func (p *matrixMarketParser) addCoordinates() error {
	if len(p.fields) < 2 {
		return errors.New("a node ID is missing")
	}
	row, err := parseIndex(p.fields[0], p.rows)
	if err != nil {
		return err
	}
	column, err := parseIndex(p.fields[1], p.columns)
	if err != nil {
		return err
	}
	if err := p.join(row, p.offset+column); err != nil || len(p.fields) == 2 {
		return err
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
	switch x, err := parseNumber(text); {
	case err != nil:
		return fmt.Errorf("%s is not a number", table.Quote(text))
	case x == 0 || math.IsNaN(x):
		return nil
	}
	if err := b.join(from, to); err != nil {
		return err
	}
	return b.setEdgeNumber(text)
}
