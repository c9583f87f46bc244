package textfile

import (
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
)

// GzipSuffix ends the name of a compressed file. Only the content decides whether a file is decompressed.
const GzipSuffix = ".gz"

// A gzip file may expand by a factor of maxExpansion, or to freeExpansion bytes if that is more. For comparison, XML
// expands by a factor of about 30, logs by up to 100, and the repetition of one line by 250 or more.
const (
	maxExpansion  = 200
	freeExpansion = 8 << 20
)

// A CompressionError says why the content of a compressed file cannot be read.
type CompressionError struct {
	Unsupported  string // the name of the format, such as xz; "" for gzip
	ExceedsLimit bool   // the data expands too much

	error
	hint string
}

func (e *CompressionError) Unwrap() error { return e.error }

// Hint tells the user what to do.
func (e *CompressionError) Hint() string { return e.hint }

// Decompress returns the content of a file, which may be compressed with gzip. Any other compression, damaged data and
// data that expands too much give a [CompressionError], either at once or while the content is read.
func Decompress(file io.Reader) (io.Reader, error) {
	compressed := &meter{source: file}
	content := bufio.NewReader(compressed)
	magic, err := content.Peek(10)
	if err != nil && err != io.EOF {
		return nil, err
	}

	isGzip := strings.HasPrefix(string(magic), "\x1f\x8b")
	if !isGzip {
		return content, checkCompression(string(magic))
	}

	expanded, err := gzip.NewReader(content)
	if err != nil {
		return nil, damagedGzip(err)
	}
	return &limitedGzip{compressed: compressed, expanded: &meter{source: expanded}}, nil
}

// checkCompression returns an error if magic, the first 10 bytes of a file, shows an unsupported compression.
func checkCompression(magic string) error {
	format := ""
	switch {
	case strings.HasPrefix(magic, "PK\x03\x04"):
		return &CompressionError{
			Unsupported: "ZIP",
			error:       errors.New("the file is a ZIP archive or a spreadsheet"),
			hint:        "unpack the archive, or save the spreadsheet as CSV",
		}
	case strings.HasPrefix(magic, "BZh") && strings.HasSuffix(magic, "1AY&SY"): // These mark the file and a block.
		format = "bzip2"
	case strings.HasPrefix(magic, "\xfd7zXZ"):
		format = "xz"
	case strings.HasPrefix(magic, "\x28\xb5\x2f\xfd"):
		format = "zstd"
	default:
		return nil
	}

	return &CompressionError{
		Unsupported: format,
		error:       fmt.Errorf("the file is compressed with %s", format),
		hint:        "decompress it first; only gzip is read directly",
	}
}

// A limitedGzip reads decompressed data until it has expanded too much.
type limitedGzip struct{ compressed, expanded *meter }

func (g *limitedGzip) Read(p []byte) (int, error) {
	if g.expanded.size > max(freeExpansion, maxExpansion*g.compressed.size) {
		return 0, &CompressionError{
			ExceedsLimit: true,
			error:        fmt.Errorf("the gzip data expands by more than the limit of %d times", maxExpansion),
			hint:         "if the file is what you expect, decompress it first",
		}
	}

	n, err := g.expanded.Read(p)
	if err != nil && err != io.EOF {
		err = damagedGzip(err)
	}
	return n, err
}

func damagedGzip(err error) error {
	return &CompressionError{
		error: fmt.Errorf("the gzip data is damaged or incomplete: %w", err),
		hint:  "download or compress the file again",
	}
}

// A meter counts the bytes that are read. It repeats an error, because a terminal reports the end of the input only
// once.
type meter struct {
	source io.Reader
	size   int64
	err    error
}

func (m *meter) Read(p []byte) (n int, err error) {
	if m.err == nil {
		n, m.err = m.source.Read(p)
		m.size += int64(n)
	}
	return n, m.err
}
