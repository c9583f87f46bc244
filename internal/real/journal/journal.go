package journal

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
)

// Journal is an open journal. It is safe for concurrent use.
type Journal struct {
	path   string
	format int // the format that the file had at Open; 0 if the header was broken

	syncing sync.Mutex // guards synced, and is held during an fsync; lock it before mu
	synced  int64      // the size of the file at the last fsync

	mu      sync.Mutex
	file    *os.File // replaced only while both locks are held
	size    int64    // the size of the file, up to the end of the last line
	pending []byte   // the lines that are not written yet
	broken  error    // the error that caused records to be lost; only Rewrite clears it

	// extendedTo is the highest format that the file had at Open or that Extend has requested. The header gets this
	// format or the constant Format, whichever is higher.
	extendedTo int
}

const (
	maxBuffered = 1 << 20  // the number of pending bytes at which Append tries to write them
	maxPending  = 64 << 20 // the number of bytes that may wait for room on the disk before they are dropped
)

// Open opens or creates a journal, and calls read for each intact record. damage describes what was wrong with the
// other records or with the file, and is "" if nothing was. The damage stays in the file until Rewrite.
func Open(path string, read func(record []byte) error) (j *Journal, damage string, err error) {
	j = &Journal{path: path, format: Format}
	j.file, err = openLocked(path, 0)
	if errors.Is(err, fs.ErrNotExist) {
		noRecords := slices.Values([][]byte{})
		return j, "", j.Rewrite(noRecords) // creates the file
	}
	if err != nil {
		return j, "", err
	}

	if damage, err = j.load(read); err != nil {
		_ = j.file.Close()
		return j, damage, err
	}
	return j, damage, nil
}

// openLocked opens a file and locks it. It fails if another process holds the lock. If flock fails for any other
// reason, openLocked returns the file without a lock.
func openLocked(path string, flags int) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|flags, 0o600)
	if err != nil {
		return nil, err
	}

	lockErr := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if lockErr == syscall.EWOULDBLOCK {
		return nil, errors.Join(fmt.Errorf("%s is in use by another process", path), file.Close())
	}
	return file, nil
}

// Append adds a record, which must be one line with its newline. The record can stay in memory until Flush.
func (j *Journal) Append(record []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.broken != nil {
		return
	}

	j.addPending(record)
	if len(j.pending) >= maxBuffered {
		_ = j.flush() // the next Flush reports the error
	}
}

// addPending adds the line for a record to the pending lines.
func (j *Journal) addPending(record []byte) {
	j.pending = appendSum(j.pending, record)
	j.pending = append(j.pending, record...)
}

// Extend raises the format in the file's header to at least the given one, before the next record is written. Call it
// before appending a record that older readers would mistake for damage. They then refuse the whole file instead.
func (j *Journal) Extend(format int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if format > j.extendedTo {
		j.extendedTo = format
		_ = j.writeHeader() // the next write retries, and reports the error
	}
}

func (j *Journal) writeHeader() error {
	format := max(Format, j.extendedTo)
	_, err := j.file.WriteAt(header(format, j.size), 0)
	return err
}

// Flush writes the appended records, but does not wait for the disk. If that fails, the next call tries
// again.
func (j *Journal) Flush() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.flush()
}

// flush implements Flush; j.mu must be held. If a failed write leaves more than maxPending bytes, flush drops them, and
// the journal is broken.
func (j *Journal) flush() error {
	if j.broken != nil {
		return j.broken
	}
	if len(j.pending) == 0 {
		return nil
	}

	err := j.write()
	if len(j.pending) > maxPending {
		j.pending = nil
		j.broken = err
	}
	return err
}

// write appends the pending lines to the file, and then updates the header. Bytes that it cannot write stay pending.
func (j *Journal) write() error {
	// This uses Seek and Write because, unlike WriteAt, Write reports how much it wrote before an error.
	if _, err := j.file.Seek(j.size, io.SeekStart); err != nil {
		return err
	}

	n, err := j.file.Write(j.pending)
	j.size += int64(n)
	j.pending = j.pending[n:]
	if err == nil {
		err = j.writeHeader()
	}

	// Strip the file name from the error. After a Rewrite, j.file still reports its temporary name.
	return cmp.Or(errors.Unwrap(err), err)
}

// Sync returns when all appended records are on the disk. Calls that overlap share an fsync.
func (j *Journal) Sync() error {
	j.syncing.Lock()
	defer j.syncing.Unlock()

	if err := j.Flush(); err != nil {
		return err
	}
	size := j.Size()
	if size == j.synced {
		return nil
	}

	// A failed fsync breaks the journal: the kernel drops the data that it could not write, so a retry would succeed
	// without saving that data.
	err := j.file.Sync()
	if err != nil {
		j.mu.Lock()
		j.broken = err
		j.mu.Unlock()
	}
	j.synced = size
	return err
}

// IsOutdated reports whether the file had an earlier format when it was opened.
func (j *Journal) IsOutdated() bool { return j.format < Format }

// Size returns the size of the file in bytes.
func (j *Journal) Size() int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.size
}

// Rewrite replaces all records, including those not yet flushed. A crash leaves either the old file or the new one.
func (j *Journal) Rewrite(records iter.Seq[[]byte]) error {
	j.syncing.Lock()
	defer j.syncing.Unlock()
	j.mu.Lock()
	defer j.mu.Unlock()

	tempPath := j.path + ".new"
	file, err := openLocked(tempPath, os.O_CREATE|os.O_TRUNC)
	if err != nil {
		return err
	}

	next := &Journal{file: file, size: headerSize, extendedTo: j.extendedTo}
	err = next.fill(records)
	if err == nil {
		err = os.Rename(tempPath, j.path)
	}
	if err != nil {
		return errors.Join(err, file.Close(), os.Remove(tempPath))
	}

	_ = j.file.Close()
	j.file = file
	j.size = next.size
	j.synced = next.size
	j.pending = nil
	j.broken = SyncPath(filepath.Dir(j.path)) // makes the rename durable; success clears an earlier error
	return j.broken
}

// fill writes the records to the new file of a Rewrite, and syncs the file.
func (j *Journal) fill(records iter.Seq[[]byte]) error {
	for record := range records {
		j.addPending(record)
		if len(j.pending) < maxBuffered {
			continue
		}
		buffer := j.pending // write advances j.pending past the start of the buffer
		if err := j.write(); err != nil {
			return err
		}
		j.pending = buffer[:0] // reuse the buffer
	}
	return cmp.Or(j.write(), j.file.Sync())
}

// Close syncs and closes the journal.
func (j *Journal) Close() error { return cmp.Or(j.Sync(), j.file.Close()) }

// Path returns the path of a node's journal in a directory.
func Path(dir string, node int) string {
	return filepath.Join(dir, fmt.Sprintf("node-%d.journal", node))
}

// SyncPath calls fsync on a file or a directory. For a directory, that makes the names of its files durable.
func SyncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return cmp.Or(file.Sync(), file.Close())
}
