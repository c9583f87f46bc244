package statedir

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"gossip/internal/base/problem"
)

// Root can use the state directory of another user, as with sudo -E. That must not lock the owner out. So the files
// that root's commands write go to the owner, and root cannot start nodes there.

// CheckOwner fails if the network's directory belongs to another user. That user could neither signal the nodes that
// this process starts, nor read their files.
func (d NetworkDir) CheckOwner() error {
	dir, err := os.Stat(d.Path())
	if err != nil || ownerOf(dir) == os.Geteuid() || d.ownerOfNewFiles() == ownerOf(dir) {
		return nil
	}

	return &problem.Error{Kind: problem.Failed,
		Text: fmt.Sprintf("network %q belongs to another user (ID %d), and only that user can start its nodes",
			d.Network, ownerOf(dir)),
		Hint: "run the command as that user, or choose another directory with --state-dir"}
}

// ownerOfNewFiles returns the user who gets the files that this process creates in the network's directory, or -1. Some
// file systems give all files to one user.
func (d NetworkDir) ownerOfNewFiles() int {
	file, err := os.CreateTemp(d.Path(), "contacts") // ownName matches this prefix
	if err != nil {
		return -1
	}
	defer os.Remove(file.Name())
	defer file.Close()

	info, err := file.Stat()
	if err != nil {
		return -1
	}
	return ownerOf(info)
}

func ownerOf(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }

// CreateForOwner creates a private file that belongs to the owner of its directory. It replaces an existing file, and
// never follows a link, through which that owner could get any file of root.
func CreateForOwner(path string) (*os.File, error) {
	_ = os.Remove(path) // if the file stays, OpenFile fails
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}

	if dir, err := os.Stat(filepath.Dir(path)); err == nil && ownerOf(dir) != os.Geteuid() {
		_ = file.Chown(ownerOf(dir), -1) // only root may do this, and not on every file system
	}
	return file, nil
}
