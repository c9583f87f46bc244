package graphfile

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A splitter splits the lines of a table into fields. Unlike encoding/csv, it handles comments, the tuples and
// dictionaries of Python, and fields that are separated by spaces.
//
// As long as the nodes are integers, a line is split at all spaces, commas and semicolons. That would break up names,
// which may contain these characters. So at the first line of any other form, the splitter chooses one separator for
// the rest of the file.
type splitter struct {
	separator     rune     // a tab, a semicolon, a comma, a bar, or a space for any white space; 0 until one is chosen
	columns       int      // the number of columns in the header; 0 unless the first line is certainly a header
	plainCSV      bool     // there are no tuples, no dictionaries, and no comments after a field
	hasBarColumns bool     // bars separate the fields even in a line with spaces
	fields        []string // the buffer for the fields, which is reused for every line
}

// examine looks at the columns of the first lines, for the separators that a single line does not show.
func (s *splitter) examine(lines []string, opts Options) {
	// Bars can be parts of names, as in "gi|1 gi|2". They separate the fields if a name recurs in the next column.
	rows, areEquallyWide := splitAll(lines, "|")
	s.hasBarColumns = overlap(rows, 0, 1) > 0 || (areEquallyWide && overlap(rows, 1, 2) > 0)

	// Several tabs can align a list of IDs. They enclose empty cells if only some cells of a column are empty.
	rows, areEquallyWide = splitAll(lines, "\t")
	hasGaps := func(i int) bool { return columnSet(rows, i)[""] && len(columnSet(rows, i)) > 1 }
	hasEmptyCells := areEquallyWide && len(columnSet(rows, 2)) > 0 && (hasGaps(0) || hasGaps(1))
	if hasEmptyCells && (opts.NodeColumns == "" || opts.Header != HeaderYes) { // these two flags skip the empty corner
		s.separator = cmp.Or(s.separator, '\t')
	}
}

// splitAll splits lines at every separator. A first line that is shorter, as a header may be, counts as equally wide.
func splitAll(lines []string, separator string) (rows []record, areEquallyWide bool) {
	for _, line := range lines {
		rows = append(rows, record{fields: strings.Split(line, separator)})
	}
	least, _ := widths(rows[min(1, len(rows)):])
	_, most := widths(rows)
	return rows, least == most
}

// split returns the fields of a line, without empty ones at the end, and the Python dictionary that follows
// them, if any. The fields are valid until the next call.
func (s *splitter) split(line string) (fields []string, dictionary string, err error) {
	if s.separator == 0 {
		s.fields, dictionary = splitNumbers(s.fields[:0], line)
		if isCorrectSplit(s.fields, line) {
			return s.fields, dictionary, nil
		}
		s.separator = s.chooseSeparator(line)
	}
	s.fields, dictionary, err = s.splitAt(s.fields[:0], line)
	return s.fields, dictionary, err
}

// isCorrectSplit reports whether splitNumbers has split a line correctly, which requires that the nodes are integers.
func isCorrectSplit(fields []string, line string) bool {
	n := len(fields)
	switch {
	case n >= 1 && !isInteger(fields[0]), n >= 2 && !isInteger(fields[1]):
		return false
	case n >= 3 && strings.HasPrefix(fields[2], `"`): // a quoted field may contain separators
		return false
	case n > 3 && strings.Contains(line, ","): // the comma may be a decimal comma
		return false
	}
	return true
}

// splitNumbers appends the fields of a line that has no names. It also returns the dictionary that follows them.
func splitNumbers(fields []string, line string) (_ []string, dictionary string) {
	if at := strings.IndexAny(line, "#%{"); at >= 0 {
		if line[at] == '{' {
			dictionary = line[at:]
		}
		line = line[:at]
	}

	line = strings.TrimRight(line, " \t\r,;")
	if !strings.ContainsAny(line, ",;") {
		return slices.AppendSeq(fields, strings.FieldsSeq(line)), dictionary
	}

	for part := range strings.SplitSeq(strings.ReplaceAll(line, ";", ","), ",") {
		before := len(fields)
		fields = slices.AppendSeq(fields, strings.FieldsSeq(part))
		if len(fields) == before { // there is nothing between two separators
			fields = append(fields, "") // an ID is missing
		}
	}
	return fields, dictionary
}

// chooseSeparator returns the first of tab, semicolon, comma and bar that splits the line, or else a space.
func (s *splitter) chooseSeparator(line string) rune {
	for _, separator := range s.separatorCandidates(line) {
		trial := splitter{separator: separator}
		fields, _, err := trial.splitAt(nil, line)
		if err != nil || len(fields) < 2 {
			continue
		}

		// In "a,\tb", the tab splits the line, but the real separator is the comma that remains in the first field.
		endsWithSeparator := strings.HasSuffix(fields[0], ",") || strings.HasSuffix(fields[0], ";")
		if !endsWithSeparator {
			return separator
		}
	}
	return ' '
}

// separatorCandidates returns the separators that are worth trying for a line, by precedence.
func (s *splitter) separatorCandidates(line string) string {
	matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(line) }
	hasSpace := strings.Contains(strings.TrimSpace(line), " ")

	switch {
	case matches(`^\s*([^\s,;]+ +){2}-?\d+,\d+(\s|$)`): // two nodes, and a number with a decimal comma
		return "\t;"
	case matches(`^\d+\|\d+\|`): // the format of CAIDA, whose last column is a list
		return "|"
	case hasSpace && matches(`^[^,]*(,\+\pL[^,]*)+$`): // Rocketfuel has names such as "San+Jose,+CA4062"
		return "\t"
	case hasSpace && !s.hasBarColumns && !strings.Contains(line, " | "): // the bars are parts of names
		return "\t;,"
	}
	return "\t;,|"
}

// splitAt appends the fields of a line, which it splits at s.separator. It also returns the dictionary that follows
// them.
func (s *splitter) splitAt(fields []string, line string) (_ []string, dictionary string, err error) {
	isPadding := func(r rune) bool {
		isSeparatingTab := r == '\t' && s.separator == '\t' // it ends an empty field
		return unicode.IsSpace(r) && !isSeparatingTab
	}

	for {
		line = strings.TrimLeftFunc(line, isPadding)
		isCommentLine := len(fields) == 0 && beginsComment(line)
		if line == "" || isCommentLine {
			break
		}

		beginsTrailer := s.trailerTest(len(fields))
		if beginsTrailer(line) {
			if line[0] == '{' {
				dictionary = line
			}
			break
		}

		var field string
		switch {
		case line[0] == '"':
			field, line, err = cutQuotedField(line, s.separator, beginsTrailer)
			if err != nil {
				return nil, "", err
			}
		case s.plainCSV:
			field, line, _ = strings.Cut(line, string(s.separator))
		default:
			field, line = cutField(line, s.separator, beginsTrailer)
		}
		fields = append(fields, strings.TrimSpace(field))
	}

	for len(fields) > 0 && fields[len(fields)-1] == "" {
		fields = fields[:len(fields)-1]
	}
	return fields, dictionary, nil
}

// trailerTest returns a test for whether the rest of a line, in the given column, is a trailer: a comment or a
// dictionary after the fields. If spaces separate the fields, every #, % or { begins a trailer. With other separators,
// that character alone is not enough, because #N/A, Room #1 and {x} are values in CSV.
func (s *splitter) trailerTest(column int) func(rest string) bool {
	return func(rest string) bool {
		mayBeTrailer := beginsComment(rest) || rest[0] == '{'
		switch {
		case s.plainCSV || !mayBeTrailer:
			return false
		case s.separator == ' ':
			return true
		case column < s.columns-1 && strings.ContainsRune(rest, s.separator): // further columns follow
			return false
		case rest[0] == '{': // in a dictionary, a quoted key or the closing brace follows directly
			return strings.IndexAny(rest, `'"}`) == 1
		}
		return !isGlued(rest)
	}
}

func beginsComment(text string) bool { return text != "" && (text[0] == '#' || text[0] == '%') }

// isGlued reports whether the comment sign at the start of a text is directly followed by more text, as in #go.
func isGlued(text string) bool { return len(text) > 1 && text[1] != ' ' && text[1] != '\t' }

// cutField cuts a line at its first separator outside a pair of parentheses, so that a tuple is one field. A
// comment or a dictionary ends the field only after a space, so that C# is a name.
func cutField(line string, separator rune, beginsTrailer func(string) bool) (field, rest string) {
	tupleEnd := 0
	afterBlank := false
	for i, r := range line {
		switch {
		case i < tupleEnd: // within a tuple
		case r == '(':
			tupleEnd = i + tupleLength(line[i:])
		case r == separator, separator == ' ' && unicode.IsSpace(r):
			return line[:i], line[i+utf8.RuneLen(r):]
		case afterBlank && beginsTrailer(line[i:]):
			return line[:i], line[i:]
		}
		afterBlank = unicode.IsSpace(r)
	}
	return line, ""
}

// tupleLength returns the length of the tuple with which text begins, including the closing parenthesis. It returns 0
// if the tuple is not closed within maxLength bytes.
func tupleLength(text string) int {
	const maxLength = 1024 // so that a line of open parentheses takes linear time
	depth := 0
	for i := range min(len(text), maxLength) {
		switch text[i] {
		case '(':
			depth++
		case ')':
			depth--
			if depth == 0 {
				return i + 1
			}
		}
	}
	return 0
}

// errOpenQuote is the error for a field that may continue in the next line.
var errOpenQuote = errors.New("a closing quote is missing")

// cutQuotedField is cutField for a field in double quotes, within which a quote is doubled, as in CSV.
func cutQuotedField(line string, separator rune, beginsTrailer func(string) bool) (
	field, rest string, err error) {
	end := 1 // becomes the index after the closing quote
	for {
		at := strings.IndexByte(line[end:], '"')
		if at < 0 {
			return "", "", errOpenQuote
		}
		end += at + 1
		if !strings.HasPrefix(line[end:], `"`) {
			break
		}
		end++ // skip the second half of a doubled quote
	}

	extra, rest := cutField(line[end:], separator, beginsTrailer)
	if strings.TrimSpace(extra) != "" {
		return "", "", errors.New(`text follows a closing quote: use one kind of separator, and write "" for ` +
			"a quote within a name")
	}
	return strings.ReplaceAll(line[1:end-1], `""`, `"`), rest, nil
}

// setDictionary gives the last edge the entries of a Python dictionary as attributes.
func (b *builder) setDictionary(dictionary string) error {
	if dictionary == "" {
		return nil
	}

	depth := 0
	key := ""  // the key of the current entry; "" until its colon
	start := 1 // the index at which the current key or value begins; at first, after the opening brace
	for i := 0; i < len(dictionary); i++ {
		c := dictionary[i]
		switch c {
		case '{', '[', '(':
			depth++
		case '}', ']', ')':
			depth--
		case '\'', '"':
			i = closingQuote(dictionary, i)
		}

		endsKey := depth == 1 && c == ':' && key == ""
		endsEntry := (depth == 1 && c == ',') || depth == 0
		if !endsKey && !endsEntry {
			continue
		}

		text := strings.Trim(dictionary[start:i], ` '"`)
		start = i + 1
		if endsKey {
			key = text
			continue
		}

		if key != "" {
			if err := b.setEdgeAttribute(key, text); err != nil {
				return err
			}
		}
		if depth == 0 {
			return nil
		}
		key = ""
	}
	return errors.New("the closing brace of the dictionary is missing")
}

// closingQuote returns the index of the quote that closes the Python string that begins at text[open]. If the string
// has no end, it returns len(text).
func closingQuote(text string, open int) int {
	for i := open + 1; i < len(text); i++ {
		switch text[i] {
		case text[open]:
			return i
		case '\\':
			i++ // skip the escaped character
		}
	}
	return len(text)
}
