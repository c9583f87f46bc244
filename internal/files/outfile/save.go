package outfile

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"

	"gossip/internal/base/problem"
)

// Check fails if the file at path cannot be created or replaced. what names the file in the error, such as
// "the trace". The check leaves no file behind.
func Check(what, path string) error {
	if info, err := os.Stat(path); err == nil {
		if info.IsDir() {
			return unwritableError(what, fmt.Errorf("%s is a directory", path))
		}
		if isStream(path) {
			return nil // Save writes to a device or a pipe directly, and needs no temporary file
		}
	}

	// Check that Save can create its temporary file.
	probe, err := createReplacement(path)
	if err != nil {
		if failure, ok := errors.AsType[*fs.PathError](err); ok { // name the directory instead of the probe
			err = fmt.Errorf("directory %s: %w", filepath.Dir(path), failure.Err)
		}
		return unwritableError(what, err)
	}
	probe.Close()
	return os.Remove(probe.Name())
}

func unwritableError(what string, reason error) error {
	return problem.Usagef("cannot write %s: %v", what, reason).
		WithHint("choose a file in an existing, writable directory")
}

// Save writes a temporary file and renames it, so that path never holds a partial file. If path is not a regular
// file, such as /dev/stdout, it is written in place.
func Save(path string, previous Backup, write func(io.Writer) error) error {
	if isStream(path) {
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return err
		}
		return writeAndClose(file, write)
	}

	temp, err := createReplacement(path)
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name()) // fails after the rename, which is fine
	if err := writeAndClose(temp, write); err != nil {
		return err
	}

	if err := previous.prepare(path, temp.Name()); err != nil {
		return err
	}
	return os.Rename(temp.Name(), path)
}

// createReplacement creates the temporary file that will be renamed to path. The umask limits its permissions, and so
// does an existing file at path. They are set at creation, because some file systems forbid chmod.
func createReplacement(path string) (*os.File, error) {
	const ownerReads = 0o400 // Backup has to read the new file
	mode := fs.FileMode(0o666)
	if existing, err := os.Stat(path); err == nil {
		mode &= existing.Mode() | ownerReads
	}

	name := fmt.Sprintf(".gossip-%016x", rand.Uint64())
	return os.OpenFile(filepath.Join(filepath.Dir(path), name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
}

// writeAndClose calls write with a buffer for the file, and then always closes the file. It returns the first error.
func writeAndClose(file *os.File, write func(io.Writer) error) error {
	buffered := bufio.NewWriter(file)
	writeErr := write(buffered)
	flushErr := buffered.Flush()
	closeErr := file.Close()
	return cmp.Or(writeErr, flushErr, closeErr)
}

// WriteGzip calls write with a writer that compresses to out.
func WriteGzip(out io.Writer, write func(io.Writer) error) error {
	compressed := gzip.NewWriter(out)
	writeErr := write(compressed)
	closeErr := compressed.Close()
	return cmp.Or(writeErr, closeErr)
}

// Same reports whether writing to one path would replace the file at the other path. It is false for terminals,
// pipes and /dev/null, because using them twice loses nothing.
func Same(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return infoA.Mode().IsRegular() && os.SameFile(infoA, infoB)
	}
	if errA == nil || errB == nil { // only one of the files exists
		return false
	}

	// Neither file exists yet, so compare their names and their directories.
	if filepath.Base(a) != filepath.Base(b) {
		return false
	}
	dirA, errA := os.Stat(filepath.Dir(a))
	dirB, errB := os.Stat(filepath.Dir(b))
	return errA == nil && errB == nil && os.SameFile(dirA, dirB)
}

// isStream reports whether path exists, and must be written in place. The names of open files, such as /dev/stdout,
// count even if the shell has redirected them to a regular file.
func isStream(path string) bool {
	info, err := os.Stat(path)
	namesOpenFile := filepath.Dir(path) == "/dev" || filepath.Dir(path) == "/dev/fd"
	return err == nil && (namesOpenFile || !info.Mode().IsRegular())
}
