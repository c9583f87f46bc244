package statedir

import (
	"errors"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"sync"

	"gossip/internal/base/problem"
)

// The state directory may be any directory of the user, such as the home directory. So commands only remove
// files that they have created themselves, and only visit directories that belong to a network.

// ownName matches the names that any release has created in the directory of a network.
var ownName = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^((network\.json(\.backup)?|hosts\.json|key|signing-secret|dataset-\d{16,})` +
		`(\.new)?|lock|presence|(copy-\d+-)?node-\d+\.log(\.1)?|journals-\d+|contacts\d+)$`)
})

// isInUse reports whether a command has used the directory for a network. A file named key is no proof, because
// users have such files too. An empty directory with mode 0700 counts, because a killed start can leave one.
func (d NetworkDir) isInUse() bool {
	entries, err := os.ReadDir(d.Path())
	if err != nil {
		// A directory that exists but cannot be read counts as in use. The caller then reports the error.
		return !errors.Is(err, fs.ErrNotExist)
	}
	if len(entries) == 0 {
		info, err := os.Stat(d.Path())
		return err == nil && info.Mode().Perm() == 0o700
	}
	return slices.ContainsFunc(entries, showsNetwork)
}

// showsNetwork reports whether a directory entry proves that a network has used the directory.
func showsNetwork(e fs.DirEntry) bool { return e.Name() != KeyFile && ownName().MatchString(e.Name()) }

// checkForeignKey fails if the directory has a file named key, but no other file of a network. That file is the user's
// own, and a network would mistake it for its key.
func (d NetworkDir) checkForeignKey() error {
	entries, _ := os.ReadDir(d.Path()) // a directory that does not exist has no key
	isKey := func(e fs.DirEntry) bool { return e.Name() == KeyFile }
	if slices.ContainsFunc(entries, isKey) && !slices.ContainsFunc(entries, showsNetwork) {
		return problem.Usagef("%s does not belong to a network, and a network would replace it", d.KeyPath()).
			WithHint("choose another name with --network, or another directory with --state-dir")
	}
	return nil
}
