package cli

import (
	"bytes"

	"gossip/internal/base/text"
)

// jsonStream prints a large JSON result in pieces, with the same bytes as printJSON. Write errors are reported by
// the next flush.
type jsonStream struct {
	s        *streams
	needsSep bool // the next value needs a comma, because it is not the first in its list
}

// streamJSON begins a result that is printed in pieces.
func (s *streams) streamJSON() *jsonStream { return &jsonStream{s: s} }

// value prints a whole value, without the newline that ends a line of JSON.
func (j *jsonStream) value(v any) { j.printWithout(v, "\n") }

// open prints an object whose last field is an empty list, but leaves the list and the object unclosed. The values
// that are printed next become the elements of the list.
func (j *jsonStream) open(v any) {
	j.printWithout(v, "]}\n")
	j.needsSep = false
}

// close closes the list and the object of the matching call of open.
func (j *jsonStream) close() {
	j.s.out.WriteString("]}")
	j.needsSep = true
}

// end closes the outermost list and object, and ends the line.
func (j *jsonStream) end() { j.s.out.WriteString("]}\n") }

// printWithout encodes a value as a line of JSON, and prints that line without the given suffix.
func (j *jsonStream) printWithout(v any, suffix string) {
	line, _ := text.JSONLine(v) // cannot fail: the values were decoded from JSON
	if j.needsSep {
		j.s.out.WriteByte(',')
	}
	j.s.out.Write(bytes.TrimSuffix(line, []byte(suffix)))
	j.needsSep = true
}
