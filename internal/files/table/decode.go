package table

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/transform"

	"gossip/internal/files/textfile"
)

// A gzip file may expand by a factor of maxExpansion, or to freeExpansion bytes if that is more. For comparison,
// XML expands by a factor of about 30.
const (
	maxExpansion  = 200
	freeExpansion = 8 << 20
)

// Text is the content of a file as UTF-8 with LF line ends.
type Text struct {
	io.Reader
	latin1 latin1Fallback
}

// Decode decompresses gzip, and converts UTF-16, UTF-32 and Windows-1252. It refuses a file that is not text.
func Decode(r io.Reader) (*Text, error) {
	raw, err := decompress(r)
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

type readerFunc func(p []byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// decompress decompresses gzip, passes uncompressed input through, and refuses other kinds of compression.
func decompress(r io.Reader) (*bufio.Reader, error) {
	var compressed, expanded int64 // the bytes read so far, before and after decompression
	raw := bufio.NewReader(readerFunc(func(p []byte) (int, error) {
		n, err := r.Read(p)
		compressed += int64(n)
		return n, err
	}))

	magic, err := raw.Peek(10)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	isGzip := bytes.HasPrefix(magic, []byte("\x1f\x8b"))
	if !isGzip {
		return raw, checkCompression(string(magic))
	}

	unzipped, err := gzip.NewReader(raw)
	if err != nil {
		return nil, damagedGzip(err)
	}
	return bufio.NewReader(readerFunc(func(p []byte) (int, error) {
		if expanded > max(freeExpansion, maxExpansion*compressed) {
			return 0, Hinted("if the file is what you expect, decompress it first",
				"the gzip data expands by more than the limit of %d times", maxExpansion)
		}

		n, err := unzipped.Read(p)
		expanded += int64(n)
		if err != nil && !errors.Is(err, io.EOF) {
			err = damagedGzip(err)
		}
		return n, err
	})), nil
}

func damagedGzip(err error) error {
	return Hinted("download or compress the file again", "the gzip data is damaged or incomplete: %v", err)
}

// checkCompression returns an error if magic, the first 10 bytes of a file, shows an unsupported compression.
func checkCompression(magic string) error {
	kind := ""
	switch {
	case strings.HasPrefix(magic, "PK\x03\x04"):
		return Hinted("unpack the archive, or save the spreadsheet as CSV",
			"the file is a ZIP archive or a spreadsheet")
	case strings.HasPrefix(magic, "BZh") && strings.HasSuffix(magic, "1AY&SY"): // the marks of the file and of a block
		kind = "bzip2"
	case strings.HasPrefix(magic, "\xfd7zXZ"):
		kind = "xz"
	case strings.HasPrefix(magic, "\x28\xb5\x2f\xfd"):
		kind = "zstd"
	default:
		return nil
	}
	return Hinted("decompress it first; only gzip is read directly", "the file is compressed with %s", kind)
}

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
