package cli

import (
	"bytes"

	"gossip/internal/base/text"
)

// jsonStream prints a large JSON result in pieces, with the same bytes as printJSON. Write errors are found
// by flush.
type jsonStream struct {
	s        *streams
	needsSep bool // the next value follows another one in its list
}

// value prints a whole value.
func (j *jsonStream) value(v any) { j.print(v, "\n") }

// open prints a value that ends with an empty list, without that list's end: its elements follow.
func (j *jsonStream) open(v any) {
	j.print(v, "]}\n")
	j.needsSep = false
}

// close ends the value of the last open.
func (j *jsonStream) close() {
	j.s.out.WriteString("]}")
	j.needsSep = true
}

// end ends the result.
func (j *jsonStream) end() { j.s.out.WriteString("]}\n") }

func (j *jsonStream) print(v any, without string) {
	line, _ := text.JSONLine(v) // cannot fail: the values were decoded from JSON
	if j.needsSep {
		j.s.out.WriteByte(',')
	}
	j.s.out.Write(bytes.TrimSuffix(line, []byte(without)))
	j.needsSep = true
}
