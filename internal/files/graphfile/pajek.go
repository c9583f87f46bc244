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
	section  string // in lower case
	vertices int    // -1 before *Vertices
	rows     int    // the vertices of the first mode of a two-mode network; else 0
	cells    int64  // of the current matrix that have been read
	fields   []string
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
	if p.split(line); len(p.fields) == 0 || strings.HasPrefix(line, "%") || strings.HasPrefix(line, "/*") {
		return nil
	}
	if strings.HasPrefix(p.fields[0], "*") {
		return p.beginSection(strings.ToLower(p.fields[0]))
	}
	switch p.section {
	case "", "*network":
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
	return nil
}

// split splits a line at spaces outside double quotes.
func (p *pajekParser) split(line string) {
	p.fields = p.fields[:0]
	for ; line != ""; line = strings.TrimLeft(line, " \t") {
		var field string
		if line[0] == '"' {
			field, line, _ = strings.Cut(line[1:], `"`)
		} else if end := strings.IndexAny(line, " \t"); end >= 0 {
			field, line = line[:end], line[end:]
		} else {
			field, line = line, ""
		}
		p.fields = append(p.fields, field)
	}
}

func (p *pajekParser) beginSection(name string) error {
	if err := p.endSection(); err != nil {
		return err
	}
	switch name {
	case "*vertices":
		if p.section == "*partition" {
			return nil // it counts the lines of the partition
		}
		p.section = name
		return p.declareVertices()
	case "*partition", "*vector", "*permutation", "*cluster", "*hierarchy": // further parts of a project file
		name = "*partition"
	case "*description":
		return nil
	case "*network", "*edges", "*arcs", "*edgeslist", "*arcslist", "*matrix":
	default:
		return fmt.Errorf("unknown section %s", table.Quote(p.fields[0]))
	}
	p.section, p.cells = name, 0
	return nil
}

func (p *pajekParser) endSection() error {
	if rows, columns := p.matrixSize(); p.section == "*matrix" && p.cells != rows*columns {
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
	if len(p.fields) > 2 {
		if rows, err := strconv.Atoi(p.fields[2]); err == nil && rows > 0 && rows < p.vertices {
			p.rows = rows
		}
	}
	return p.addNumberedNodes(p.vertices)
}

// vertex returns the handle of the vertex with a number.
func (p *pajekParser) vertex(text string) (int32, error) { return parseIndex(text, max(p.vertices, 0)) }

// addVertex reads a number, a label, and the layout. Among the layout, networkx writes names and values.
func (p *pajekParser) addVertex() error {
	node, err := p.vertex(p.fields[0])
	if err != nil || len(p.fields) == 1 {
		return err
	}
	p.countMention()
	p.nodes.setAttribute(node, "label", html.UnescapeString(p.fields[1]))
	for i := 2; i+1 < len(p.fields); i++ {
		if isNumber(p.fields[i+1]) {
			p.nodes.setAttribute(node, p.fields[i], p.fields[i+1])
		}
	}
	return nil
}

// addEdge reads two vertices, an optional weight, and pairs of names and values.
func (p *pajekParser) addEdge() error {
	fields := p.fields
	if strings.HasSuffix(fields[0], ":") { // the number of a relation
		fields = fields[1:]
	}
	if len(fields) < 2 {
		return errors.New("a node ID is missing")
	}
	err := p.joinVertices(fields[0], fields[1])
	if fields = fields[2:]; err == nil && len(fields) > 0 && isValue(fields[0]) {
		err, fields = p.setEdgeNumber(fields[0]), fields[1:]
	}
	for ; err == nil && len(fields) >= 2; fields = fields[2:] {
		err = p.setEdgeAttribute(fields[0], fields[1])
	}
	return err
}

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

func (p *pajekParser) matrixSize() (rows, columns int64) {
	if p.rows > 0 {
		return int64(p.rows), int64(p.vertices - p.rows)
	}
	return int64(max(p.vertices, 0)), int64(max(p.vertices, 0))
}

// addCells reads numbers of a matrix, whose rows may be wrapped.
func (p *pajekParser) addCells() error {
	rows, columns := p.matrixSize()
	for _, text := range p.fields {
		if p.cells == rows*columns {
			return fmt.Errorf("the matrix has more than %d numbers", p.cells)
		}
		if err := p.addCell(int32(p.cells/columns), int32(p.cells%columns)+int32(p.rows), text); err != nil {
			return err
		}
		p.cells++
	}
	return nil
}
