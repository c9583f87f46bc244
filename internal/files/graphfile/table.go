package graphfile

import (
	"errors"
	"io"
	"slices"
	"strings"

	"gossip/internal/files/table"
)

// A textTable is a text of records, one per line: an edge list, an adjacency list or a matrix.
type textTable struct {
	*builder
	lines    *table.Lines
	splitter splitter

	sample            []record // the first records, from which the layout is chosen
	sampleIsWholeFile bool
	header            *header // the first record, if it may be a header

	hints          commentHints
	hasColons      bool // a colon follows the first node of each line
	colonSeparator rune // the separator of the neighbors after a colon; 0 if all separators count

	mayHaveTimes    bool // findContacts cannot tell whether the first column has times or nodes
	beginsWithTimes bool // findContacts has set opts.NodeColumns, and not the user

	// doubtfulComment is the number of the first comment line that could instead begin with a name, such as #go.
	// It is 0 if there is no such line.
	doubtfulComment int

	// The reading leaves these findings for checkPlausible.
	ends        [2]int // the indexes of the columns of the source and the target
	fraction    cell   // the first node that is a decimal fraction; empty if there is none
	wrongCounts error  // nil unless the file begins with counts that the other lines contradict
}

// A record is a line with fields.
type record struct {
	line       int
	fields     []string
	dictionary string // the Python dictionary after the fields; "" if there is none
	quoted     bool   // the first field is in quotes
	unpadded   bool   // the record has one field, without empty cells after it: "7", but not "7,,"
}

func parseTable(src *source, b *builder) error {
	t := &textTable{builder: b, lines: table.NewLines(src.Reader), ends: [2]int{0, 1}}
	err := t.read()
	return t.checkPlausible(err)
}

// read chooses the layout of the table, and passes its nodes and edges to the builder.
func (t *textTable) read() error {
	if err := t.readPreamble(); err != nil {
		return err
	}

	// The splitter chooses the separator from one record. In SIF, that record may be a node without neighbors, which
	// has no separator, so look for tabs in the lines after it too.
	if t.format == SIF && strings.Contains(t.src.beginning, "\t") {
		t.splitter.separator = '\t'
	}
	t.splitter.examine(t.src.firstLines(), t.opts)
	if err := t.readSample(); err != nil {
		return err
	}
	if len(t.sample) == 0 {
		return nil
	}

	t.setHeader()
	if err := t.chooseLayout(); err != nil {
		return err
	}

	if err := t.readRecords(); err != nil {
		return err
	}
	t.numbers.separator = t.splitter.separator
	if t.doubtfulComment > 0 {
		t.doubt("lines that begin with # or %%, such as line %d, were read as comments (put such a name in "+
			"double quotes)", t.doubtfulComment)
	}
	return nil
}

// readRecords reads the table in the format that chooseLayout has set.
func (t *textTable) readRecords() error {
	if t.format != EdgeList && t.opts.NodeColumns != "" {
		return table.Hinted("omit --node-columns", "the file is %s, which has no node columns", t.format.title())
	}

	switch t.format {
	case AdjacencyList:
		return t.readAdjacencyList()
	case SIF: // Cytoscape writes a kind of edge between a node and its neighbors
		return t.readNeighbors(2)
	case Matrix:
		return t.readMatrix()
	default:
		return t.readEdgeList()
	}
}

// hasNodeTitles reports whether the first record has known titles for the columns of the nodes.
func (t *textTable) hasNodeTitles() bool { return t.header != nil && t.header.recognized }

// declaredHeaderRows returns 1 if the flag or setHeader says that the first record is a header, and otherwise 0.
func (t *textTable) declaredHeaderRows() int {
	if t.opts.Header == HeaderYes {
		return 1
	}
	return 0
}

// readPreamble skips a line such as "sep=;", and the titles above a header that names the columns of the nodes.
func (t *textTable) readPreamble() error {
	isHeader := func(cells []string) bool {
		_, _, found := findNodeTitles(cells)
		return found && t.opts.Header != HeaderNo
	}
	dialect := table.Dialect{Separators: "\t;,|", IsComment: beginsComment, IsHeader: isHeader}
	p, err := t.lines.SkipPreamble(dialect)
	if err != nil {
		return err
	}

	t.splitter.separator = p.Separator
	t.numbers.preamble = p.Titles
	if len(p.Titles) > 0 {
		t.remark("skipped %s above the header", amount(len(p.Titles), "line"))
	}
	return nil
}

// readSample reads the first records into t.sample.
func (t *textTable) readSample() error {
	const minRecords, maxRecords, maxFields = 3, 1000, 100_000
	fields := 0

	// The source fails after maxIdleBytes of text without a node or an edge for the builder. The builder gets nothing
	// while the sample is read, so the sample must end well before that limit.
	for len(t.sample) < maxRecords && t.src.idleBytes < maxLine {
		if fields >= maxFields && len(t.sample) >= minRecords {
			break
		}

		r, err := t.next()
		if errors.Is(err, io.EOF) {
			t.sampleIsWholeFile = true
			break
		}
		if err != nil {
			return err
		}

		r.fields = slices.Clone(r.fields) // the splitter reuses its buffer
		t.sample = append(t.sample, r)
		fields += len(r.fields)
		if len(t.sample) == 1 {
			t.configureSplitter(r)
		}
	}
	return nil
}

// configureSplitter prepares the splitter for the lines below the first record, if that is certainly a header.
func (t *textTable) configureSplitter(first record) {
	if h := newHeader(first, nil, t.opts); h != nil && h.certain {
		t.splitter.columns = len(h.titles)

		// Columns such as source_label hold free text, in which parentheses, braces and # have no special meaning.
		t.splitter.plainCSV = h.hasNodeAttributes() && t.splitter.separator != ' '
	}
}

// setHeader examines whether the first record is a header, given the rows below it.
func (t *textTable) setHeader() {
	first, rows := t.sample[0], t.sample[1:]
	if t.opts.Header == "" && (hasColumnNumbers(first, rows) || hasNeighborTitles(first)) {
		t.opts.Header = HeaderYes
	}
	t.header = newHeader(first, rows, t.opts)
}

// eachRecord skips the first skip records of the file, and calls add for each of the others. The skipped records must
// be part of the sample. The fields of a record are valid only during the call.
func (t *textTable) eachRecord(skip int, add func(record) error) error {
	if err := t.addAll(t.sample[skip:], add); err != nil {
		return err
	}

	// Read the rest of the file in batches, so that the nodes of many records can be prefetched together.
	var batch []record
	var fields []string
	for {
		var readErr error
		batch, fields, readErr = t.readBatch(batch[:0], fields[:0])
		t.nodes.prefetch(fields)
		if err := t.addAll(batch, add); err != nil {
			return err
		}

		if errors.Is(readErr, io.EOF) {
			return nil
		}
		if readErr != nil {
			return readErr
		}
	}
}

// addAll calls add for each record, and adds the line number to its error.
func (t *textTable) addAll(records []record, add func(record) error) error {
	for _, r := range records {
		t.numbers.line = r.line
		known := len(t.nodes.byText.entries)
		err := add(r)
		t.findFraction(t.nodes.byText.entries[known:], r.line)
		if err != nil {
			return table.AtLine(r.line, err)
		}
	}
	return nil
}

// batchFields is the number of fields whose nodes are prefetched together.
const batchFields = 512

// readBatch appends the next records to batch, and their fields to fields. After an error, it still returns the
// records that precede the error.
func (t *textTable) readBatch(batch []record, fields []string) ([]record, []string, error) {
	for {
		r, err := t.next()
		if err != nil {
			return batch, fields, err
		}

		// Copy the fields, because the splitter reuses its buffer.
		start := len(fields)
		fields = append(fields, r.fields...)
		r.fields = fields[start:]
		batch = append(batch, r)

		// Long lines end a batch early, because its text counts toward maxIdleBytes until its records are added.
		if len(fields) >= batchFields || t.src.idleBytes >= maxLine/2 {
			return batch, fields, nil
		}
	}
}

// next returns the next record with at least one field, or io.EOF.
func (t *textTable) next() (record, error) {
	for {
		line, err := t.lines.Next()
		if err != nil {
			return record{}, err
		}

		r := record{line: t.lines.Number(), quoted: strings.HasPrefix(line, `"`)}
		r.fields, r.dictionary, err = t.split(line)
		if err != nil {
			return record{}, table.AtLine(r.line, err)
		}
		if len(r.fields) == 1 {
			afterQuotes := line[strings.LastIndexByte(line, '"')+1:]
			r.unpadded = !strings.ContainsRune(afterQuotes, t.splitter.separator)
		}
		if len(r.fields) > 0 {
			return r, nil
		}

		// The line has no fields, so it must be blank or a comment.
		if r.dictionary != "" {
			return record{}, table.AtLine(r.line, errors.New("a node ID is missing before the dictionary"))
		}
		if err := t.readComment(strings.TrimSpace(line)); err != nil {
			return record{}, table.AtLine(r.line, err)
		}
	}
}

// split splits a line into fields. If a quoted field is still open at the end of the line, split also consumes the
// lines in which that field continues.
func (t *textTable) split(line string) (fields []string, dictionary string, err error) {
	// The first record shows whether the lines have the form "1: 2, 3".
	mayBeFirstRecord := t.sample == nil && !beginsComment(line)
	if mayBeFirstRecord && t.opts.Format != EdgeList && strings.Contains(line, ":") {
		t.findColons(line)
	}
	if t.hasColons {
		return t.splitAfterColon(line)
	}

	fields, dictionary, err = t.splitter.split(line)
	if err == nil {
		return fields, dictionary, nil
	}

	const maxLines, maxBytes = 100, 64 << 10
	for i := 0; errors.Is(err, errOpenQuote) && i < maxLines && len(line) < maxBytes; i++ {
		more, readErr := t.lines.Next()
		if readErr != nil {
			break
		}
		line += " " + more
		fields, dictionary, err = t.splitter.split(line)
	}
	return fields, dictionary, err
}
