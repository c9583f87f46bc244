package statedir

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"path/filepath"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/real/journal"
	"gossip/internal/real/keytls"
)

// RecordFile is the name of the state file.
const RecordFile = "network.json"

// Loaded is a record with what was found out while it was read.
type Loaded struct {
	Record     record.Network
	Key        *keytls.Key // nil if the network has no KeyFile, or has ended
	FromBackup bool        // Record is from the backup, because the state file is damaged or missing
	Checksum   uint32      // the checksum of the file, so that a reader notices a change
}

// Read reads the record of the network. It needs no lock, because the file is replaced as a whole.
// Without a file the error is fs.ErrNotExist; for a network out of reach, it is an ElsewhereError.
func (d NetworkDir) Read() (*Loaded, error) {
	file, err := d.readSoundCopy()
	if err != nil {
		return nil, err
	}

	loaded := &Loaded{Record: file.record, FromBackup: file.isBackup, Checksum: crc32.ChecksumIEEE(file.data)}
	if err := d.locate(&loaded.Record); err != nil {
		return nil, err
	}
	if loaded.Record.HasEnded() {
		return loaded, nil
	}

	if loaded.Key, err = KeyOf(&loaded.Record); err != nil {
		return nil, &problem.Error{Text: fmt.Sprintf("network %q cannot be reached", d.Network), Err: err,
			Hint: d.AbandonHint("restore the key file; if the network no longer runs,")}
	}
	return loaded, nil
}

// RecordPath returns the path of the state file.
func (d NetworkDir) RecordPath() string { return filepath.Join(d.Path(), RecordFile) }

// RecordWith returns the record if the network runs, and the node with this ID has the process pid. Otherwise it
// returns nil.
func (d NetworkDir) RecordWith(id, pid int) *record.Network {
	loaded, err := d.Read()
	if err != nil || !CanBeRunning(&loaded.Record) {
		return nil
	}
	if node, _ := loaded.Record.Node(id); node.PID != pid {
		return nil
	}
	return &loaded.Record
}

// Write replaces the state file; the caller holds the lock. A crash of the machine leaves the old or
// the new record.
func (d NetworkDir) Write(rec *record.Network) error {
	wrap := func(err error) error { return WrapError(err, "write the state of network %q", rec.Network) }
	data, err := json.MarshalIndent(rec, "", " ")
	if err != nil {
		return wrap(err)
	}
	data = append(data, '\n')
	if err := replaceFile(d.RecordPath(), data); err != nil {
		return wrap(err)
	}

	if rec.Durable {
		// Other commands can already see the new record, so it is too late to fail. These steps ignore their errors.
		d.backUp(rec, data)
		_ = journal.SyncPath(d.Path())
		_ = journal.SyncPath(d.Root)
	}
	return nil
}
