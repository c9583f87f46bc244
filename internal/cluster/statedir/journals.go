package statedir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gossip/internal/cluster/record"
	"gossip/internal/real/journal"
	"gossip/internal/real/node"
)

// JournalDir returns the directory with the journals of a durable network.
func (d NetworkDir) JournalDir(rec *record.Network) string {
	return filepath.Join(d.Path(), rec.JournalsName())
}

// JournalPath returns where a node of a durable network keeps its messages.
func (d NetworkDir) JournalPath(rec *record.Network, id int) string {
	return journal.Path(d.JournalDir(rec), id)
}

// JournalDirs returns the names of the journal directories, including those of earlier networks of the same name.
func (d NetworkDir) JournalDirs() []string {
	names, _ := fs.Glob(os.DirFS(d.Path()), "journals-*") // only a malformed pattern is an error
	return slices.DeleteFunc(names, func(name string) bool { return !ownName().MatchString(name) })
}

// DataStatus reports whether the journals of a network on this machine hold messages or keys. The journals of removed
// nodes count, and so do the copies of damaged journals.
func (d NetworkDir) DataStatus(rec *record.Network) record.DataStatus {
	dir := d.JournalDir(rec)
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return record.DataUnknown
	}

	status := record.DataNone
	for _, e := range entries {
		if !strings.Contains(e.Name(), ".journal") {
			continue
		}

		holdsData, err := node.JournalHoldsData(filepath.Join(dir, e.Name()))
		if holdsData {
			return record.DataSaved
		}
		if err != nil {
			status = record.DataUnknown
		}
	}
	return status
}

// RemoveOtherJournals removes the journals of earlier durable networks of the same name. If rec is not durable, it also
// removes the BackupFile, which only one of those networks can have written.
func (d NetworkDir) RemoveOtherJournals(rec *record.Network) {
	if !rec.Durable {
		_ = os.Remove(filepath.Join(d.Path(), BackupFile))
	}
	for _, name := range d.JournalDirs() {
		if name != rec.JournalsName() {
			_ = os.RemoveAll(filepath.Join(d.Path(), name)) // if this fails, the next start tries again
		}
	}
}

// MakeJournalDir creates the directory for the journals of a network, unless it exists. The new directory is marked
// with unrecordedFile until Write records the network.
func (d NetworkDir) MakeJournalDir(rec *record.Network) error {
	if d.hasJournalDir(rec) {
		return nil
	}
	err := os.MkdirAll(d.JournalDir(rec), 0o700)
	if err == nil {
		err = os.WriteFile(filepath.Join(d.JournalDir(rec), unrecordedFile), nil, 0o600)
	}
	return WrapError(err, "create the journal directory")
}

func (d NetworkDir) hasJournalDir(rec *record.Network) bool {
	return rec.Durable && exists(d.JournalDir(rec))
}

// newestJournals returns the path of the newest directory that has journals and whose network was recorded. It returns
// "" if there is none.
func (d NetworkDir) newestJournals() string {
	for _, name := range slices.Backward(d.JournalDirs()) { // the names are sorted, and end with the creation time
		dir := filepath.Join(d.Path(), name)
		if lastJournal(dir) > 0 && !exists(filepath.Join(dir, unrecordedFile)) {
			return dir
		}
	}
	return ""
}

// lastJournal returns the largest ID of a node that has a journal in a directory; 0 if none has.
func lastJournal(dir string) (last int) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		var id int
		if _, err := fmt.Sscanf(e.Name(), "node-%d.journal", &id); err == nil {
			last = max(last, id)
		}
	}
	return last
}
