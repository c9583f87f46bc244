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
	format int // at Open; 0 if the header was broken

	syncing sync.Mutex // held during an fsync, and before mu; guards synced
	synced  int64      // the size at the last fsync

	mu      sync.Mutex
	file    *os.File // changes only under both locks
	size    int64    // up to the end of the last line
	pending []byte   // lines that are not written yet
	broken  error    // why records are lost; only Rewrite ends that

	extendedTo int // see Extend; it counts only above Format
}

const (
	maxBuffered = 1 << 20  // bytes that Append keeps without trying to write them
	maxPending  = 64 << 20 // bytes that wait for room on the disk
)

// Open opens or creates a journal, and calls read for each sound record. damage says what was wrong with the
// others, or with the file; "" if nothing. It stays in the file until Rewrite.
func Open(path string, read func(record []byte) error) (j *Journal, damage string, err error) {
	j = &Journal{path: path, format: Format}
	j.file, err = openLocked(path, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return j, "", j.Rewrite(slices.Values([][]byte{}))
	}
	if err == nil {
		damage, err = j.load(read)
	}
	if err != nil {
		_ = j.file.Close() // does nothing if it is nil
	}
	return j, damage, err
}

func openLocked(path string, flags int) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|flags, 0o600)
	if err == nil && syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == syscall.EWOULDBLOCK {
		return nil, errors.Join(fmt.Errorf("%s is in use by another process", path), file.Close())
	}
	return file, err
}

// Append adds a record: one line, with its newline. It can stay in memory until Flush.
func (j *Journal) Append(record []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.broken != nil {
		return
	}
	if j.pending = append(appendSum(j.pending, record), record...); len(j.pending) >= maxBuffered {
		_ = j.flush() // Flush gets the error again
	}
}

// Extend gives the file at least this format before the next record is written. The caller says so that it has
// records which a reader of an earlier format would take for damage. Such a reader then refuses the whole file.
func (j *Journal) Extend(format int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if format > j.extendedTo {
		j.extendedTo = format
		_ = j.writeHeader() // the next write does it again, and reports the error
	}
}

func (j *Journal) writeHeader() error {
	_, err := j.file.WriteAt(header(max(Format, j.extendedTo), j.size), 0)
	return err
}

// Flush writes the appended records, but does not wait for the disk. If that fails, the next call tries
// again.
func (j *Journal) Flush() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.flush()
}

func (j *Journal) flush() error {
	if j.broken != nil || len(j.pending) == 0 {
		return j.broken
	}
	err := j.write()
	if len(j.pending) > maxPending {
		j.pending, j.broken = nil, err
	}
	return err
}

func (j *Journal) write() error {
	// Unlike WriteAt, Write says how much it has written before an error.
	if _, err := j.file.Seek(j.size, io.SeekStart); err != nil {
		return err
	}
	n, err := j.file.Write(j.pending)
	j.size, j.pending = j.size+int64(n), j.pending[n:]
	if err == nil {
		err = j.writeHeader()
	}
	// Leave out the name of the file, which may be that from before a rename.
	return cmp.Or(errors.Unwrap(err), err)
}

// Sync returns when all appended records are on the disk. Calls that overlap share an fsync.
func (j *Journal) Sync() error {
	j.syncing.Lock()
	defer j.syncing.Unlock()
	err := j.Flush()
	size := j.Size()
	if err != nil || size == j.synced {
		return err
	}
	// The kernel drops what it could not write, so a second try would lie.
	if err = j.file.Sync(); err != nil {
		j.mu.Lock()
		j.broken = err
		j.mu.Unlock()
	}
	j.synced = size
	return err
}

// IsOutdated reports whether the file had an earlier format when it was opened.
func (j *Journal) IsOutdated() bool { return j.format < Format }

// Size returns the bytes of the file.
func (j *Journal) Size() int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.size
}

// Rewrite replaces all records, also the appended ones. A crash leaves the old file or the new one.
func (j *Journal) Rewrite(records iter.Seq[[]byte]) error {
	j.syncing.Lock()
	defer j.syncing.Unlock()
	j.mu.Lock()
	defer j.mu.Unlock()
	aside := j.path + ".new"
	file, err := openLocked(aside, os.O_CREATE|os.O_TRUNC)
	if err != nil {
		return err
	}
	next := &Journal{file: file, size: headerSize, extendedTo: j.extendedTo}
	if err = next.fill(records); err == nil {
		err = os.Rename(aside, j.path)
	}
	if err != nil {
		return errors.Join(err, file.Close(), os.Remove(aside))
	}
	_ = j.file.Close()
	j.file, j.size, j.synced, j.pending = file, next.size, next.size, nil
	j.broken = SyncPath(filepath.Dir(j.path))
	return j.broken
}

func (j *Journal) fill(records iter.Seq[[]byte]) error {
	for record := range records {
		if j.pending = append(appendSum(j.pending, record), record...); len(j.pending) < maxBuffered {
			continue
		}
		buffer := j.pending
		if err := j.write(); err != nil {
			return err
		}
		j.pending = buffer[:0]
	}
	return cmp.Or(j.write(), j.file.Sync())
}

// Close syncs and closes the journal.
func (j *Journal) Close() error { return cmp.Or(j.Sync(), j.file.Close()) }

// Path returns where a node has its journal in a directory.
func Path(dir string, node int) string {
	return filepath.Join(dir, fmt.Sprintf("node-%d.journal", node))
}

// SyncPath returns when a file is on the disk, or the names in a directory.
func SyncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return cmp.Or(file.Sync(), file.Close())
}
