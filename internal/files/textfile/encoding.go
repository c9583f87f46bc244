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

// byteOrderMark is the byte order mark, encoded as UTF-8.
const byteOrderMark = "\ufeff"

// headSize is the maximum number of bytes that are examined to detect the encoding.
const headSize = 1024

// A wideEncoding has code units of several bytes.
type wideEncoding struct {
	encoding.Encoding
	unitSize int // the size of a code unit, in bytes
	order    binary.ByteOrder
}

// wideEncodings lists UTF-32 first, because its little-endian byte order mark begins with the mark of UTF-16.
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
		if err != nil {
			// Save the error, so that the caller gets it after the bytes of head. The source may not repeat the error:
			// a terminal reports the end of the input only once.
			d.source = failedReader{err}
		}
		d.decoded = decode(head, d.source)
	}
	return d.decoded.Read(p)
}

// A failedReader returns err from every read.
type failedReader struct{ err error }

func (f failedReader) Read([]byte) (int, error) { return 0, f.err }

// readHead reads the first line and any input that arrives together with that line, up to headSize bytes.
func readHead(r io.Reader) ([]byte, error) {
	head := make([]byte, 0, headSize)
	for len(head) < headSize && !hasWholeLine(head) {
		n, err := io.ReadAtLeast(r, head[len(head):headSize], 1)
		head = head[:len(head)+n]
		if err != nil {
			return head, err
		}
	}
	return head, nil
}

// hasWholeLine reports whether head contains a line end, and ends with a whole code unit.
func hasWholeLine(head []byte) bool {
	// The encoding is not known yet, so guess the unit size from the zero bytes. An ASCII character has three of them
	// in UTF-32, one in UTF-16, and none in UTF-8.
	unitSize := 1
	switch {
	case bytes.Contains(head, []byte{0, 0}):
		unitSize = 4
	case bytes.IndexByte(head, 0) >= 0:
		unitSize = 2
	}
	return len(head)%unitSize == 0 && bytes.ContainsAny(head, "\r\n")
}

// decode detects the encoding from head, and returns head followed by rest as UTF-8 without a byte order mark.
func decode(head []byte, rest io.Reader) io.Reader {
	inputFrom := func(start int) io.Reader { return io.MultiReader(bytes.NewReader(head[start:]), rest) }

	if bytes.HasPrefix(head, []byte(byteOrderMark)) {
		return inputFrom(len(byteOrderMark))
	}
	for _, e := range wideEncodings() {
		hasMark := len(head) >= e.unitSize && e.firstUnit(head) == '\ufeff'
		if hasMark {
			return transform.NewReader(inputFrom(e.unitSize), e.NewDecoder())
		}
	}

	for _, e := range wideEncodings() {
		if e.fits(head) {
			return transform.NewReader(inputFrom(0), e.NewDecoder())
		}
	}
	return inputFrom(0)
}

func (e wideEncoding) firstUnit(text []byte) uint32 {
	if e.unitSize == 2 {
		return uint32(e.order.Uint16(text))
	}
	return e.order.Uint32(text)
}

// fits reports whether head, which has no byte order mark, is in this encoding. Its first line must have no
// control characters, and must either have a line end or be mostly ASCII. In a wide encoding, both line ends and
// ASCII characters contain zero bytes, so UTF-8 without NUL characters never fits.
func (e wideEncoding) fits(head []byte) bool {
	units, ascii := 0, 0
	for ; len(head) >= e.unitSize; head = head[e.unitSize:] {
		unit := e.firstUnit(head)
		switch {
		case unit == '\n', unit == '\r':
			return true
		case unit < ' ' && unit != '\t': // a control character
			return false
		case unit > utf8.MaxRune:
			return false
		case unit < utf8.RuneSelf:
			ascii++
		}
		units++
	}

	endsWithWholeUnit := len(head) == 0
	isMostlyASCII := 2*ascii > units
	return endsWithWholeUnit && isMostlyASCII
}
