package graphfile

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A splitter splits the lines of a table into fields. Unlike encoding/csv, it knows spaces as separators,
// comments, and the tuples and dictionaries of Python.
//
// As long as the lines begin with integers, spaces, commas and semicolons all separate fields. Names may
// contain these, so the first other line chooses one separator for the rest of the file.
type splitter struct {
	separator rune     // a tab, a semicolon, a comma, a bar, or a space for any spaces; 0 if none is chosen
	columns   int      // of the header, if that cannot be an edge; else 0
	plainCSV  bool     // there are no tuples, no dictionaries, and no comments after a field
	fields    []string // reused for every line
}

// split returns the fields of a line, without empty ones at the end, and the Python dictionary that follows
// them, if any. The fields are valid until the next call.
func (s *splitter) split(line string) (fields []string, dictionary string, err error) {
	if s.separator == 0 {
		s.fields, dictionary = splitNumbers(s.fields[:0], line)
		if areIDs(s.fields, line) {
			return s.fields, dictionary, nil
		}
		s.separator = chooseSeparator(line)
	}
	s.fields, dictionary, err = s.splitAt(s.fields[:0], line)
	return s.fields, dictionary, err
}

// areIDs reports whether splitNumbers has split a line correctly. A comma among more than three fields may be
// a decimal comma.
func areIDs(fields []string, line string) bool {
	n := len(fields)
	return n == 0 || isInteger(fields[0]) && (n == 1 || isInteger(fields[1])) &&
		(n < 3 || !strings.HasPrefix(fields[2], `"`)) && (n <= 3 || !strings.Contains(line, ","))
}

// splitNumbers appends the fields of a line that has no names.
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
		if fields = slices.AppendSeq(fields, strings.FieldsSeq(part)); len(fields) == before {
			fields = append(fields, "") // an ID is missing
		}
	}
	return fields, dictionary
}

// chooseSeparator returns the first of tab, semicolon, comma and bar that splits the line, or else a space.
func chooseSeparator(line string) rune {
	candidates := "\t;,|"
	if regexp.MustCompile(`^\s*([^\s,;]+ +){2}-?\d+,\d+(\s|$)`).MatchString(line) { // a decimal comma
		candidates = "\t;"
	} else if regexp.MustCompile(`^\d+\|\d+\|`).MatchString(line) { // CAIDA, whose last column is a list
		candidates = "|"
	} else if hasEncodedBlanks(line) {
		candidates = "\t"
	} else if strings.Contains(strings.TrimSpace(line), " ") && !strings.Contains(line, " | ") {
		candidates = "\t;," // names such as gi|123
	}
	for _, separator := range candidates {
		fields, _, err := (&splitter{separator: separator}).splitAt(nil, line)
		if err == nil && len(fields) >= 2 && strings.TrimRight(fields[0], ",;") == fields[0] {
			return separator
		}
	}
	return ' '
}

// hasEncodedBlanks reports whether spaces separate names in which a plus sign stands for the space after each
// comma, as in Rocketfuel's "San+Jose,+CA4062 Anaheim,+CA4101 4".
func hasEncodedBlanks(line string) bool {
	commas := strings.Count(line, ",")
	return commas > 0 && len(strings.Fields(line)) > 1 &&
		commas == len(regexp.MustCompile(`,\+\pL`).FindAllStringIndex(line, -1))
}

// splitAt appends the fields of a line that has one kind of separator.
func (s *splitter) splitAt(fields []string, line string) (_ []string, dictionary string, err error) {
	isPadding := func(r rune) bool { return unicode.IsSpace(r) && (r != '\t' || s.separator != '\t') }
	for {
		if line = strings.TrimLeftFunc(line, isPadding); line == "" || len(fields) == 0 && beginsComment(line) {
			break
		}
		endsFields := s.beginsTrailer(len(fields))
		if endsFields(line) {
			if line[0] == '{' {
				dictionary = line
			}
			break
		}
		var field string
		if line[0] != '"' && s.plainCSV {
			field, line, _ = strings.Cut(line, string(s.separator))
		} else if line[0] != '"' {
			field, line = cutField(line, s.separator, endsFields)
		} else if field, line, err = cutQuotedField(line, s.separator, endsFields); err != nil {
			return nil, "", err
		}
		fields = append(fields, strings.TrimSpace(field))
	}
	for len(fields) > 0 && fields[len(fields)-1] == "" {
		fields = fields[:len(fields)-1]
	}
	return fields, dictionary, nil
}

// beginsTrailer returns a test for whether the rest of a line, in the given column, is a comment or a
// dictionary. Unless spaces separate the fields, it is strict, because #N/A, Room #1 and {x} are values in CSV.
func (s *splitter) beginsTrailer(column int) func(rest string) bool {
	return func(rest string) bool {
		switch {
		case s.plainCSV, !beginsComment(rest) && rest[0] != '{':
			return false
		case s.separator == ' ':
			return true
		case column < s.columns-1 && strings.ContainsRune(rest, s.separator): // further columns follow
			return false
		case rest[0] == '{':
			return strings.IndexAny(rest, `'"}`) == 1
		}
		return !isGlued(rest)
	}
}

func beginsComment(text string) bool { return text != "" && (text[0] == '#' || text[0] == '%') }

// isGlued reports whether no space follows the comment sign with which a text begins.
func isGlued(text string) bool { return len(text) > 1 && text[1] != ' ' && text[1] != '\t' }

// cutField cuts a line at its first separator outside a pair of parentheses, so that a tuple is one field. A
// comment or a dictionary ends the field only after a space, so that C# is a name.
func cutField(line string, separator rune, beginsTrailer func(string) bool) (field, rest string) {
	tupleEnd, afterBlank := 0, false
	for i, r := range line {
		switch {
		case i < tupleEnd:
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

// tupleLength returns the length of a text up to the parenthesis that closes its first; 0 if none does soon.
func tupleLength(text string) int {
	const maxLength = 1024 // so that a line of open parentheses takes linear time
	depth := 0
	for i := range min(len(text), maxLength) {
		switch text[i] {
		case '(':
			depth++
		case ')':
			if depth--; depth == 0 {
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
	end := 1
	for {
		at := strings.IndexByte(line[end:], '"')
		if at < 0 {
			return "", "", errOpenQuote
		}
		end += at + 1
		if !strings.HasPrefix(line[end:], `"`) {
			break
		}
		end++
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
	depth, start, key := 0, 1, ""
	for i := 0; i < len(dictionary); i++ {
		c := dictionary[i]
		switch c {
		case '{', '[', '(':
			depth++
		case '}', ']', ')':
			depth--
		case '\'', '"':
			for i++; i < len(dictionary) && dictionary[i] != c; i++ {
				if dictionary[i] == '\\' {
					i++
				}
			}
		}
		if depth == 1 && c == ':' && key == "" {
			key, start = strings.Trim(dictionary[start:i], ` '"`), i+1
		} else if depth == 1 && c == ',' || depth == 0 {
			if key != "" {
				if err := b.setEdgeAttribute(key, strings.Trim(dictionary[start:i], ` '"`)); err != nil {
					return err
				}
			}
			key, start = "", i+1
		}
		if depth == 0 {
			return nil
		}
	}
	if dictionary != "" {
		return errors.New("the closing brace of the dictionary is missing")
	}
	return nil
}
