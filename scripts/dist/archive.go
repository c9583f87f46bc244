package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// A file is one file of a release archive or of the static site.
type file struct {
	path      string // a relative path with forward slashes
	content   []byte
	isProgram bool
}

func (f file) mode() fs.FileMode {
	if f.isProgram {
		return 0o755
	}
	return 0o644
}

// install writes the file below a directory. It renames a new file into place, so that a program that is
// running can be replaced.
func (f file) install(dir string) error {
	path := filepath.Join(dir, f.path)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}

	temp := path + ".new"
	defer os.Remove(temp) // fails after the rename, which is fine
	if err := os.WriteFile(temp, f.content, f.mode()); err != nil {
		return err
	}
	return os.Rename(temp, path)
}

// checksumLine returns the line for the file in the format of sha256sum.
func (f file) checksumLine() string { return fmt.Sprintf("%x  %s\n", sha256.Sum256(f.content), f.path) }

// pack returns a .tar.gz with the files below the directory root. Nothing in it depends on the machine, the
// user, the clock or the order of the files.
func pack(root string, files []file, modified time.Time) (file, error) {
	var archive bytes.Buffer
	compressed := gzip.NewWriter(&archive)
	w := tar.NewWriter(compressed)

	byPath := func(a, b file) int { return strings.Compare(a.path, b.path) }
	for _, f := range slices.SortedFunc(slices.Values(files), byPath) {
		if err := f.writeTo(w, root, modified); err != nil {
			return file{}, fmt.Errorf("pack %s: %w", f.path, err)
		}
	}

	tarErr := w.Close()
	gzipErr := compressed.Close()
	return file{path: root + ".tar.gz", content: archive.Bytes()}, errors.Join(tarErr, gzipErr)
}

// writeTo adds the file to a tar archive, below the directory root.
func (f file) writeTo(w *tar.Writer, root string, modified time.Time) error {
	header := &tar.Header{
		Name:    root + "/" + f.path,
		Size:    int64(len(f.content)),
		Mode:    int64(f.mode()),
		ModTime: modified,
	}
	if err := w.WriteHeader(header); err != nil {
		return err
	}
	_, err := w.Write(f.content)
	return err
}
