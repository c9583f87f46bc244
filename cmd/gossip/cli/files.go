package cli

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"gossip/internal/base/problem"
)

// fileNoun says in errors what the value of a flag for a file must be.
const fileNoun = "a file name"

// checkWritable fails if the file at path cannot be created or replaced. The error names it by what, such as
// "the trace". Nothing is left behind.
func checkWritable(what, path string) error {
	info, err := os.Stat(path)
	switch {
	case err == nil && info.IsDir():
		err = fmt.Errorf("%s is a directory", path)
	case err == nil && !info.Mode().IsRegular():
		return nil
	default:
		var probe *os.File
		if probe, err = os.CreateTemp(filepath.Dir(path), ".gossip-*"); err == nil {
			probe.Close()
			return os.Remove(probe.Name())
		}
		if failure, ok := errors.AsType[*fs.PathError](err); ok {
			err = fmt.Errorf("directory %s: %w", filepath.Dir(path), failure.Err)
		}
	}
	return problem.Usagef("cannot write %s: %v", what, err).
		WithHint("choose a file in an existing, writable directory")
}

// saveFile writes a temporary file and renames it, so that path never has half a file. What is not a regular
// file, such as /dev/stdout, is written in place.
func saveFile(path string, write func(io.Writer) error) error {
	open := func() (*os.File, error) { return os.CreateTemp(filepath.Dir(path), ".gossip-*") }
	info, err := os.Stat(path)
	inPlace := err == nil && !info.Mode().IsRegular()
	if inPlace {
		open = func() (*os.File, error) { return os.OpenFile(path, os.O_WRONLY, 0) }
	}
	file, err := open()
	if err != nil {
		return err
	}
	if !inPlace {
		defer os.Remove(file.Name()) // fails after the rename, which is fine
	}
	w := bufio.NewWriter(file)
	if err := cmp.Or(write(w), w.Flush(), file.Close()); err != nil || inPlace {
		return err
	}
	const everybodyReads = 0o644
	if err := os.Chmod(file.Name(), everybodyReads); err != nil {
		return err
	}
	return os.Rename(file.Name(), path)
}

// sameFile reports whether writing to one path replaces the file at the other. Terminals, pipes and /dev/null
// can be used twice: nothing is lost in them.
func sameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	switch {
	case errA == nil && errB == nil:
		return infoA.Mode().IsRegular() && os.SameFile(infoA, infoB)
	case errA == nil || errB == nil || filepath.Base(a) != filepath.Base(b):
		return false
	}
	dirA, errA := os.Stat(filepath.Dir(a))
	dirB, errB := os.Stat(filepath.Dir(b))
	return errA == nil && errB == nil && os.SameFile(dirA, dirB)
}
