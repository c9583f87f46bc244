//go:build unix

package outfile

import (
	"crypto/sha256"

	"golang.org/x/sys/unix"
)

// exportAttribute is the extended attribute that marks a data file as an export. The content cannot tell, because a
// user's edge list looks just like an exported one. The value is a digest, so it no longer fits after an edit.
const exportAttribute = "user.gossip.export"

// setMark marks a file as an export, if its file system allows that.
func setMark(path string, digest []byte) { _ = unix.Setxattr(path, exportAttribute, digest, 0) }

// readMark returns the digest that setMark has stored, or nil.
func readMark(path string) []byte {
	mark := make([]byte, sha256.Size)
	if _, err := unix.Getxattr(path, exportAttribute, mark); err != nil {
		return nil
	}
	return mark
}
