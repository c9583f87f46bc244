package statedir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// A NetworkDir is the directory with the state file, the lock and the logs of one network. It need not exist.
type NetworkDir struct {
	Root    string // the absolute path of the state directory
	Network string // the name of the network, see record.ValidName
	// Warn, unless nil, is called each time that the backup is read in place of a damaged state file.
	Warn func(text string)
}

// Path returns the path of the directory.
func (d NetworkDir) Path() string { return filepath.Join(d.Root, d.Network) }

// create creates the directory of a network. Only its owner may read the messages in it.
func (d NetworkDir) create() error {
	dir := d.Path()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return WrapError(err, "create the state directory of network %q", d.Network)
	}
	return WrapError(os.Chmod(dir, 0o700), "protect the state directory of network %q", d.Network)
}

// Empty removes the files of a network from its directory, except the given names and the lock file. It never removes
// the user's own files. The caller holds the lock.
func (d NetworkDir) Empty(except ...string) error {
	const action = "clean the state directory of network %q"
	dir := d.Path()
	entries, err := os.ReadDir(dir)
	if err != nil {
		return WrapError(err, action, d.Network)
	}

	for _, e := range entries {
		name := e.Name()
		isUsersFile := !ownName().MatchString(name)
		if isUsersFile || name == lockFile || slices.Contains(except, name) {
			continue
		}
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return WrapError(err, action, d.Network)
		}
	}
	return nil
}

// remove removes the directory of a network; the caller holds its lock. The lock file is removed last, and a command
// that waits for the lock then starts over, see TryLock. The directory stays if another command has created a new lock
// file by then, or if the user has files there.
func (d NetworkDir) remove() error {
	if err := d.Empty(); err != nil {
		return err
	}

	dir := d.Path()
	if err := os.Remove(filepath.Join(dir, lockFile)); err != nil {
		return WrapError(err, "remove the lock of network %q", d.Network)
	}
	os.Remove(dir) // fails if the directory is not empty
	return nil
}

// DefaultRoot returns this user's state directory, see the package documentation. It creates nothing.
func DefaultRoot(getenv func(string) string) (string, error) {
	if dir := getenv("GOSSIP_STATE_DIR"); dir != "" {
		abs, err := filepath.Abs(dir)
		if err != nil {
			return "", problem.Wrap(err, "find the state directory %q", dir)
		}
		return abs, nil
	}

	// The XDG specification says that a relative path is to be ignored.
	if dir := getenv("XDG_STATE_HOME"); filepath.IsAbs(dir) {
		return filepath.Join(dir, "gossip"), nil
	}
	if home := getenv("HOME"); filepath.IsAbs(home) {
		return filepath.Join(home, ".local", "state", "gossip"), nil
	}
	return "", problem.Usagef("cannot locate the state directory: HOME is not set").
		WithHint("set a directory with --state-dir or GOSSIP_STATE_DIR")
}

// Networks lists the networks that have a directory in a state directory, in alphabetical order.
func Networks(root string) ([]string, error) {
	entries, err := os.ReadDir(root)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, WrapError(err, "read the state directory")
	}

	var names []string
	for _, e := range entries {
		dir := NetworkDir{Root: root, Network: e.Name()}
		if e.IsDir() && record.ValidName(e.Name()) == nil && dir.isInUse() {
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// WrapError wraps an error of the file system, if there is one, and adds the hint to choose another
// state directory.
func WrapError(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	e := problem.Wrap(err, format, args...)
	if e.Hint == "" {
		e.Hint = "choose another directory with --state-dir or GOSSIP_STATE_DIR"
	}
	if errors.Is(err, fs.ErrPermission) {
		e.Hint = "check who owns that path: a network that was started with sudo belongs to root\n" + e.Hint
	}
	return e
}

// replaceFile replaces a file atomically: it writes a temporary file, flushes it and renames it. The temporary name is
// fixed, so that killed writers leave at most one file behind.
func replaceFile(path string, data []byte) error {
	temporary := path + ".new"
	f, err := CreateForOwner(temporary)
	if err != nil {
		return err
	}

	_, writeErr := f.Write(data)
	syncErr := f.Sync()
	err = errors.Join(writeErr, syncErr, f.Close())
	if err == nil {
		err = os.Rename(temporary, path)
	}
	if err != nil {
		os.Remove(temporary)
	}
	return err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
