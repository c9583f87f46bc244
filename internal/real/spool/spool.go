package spool

import (
	"bytes"
	"io"
	"os"
)

// memoryLimit is how many bytes a Spool keeps in memory. Most streams are shorter, and need no file.
const memoryLimit = 1 << 20

// Spool stores what is written to it in an unnamed temporary file. If the file cannot be written, the Spool keeps the
// remaining data in memory. The zero value is an empty Spool.
type Spool struct {
	file   *os.File // nil while everything is in memory
	inFile int64    // the number of bytes in the file
	tail   []byte   // the bytes that follow those in the file
	failed bool     // writing to the file has failed, so all further bytes stay in tail
}

// Write implements io.Writer. It never fails.
func (s *Spool) Write(b []byte) (int, error) {
	if len(s.tail)+len(b) > memoryLimit && !s.failed {
		if err := s.flush(); err != nil {
			s.failed = true
		}
	}
	s.tail = append(s.tail, b...)
	return len(b), nil
}

// flush moves the tail into the file, which it creates on the first call.
func (s *Spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "gossip-"); err != nil {
			return err
		}
		if err := os.Remove(s.file.Name()); err != nil { // the open file stays usable without its name
			return err
		}
	}

	if _, err := s.file.Write(s.tail); err != nil {
		return err
	}
	s.inFile += int64(len(s.tail))
	s.tail = s.tail[:0]
	return nil
}

// ReadAt implements io.ReaderAt.
func (s *Spool) ReadAt(b []byte, offset int64) (n int, err error) {
	if offset < s.inFile {
		size := min(int64(len(b)), s.inFile-offset)
		n, err = s.file.ReadAt(b[:size], offset)
		if err != nil || n == len(b) {
			return n, err
		}
	}

	tailOffset := offset + int64(n) - s.inFile
	more, err := bytes.NewReader(s.tail).ReadAt(b[n:], tailOffset)
	return n + more, err
}

// Reader returns a new reader of all that was written so far.
func (s *Spool) Reader() *io.SectionReader {
	return io.NewSectionReader(s, 0, s.inFile+int64(len(s.tail)))
}

// Close frees the file.
func (s *Spool) Close() error {
	if s.file == nil {
		return nil
	}
	return s.file.Close()
}
