package client

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
)

// decoder reads a large JSON value piece by piece. json.Decoder can do that too, but takes several times as
// long for a reply with many small values.
type decoder struct {
	in     *bufio.Reader
	offset int64  // the number of bytes read so far
	raw    []byte // the text of the value that readRaw read last
}

func newDecoder(r io.Reader) *decoder { return &decoder{in: bufio.NewReaderSize(r, 16<<10)} }

// peek skips white space, and returns the next byte without consuming it. The end of the input is always an error,
// because peek is called only where a value is incomplete.
func (d *decoder) peek() (byte, error) {
	for {
		c, err := d.readByte()
		if err != nil {
			return 0, err
		}
		if c != ' ' && c != '\t' && c != '\r' && c != '\n' {
			return c, d.unreadByte()
		}
	}
}

func (d *decoder) readByte() (byte, error) {
	c, err := d.in.ReadByte()
	d.offset++
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return c, err
}

func (d *decoder) unreadByte() error {
	d.offset--
	return d.in.UnreadByte()
}

func (d *decoder) expect(wanted byte) error {
	c, err := d.peek()
	if err != nil {
		return err
	}
	if c != wanted {
		return fmt.Errorf("expected %q at byte %d, but found %q", wanted, d.offset, c)
	}
	_, err = d.readByte()
	return err
}

// object calls field for each field of an object. The callback must read the field's value.
func (d *decoder) object(field func(name string) error) error {
	var name string
	return d.sequence('{', '}', func() error {
		if err := d.decode(&name); err != nil {
			return err
		}
		if err := d.expect(':'); err != nil {
			return err
		}
		return field(name)
	})
}

// list calls element for each element of a list. The callback must read the element.
func (d *decoder) list(element func() error) error { return d.sequence('[', ']', element) }

// sequence reads a comma-separated sequence between two brackets, and calls element to read each of its elements.
func (d *decoder) sequence(opening, closing byte, element func() error) error {
	if err := d.expect(opening); err != nil {
		return err
	}
	if c, _ := d.peek(); c == closing {
		return d.expect(closing)
	}

	for {
		if err := element(); err != nil {
			return err
		}
		if c, err := d.peek(); err != nil || c == closing {
			return d.expect(closing) // after an error of peek, expect fails too
		}
		if err := d.expect(','); err != nil {
			return err
		}
		_, _ = d.peek() // only skips white space; after an error of peek, element fails too
	}
}

// readRaw reads the text of one value into d.raw, without validating it. The value must be inside an object or a list,
// because readRaw finds its end by the delimiter that follows it. The delimiter is left unread.
func (d *decoder) readRaw() error {
	d.raw = d.raw[:0]
	if _, err := d.peek(); err != nil { // skips white space
		return err
	}

	depth := 0
	inString, isEscaped := false, false
	for {
		c, err := d.readByte()
		if err != nil {
			return err
		}

		switch {
		case isEscaped:
			isEscaped = false
		case inString:
			isEscaped = c == '\\'
			inString = c != '"'
		case c == '"':
			inString = true
		case c == '[' || c == '{':
			depth++
		case depth == 0 && (c == ',' || c == ':' || c == ']' || c == '}'):
			return d.unreadByte()
		case c == ']' || c == '}':
			depth--
		}
		d.raw = append(d.raw, c)
	}
}

func (d *decoder) skip() error { return d.decode(new(json.RawMessage)) }

// decode reads a value inside an object or a list, like json.Unmarshal. It has fast paths for the common types.
func (d *decoder) decode(v any) (err error) {
	if err := d.readRaw(); err != nil {
		return err
	}

	isDecoded := false
	switch v := v.(type) {
	case *string:
		*v, isDecoded = plainString(d.raw)
	case *int:
		*v, err = strconv.Atoi(string(d.raw))
		isDecoded = err == nil
	case *int64:
		*v, err = strconv.ParseInt(string(d.raw), 10, 64)
		isDecoded = err == nil
	case *[]int:
		*v, isDecoded = plainNumbers(d.raw)
	}
	if isDecoded {
		return nil
	}
	return json.Unmarshal(d.raw, v) // there is no fast path for the type, or for this text
}

// plainString decodes a string that has only printable ASCII characters and no escapes.
func plainString(raw []byte) (_ string, ok bool) {
	isSpecial := func(c byte) bool { return c < ' ' || c > '~' || c == '\\' || c == '"' }
	last := len(raw) - 1
	isQuoted := last >= 1 && raw[0] == '"' && raw[last] == '"'
	if !isQuoted || slices.ContainsFunc(raw[1:last], isSpecial) {
		return "", false
	}
	return string(raw[1:last]), true
}

// plainNumbers decodes a list of integers without white space.
func plainNumbers(raw []byte) (_ []int, ok bool) {
	last := len(raw) - 1
	if last < 1 || raw[0] != '[' || raw[last] != ']' {
		return nil, false
	}

	numbers := make([]int, 0, bytes.Count(raw, []byte(","))+1)
	for digits := range bytes.SplitSeq(raw[1:last], []byte(",")) {
		n, err := strconv.Atoi(string(digits))
		if err != nil {
			return nil, false
		}
		numbers = append(numbers, n)
	}
	return numbers, true
}
