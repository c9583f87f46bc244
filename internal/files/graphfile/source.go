package graphfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/transform"

	"gossip/internal/files/textfile"
)

const (
	// maxIdleBytes is how much text may pass without a node or an edge. It ends endless comments and blank
	// lines, and bounds the tokens of encoding/xml.
	maxIdleBytes = 2 * maxLine

	// A gzip file may expand by maxExpansion, or to freeExpansion bytes. XML expands by about 30.
	maxExpansion  = 200
	freeExpansion = 8 << 20

	beginningSize = 64 << 10 // bytes from which the format is detected
)

// A source is the text of a file, as UTF-8 with LF line ends.
type source struct {
	*bufio.Reader
	beginning string // of the text; it is still to be read
	latin1    latin1Fallback
	idleBytes int   // read since the builder last got a node or an edge
	failure   error // why the text ended early
}

func openSource(r io.Reader) (*source, error) {
	s := new(source)
	text, err := decode(r, &s.latin1)
	if err != nil {
		return nil, err
	}
	s.Reader = bufio.NewReaderSize(readerFunc(func(p []byte) (int, error) { return s.watch(text, p) }),
		beginningSize)
	beginning, _ := s.Peek(beginningSize)
	s.beginning = string(beginning)
	switch {
	case s.failure != nil:
		return nil, s.failure
	case s.beginning == "":
		return nil, errors.New("the file is empty")
	case strings.Contains(s.beginning[:min(len(s.beginning), 1024)], "\x00"):
		return nil, hinted("unpack an archive, and save a spreadsheet as CSV", "the file is not text")
	}
	return s, nil
}

// Decode returns the content of a data file as UTF-8 with LF line ends. It undoes gzip, and converts the
// encodings that a graph file may have.
func Decode(r io.Reader) (io.Reader, error) { return decode(r, new(latin1Fallback)) }

func decode(r io.Reader, latin1 *latin1Fallback) (io.Reader, error) {
	raw, err := decompress(r)
	if err != nil {
		return nil, err
	}
	return transform.NewReader(textfile.NewReader(raw), latin1), nil
}

type readerFunc func(p []byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// watch reads from the text, applies maxIdleBytes, and records a failure.
func (s *source) watch(text io.Reader, p []byte) (int, error) {
	if s.failure == nil && s.idleBytes > maxIdleBytes {
		s.failure = fmt.Errorf("the file has more than %d MiB of text without a new node or edge",
			maxIdleBytes>>20)
	}
	if s.failure != nil {
		return 0, s.failure
	}
	n, err := text.Read(p)
	s.idleBytes += n
	if err != nil && !errors.Is(err, io.EOF) {
		s.failure = err
	}
	return n, err
}

// decompress undoes gzip, and refuses other kinds of compression.
func decompress(r io.Reader) (*bufio.Reader, error) {
	var compressed, expanded int64
	raw := bufio.NewReader(readerFunc(func(p []byte) (int, error) {
		n, err := r.Read(p)
		compressed += int64(n)
		return n, err
	}))
	magic, err := raw.Peek(10)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if !bytes.HasPrefix(magic, []byte("\x1f\x8b")) {
		return raw, checkCompression(string(magic))
	}
	unzipped, err := gzip.NewReader(raw)
	if err != nil {
		return nil, damagedGzip(err)
	}
	return bufio.NewReader(readerFunc(func(p []byte) (int, error) {
		if expanded > max(freeExpansion, maxExpansion*compressed) {
			return 0, hinted("if the file is what you expect, decompress it first",
				"the gzip data expands by more than the limit of %d times", maxExpansion)
		}
		n, err := unzipped.Read(p)
		if expanded += int64(n); err != nil && !errors.Is(err, io.EOF) {
			err = damagedGzip(err)
		}
		return n, err
	})), nil
}

func damagedGzip(err error) error {
	return hinted("download or compress the file again", "the gzip data is damaged or incomplete: %v", err)
}

func checkCompression(magic string) error {
	kind := ""
	switch {
	case strings.HasPrefix(magic, "PK\x03\x04"):
		return hinted("unpack the archive, or save the spreadsheet as CSV",
			"the file is a ZIP archive or a spreadsheet")
	case strings.HasPrefix(magic, "BZh") && strings.HasSuffix(magic, "1AY&SY"):
		kind = "bzip2"
	case strings.HasPrefix(magic, "\xfd7zXZ"):
		kind = "xz"
	case strings.HasPrefix(magic, "\x28\xb5\x2f\xfd"):
		kind = "zstd"
	default:
		return nil
	}
	return hinted("decompress it first; only gzip is read directly", "the file is compressed with %s", kind)
}

// latin1Fallback converts the bytes that are not UTF-8 from Windows-1252, a superset of printable Latin-1.
type latin1Fallback struct {
	transform.NopResetter
	used bool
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
		if r == utf8.RuneError && size == 1 {
			r, l.used = charmap.Windows1252.DecodeByte(src[read]), true
		}
		if written+utf8.RuneLen(r) > len(dst) {
			return written, read, transform.ErrShortDst
		}
		written += utf8.EncodeRune(dst[written:], r)
		read += size
	}
	return written, read, nil
}

// A lineReader returns the lines of a source, and counts them.
type lineReader struct {
	src    *source
	block  string   // complete lines that follow. Their fields share it, which saves an allocation per line.
	unread []string // lines that were put back
	number int      // of the last line
}

// next returns the next line without its end, or io.EOF.
func (l *lineReader) next() (line string, err error) {
	if len(l.unread) > 0 {
		line, l.unread = l.unread[0], l.unread[1:]
	} else {
		if l.block == "" {
			if err := l.fill(); err != nil {
				return "", err
			}
		}
		line, l.block, _ = strings.Cut(l.block, "\n")
	}
	l.number++
	return line, nil
}

// putBack makes next return the lines that it returned last again.
func (l *lineReader) putBack(lines []string) {
	l.unread, l.number = append(lines, l.unread...), l.number-len(lines)
}

// fill reads at least one line.
func (l *lineReader) fill() error {
	var block strings.Builder
	for block.Len() <= maxLine {
		chunk, err := l.src.Peek(l.src.Size())
		end := bytes.LastIndexByte(chunk, '\n') + 1
		if end == 0 || err != nil {
			end = len(chunk)
		}
		block.Write(chunk[:end])
		_, _ = l.src.Discard(end) // the bytes are buffered
		if err != nil && (block.Len() == 0 || !errors.Is(err, io.EOF)) {
			return err
		}
		if l.block = block.String(); err != nil {
			l.block = strings.TrimRight(l.block, "\x1a") // DOS marks the end of a file
			return nil
		}
		if strings.HasSuffix(l.block, "\n") {
			return nil
		}
	}
	return fmt.Errorf("line %d is longer than the limit of %d MiB", l.number+1, maxLine>>20)
}

// each calls add for the remaining lines, and adds the line number to its error.
func (l *lineReader) each(add func(line string) error) error {
	for {
		line, err := l.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := add(line); err != nil {
			return atLine(l.number, err)
		}
	}
}
