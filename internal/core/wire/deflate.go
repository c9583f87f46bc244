package wire

import (
	"bytes"
	"compress/flate"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"sync"

	"gossip/internal/core/shortflate"
)

// A frame is a line that holds other lines, compressed:
//
//	/DEFLATE:<unpacked size>|<DEFLATE data, with newlines and backslashes escaped>
//
// The escapes add 0.8 % to the data; base64 would add a third.
const framePrefix = VerbDeflate + ":"

// Deflate is the value of the JSON field "compress" by which both ends of a link agree to exchange frames.
const Deflate = "deflate"

// A batch is a sequence of lines that are compressed together into one frame.
const (
	// MaxBatch is the largest unpacked size of a frame with several lines. DEFLATE looks back only 32 KiB, so
	// larger frames would save next to nothing.
	MaxBatch = 64 << 10

	// MinBatch is the size below which lines are not compressed: a frame has about 18 bytes of overhead.
	MinBatch = 64

	// level is the compression level. Compared with flate's default of 6, frames are at most 4 % longer, and take a
	// third of the time if the lines have low entropy. Package shortflate makes the same choices as this level.
	level = 5

	// maxExpansion is the most bytes that one byte of DEFLATE data can unpack to. A match of 258 bytes takes at least
	// two bits, so one byte holds at most four such matches.
	maxExpansion = 4 * 258
)

// FitsBatch reports whether a line of lineSize bytes may join a batch that has batchSize bytes so far.
func FitsBatch(batchSize, lineSize int) bool { return batchSize+lineSize <= MaxBatch }

// PartOfFrame returns the share of a frame's bytes that is attributed to some of its lines. frameSize is the size of
// the frame, unpackedSize the size of all its lines, and partSize the size of the lines in question.
func PartOfFrame(frameSize, partSize, unpackedSize int) int {
	return int(int64(frameSize) * int64(partSize) / int64(unpackedSize))
}

// Compressor makes frames. A Compressor takes up to 1 MB of memory, so all links should share one. The zero value is
// ready to use. It is not safe for concurrent use.
//
// Large batches are compressed by compress/flate, so their sizes can change with the version of Go.
type Compressor struct {
	short  *shortflate.Encoder // compresses short inputs
	writer *flate.Writer       // compresses the inputs that shortflate refuses
	data   bytes.Buffer        // the memory for the result of deflate

	// Most batches go to several peers, so Shorten remembers its last input and the frame for it.
	lines []byte
	frame []byte // empty if deflate found that the frame would be too long
}

// Deflate compresses b, and returns the DEFLATE data without a frame or escapes. The result is valid until the next
// call of any method.
func (c *Compressor) Deflate(b []byte) []byte { return c.deflate(b, math.MaxInt) }

// deflate is like Deflate, but may return nil if the data would exceed limit bytes.
func (c *Compressor) deflate(b []byte, limit int) []byte {
	c.data.Reset()
	if c.short == nil {
		c.short = new(shortflate.Encoder)
	}

	if size, ok := c.short.Plan(b); ok {
		if size > limit {
			return nil
		}
		c.data.Grow(size)
		return c.short.Append(c.data.AvailableBuffer())
	}

	if c.writer == nil {
		c.writer, _ = flate.NewWriter(&c.data, level) // the level is valid
	} else {
		c.writer.Reset(&c.data)
	}
	_, _ = c.writer.Write(b) // a bytes.Buffer does not fail
	_ = c.writer.Close()
	return c.data.Bytes()
}

// Shorten compresses complete lines into a frame. It returns the lines themselves if the frame would not be shorter.
// If there are several lines, they must not exceed MaxBatch together. The frame is valid until the next call.
func (c *Compressor) Shorten(lines []byte) []byte {
	if len(lines) < MinBatch {
		return lines
	}

	if !bytes.Equal(lines, c.lines) {
		c.lines = append(c.lines[:0], lines...)
		c.frame = c.makeFrame(c.frame, lines)
	}
	if len(c.frame) == 0 || len(c.frame) >= len(lines) {
		return lines
	}
	return c.frame
}

// makeFrame returns the frame for lines, in the memory of buffer. It may return an empty slice if the frame would be
// longer than the lines.
func (c *Compressor) makeFrame(buffer, lines []byte) []byte {
	b := append(buffer[:0], framePrefix...)
	b = strconv.AppendInt(b, int64(len(lines)), 10)
	b = append(b, '|')

	roomForData := len(lines) - len(b) - len("\n")
	data := c.deflate(lines, roomForData)
	if data == nil {
		return b[:0]
	}
	b = appendData(b, data)
	return append(b, '\n')
}

// appendData appends the data of a frame, with newlines and backslashes escaped.
func appendData(b, data []byte) []byte {
	plainFrom := 0
	for i, c := range data {
		switch c {
		case '\n':
			b = append(b, data[plainFrom:i]...)
			b = append(b, `\n`...)
			plainFrom = i + 1
		case '\\':
			b = append(b, data[plainFrom:i]...)
			b = append(b, `\\`...)
			plainFrom = i + 1
		}
	}
	return append(b, data[plainFrom:]...)
}

// IsFrame reports whether a line begins with the prefix of a frame.
func IsFrame(line []byte) bool { return bytes.HasPrefix(line, []byte(framePrefix)) }

// Unpack returns the lines in a frame, each with its newline. The caller passes the frame without its own newline.
// lineLimit is the maximum length of a line without its newline, and also limits all lines together. Unpack checks the
// size that the frame declares first, and decompresses no more than that size.
func Unpack(frame []byte, lineLimit int) ([]byte, error) {
	lines, err := unpack(bytes.TrimPrefix(frame, []byte(framePrefix)), lineLimit+len("\n"))
	if err != nil {
		return nil, fmt.Errorf("invalid %s: %w", VerbDeflate, err)
	}
	return lines, nil
}

// unpack decompresses <unpacked size>|<data>. limit is the largest unpacked size that it accepts.
func unpack(payload []byte, limit int) ([]byte, error) {
	digits, data, found := bytes.Cut(payload, []byte("|"))

	// Cut off an overlong number, so that little is copied into the string. The 21 digits that remain are too many for
	// a uint64, so the number is still refused.
	const maxDigits = 21
	digits = digits[:min(len(digits), maxDigits)]
	size, err := strconv.ParseUint(string(digits), 10, 64)

	switch {
	case !found || err != nil || digits[0] == '0': // the size must be positive, and have no leading zero
		return nil, fmt.Errorf("expected <unpacked size>|<data>, not %s", excerpt(payload))
	case size > uint64(limit):
		return nil, fmt.Errorf("the unpacked size of %d bytes exceeds the limit of %d", size, limit)
	case size > uint64(len(data))*maxExpansion:
		return nil, fmt.Errorf("%d bytes of data cannot unpack to %d", len(data), size)
	}

	lines := make([]byte, size)
	if err := inflate(lines, data); err != nil {
		return nil, err
	}

	last := len(lines) - 1
	switch {
	case lines[last] != '\n':
		return nil, errors.New("the last line has no newline")
	case size > MaxBatch && bytes.IndexByte(lines, '\n') < last: // only a single line may exceed MaxBatch
		return nil, fmt.Errorf("several lines have %d bytes together; the limit is %d", size, MaxBatch)
	case IsFrame(lines) || bytes.Contains(lines, []byte("\n"+framePrefix)):
		return nil, errors.New("frames cannot be nested")
	}
	return lines, nil
}

// inflaters pools the decompressors, which take about 40 KB each, so that an idle link holds none.
var inflaters = sync.Pool{New: func() any { return flate.NewReader(nil) }}

// inflate unpacks the escaped data of a frame into lines. The data must unpack to exactly len(lines) bytes.
func inflate(lines, escaped []byte) error {
	in := &unescaper{escaped}
	reader := inflaters.Get().(io.Reader)
	defer func() {
		in.rest = nil // the pool must not keep the line in memory
		inflaters.Put(reader)
	}()
	_ = reader.(flate.Resetter).Reset(in, nil) // it never fails

	_, err := io.ReadFull(reader, lines)
	switch {
	case err == io.EOF || err == io.ErrUnexpectedEOF:
		return fmt.Errorf("the data ends before the declared %d bytes", len(lines))
	case err != nil:
		return fmt.Errorf("the data is damaged: %w", err)
	}

	// The data must end here, so reading one more byte must return io.EOF.
	_, err = io.ReadFull(reader, make([]byte, 1))
	switch {
	case err == nil:
		return fmt.Errorf("the data unpacks to more than the declared %d bytes", len(lines))
	case err != io.EOF:
		return fmt.Errorf("the data is damaged: %w", err)
	case len(in.rest) > 0:
		return errors.New("bytes follow the end of the data")
	}
	return nil
}

// unescaper reads the data of a frame and undoes its escapes. It implements flate.Reader, so that the decompressor
// does not read ahead.
type unescaper struct{ rest []byte }

func (u *unescaper) ReadByte() (byte, error) {
	if len(u.rest) == 0 {
		return 0, io.EOF
	}

	c := u.rest[0]
	if c != '\\' {
		u.rest = u.rest[1:]
		return c, nil
	}

	const escapeLen = 2
	switch string(u.rest[:min(len(u.rest), escapeLen)]) {
	case `\n`:
		c = '\n'
	case `\\`:
		c = '\\'
	default:
		return 0, errors.New("a backslash must be followed by n or a backslash")
	}
	u.rest = u.rest[escapeLen:]
	return c, nil
}

func (u *unescaper) Read(b []byte) (n int, err error) {
	for ; n < len(b); n++ {
		if b[n], err = u.ReadByte(); err != nil {
			break
		}
	}
	return n, err
}
