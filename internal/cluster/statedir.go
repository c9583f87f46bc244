package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gossip/internal/problem"
)

// StateDir is the directory with the state of all networks. Each has a directory in it.
type StateDir struct {
	Path string // absolute
	// Executable is the gossip program; empty means the program of this process. Nodes run it, or the
	// NodeProgram beside it.
	Executable string
	// Warn, unless nil, is told each time that a damaged state file is replaced by its backup, and of each
	// network that StopAll skips.
	Warn func(text string) `json:"-"`
}

// DefaultDir returns this user's state directory, see the package documentation. It creates nothing.
func DefaultDir(getenv func(string) string) (string, error) {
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

// stateFailed wraps an error of the file system, if there is one, and hints at the way out: another
// directory.
func stateFailed(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	e := problem.Wrap(err, format, args...)
	if e.Hint == "" {
		e.Hint = "choose another directory with --state-dir or GOSSIP_STATE_DIR"
	}
	return e
}

// maxNameLength limits the names of networks: they become file names.
const maxNameLength = 64

// ValidName checks the name of a network. A valid name is one harmless path element, and is never taken
// for a flag.
func ValidName(name string) error {
	hint := "use 1 to 64 characters from A-Z a-z 0-9 . _ -, not starting with . or -"
	switch {
	case name == "":
		return problem.Usagef("the name of a network cannot be empty").WithHint(hint)
	case len(name) > maxNameLength:
		return problem.Usagef("the name of a network cannot have %d characters", len(name)).WithHint(hint)
	case name[0] == '.' || name[0] == '-':
		return problem.Usagef("the name of a network cannot begin with %q", name[:1]).WithHint(hint)
	}
	for _, r := range name {
		if !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-", r) {
			return problem.Usagef("the name of a network cannot contain %q", r).WithHint(hint)
		}
	}
	return nil
}

// networkDir returns the directory with the state file, the lock and the logs of a network.
func (d StateDir) networkDir(network string) string { return filepath.Join(d.Path, network) }

func (d StateDir) logPath(network string, id int) string {
	return filepath.Join(d.networkDir(network), fmt.Sprintf("node-%d.log", id))
}

// names lists the networks that have a directory, in alphabetical order.
func (d StateDir) names() ([]string, error) {
	entries, err := os.ReadDir(d.Path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, stateFailed(err, "read the state directory")
	}
	var names []string
	for _, e := range entries {
		if e.IsDir() && ValidName(e.Name()) == nil {
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// makeDir creates the directory of a network. Only its owner may read the messages in it.
func (d StateDir) makeDir(network string) error {
	dir := d.networkDir(network)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return stateFailed(err, "create the state directory of network %q", network)
	}
	return stateFailed(os.Chmod(dir, 0o700), "protect the state directory of network %q", network)
}

// emptyDir removes everything from the directory of a network except the given names and the lock, which the
// caller holds.
func (d StateDir) emptyDir(network string, except ...string) error {
	dir := d.networkDir(network)
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if err == nil && e.Name() != lockFile && !slices.Contains(except, e.Name()) {
			err = os.RemoveAll(filepath.Join(dir, e.Name()))
		}
	}
	return stateFailed(err, "clean the state directory of network %q", network)
}

// removeDir removes the directory of a network; the caller holds its lock. The lock file goes last: a
// command that waits for it then begins anew, see tryLock. If another one has created a new lock by then,
// the directory stays.
func (d StateDir) removeDir(network string) error {
	if err := d.emptyDir(network); err != nil {
		return err
	}
	dir := d.networkDir(network)
	if err := os.Remove(filepath.Join(dir, lockFile)); err != nil {
		return stateFailed(err, "remove the lock of network %q", network)
	}
	os.Remove(dir)
	return nil
}
