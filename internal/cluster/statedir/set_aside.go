package statedir

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"gossip/internal/cluster/record"
	"gossip/internal/real/journal"
)

// A start sets aside the earlier network of its name in two steps, so that it can fail or be killed at any time. Before
// it replaces the state file, it copies that file into the earlier network's directory of journals. Afterwards, it
// moves that directory to another network. In between, the earlier network is called displaced.

// PrepareSetAside saves the record of an ended network beside its journals. That has no effect until another network
// replaces the state file. The caller holds the lock.
func (d NetworkDir) PrepareSetAside(rec *record.Network) error {
	wrap := func(err error) error { return WrapError(err, "save the state of the earlier network %q", d.Network) }
	data, err := json.Marshal(rec)
	if err != nil {
		return wrap(err)
	}

	journals := d.JournalDir(rec)
	if err := os.MkdirAll(journals, 0o700); err != nil { // a network on slices has no journals here
		return wrap(err)
	}
	if err := replaceFile(filepath.Join(journals, RecordFile), data); err != nil {
		return wrap(err)
	}
	return wrap(journal.SyncPath(journals))
}

// Displaced returns the record of the network that current has replaced, if it has yet to be set aside. Otherwise it
// returns nil.
func (d NetworkDir) Displaced(current *record.Network) *record.Network {
	for _, name := range d.JournalDirs() {
		if name == current.JournalsName() {
			continue
		}
		if saved := d.readCopy(filepath.Join(name, RecordFile)); saved.err == nil {
			return &saved.record
		}
	}
	return nil
}

// SetAside moves a displaced network to the directory target, and deletes the network that was there. After a failure,
// it can be repeated. The caller holds both locks.
func (d NetworkDir) SetAside(rec record.Network, target NetworkDir) error {
	rec.Network = target.Network
	rec.SetAsideFrom = d.Network
	if len(rec.Hosts) > 0 && rec.SliceNetwork == "" {
		rec.SliceNetwork = d.Network
	}
	if len(rec.Hosts) == 0 && rec.KeyFile != "" {
		rec.KeyFile = target.KeyPath() // a resume makes a new key
	}

	for _, name := range []string{SigningSecretFile, rec.DataName()} {
		if err := d.copyIfExists(name, target); err != nil {
			return err
		}
	}
	if err := target.Write(&rec); err != nil {
		return err
	}
	if err := os.Rename(d.JournalDir(&rec), target.JournalDir(&rec)); err != nil {
		return err
	}

	// The network has moved, so it is too late to fail.
	_ = journal.SyncPath(target.Path())
	_ = os.Remove(filepath.Join(target.JournalDir(&rec), RecordFile))
	target.RemoveOtherJournals(&rec)
	target.RemoveOtherData(&rec)
	return nil
}

func (d NetworkDir) copyIfExists(name string, target NetworkDir) error {
	data, err := os.ReadFile(filepath.Join(d.Path(), name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return replaceFile(filepath.Join(target.Path(), name), data)
}

// WithSuffix returns the directory of the network whose name is that of d with a suffix. It shortens a long name to
// make room for the suffix.
func (d NetworkDir) WithSuffix(suffix string) NetworkDir {
	keptLength := min(len(d.Network), record.MaxNameLength-len(suffix))
	return NetworkDir{Root: d.Root, Network: d.Network[:keptLength] + suffix}
}

// IsForeign reports whether the path of the directory is taken by something that is not a network.
func (d NetworkDir) IsForeign() bool {
	info, err := os.Lstat(d.Path())
	if err != nil {
		return false
	}
	return !info.IsDir() || !d.isInUse()
}
