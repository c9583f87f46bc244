package graphfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"gossip/internal/files/table"
)

// maxJSON is the size of the largest JSON file, in bytes. Reading takes several times as much memory.
const maxJSON = 512 << 20

// decodeNodeLink reads the whole text. If the top-level value is an array, that array is the list of edges.
func decodeNodeLink(src *source) (file nodeLinkFile, err error) {
	text, err := readJSON(src)
	if err != nil {
		return file, err
	}

	if bytes.HasPrefix(bytes.TrimSpace(text), []byte("[")) {
		err = json.Unmarshal(text, &file.Links)
	} else {
		err = json.Unmarshal(text, &file)
		if err == nil {
			err = file.findLists(text)
		}
	}

	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return file, fmt.Errorf("unexpected %s at %q", wrong.Value, wrong.Field)
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset := min(int(syntax.Offset), len(text))
		line := 1 + bytes.Count(text[:offset], []byte("\n"))
		return file, fmt.Errorf("line %d: invalid JSON: %w", line, err)
	}
	return file, err
}

// readJSON reads a text in blocks, and checks its size and nesting while reading. It stops early at a block that has
// more text after the top-level value. The blocks so far are then enough for the decoder to report the syntax error.
func readJSON(src *source) ([]byte, error) {
	var blocks [][]byte // unlike one growing slice, the blocks take no more memory than the text
	filter := jsonFilter{src: src}
	buffer := make([]byte, src.Size())

	for size := 0; size <= maxJSON; {
		n, readErr := src.Read(buffer)
		isAtEnd := errors.Is(readErr, io.EOF)
		if readErr != nil && !isAtEnd {
			return nil, readErr
		}
		block, err := filter.convert(buffer[:n])
		if err != nil {
			return nil, err
		}

		blocks = append(blocks, block)
		size += n
		if isAtEnd || filter.hasExcess {
			return bytes.Join(blocks, nil), nil
		}
	}
	return nil, table.Hinted("use an edge list instead", "the file exceeds the limit of %d MiB for JSON", maxJSON>>20)
}

// A jsonFilter follows the nesting of a text, and quotes NaN and Infinity, which Python writes although JSON
// lacks them.
type jsonFilter struct {
	src *source

	depth     int // the number of open objects and arrays
	inString  bool
	escaped   bool // the last byte was a backslash that escapes the next byte
	inWord    bool // the filter is in NaN or Infinity, and has inserted the opening quote
	hasEnded  bool // the top-level value is complete
	hasExcess bool // something other than white space follows the top-level value

	// These hashes let close detect a file that repeats one node or edge endlessly.
	hash         uint64 // the hash of the text of the current node or edge
	previousHash uint64 // the hash of the text of the previous node or edge
}

// convert returns a copy of the next block of the text, with quotes around NaN and Infinity.
func (f *jsonFilter) convert(block []byte) ([]byte, error) {
	text := make([]byte, 0, len(block))
	copied := 0 // the number of bytes of block that are already in text
	insertQuote := func(at int) {
		text = append(text, block[copied:at]...)
		text = append(text, '"')
		copied = at
	}

	for i, c := range block {
		continuesWord := 'A' <= c && c <= 'z' && c != ']' // in ASCII, ] is between the upper and lower case letters
		if f.inWord && !continuesWord {
			insertQuote(i)
			f.inWord = false
		}

		f.hash = 131*f.hash + uint64(c) // a simple polynomial hash
		switch {
		case f.escaped:
			f.escaped = false
		case f.inString:
			f.inString = c != '"'
			f.escaped = c == '\\'
		case f.inWord, c <= ' ': // letters of a word and white space change nothing
		case f.hasEnded:
			f.hasExcess = true
		case c == '"':
			f.inString = true
		case c == 'N', c == 'I', c == '-' && f.follows(block[i+1:], 'I'): // NaN, Infinity or -Infinity
			insertQuote(i)
			f.inWord = true
		case c == '{' || c == '[':
			f.depth++
			if f.depth > maxDepth {
				return nil, errTooDeep()
			}
		case c == '}' || c == ']':
			f.close()
		}
	}
	return append(text, block[copied:]...), nil
}

// follows reports whether the next byte is c. rest is the rest of the block; if it is empty, the next byte comes from
// the source.
func (f *jsonFilter) follows(rest []byte, c byte) bool {
	if len(rest) == 0 {
		rest, _ = f.src.Peek(1)
	}
	return len(rest) > 0 && rest[0] == c
}

// close ends an object or an array. A node or an edge counts as progress (see maxIdleBytes), unless it repeats the
// previous node or edge.
func (f *jsonFilter) close() {
	const elementDepth = 2 // nodes and edges are in an array within the top-level object
	f.depth--
	if f.depth > elementDepth {
		return
	}

	if f.hash != f.previousHash {
		f.src.idleBytes = 0
	}
	f.previousHash = f.hash
	f.hash = 0
	f.hasEnded = f.depth <= 0
}

// hasElements reports whether a value is present, and is neither null nor an empty array.
func hasElements(list json.RawMessage) bool {
	return len(bytes.Trim(list, "[] \t\n")) > 0 && string(list) != "null"
}

// eachElement calls add for each element of an array, which may be missing. Errors refer to the array by name.
func eachElement(name string, list json.RawMessage, add func(json.RawMessage) error) error {
	if !hasElements(list) {
		return nil
	}

	decoder := json.NewDecoder(bytes.NewReader(list))
	start, _ := decoder.Token()
	if start != json.Delim('[') {
		return fmt.Errorf("%q is not an array", name)
	}

	var element json.RawMessage
	for i := 1; decoder.More(); i++ {
		err := decoder.Decode(&element)
		if err == nil {
			err = add(element)
		}
		if err != nil {
			return fmt.Errorf("element %d of %q: %w", i, name, err)
		}
	}
	return nil
}

// jsonText returns a value as text, or "" if the value is missing. An array becomes a tuple as Python prints it, so
// that a node has the same name as in an edge list.
func jsonText(value json.RawMessage) string {
	switch {
	case len(value) == 0 || string(value) == "null":
		return ""
	case value[0] == '"':
		var text string
		_ = json.Unmarshal(value, &text) // the value is valid
		return text
	case value[0] != '[' || len(value) > maxName: // not an array, or too long for a name
		return string(value)
	}

	var list []json.RawMessage
	_ = json.Unmarshal(value, &list)
	texts := make([]string, len(list))
	for i, element := range list {
		texts[i] = jsonText(element)
		if element[0] == '"' {
			texts[i] = "'" + strings.ReplaceAll(texts[i], "'", `\'`) + "'"
		}
	}

	if len(texts) == 1 { // Python writes a comma after the only element
		return "(" + texts[0] + ",)"
	}
	return "(" + strings.Join(texts, ", ") + ")"
}
