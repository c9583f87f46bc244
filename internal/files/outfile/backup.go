package outfile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/base/problem"
)

// A Backup protects the data that an export is about to replace. The zero value protects nothing.
type Backup struct {
	What string       // the kind of export, such as "the trace"; only a file of the same kind is replaced
	Warn func(string) // tells the user where the previous file is
}

// prepare marks the file at replacement as an export. It then renames the file at path, if replacing that would lose
// data.
func (b Backup) prepare(path, replacement string) error {
	if b.What == "" {
		return nil
	}

	digest, err := b.digest(replacement)
	if err != nil {
		return err
	}
	setMark(replacement, digest) // without the mark, the next export keeps this file

	if !b.isNeeded(path, digest) {
		return nil
	}

	kept, err := renameAside(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // another command has just kept it
	}
	if err != nil {
		return problem.WithHint(fmt.Errorf("keep the previous %s: %w", path, err), "choose a different file")
	}
	b.Warn(fmt.Sprintf("%s had other data, which is kept as %s", path, kept))
	return nil
}

// isNeeded reports whether the file at path has data that is neither an earlier export nor equal to the new one.
func (b Backup) isNeeded(path string, newDigest []byte) bool {
	info, err := os.Lstat(path) // replacing a symbolic link does not change its target
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return false
	}

	digest, err := b.digest(path)
	if err != nil {
		return true
	}

	mark := readMark(path) // a missing mark fits no digest
	return !bytes.Equal(digest, mark) && !bytes.Equal(digest, newDigest)
}

// digest hashes the kind of export and the content of a file.
func (b Backup) digest(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	hash := sha256.New()
	fmt.Fprintln(hash, b.What)
	_, err = io.Copy(hash, file)
	return hash.Sum(nil), err
}

// renameAside gives a file the first free name of FILE~, FILE.~2~ and so on, and returns that name.
func renameAside(path string) (string, error) {
	const maxNameBytes = 240 // leaves room for the suffix
	dir, name := filepath.Split(path)
	if len(name) > maxNameBytes {
		name = strings.ToValidUTF8(name[:maxNameBytes], "")
	}

	kept := dir + name + "~"
	for number := 2; ; number++ {
		// Reserve the name first, because a rename would replace an earlier copy.
		reserved, err := os.OpenFile(kept, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if errors.Is(err, fs.ErrExist) {
			kept = fmt.Sprintf("%s%s.~%d~", dir, name, number)
			continue
		}
		if err != nil {
			return "", err
		}
		reserved.Close()

		if err := os.Rename(path, kept); err != nil {
			_ = os.Remove(kept)
			return "", err
		}
		return kept, nil
	}
}
