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
	// BackupFile is a copy of the state file of a durable network, without which it could not be resumed.
	BackupFile = RecordFile + ".backup"
	// unrecordedFile is in a directory of journals until its network is recorded. It tells what a killed
	// start has left from journals whose state file is lost.
	unrecordedFile = "unrecorded"
)

// recordCopy is the state file or its backup.
type recordCopy struct {
	record   record.Network
	data     []byte
	isBackup bool  // it was read in place of the state file
	err      error // why it cannot be used; fs.ErrNotExist if it is missing
}

func (d NetworkDir) readCopy(name string) (c recordCopy) {
	if c.data, c.err = os.ReadFile(filepath.Join(d.Path(), name)); c.err != nil {
		return c
	}
	if c.err = json.Unmarshal(c.data, &c.record); c.err == nil {
		c.err = c.record.Validate(d.Network)
	}
	return c
}

// readSoundCopy reads the state file, or its backup if the file is damaged or missing, but not if a later
// version has written it. The error is fs.ErrNotExist only if the directory has no journals to lose.
func (d NetworkDir) readSoundCopy() (recordCopy, error) {
	own := d.readCopy(RecordFile)
	if own.err == nil && d.hasJournalDir(&own.record) {
		return own, nil
	}
	if own.err == nil && !own.record.Durable && exists(d.JournalDir(&own.record)) {
		own.err = errors.New("the network has journals, but is not recorded as durable")
	}
	if backup := d.readCopy(BackupFile); backup.err == nil && own.record.Format <= record.LatestFormat {
		if own.err == nil && own.record.StartID == backup.record.StartID && d.hasJournalDir(&backup.record) {
			own.err = errors.New("it does not name the journals of the network")
		}
		if own.err != nil && !d.wasJustRecorded(own) {
			return backup.replacing(d, own.err), nil
		}
	}
	isMissing := errors.Is(own.err, fs.ErrNotExist)
	switch {
	case own.err == nil, isMissing && (d.newestJournals() == "" || d.wasJustRecorded(own)):
		return own, own.err
	case own.data == nil && !isMissing:
		return own, WrapError(own.err, "read the state of network %q", d.Network)
	}
	return own, &problem.Error{Kind: problem.Failed, Err: describeDamage(own.err),
		Text: fmt.Sprintf("the state file %s cannot be used", d.RecordPath()),
		Hint: d.AbandonHint(fmt.Sprintf(
			"stop any remaining nodes manually (pgrep -af -- '--network %s ' finds them), then", d.Network))}
}

// wasJustRecorded reports whether a start has written the state file since it was found missing.
func (d NetworkDir) wasJustRecorded(own recordCopy) bool {
	return errors.Is(own.err, fs.ErrNotExist) && exists(d.RecordPath())
}

func (c recordCopy) replacing(d NetworkDir, damage error) recordCopy {
	c.isBackup = true
	if d.Warn != nil {
		d.Warn(fmt.Sprintf("the state file %s cannot be used: %v; its backup is used instead",
			d.RecordPath(), describeDamage(damage)))
	}
	return c
}

// describeDamage returns an error that callers do not take for a network that does not exist.
func describeDamage(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return errors.New("it is missing")
	}
	return err
}

// backUp follows each write of the state file of a durable network. That change is visible already, so an
// error here cannot take it back.
func (d NetworkDir) backUp(rec *record.Network, data []byte) {
	_ = replaceFile(filepath.Join(d.Path(), BackupFile), data)
	_ = os.Remove(filepath.Join(d.JournalDir(rec), unrecordedFile))
}

// AbandonHint says how to get rid of a network that cannot be used any more, after the given words. Every
// hint to remove its directory comes from here, so that none costs the journals.
func (d NetworkDir) AbandonHint(when string) string {
	journals := d.newestJournals()
	if journals == "" {
		return when + " remove " + d.Path()
	}
	name := d.Network[:min(len(d.Network), record.MaxNameLength-len("-restored"))] + "-restored"
	restored := NetworkDir{Root: d.Root, Network: name}
	flags := "-N " + name + " --state-dir " + text.ShellWord(d.Root)
	return strings.Join([]string{
		when + " copy the journals, which hold the messages and the shared state, into a new network:",
		fmt.Sprintf("  gossip start-network line -n %d --durable --ports-origin 0 %s &&",
			lastJournal(journals), flags),
		"  gossip stop-network " + flags + " &&",
		fmt.Sprintf("  cp %s/*.journal %s/journals-*/ &&", text.ShellWord(journals), text.ShellWord(restored.Path())),
		"  gossip start-network --resume " + flags,
		"keep " + d.Path() + " until you have checked the new network: it has the only journals",
	}, "\n")
}
