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

// Deflate is the value of the field compress with which both ends of a link agree on frames.
const Deflate = "deflate"

const (
	// MaxBatch is the largest unpacked size of a frame with several lines. DEFLATE looks back only 32 KiB, so
	// larger frames would save next to nothing.
	MaxBatch = 64 << 10
	// MinBatch is the size below which lines are not compressed: a frame has about 18 bytes of overhead.
	MinBatch = 64
	// level makes frames at most 4 % longer than flate's default of 6, in a third of the time at low entropy.
	// Package shortflate makes the same choices.
	level = 5
	// maxExpansion bounds what one byte of DEFLATE data can expand to: two bits for a match of 258 bytes.
	maxExpansion = 4 * 258
)

// FitsBatch reports whether a line may join a batch that has size bytes so far.
func FitsBatch(size, line int) bool { return size+line <= MaxBatch }

// PartOfFrame returns how many bytes of a frame count for a part of its unpacked size.
func PartOfFrame(frame, part, unpacked int) int {
	return int(int64(frame) * int64(part) / int64(unpacked))
}

// Compressor makes frames. It takes up to 1 MB, so all links should share one. The zero value is ready. It is not safe
// for concurrent use.
type Compressor struct {
	short  *shortflate.Encoder
	writer *flate.Writer // for what short refuses
	data   bytes.Buffer
	lines  []byte // of the last frame: most batches go to several peers
	frame  []byte
}

// Deflate returns the bare DEFLATE data of b. The result is valid until the next call of any method.
func (c *Compressor) Deflate(b []byte) []byte { return c.deflate(b, math.MaxInt) }

// deflate is Deflate, but may return nil if the data would exceed a limit.
func (c *Compressor) deflate(b []byte, limit int) []byte {
	c.data.Reset()
	if c.short == nil {
		c.short = new(shortflate.Encoder)
	}
	if size, ok := c.short.Plan(b); ok && size > limit {
		return nil
	} else if ok {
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

// Shorten returns a frame with whole lines, or the lines themselves if the frame would not be shorter. Several
// lines must not exceed MaxBatch. A frame is valid until the next call.
func (c *Compressor) Shorten(lines []byte) []byte {
	if len(lines) < MinBatch {
		return lines
	}
	if !bytes.Equal(lines, c.lines) {
		c.lines = append(c.lines[:0], lines...)
		c.frame = append(strconv.AppendInt(append(c.frame[:0], framePrefix...), int64(len(lines)), 10), '|')
		data := c.deflate(lines, len(lines)-len(c.frame)-len("\n"))
		if c.frame = append(appendData(c.frame, data), '\n'); data == nil {
			c.frame = c.frame[:0]
		}
	}
	if len(c.frame) == 0 || len(c.frame) >= len(lines) {
		return lines
	}
	return c.frame
}

// appendData escapes the data of a frame.
func appendData(b, data []byte) []byte {
	plainFrom := 0
	for i, c := range data {
		switch c {
		case '\n':
			b, plainFrom = append(append(b, data[plainFrom:i]...), `\n`...), i+1
		case '\\':
			b, plainFrom = append(append(b, data[plainFrom:i]...), `\\`...), i+1
		}
	}
	return append(b, data[plainFrom:]...)
}

// IsFrame reports whether a line begins as a frame does.
func IsFrame(line []byte) bool { return bytes.HasPrefix(line, []byte(framePrefix)) }

// Unpack returns the lines in a frame, each with its newline. The frame comes without its own newline, and
// lineLimit is as for NewReader. Unpack checks the declared size first, and decompresses no more than that.
func Unpack(frame []byte, lineLimit int) ([]byte, error) {
	lines, err := unpack(bytes.TrimPrefix(frame, []byte(framePrefix)), lineLimit+len("\n"))
	if err != nil {
		return nil, fmt.Errorf("invalid %s: %w", VerbDeflate, err)
	}
	return lines, nil
}

func unpack(payload []byte, limit int) ([]byte, error) {
	digits, data, found := bytes.Cut(payload, []byte("|"))
	size, err := strconv.ParseUint(string(digits[:min(len(digits), 21)]), 10, 64)
	switch {
	case !found || err != nil || digits[0] == '0':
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
	switch last := len(lines) - 1; {
	case lines[last] != '\n':
		return nil, errors.New("the last line has no newline")
	case size > MaxBatch && bytes.IndexByte(lines, '\n') < last:
		return nil, fmt.Errorf("several lines have %d bytes together; the limit is %d", size, MaxBatch)
	case IsFrame(lines) || bytes.Contains(lines, []byte("\n"+framePrefix)):
		return nil, errors.New("frames cannot be nested")
	}
	return lines, nil
}

// inflaters holds decompressors of about 40 KB, so that idle links have none.
var inflaters = sync.Pool{New: func() any { return flate.NewReader(nil) }}

// inflate fills lines from escaped data, which must unpack to exactly that size.
func inflate(lines, escaped []byte) error {
	in := &unescaper{escaped}
	reader := inflaters.Get().(io.Reader)
	defer func() {
		in.rest = nil // the pool must not keep the line in memory
		inflaters.Put(reader)
	}()
	_ = reader.(flate.Resetter).Reset(in, nil) // it never fails
	_, err := io.ReadFull(reader, lines)
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		return fmt.Errorf("the data ends before the declared %d bytes", len(lines))
	}
	if err == nil {
		_, err = io.ReadFull(reader, make([]byte, 1))
	}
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

// unescaper reads the data of a frame. It implements flate.Reader, so the decompressor does not read ahead.
type unescaper struct{ rest []byte }

func (u *unescaper) ReadByte() (byte, error) {
	if len(u.rest) == 0 {
		return 0, io.EOF
	}
	c, width := u.rest[0], 1
	if c == '\\' {
		switch width = 2; string(u.rest[:min(len(u.rest), width)]) {
		case `\n`:
			c = '\n'
		case `\\`:
		default:
			return 0, errors.New("a backslash must be followed by n or a backslash")
		}
	}
	u.rest = u.rest[width:]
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
