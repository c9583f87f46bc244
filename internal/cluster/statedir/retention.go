package statedir

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"
	"time"

	"gossip/internal/cluster/record"
)

// MaxEndedKept is the number of ended networks whose directories are kept, so that their logs can be read.
// Durable networks do not count, and their directories always stay.
const MaxEndedKept = 16

// MarkEnded records that a network has ended. The caller holds its lock.
func (d NetworkDir) MarkEnded(rec *record.Network) error {
	rec.EndedNS = time.Now().UnixNano()
	if err := d.Write(rec); err != nil {
		return err
	}
	d.removeOldest()
	return nil
}

// removeOldest removes the directories of the oldest ended networks, so that MaxEndedKept remain. It also removes the
// directories that killed start commands have left behind. It never removes d, which the caller has locked. It ignores
// errors, because it is called again when the next network ends.
func (d NetworkDir) removeOldest() {
	sibling := func(name string) NetworkDir { return NetworkDir{Root: d.Root, Network: name, Warn: d.Warn} }

	names, _ := Networks(d.Root)
	var ended []*record.Network
	for _, name := range names {
		loaded, err := sibling(name).Read()
		switch {
		case name == d.Network: // d always stays
		case errors.Is(err, fs.ErrNotExist):
			// There is no state file, so the start command was killed or is still running. A running command holds the
			// lock, and removeIfEnded then does nothing.
			sibling(name).removeIfEnded()
		case err == nil && isRemovable(&loaded.Record):
			ended = append(ended, &loaded.Record)
		}
	}

	// Sort the networks that ended last to the front.
	slices.SortFunc(ended, func(a, b *record.Network) int { return cmp.Compare(b.EndedNS, a.EndedNS) })
	keptCount := min(len(ended), MaxEndedKept-1) // d is one of the MaxEndedKept
	for _, old := range ended[keptCount:] {
		sibling(old.Network).removeIfEnded()
	}
}

func isRemovable(rec *record.Network) bool { return rec.HasEnded() && !rec.Durable }

// removeIfEnded removes the directory of a network that has ended or never started.
func (d NetworkDir) removeIfEnded() {
	lock, err := d.TryLock()
	if lock == nil || err != nil {
		return // another command is using the directory
	}
	defer lock.Close()

	loaded, err := d.Read()
	neverStarted := errors.Is(err, fs.ErrNotExist)
	isDispensable := err == nil && isRemovable(&loaded.Record) && d.Displaced(&loaded.Record) == nil
	if (neverStarted || isDispensable) && !d.HoldsHosts() {
		_ = d.remove()
	}
}

// RemoveIfUnused removes the directory of a network if it was only created for the lock.
func (d NetworkDir) RemoveIfUnused() {
	if _, err := d.Read(); errors.Is(err, fs.ErrNotExist) && !d.HoldsHosts() {
		_ = d.remove()
	}
}
