package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gossip/internal/problem"
)

const (
	// backupFile is a copy of the state file of a durable network, without which it could not be resumed.
	backupFile = stateFile + ".backup"
	// unrecordedFile is in a directory of journals until its network is recorded. It tells what a killed
	// start has left from journals whose state file is lost.
	unrecordedFile = "unrecorded"
)

// stateCopy is the state file or its backup.
type stateCopy struct {
	state State
	data  []byte
	err   error // why it cannot be used; fs.ErrNotExist if it is missing
}

func (d StateDir) readCopy(network, name string) (c stateCopy) {
	if c.data, c.err = os.ReadFile(filepath.Join(d.networkDir(network), name)); c.err != nil {
		return c
	}
	if c.err = json.Unmarshal(c.data, &c.state); c.err == nil {
		c.err = c.state.check(network)
	}
	return c
}

// readSoundCopy reads the state file, or its backup if the file is damaged or missing, but not if a later
// version has written it. The error is fs.ErrNotExist only if the directory has no journals to lose.
func (d StateDir) readSoundCopy(network string) (stateCopy, error) {
	own := d.readCopy(network, stateFile)
	if own.err == nil && d.hasJournalDir(&own.state) {
		return own, nil
	}
	if own.err == nil && !own.state.Durable && exists(d.journalDir(&own.state)) {
		own.err = errors.New("the network has journals, but is not recorded as durable")
	}
	if backup := d.readCopy(network, backupFile); backup.err == nil && own.state.Format <= tlsFormat {
		if own.err == nil && own.state.StartID == backup.state.StartID && d.hasJournalDir(&backup.state) {
			own.err = errors.New("it does not name the journals of the network")
		}
		if own.err != nil && !d.wasJustRecorded(network, own) {
			return backup.replacing(d, network, own.err), nil
		}
	}
	isMissing := errors.Is(own.err, fs.ErrNotExist)
	switch {
	case own.err == nil, isMissing && (d.newestJournals(network) == "" || d.wasJustRecorded(network, own)):
		return own, own.err
	case own.data == nil && !isMissing:
		return own, stateFailed(own.err, "read the state of network %q", network)
	}
	return own, &problem.Error{Kind: problem.Failed, Err: describeDamage(own.err),
		Text: fmt.Sprintf("the state file %s cannot be used", d.statePath(network)),
		Hint: d.abandonHint(network, fmt.Sprintf(
			"stop any remaining nodes manually (pgrep -af -- '--network %s ' finds them), then", network))}
}

// wasJustRecorded reports whether a start has written the state file since it was found missing.
func (d StateDir) wasJustRecorded(network string, own stateCopy) bool {
	return errors.Is(own.err, fs.ErrNotExist) && exists(d.statePath(network))
}

func (c stateCopy) replacing(d StateDir, network string, damage error) stateCopy {
	c.state.fromBackup = true
	if d.Warn != nil {
		d.Warn(fmt.Sprintf("the state file %s cannot be used: %v; its backup is used instead",
			d.statePath(network), describeDamage(damage)))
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
func (d StateDir) backUp(s *State, data []byte) {
	_ = replaceFile(filepath.Join(d.networkDir(s.Network), backupFile), data)
	_ = os.Remove(filepath.Join(d.journalDir(s), unrecordedFile))
}

// makeJournalDir creates the directory for the journals of a network, unless it exists.
func (d StateDir) makeJournalDir(s *State) error {
	if d.hasJournalDir(s) {
		return nil
	}
	err := os.MkdirAll(d.journalDir(s), 0o700)
	if err == nil {
		err = os.WriteFile(filepath.Join(d.journalDir(s), unrecordedFile), nil, 0o600)
	}
	return stateFailed(err, "create the journal directory")
}

func (d StateDir) hasJournalDir(s *State) bool { return s.Durable && exists(d.journalDir(s)) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// newestJournals returns the last directory with journals of a network that was recorded; "" if there is
// none.
func (d StateDir) newestJournals(network string) string {
	for _, name := range slices.Backward(d.journalDirs(network)) {
		dir := filepath.Join(d.networkDir(network), name)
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

// abandonHint says how to get rid of a network that cannot be used any more, after the given words. Every
// hint to remove its directory comes from here, so that none costs the journals.
func (d StateDir) abandonHint(network, when string) string {
	journals := d.newestJournals(network)
	if journals == "" {
		return when + " remove " + d.networkDir(network)
	}
	name := network[:min(len(network), maxNameLength-len("-restored"))] + "-restored"
	flags := "-N " + name + " --state-dir " + shellWord(d.Path)
	return strings.Join([]string{
		when + " copy the journals, which hold the messages and the shared state, into a new network:",
		fmt.Sprintf("  gossip start-network line -n %d --durable --ports-origin 0 %s &&",
			lastJournal(journals), flags),
		"  gossip stop-network " + flags + " &&",
		fmt.Sprintf("  cp %s/*.journal %s/journals-*/ &&", shellWord(journals), shellWord(d.networkDir(name))),
		"  gossip start-network --resume " + flags,
		"keep " + d.networkDir(network) + " until you have checked the new network: it has the only journals",
	}, "\n")
}

// shellWord quotes a path for a shell, if it needs that.
func shellWord(path string) string {
	if !strings.ContainsAny(path, " \t\"'\\$`&|;<>()*?[]{}#~!") {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}
