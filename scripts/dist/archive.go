package main

import (
	"archive/tar"
	"bytes"
	"cmp"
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

// file is a file of a package.
type file struct {
	path      string // relative, with slashes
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
	aside := path + ".new"
	defer os.Remove(aside) // fails after the rename, which is fine
	if err := os.WriteFile(aside, f.content, f.mode()); err != nil {
		return err
	}
	return cmp.Or(os.Chmod(aside, f.mode()), os.Rename(aside, path)) // whatever the umask is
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
		err := w.WriteHeader(&tar.Header{Name: root + "/" + f.path, Size: int64(len(f.content)),
			Mode: int64(f.mode()), ModTime: modified})
		if err == nil {
			_, err = w.Write(f.content)
		}
		if err != nil {
			return file{}, fmt.Errorf("pack %s: %w", f.path, err)
		}
	}
	err := errors.Join(w.Close(), compressed.Close())
	return file{path: root + ".tar.gz", content: archive.Bytes()}, err
}
