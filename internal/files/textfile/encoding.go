package textfile

import (
	"bytes"
	"encoding/binary"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

// byteOrderMark is the mark as UTF-8.
const byteOrderMark = "\ufeff"

// headSize is how many bytes at most decide the encoding.
const headSize = 1024

// A wideEncoding has code units of several bytes.
type wideEncoding struct {
	encoding.Encoding
	unitSize int
	order    binary.ByteOrder
}

// wideEncodings lists UTF-32 first, because its little-endian mark begins with that of UTF-16.
func wideEncodings() []wideEncoding {
	return []wideEncoding{
		{utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), 4, binary.LittleEndian},
		{utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM), 4, binary.BigEndian},
		{unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), 2, binary.LittleEndian},
		{unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), 2, binary.BigEndian},
	}
}

// A decoder reads its source as UTF-8 without a byte order mark.
type decoder struct {
	source  io.Reader
	decoded io.Reader // nil before the first read
}

func (d *decoder) Read(p []byte) (int, error) {
	if d.decoded == nil {
		head, err := readHead(d.source)
		if err != nil { // a terminal reports the end only once
			d.source = failedReader{err}
		}
		d.decoded = decode(head, d.source)
	}
	return d.decoded.Read(p)
}

type failedReader struct{ err error }

func (f failedReader) Read([]byte) (int, error) { return 0, f.err }

// readHead reads the first line, and what has arrived with it, up to headSize bytes.
func readHead(r io.Reader) ([]byte, error) {
	head := make([]byte, 0, headSize)
	for len(head) < headSize && !hasWholeLine(head) {
		n, err := io.ReadAtLeast(r, head[len(head):headSize], 1)
		if head = head[:len(head)+n]; err != nil {
			return head, err
		}
	}
	return head, nil
}

// hasWholeLine reports whether head contains a line end, and ends with a whole code unit.
func hasWholeLine(head []byte) bool {
	unitSize := 1
	switch {
	case bytes.Contains(head, []byte{0, 0}):
		unitSize = 4
	case bytes.IndexByte(head, 0) >= 0:
		unitSize = 2
	}
	return len(head)%unitSize == 0 && bytes.ContainsAny(head, "\r\n")
}

// decode returns the text that begins with head.
func decode(head []byte, rest io.Reader) io.Reader {
	from := func(start int) io.Reader { return io.MultiReader(bytes.NewReader(head[start:]), rest) }
	if bytes.HasPrefix(head, []byte(byteOrderMark)) {
		return from(len(byteOrderMark))
	}
	for _, e := range wideEncodings() {
		if len(head) >= e.unitSize && e.firstUnit(head) == '\ufeff' {
			return transform.NewReader(from(e.unitSize), e.NewDecoder())
		}
	}
	for _, e := range wideEncodings() {
		if e.fits(head) {
			return transform.NewReader(from(0), e.NewDecoder())
		}
	}
	return from(0)
}

func (e wideEncoding) firstUnit(text []byte) uint32 {
	if e.unitSize == 2 {
		return uint32(e.order.Uint16(text))
	}
	return e.order.Uint32(text)
}

// fits reports whether head, which has no byte order mark, is in this encoding: it begins with a line without
// control characters, which has a line end or else is mostly ASCII. Both need zero bytes, so UTF-8 without
// NUL characters never fits.
func (e wideEncoding) fits(head []byte) bool {
	units, ascii := 0, 0
	for ; len(head) >= e.unitSize; head = head[e.unitSize:] {
		switch unit := e.firstUnit(head); {
		case unit == '\n', unit == '\r':
			return true
		case unit < ' ' && unit != '\t', unit > utf8.MaxRune:
			return false
		case unit < utf8.RuneSelf:
			ascii++
		}
		units++
	}
	return len(head) == 0 && 2*ascii > units
}
