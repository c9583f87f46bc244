package wire

import (
	"bytes"
	"errors"
	"io"
	"sync/atomic"
)

// Errors of Reader.Line.
var (
	ErrTooLong      = errors.New("line too long")
	ErrBusy         = errors.New("the node's input buffers are full; try again later")
	ErrUnterminated = errors.New("the stream ended in the middle of a line")
)

// Sizes of a Reader's buffer, in bytes.
const (
	// minBuffer is the initial size. The buffer of a connection that sends nothing keeps this size.
	minBuffer = 512

	// maxIdleBuffer is the largest empty buffer that the Reader of a client keeps while no input waits. A node
	// acknowledges the messages of one read together. So this size lets one read take all the requests that a client
	// usually sends before it waits for replies.
	maxIdleBuffer = 16 << 10

	// maxKeptBuffer is the largest empty buffer that any Reader keeps.
	maxKeptBuffer = 64 << 10

	// unbudgetedSize is the part of each buffer that does not count against the Budget.
	unbudgetedSize = minBuffer
)

// Budget limits the total memory that the Readers of a node use for incomplete lines. It is safe for concurrent use.
type Budget struct {
	left atomic.Int64 // in bytes
}

// NewBudget returns a budget of the given size in bytes.
func NewBudget(bytes int64) *Budget {
	b := new(Budget)
	b.left.Store(bytes)
	return b
}

// reserve takes n bytes from the budget, and reports whether it had that many.
func (b *Budget) reserve(n int) bool {
	if b.left.Add(-int64(n)) >= 0 {
		return true
	}
	b.left.Add(int64(n))
	return false
}

func (b *Budget) release(n int) { b.left.Add(int64(n)) }

// Reader splits a stream into lines of limited length.
type Reader struct {
	stream io.Reader

	buf        []byte
	start, end int // the unread bytes are buf[start:end]
	searched   int // buf[start:searched] has no newline

	limit    int     // the maximum length of a line, without its newline
	budget   *Budget // nil if the memory is unlimited
	reserved int     // the bytes that buf has taken from the budget

	filledBuffer bool  // the last read filled buf, so there is probably more input
	err          error // the error that all further calls of Line return
}

// NewReader returns a Reader for lines of at most limit bytes without the newline. A nil budget is
// unlimited. The caller must call Release when it is done with the Reader.
func NewReader(stream io.Reader, limit int, budget *Budget) *Reader {
	return &Reader{stream: stream, limit: limit, budget: budget}
}

// Line returns the next line without its newline. The line is valid until the next call. At the end of the stream,
// Line returns io.EOF. If the last line has no newline, Line returns that line together with ErrUnterminated instead.
// After an error there are no more lines.
func (r *Reader) Line() ([]byte, error) {
	if r.err != nil {
		return nil, r.err
	}

	for {
		if i := bytes.IndexByte(r.buf[r.searched:r.end], '\n'); i >= 0 {
			line := r.buf[r.start : r.searched+i]
			r.start = r.searched + i + 1
			r.searched = r.start
			if len(line) > r.limit {
				r.err = ErrTooLong
				return nil, r.err
			}
			return line, nil
		}

		r.searched = r.end
		if r.end-r.start > r.limit {
			r.err = ErrTooLong
			return nil, r.err
		}

		if err := r.fill(); err != nil {
			r.err = err
			if err == io.EOF && r.end > r.start {
				r.err = ErrUnterminated
				return r.buf[r.start:r.end], r.err
			}
			return nil, err
		}
	}
}

// Ready reports whether Line can return without blocking.
func (r *Reader) Ready() bool {
	if i := bytes.IndexByte(r.buf[r.searched:r.end], '\n'); i >= 0 {
		r.searched += i // so that Line does not search again
		return true
	}
	r.searched = r.end
	return r.err != nil
}

// Wait blocks until there is unread input. It returns an error if no more input can come.
func (r *Reader) Wait() error {
	if r.start < r.end {
		return nil
	}
	return r.fill()
}

// Buffered returns the input that was read after the last line, or nothing after an error. The result is valid until
// the next call of another method.
func (r *Reader) Buffered() []byte {
	if r.err != nil {
		return nil
	}
	return r.buf[r.start:r.end]
}

// Exempt removes the Reader from its budget, so that a link to a peer still works when clients have used up the budget.
func (r *Reader) Exempt() {
	r.releaseBudget()
	r.budget = nil
}

func (r *Reader) releaseBudget() {
	if r.budget != nil {
		r.budget.release(r.reserved)
	}
	r.reserved = 0
}

// Release frees the buffer. The Reader must not be used afterwards.
func (r *Reader) Release() {
	r.freeBuffer()
	r.err = io.EOF
}

func (r *Reader) freeBuffer() {
	r.releaseBudget()
	r.buf = nil
	r.start, r.end, r.searched = 0, 0, 0
}

// fill makes room in the buffer and reads more bytes.
func (r *Reader) fill() error {
	if err := r.makeRoom(); err != nil {
		return err
	}

	const maxEmptyReads = 100
	for range maxEmptyReads {
		n, err := r.stream.Read(r.buf[r.end:])
		r.end += n
		r.filledBuffer = r.end == len(r.buf)
		if n > 0 {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return io.ErrNoProgress
}

// makeRoom adapts the size of the buffer to the input, and moves the unread bytes to its beginning.
func (r *Reader) makeRoom() error {
	isIdleClient := r.budget != nil && !r.filledBuffer // a link has no budget; see Exempt
	isTooLarge := len(r.buf) > maxKeptBuffer || (isIdleClient && len(r.buf) > maxIdleBuffer)
	if r.start == r.end && isTooLarge {
		r.freeBuffer()
	}

	if r.start > 0 {
		copy(r.buf, r.buf[r.start:r.end])
		r.end -= r.start
		r.searched -= r.start
		r.start = 0
	}

	// A buffer that is full of one incomplete line must grow. A buffer that the last read has filled should grow, so
	// that reads get larger, but it still works if the budget forbids that.
	mustGrow := r.end == len(r.buf)
	shouldGrow := r.filledBuffer && len(r.buf) < maxKeptBuffer
	if mustGrow || shouldGrow {
		if err := r.grow(); err != nil && mustGrow {
			return err
		}
	}
	return nil
}

// grow doubles the buffer, up to the size of the longest line. It returns ErrBusy if the budget does not allow that.
func (r *Reader) grow() error {
	largestUseful := max(r.limit+len("\n"), minBuffer)
	size := min(max(2*len(r.buf), minBuffer), largestUseful)

	need := size - unbudgetedSize
	if more := need - r.reserved; more > 0 && r.budget != nil {
		if !r.budget.reserve(more) {
			return ErrBusy
		}
		r.reserved = need
	}

	buf := make([]byte, size)
	copy(buf, r.buf[:r.end])
	r.buf = buf
	return nil
}
