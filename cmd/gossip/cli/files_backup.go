package cli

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

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/study/render"
)

// exportAttribute is the extended attribute that marks a data file as an export. The content cannot tell, because a
// user's edge list looks just like an exported one. The value is a digest, so it no longer fits after an edit.
const exportAttribute = "user.gossip.export"

// A backup protects the data that an export is about to replace.
type backup struct {
	what string       // the kind of export, such as "the trace"; only a file of the same kind is replaced
	warn func(string) // tells the user where the previous file is
}

// prepare marks the file at replacement as an export. It then renames the file at path, if replacing that would lose
// data. An image is not data.
func (b backup) prepare(path, replacement string) error {
	if _, err := render.FormatFromPath(path); err == nil {
		return nil
	}

	digest, err := b.digest(replacement)
	if err != nil {
		return err
	}
	_ = unix.Setxattr(replacement, exportAttribute, digest, 0) // without the mark, the next export keeps this file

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
	b.warn(fmt.Sprintf("%s had other data, which is kept as %s", path, kept))
	return nil
}

// isNeeded reports whether the file at path has data that is neither an earlier export nor equal to the new one.
func (b backup) isNeeded(path string, newDigest []byte) bool {
	info, err := os.Lstat(path) // replacing a symbolic link does not change its target
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return false
	}

	digest, err := b.digest(path)
	if err != nil {
		return true
	}

	mark := make([]byte, sha256.Size)
	_, _ = unix.Getxattr(path, exportAttribute, mark) // a missing mark fits no digest
	return !bytes.Equal(digest, mark) && !bytes.Equal(digest, newDigest)
}

// digest hashes the kind of export and the content of a file.
func (b backup) digest(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	hash := sha256.New()
	fmt.Fprintln(hash, b.what)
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
