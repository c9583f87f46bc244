package graphfile

import (
	"errors"
	"fmt"
	"html"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// A pajekParser reads a Pajek network: sections that begin with a line such as *Vertices 3 or *Edges.
type pajekParser struct {
	*builder
	section  string   // the name of the current section, in lower case
	vertices int      // the number of vertices; -1 before *Vertices
	cells    int64    // the number of cells that have been read from the current matrix
	fields   []string // the fields of the current line

	// A two-mode network is a bipartite graph, whose two sides are called modes. firstMode is the number of vertices on
	// the first side, or 0 for an ordinary network.
	firstMode int
}

func parsePajek(src *source, b *builder) error {
	p := pajekParser{builder: b, vertices: -1}
	lines := table.NewLines(src.Reader)
	if err := lines.Each(p.addLine); err != nil {
		return err
	}
	return p.endSection()
}

func (p *pajekParser) addLine(line string) error {
	line = strings.TrimSpace(line)
	p.split(line)
	isComment := strings.HasPrefix(line, "%") || strings.HasPrefix(line, "/*")
	if len(p.fields) == 0 || isComment {
		return nil
	}
	if strings.HasPrefix(p.fields[0], "*") {
		return p.beginSection(strings.ToLower(p.fields[0]))
	}

	switch p.section {
	case "", "*network": // only comments may precede *Vertices; here a comment may also begin with # or /
		if beginsComment(p.fields[0]) || strings.HasPrefix(p.fields[0], "/") {
			return nil
		}
		return fmt.Errorf("expected *Vertices, but found %s", table.Quote(line))
	case "*vertices":
		return p.addVertex()
	case "*edges", "*arcs":
		return p.addEdge()
	case "*edgeslist", "*arcslist":
		return p.addList()
	case "*matrix":
		return p.addCells()
	}
	return nil // the lines of any other section are skipped
}

// split sets p.fields to the fields of a line, which it splits at the spaces outside double quotes.
func (p *pajekParser) split(line string) {
	p.fields = p.fields[:0]
	for line != "" {
		var field string
		if line[0] == '"' {
			field, line, _ = strings.Cut(line[1:], `"`)
		} else if end := strings.IndexAny(line, " \t"); end >= 0 {
			field, line = line[:end], line[end:]
		} else {
			field = line
			line = ""
		}

		p.fields = append(p.fields, field)
		line = strings.TrimLeft(line, " \t")
	}
}

func (p *pajekParser) beginSection(name string) error {
	if err := p.endSection(); err != nil {
		return err
	}

	switch name {
	case "*vertices":
		if p.section == "*partition" {
			return nil // here *Vertices only gives the number of lines of the partition
		}
		p.section = name
		return p.declareVertices()
	case "*partition", "*vector", "*permutation", "*cluster", "*hierarchy":
		name = "*partition" // this name stands for all these sections of a project file, whose lines addLine skips
	case "*description":
		return nil
	case "*network", "*edges", "*arcs", "*edgeslist", "*arcslist", "*matrix": // addLine reads these sections
	default:
		return fmt.Errorf("unknown section %s", table.Quote(p.fields[0]))
	}

	p.section = name
	p.cells = 0
	return nil
}

// endSection checks that a matrix is complete.
func (p *pajekParser) endSection() error {
	rows, columns := p.matrixSize()
	if p.section == "*matrix" && p.cells != rows*columns {
		return fmt.Errorf("the matrix has %d numbers instead of %d", p.cells, rows*columns)
	}
	return nil
}

func (p *pajekParser) declareVertices() (err error) {
	if p.vertices >= 0 {
		return errSeveralGraphs()
	}
	if len(p.fields) < 2 {
		return errors.New("the number of vertices is missing")
	}

	if p.vertices, err = parseNodeCount(p.fields[1]); err != nil {
		return err
	}
	if len(p.fields) > 2 { // a two-mode network also declares the size of its first mode
		size, err := strconv.Atoi(p.fields[2])
		if err == nil && size > 0 && size < p.vertices {
			p.firstMode = size
		}
	}
	return p.addNumberedNodes(p.vertices)
}

// vertex returns the handle of the vertex whose number is in text. Before *Vertices, no number is valid.
func (p *pajekParser) vertex(text string) (int32, error) { return parseIndex(text, max(p.vertices, 0)) }

// addVertex reads the number of a vertex, its label, and its layout. networkx writes further attributes among the
// fields of the layout, as pairs of a name and a value.
func (p *pajekParser) addVertex() error {
	node, err := p.vertex(p.fields[0])
	if err != nil {
		return err
	}
	if len(p.fields) == 1 { // the line has only the number
		return nil
	}

	p.countMention()
	p.nodes.setAttribute(node, "label", html.UnescapeString(p.fields[1]))
	for i := 2; i+1 < len(p.fields); i++ {
		if isPlainNumber(p.fields[i+1]) {
			p.nodes.setAttribute(node, p.fields[i], p.fields[i+1])
		}
	}
	return nil
}

// addEdge reads two vertices, an optional weight, and pairs of names and values.
func (p *pajekParser) addEdge() error {
	fields := p.fields
	if strings.HasSuffix(fields[0], ":") { // skip the number of a relation
		fields = fields[1:]
	}
	if len(fields) < 2 {
		return errors.New("a node ID is missing")
	}
	if err := p.joinVertices(fields[0], fields[1]); err != nil {
		return err
	}
	fields = fields[2:]

	if len(fields) > 0 && isAnyNumber(fields[0]) {
		if err := p.setEdgeNumber(fields[0]); err != nil {
			return err
		}
		fields = fields[1:]
	}

	for ; len(fields) >= 2; fields = fields[2:] {
		if err := p.setEdgeAttribute(fields[0], fields[1]); err != nil {
			return err
		}
	}
	return nil
}

// addList reads a vertex and its neighbors.
func (p *pajekParser) addList() error {
	for _, neighbor := range p.fields[1:] {
		if err := p.joinVertices(p.fields[0], strings.TrimPrefix(neighbor, "-")); err != nil {
			return err
		}
	}
	return nil
}

func (p *pajekParser) joinVertices(source, target string) error {
	from, err := p.vertex(source)
	if err != nil {
		return err
	}
	to, err := p.vertex(target)
	if err != nil {
		return err
	}

	if err := p.join(from, to); err != nil {
		return err
	}
	p.setDirected(strings.HasPrefix(p.section, "*arcs"))
	return nil
}

// matrixSize returns the size of a *Matrix. In a two-mode network, the rows are the first mode, and the columns are the
// second.
func (p *pajekParser) matrixSize() (rows, columns int64) {
	if p.firstMode > 0 {
		return int64(p.firstMode), int64(p.vertices - p.firstMode)
	}
	n := int64(max(p.vertices, 0))
	return n, n
}

// addCells reads a line of numbers of a matrix. A row of the matrix may span several lines.
func (p *pajekParser) addCells() error {
	rows, columns := p.matrixSize()
	for _, text := range p.fields {
		if p.cells == rows*columns {
			return fmt.Errorf("the matrix has more than %d numbers", p.cells)
		}

		from := int32(p.cells / columns)
		to := int32(p.cells%columns) + int32(p.firstMode) // the vertices of the second mode follow those of the first
		if err := p.addCell(from, to, text); err != nil {
			return err
		}
		p.cells++
	}
	return nil
}
