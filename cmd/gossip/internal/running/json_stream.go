package running

import (
	"bytes"

	"gossip/internal/base/text"
)

// JSONStream prints a large JSON result in pieces, with the same bytes as PrintJSON. Write errors are reported by
// the next Flush.
type JSONStream struct {
	s        *Streams
	needsSep bool // the next value needs a comma, because it is not the first in its list
}

// StreamJSON begins a result that is printed in pieces.
func (s *Streams) StreamJSON() *JSONStream { return &JSONStream{s: s} }

// Value prints a whole value, without the newline that ends a line of JSON.
func (j *JSONStream) Value(v any) { j.printWithout(v, "\n") }

// Open prints an object whose last field is an empty list, but leaves the list and the object unclosed. The values
// that are printed next become the elements of the list.
func (j *JSONStream) Open(v any) {
	j.printWithout(v, "]}\n")
	j.needsSep = false
}

// Close closes the list and the object of the matching call of Open.
func (j *JSONStream) Close() {
	j.s.Out.WriteString("]}")
	j.needsSep = true
}

// End closes the outermost list and object, and ends the line.
func (j *JSONStream) End() { j.s.Out.WriteString("]}\n") }

// printWithout encodes a value as a line of JSON, and prints that line without the given suffix.
func (j *JSONStream) printWithout(v any, suffix string) {
	line, _ := text.JSONLine(v) // cannot fail: the values were decoded from JSON
	if j.needsSep {
		j.s.Out.WriteByte(',')
	}
	j.s.Out.Write(bytes.TrimSuffix(line, []byte(suffix)))
	j.needsSep = true
}
