package program

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

const (
	maxLogFileBytes = 64 << 20
	maxLogDirBytes  = 1 << 30
	// noticeBytes is reserved in each file for the line that says that the log is cut off.
	noticeBytes = 128
)

// A logDir holds the log files of a Group.
type logDir struct {
	path                  string // "" if logs are not kept
	fileLimit, totalLimit int64

	mu      sync.Mutex // also guards the fields of each logFile
	files   map[string]*logFile
	written int64 // the bytes in all files together
	err     error // the first write error
}

// A logFile holds the standard error of all copies that ran under one name, or what is written to Group.CreateLog.
type logFile struct {
	dir       *logDir
	file      *os.File
	written   int64
	isStopped bool // writes are ignored, because a limit was reached, a write failed, or the file is closed
}

func openLogDir(path string) (*logDir, error) {
	if path != "" {
		err := os.MkdirAll(path, 0o777)
		if err == nil {
			err = unix.Access(path, unix.W_OK|unix.X_OK)
		}
		if err != nil {
			return nil, problem.Usagef("cannot keep logs in %q: %v", path, withoutPath(err)).
				WithHint("name a directory in which you can create files")
		}
	}

	return &logDir{
		path:       path,
		fileLimit:  maxLogFileBytes,
		totalLimit: maxLogDirBytes,
		files:      map[string]*logFile{},
	}, nil
}

// file returns a log file, or nil if logs are not kept. The first call for a name creates or truncates the file.
func (d *logDir) file(name string) (*logFile, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.path == "" {
		return nil, nil
	}
	if f := d.files[name]; f != nil {
		return f, nil
	}

	if filepath.Base(name) != name {
		return nil, fmt.Errorf("%q cannot be the name of a log file", name)
	}
	path := filepath.Join(d.path, name)
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() {
		return nil, problem.Usagef("the log %q exists and is not a regular file", path).
			WithHint("remove it, or keep the logs in another directory")
	}

	// O_NOFOLLOW and O_NONBLOCK guard against a symbolic link or a named pipe that appears after the check above.
	const flags = os.O_WRONLY | os.O_CREATE | os.O_TRUNC | os.O_APPEND | unix.O_NOFOLLOW | unix.O_NONBLOCK
	file, err := os.OpenFile(path, flags, 0o666)
	if err != nil {
		return nil, &problem.Error{
			Text: fmt.Sprintf("create the log %q", path),
			Err:  withoutPath(err),
			Hint: "keep the logs in another directory",
		}
	}

	d.files[name] = &logFile{dir: d, file: file}
	return d.files[name], nil
}

// Write implements io.Writer. It never fails.
func (f *logFile) Write(b []byte) (int, error) {
	f.write(b)
	return len(b), nil
}

// write appends as much of b to the file as the limits allow. A write error is kept for logDir.close.
func (f *logFile) write(b []byte) {
	d := f.dir
	d.mu.Lock()
	defer d.mu.Unlock()
	if f.isStopped {
		return
	}

	// Find out which of the two limits leaves less room.
	available := d.fileLimit - noticeBytes - f.written
	limitText := "a log is limited to " + text.FormatSize(d.fileLimit)
	if availableInDir := d.totalLimit - d.written; availableInDir < available {
		available = availableInDir
		limitText = "all logs together are limited to " + text.FormatSize(d.totalLimit)
	}

	fitting := min(int64(len(b)), available)
	f.written += fitting
	d.written += fitting
	if fitting < int64(len(b)) {
		b = b[:fitting:fitting] // without spare capacity, so that Appendf does not overwrite the caller's bytes
		b = fmt.Appendf(b, "\n[gossip: the rest is not kept, because %s]\n", limitText)
		f.isStopped = true
	}

	if _, err := f.file.Write(b); err != nil {
		f.fail(err)
	}
}

func (f *logFile) fail(err error) {
	f.isStopped = true
	f.dir.err = cmp.Or[error](f.dir.err, &problem.Error{
		Text: fmt.Sprintf("write the log %q", f.file.Name()),
		Err:  withoutPath(err),
		Hint: "the log is incomplete; free some space, or keep the logs elsewhere",
	})
}

// close closes the files, and returns the first error that occurred while writing or closing any of them.
func (d *logDir) close() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range d.files {
		f.isStopped = true
		if err := f.file.Close(); err != nil {
			f.fail(err)
		}
	}
	return d.err
}

// withoutPath strips the path from an error about a file. It is for messages that already name the file.
func withoutPath(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}
