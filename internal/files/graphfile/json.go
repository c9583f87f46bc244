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

// decodeNodeLink reads the whole text. An array at the top is the list of edges.
func decodeNodeLink(src *source) (file nodeLinkFile, err error) {
	text, err := readJSON(src)
	if err != nil {
		return file, err
	}
	if bytes.HasPrefix(bytes.TrimSpace(text), []byte("[")) {
		err = json.Unmarshal(text, &file.Links)
	} else if err = json.Unmarshal(text, &file); err == nil {
		err = file.findLists(text)
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return file, fmt.Errorf("unexpected %s at %q", wrong.Value, wrong.Field)
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		line := 1 + bytes.Count(text[:min(int(syntax.Offset), len(text))], []byte("\n"))
		return file, fmt.Errorf("line %d: invalid JSON: %w", line, err)
	}
	return file, err
}

// readJSON reads a text, and checks its size and nesting on the way. It stops soon after the first value.
func readJSON(src *source) ([]byte, error) {
	var blocks [][]byte // unlike one growing slice, they take no more memory than the text
	filter, buffer := jsonFilter{src: src}, make([]byte, src.Size())
	for size := 0; size <= maxJSON; {
		n, readErr := src.Read(buffer)
		if readErr != nil && !errors.Is(readErr, io.EOF) {
			return nil, readErr
		}
		block, err := filter.convert(buffer[:n])
		if err != nil {
			return nil, err
		}
		if blocks, size = append(blocks, block), size+n; readErr != nil || filter.hasExcess {
			return bytes.Join(blocks, nil), nil
		}
	}
	return nil, table.Hinted("use an edge list instead", "the file exceeds the limit of %d MiB for JSON", maxJSON>>20)
}

// A jsonFilter follows the nesting of a text, and quotes NaN and Infinity, which Python writes although JSON
// lacks them.
type jsonFilter struct {
	src                       *source
	depth                     int
	inString, escaped, inWord bool
	hasEnded, hasExcess       bool   // the first value is complete; more than spaces follows it
	hash, previousHash        uint64 // of the text of the current and the previous node or edge
}

// convert returns a copy of the next block of the text.
func (f *jsonFilter) convert(block []byte) ([]byte, error) {
	text, copied := make([]byte, 0, len(block)), 0
	insert := func(at int, s string) { text, copied = append(append(text, block[copied:at]...), s...), at }
	for i, c := range block {
		if f.inWord && (c < 'A' || c > 'z' || c == ']') {
			insert(i, `"`)
			f.inWord = false
		}
		switch f.hash = 131*f.hash + uint64(c); {
		case f.inString:
			f.inString, f.escaped = f.escaped || c != '"', !f.escaped && c == '\\'
		case f.inWord, c <= ' ':
		case f.hasEnded:
			f.hasExcess = true
		case c == '"':
			f.inString = true
		case c == 'N', c == 'I', c == '-' && f.follows(block[i+1:], 'I'):
			insert(i, `"`)
			f.inWord = true
		case c == '{' || c == '[':
			if f.depth++; f.depth > maxDepth {
				return nil, errTooDeep()
			}
		case c == '}' || c == ']':
			f.close()
		}
	}
	return append(text, block[copied:]...), nil
}

// follows reports whether c is the next byte, which is in the source if the rest of the block is empty.
func (f *jsonFilter) follows(rest []byte, c byte) bool {
	if len(rest) == 0 {
		rest, _ = f.src.Peek(1)
	}
	return len(rest) > 0 && rest[0] == c
}

// close ends an object or an array. A node or an edge counts as progress unless it repeats the previous one.
func (f *jsonFilter) close() {
	const elementDepth = 2
	if f.depth--; f.depth > elementDepth {
		return
	}
	if f.hash != f.previousHash {
		f.src.idleBytes = 0
	}
	f.hash, f.previousHash, f.hasEnded = 0, f.hash, f.depth <= 0
}

// hasElements reports whether a value is present, and is neither null nor an empty array.
func hasElements(list json.RawMessage) bool {
	return len(bytes.Trim(list, "[] \t\n")) > 0 && string(list) != "null"
}

// eachElement calls add for the elements of the array with a name, which may be missing.
func eachElement(name string, list json.RawMessage, add func(json.RawMessage) error) error {
	if !hasElements(list) {
		return nil
	}
	decoder := json.NewDecoder(bytes.NewReader(list))
	if start, _ := decoder.Token(); start != json.Delim('[') {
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

// jsonText returns a value as text, or "" if it is missing. An array becomes the tuple that it stands for, as
// Python prints it, so that a node has the same name as in an edge list.
func jsonText(value json.RawMessage) string {
	switch {
	case len(value) == 0 || string(value) == "null":
		return ""
	case value[0] == '"':
		var text string
		_ = json.Unmarshal(value, &text) // the value is valid
		return text
	case value[0] != '[' || len(value) > maxName:
		return string(value)
	}
	var list []json.RawMessage
	_ = json.Unmarshal(value, &list)
	texts := make([]string, len(list))
	for i, element := range list {
		if texts[i] = jsonText(element); element[0] == '"' {
			texts[i] = "'" + strings.ReplaceAll(texts[i], "'", `\'`) + "'"
		}
	}
	if len(texts) == 1 {
		return "(" + texts[0] + ",)"
	}
	return "(" + strings.Join(texts, ", ") + ")"
}
