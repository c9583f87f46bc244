package table

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"unicode/utf8"

	"golang.org/x/text/transform"

	"gossip/internal/files/textfile"
)

// Text is the content of a file as UTF-8 with LF line ends.
type Text struct {
	io.Reader
	latin1 latin1Fallback
}

// Decode decompresses gzip, and converts UTF-16, UTF-32 and Windows-1252. It refuses a file that is not text.
func Decode(r io.Reader) (*Text, error) {
	raw, err := textfile.Decompress(r)
	if err != nil {
		return nil, err
	}

	t := new(Text)
	text := transform.NewReader(textfile.NewReader(raw), &t.latin1)
	decoded := bufio.NewReader(text)

	// Text has no NUL characters, so a NUL near the start shows a binary file.
	head, err := decoded.Peek(1024)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if bytes.IndexByte(head, 0) >= 0 {
		return nil, errNotText()
	}

	t.Reader = decoded
	return t, nil
}

func errNotText() error {
	return Hinted("unpack an archive, and save a spreadsheet as CSV", "the file is not text")
}

// HasLatin1 reports whether some of the bytes read so far were not UTF-8.
func (t *Text) HasLatin1() bool { return t.latin1.used }

// latin1Fallback converts the bytes that are not UTF-8 from Windows-1252, a superset of printable Latin-1.
type latin1Fallback struct {
	transform.NopResetter
	used bool // some byte was not UTF-8
}

// Transform implements transform.Transformer.
func (l *latin1Fallback) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if len(src) <= len(dst) && utf8.Valid(src) {
		return copy(dst, src), len(src), nil
	}

	for read < len(src) {
		if !atEOF && !utf8.FullRune(src[read:]) {
			return written, read, transform.ErrShortSrc
		}
		r, size := utf8.DecodeRune(src[read:])
		if r == utf8.RuneError && size == 1 { // the byte is not UTF-8
			r = fromWindows1252(src[read])
			l.used = true
		}

		if written+utf8.RuneLen(r) > len(dst) {
			return written, read, transform.ErrShortDst
		}
		written += utf8.EncodeRune(dst[written:], r)
		read += size
	}
	return written, read, nil
}

// fromWindows1252 decodes a byte. It avoids package charmap, which would add the tables of all its encodings to
// each node process.
func fromWindows1252(b byte) rune {
	// These are the characters of the bytes 0x80 to 0x9f. Every other byte equals its Unicode code point.
	const from0x80 = "€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ"
	if b >= 0x80 && b < 0xa0 {
		return []rune(from0x80)[b-0x80]
	}
	return rune(b)
}
