package statedir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
)

const (
	// BackupFile is a copy of the state file. Only a durable network has one, so that it can be resumed even if its
	// state file is lost.
	BackupFile = RecordFile + ".backup"
	// unrecordedFile marks a directory of journals until its network is recorded. It distinguishes the leftovers of a
	// killed start from journals whose state file is lost.
	unrecordedFile = "unrecorded"
)

// recordCopy is the state file or its backup.
type recordCopy struct {
	record   record.Network
	data     []byte
	isBackup bool  // the copy was read in place of the state file
	err      error // why the copy cannot be used; fs.ErrNotExist if it is missing
}

func (d NetworkDir) readCopy(name string) (c recordCopy) {
	c.data, c.err = os.ReadFile(filepath.Join(d.Path(), name))
	if c.err == nil {
		c.err = json.Unmarshal(c.data, &c.record)
	}
	if c.err == nil {
		c.err = c.record.Validate(d.Network)
	}
	return c
}

// readSoundCopy reads the state file, or the backup if the state file is damaged or missing. A valid state file counts
// as damaged too if it would make commands overlook the journals of the network. The backup never replaces a state file
// that a later version of gossip has written.
//
// The error is fs.ErrNotExist only if the directory has no journals, because callers then treat the name as free.
func (d NetworkDir) readSoundCopy() (recordCopy, error) {
	primary := d.readCopy(RecordFile)
	if primary.err == nil && d.hasJournalDir(&primary.record) {
		return primary, nil // the network is durable, and its journals are where the state file says
	}
	if primary.err == nil && !primary.record.Durable && exists(d.JournalDir(&primary.record)) {
		primary.err = errors.New("the network has journals, but is not recorded as durable")
	}

	backup := d.readCopy(BackupFile)
	isFromLaterVersion := primary.record.Format > record.LatestFormat
	if backup.err == nil && !isFromLaterVersion {
		// The state file leads to no journals. If the backup is from the same start and does lead to journals, the
		// state file is wrong.
		isSameStart := primary.record.StartID == backup.record.StartID
		if primary.err == nil && isSameStart && d.hasJournalDir(&backup.record) {
			primary.err = errors.New("it does not name the journals of the network")
		}
		if primary.err != nil && !d.wasJustRecorded(primary) {
			return d.useBackup(backup, primary.err), nil
		}
	}

	if primary.err != nil {
		return primary, d.explainUnusable(primary)
	}
	return primary, nil
}

// explainUnusable returns the error for a state file that cannot be used, and that no backup replaces.
func (d NetworkDir) explainUnusable(primary recordCopy) error {
	isMissing := errors.Is(primary.err, fs.ErrNotExist)
	if isMissing && (d.newestJournals() == "" || d.wasJustRecorded(primary)) {
		return primary.err // the network does not exist, or did not when the file was read
	}
	if !isMissing && primary.data == nil { // the file could not be read, so nothing is known about its content
		return WrapError(primary.err, "read the state of network %q", d.Network)
	}

	stop := fmt.Sprintf("stop any remaining nodes manually (pgrep -af -- '--network %s ' finds them), then", d.Network)
	return &problem.Error{Kind: problem.Failed, Err: describeDamage(primary.err),
		Text: fmt.Sprintf("the state file %s cannot be used", d.RecordPath()),
		Hint: d.AbandonHint(stop)}
}

// wasJustRecorded reports whether the state file was missing when primary was read, but exists by now. The file is then
// not lost: a start has written it in the meantime.
func (d NetworkDir) wasJustRecorded(primary recordCopy) bool {
	return errors.Is(primary.err, fs.ErrNotExist) && exists(d.RecordPath())
}

// useBackup warns about the damage of the state file, and returns the backup, marked as its replacement.
func (d NetworkDir) useBackup(backup recordCopy, damage error) recordCopy {
	backup.isBackup = true
	if d.Warn != nil {
		d.Warn(fmt.Sprintf("the state file %s cannot be used: %v; its backup is used instead",
			d.RecordPath(), describeDamage(damage)))
	}
	return backup
}

// describeDamage replaces fs.ErrNotExist by another error, so that callers do not conclude that the network does not
// exist.
func describeDamage(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return errors.New("it is missing")
	}
	return err
}

// backUp writes the backup, and removes unrecordedFile. It runs after each write of the state file of a durable
// network. It ignores errors, because the new state file is visible already and cannot be taken back.
func (d NetworkDir) backUp(rec *record.Network, data []byte) {
	_ = replaceFile(filepath.Join(d.Path(), BackupFile), data)
	_ = os.Remove(filepath.Join(d.JournalDir(rec), unrecordedFile))
}

// AbandonHint returns a hint that begins with the words in prefix, and says how to get rid of a network that cannot be
// used any more. Every hint to remove the directory of a network comes from here, so that no hint makes a user lose
// journals.
func (d NetworkDir) AbandonHint(prefix string) string {
	journals := d.newestJournals()
	if journals == "" {
		return prefix + " remove " + d.Path()
	}

	restored := d.WithSuffix("-restored")
	flags := "-N " + restored.Network + " --state-dir " + text.ShellWord(d.Root)

	return strings.Join([]string{
		prefix + " copy the journals, which hold the messages and the shared state, into a new network:",
		fmt.Sprintf("  gossip start-network line -n %d --durable --ports-origin 0 %s &&",
			lastJournal(journals), flags),
		"  gossip stop-network " + flags + " &&",
		fmt.Sprintf("  cp %s/*.journal %s/journals-*/ &&", text.ShellWord(journals), text.ShellWord(restored.Path())),
		"  gossip start-network --resume " + flags,
		"keep " + d.Path() + " until you have checked the new network: it has the only journals",
	}, "\n")
}
