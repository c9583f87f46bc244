package graphfile

import (
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// A textTable is a text of records, one per line: an edge list, an adjacency list or a matrix.
type textTable struct {
	*builder
	lines    *table.Lines
	splitter splitter

	sample   []record // the first records, from which the layout is chosen
	complete bool     // the sample is the whole file
	header   *header  // the first record, if it may be a header

	hints           commentHints
	hasColons       bool // a colon follows the first node of each line
	mayHaveTimes    bool // the table can be a contact list or an edge list with numbers
	doubtfulComment int  // the first comment line that could begin with a name, such as #go; 0 if none
}

// A record is a line with fields.
type record struct {
	line       int
	fields     []string
	dictionary string
	quoted     bool // its first field is
	unpadded   bool // it has one field, and no separator follows it
}

// commentHints is what the comments above the first record say about the file.
type commentHints struct {
	konect, bipartite bool
	edges             int  // that KONECT or SNAP declares; 0 if unknown
	adjacency         bool // networkx has written an adjacency list
}

func parseTable(src *source, b *builder) error {
	t := &textTable{builder: b, lines: table.NewLines(src.Reader)}
	if err := t.readPreamble(); err != nil {
		return err
	}
	if t.format == SIF && strings.Contains(src.beginning, "\t") { // the first line may be a single node
		t.splitter.separator = '\t'
	}
	if err := t.readSample(); err != nil || len(t.sample) == 0 {
		return err
	}
	if t.opts.Format == "" {
		if err := t.checkForeign(); err != nil {
			return err
		}
	}
	if t.mayLackNodeColumns() {
		t.mayHaveTimes = t.findContacts()
	}
	err := t.chooseLayout()
	switch {
	case err != nil:
	case t.format != EdgeList && t.opts.NodeColumns != "":
		err = table.Hinted("omit --node-columns", "the file is %s, which has no node columns", t.format.title())
	case t.format == AdjacencyList:
		err = t.readAdjacencyList()
	case t.format == SIF:
		err = t.readSIF()
	case t.format == Matrix:
		err = t.readMatrix()
	default:
		err = t.readEdgeList()
	}
	t.numbers.separator = t.splitter.separator
	if t.doubtfulComment > 0 {
		t.remark("lines that begin with # or %%, such as line %d, were read as comments (put such a name in "+
			"double quotes)", t.doubtfulComment)
	}
	return err
}

// mayLackNodeColumns reports whether the table may be an edge list, and neither it nor a flag says where the nodes are.
func (t *textTable) mayLackNodeColumns() bool {
	return (t.format == "" || t.format == EdgeList) && t.opts.NodeColumns == "" && !t.hints.konect &&
		!t.hints.adjacency && !t.hasColons && (t.header == nil || !t.header.recognized)
}

// readPreamble skips a line such as "sep=;", and the titles above a header that names the columns of the nodes.
func (t *textTable) readPreamble() error {
	p, err := t.lines.SkipPreamble(table.Dialect{Separators: "\t;,|", IsComment: beginsComment,
		IsHeader: func(cells []string) bool {
			_, _, found := findNodeTitles(cells)
			return found && t.opts.Header != HeaderNo
		}})
	if t.splitter.separator = p.Separator; len(p.Titles) > 0 {
		t.remark("skipped %s above the header", amount(len(p.Titles), "line"))
	}
	return err
}

func (t *textTable) readSample() error {
	const maxRecords, maxFields = 1000, 100_000
	for fields := 0; len(t.sample) < maxRecords && (fields < maxFields || len(t.sample) < 3) &&
		t.src.idleBytes < maxLine; {
		r, err := t.next()
		if t.complete = errors.Is(err, io.EOF); t.complete {
			return nil
		}
		if err != nil {
			return err
		}
		r.fields = slices.Clone(r.fields)
		if t.sample, fields = append(t.sample, r), fields+len(r.fields); len(t.sample) == 1 {
			t.header = newHeader(r, t.opts)
			if h := t.header; h != nil && h.certain {
				t.splitter.columns = len(h.titles)
				t.splitter.plainCSV = h.hasNodeAttributes() && t.splitter.separator != ' '
			}
		}
	}
	return nil
}

// each calls add for the records of the sample from the given one on, and for the rest of the file. The fields
// are valid during the call.
func (t *textTable) each(from int, add func(record) error) error {
	var batch []record
	var fields []string
	var end error
	for records := t.sample[from:]; ; records = batch {
		for _, r := range records {
			t.numbers.line = r.line
			if err := add(r); err != nil {
				return table.AtLine(r.line, err)
			}
		}
		if errors.Is(end, io.EOF) {
			return nil
		}
		if end != nil {
			return end
		}
		batch, fields, end = t.readBatch(batch[:0], fields[:0])
		t.nodes.prefetch(fields)
	}
}

// batchFields is the number of fields whose nodes are prefetched together.
const batchFields = 512

// readBatch appends some records, and the fields that they refer to. It returns both also with an error.
func (t *textTable) readBatch(batch []record, fields []string) ([]record, []string, error) {
	for len(fields) < batchFields && t.src.idleBytes < maxLine/2 || len(batch) == 0 {
		r, err := t.next()
		if err != nil {
			return batch, fields, err
		}
		fields = append(fields, r.fields...)
		r.fields = fields[len(fields)-len(r.fields):]
		batch = append(batch, r)
	}
	return batch, fields, nil
}

// next returns the next record with at least one field, or io.EOF.
func (t *textTable) next() (record, error) {
	for {
		line, err := t.lines.Next()
		if err != nil {
			return record{}, err
		}
		r := record{line: t.lines.Number(), quoted: strings.HasPrefix(line, `"`)}
		if r.fields, r.dictionary, err = t.split(line); err == nil && len(r.fields) == 0 {
			if r.dictionary != "" {
				err = errors.New("a node ID is missing before the dictionary")
			} else if err = t.readComment(strings.TrimSpace(line)); err == nil {
				continue
			}
		}
		r.unpadded = len(r.fields) == 1 &&
			!strings.ContainsRune(line[strings.LastIndexByte(line, '"')+1:], t.splitter.separator)
		return r, table.AtLine(r.line, err)
	}
}

// split splits a line, together with the following ones into which a field in quotes extends.
func (t *textTable) split(line string) (fields []string, dictionary string, err error) {
	const maxLines, maxBytes = 100, 64 << 10
	if t.sample == nil && t.opts.Format != EdgeList && strings.Contains(line, ":") && !beginsComment(line) {
		t.hasColons = regexp.MustCompile(`^\s*\w+ ?:(\s*$|\s+[\w\[])`).MatchString(line)
	}
	if t.hasColons {
		return t.splitAfterColon(line)
	}
	fields, dictionary, err = t.splitter.split(line)
	for i := 0; err != nil && errors.Is(err, errOpenQuote) && i < maxLines && len(line) < maxBytes; i++ {
		more, end := t.lines.Next()
		if end != nil {
			break
		}
		line += " " + more
		fields, dictionary, err = t.splitter.split(line)
	}
	return fields, dictionary, err
}

// splitAfterColon splits a line such as "1: 2, 3" or "1: [2, 3]".
func (t *textTable) splitAfterColon(line string) (fields []string, dictionary string, err error) {
	fields, dictionary, err = t.splitter.split(strings.Map(func(r rune) rune {
		if strings.ContainsRune(":,[]", r) {
			return ' '
		}
		return r
	}, line))
	if len(fields) > 0 && !strings.Contains(line, ":") {
		err = table.Hinted("if the first line is a title, begin it with #",
			"the first line has a colon after its node, but this line has none")
	}
	return fields, dictionary, err
}

// readComment looks at a line without fields.
func (t *textTable) readComment(line string) error {
	if !beginsComment(line) {
		return nil
	}
	if rest, found := strings.CutPrefix(line, NodeComment); found {
		return t.readNodeComment(rest)
	}
	if t.splitter.separator != 0 && isGlued(line) {
		t.doubtfulComment = cmp.Or(t.doubtfulComment, t.lines.Number())
	}
	if t.sample != nil {
		return nil
	}
	switch words := strings.Fields(strings.TrimLeft(line, "#%")); {
	case len(words) == 0:
	case line[0] == '%' && len(words) <= 3 && slices.Contains([]string{"sym", "asym", "bip"}, words[0]):
		t.hints.konect, t.hints.bipartite, t.directed = true, words[0] == "bip", words[0] == "asym"
	case t.hints.konect && len(words) == 3 && isInteger(words[0]):
		t.hints.edges, _ = strconv.Atoi(words[0])
	case len(words) == 4 && words[0] == "Nodes:" && words[2] == "Edges:": // SNAP
		t.hints.edges, _ = strconv.Atoi(words[3])
	case strings.HasPrefix(line, "# GMT ") && t.lines.Number() == 2:
		t.hints.adjacency = true
	case strings.HasPrefix(line, "# Directed graph"): // SNAP
		t.directed = true
	}
	return nil
}

// NodeComment begins a comment of an edge list that describes a node. The ID follows, and then the attributes
// as name="value", with the quotes of Go:
//
//	# node 1 label="New York" latitude="40.7" longitude="-74"
const NodeComment = "# node "

// readNodeComment leaves a text of any other form as a comment.
func (t *textTable) readNodeComment(text string) error {
	id, text, _ := strings.Cut(text, " ")
	for isInteger(id) {
		name, rest, _ := strings.Cut(strings.TrimSpace(text), "=")
		literal, err := strconv.QuotedPrefix(rest)
		if err != nil || !slices.Contains([]string{"label", "latitude", "longitude"}, name) {
			break
		}
		node, err := t.node(id)
		if err != nil {
			return err
		}
		value, _ := strconv.Unquote(literal)
		t.nodes.setAttribute(node, name, value)
		text = rest[len(literal):]
	}
	return nil
}
