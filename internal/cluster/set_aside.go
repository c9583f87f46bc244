package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
)

// asideSuffix ends the name that a durable network with data gets when a new network takes its name.
const asideSuffix = "-previous"

// dataStatus reports whether the journals hold messages or keys. It returns "" for a network that is not durable.
func (n *Network) dataStatus(ctx context.Context) record.DataStatus {
	rec := &n.record
	switch {
	case !rec.Durable:
		return ""
	case len(rec.Hosts) == 0:
		return n.dir.DataStatus(rec)
	case rec.HasEnded(): // its slices need not run any more
		return cmp.Or(rec.SliceData, record.DataUnknown)
	}

	ask := func(c *slice.Client) record.DataStatus { return c.DataStatus(ctx, rec.CreatedNS) }
	answers := parallel.Each(n.sliceClients(), ask)
	switch {
	case slices.Contains(answers, record.DataSaved):
		return record.DataSaved
	case slices.Contains(answers, record.DataUnknown):
		return record.DataUnknown
	}
	return record.DataNone
}

// finishReplacing sets aside the network that n has displaced, if there is one, and then removes what is left of
// earlier networks. The caller holds the lock.
func (n *Network) finishReplacing(ctx context.Context) error {
	displaced := n.dir.Displaced(&n.record)
	if displaced == nil {
		return nil
	}

	if err := n.setAside(ctx, n.stateDir.newNetwork(*displaced)); err != nil {
		return problem.Wrap(err, "the earlier network %q stays in %s, because it could not be set aside",
			displaced.Network, n.dir.JournalDir(displaced))
	}
	n.removeEarlierFiles()
	return nil
}

// finishReplacingOrWarn is finishReplacing for a command that succeeds in any case.
func (n *Network) finishReplacingOrWarn(ctx context.Context) {
	if err := n.finishReplacing(ctx); err != nil {
		n.stateDir.warnf("%v; list-networks tries again", err)
	}
}

// finishKilledStarts sets aside the networks that killed starts have displaced. It skips those that are locked.
func (d StateDir) finishKilledStarts(ctx context.Context) {
	names, _ := statedir.Networks(d.Path)
	for _, name := range names {
		d.finishKilledStart(ctx, name)
	}
}

func (d StateDir) finishKilledStart(ctx context.Context, network string) {
	n, err := d.read(network)
	if err != nil || n.dir.Displaced(&n.record) == nil {
		return
	}

	lock, _ := n.dir.TryLock()
	if lock == nil {
		return
	}
	defer lock.Close()

	if n, err := d.read(network); err == nil { // read it again, now under the lock
		n.finishReplacingOrWarn(ctx)
	}
}

// setAside gives the network that n has displaced another name, and tells the user.
func (n *Network) setAside(ctx context.Context, earlier *Network) error {
	status := earlier.dataStatus(ctx)
	if status == record.DataNone { // it has lost its data since a failed start prepared it
		return nil
	}

	place, err := earlier.findAsidePlace(status)
	if err != nil {
		return err
	}
	defer place.lock.Close()
	if err := n.dir.SetAside(earlier.record, place.dir); err != nil {
		return err
	}

	name := place.dir.Network
	if older := place.older; older != nil {
		older.removeRemoteJournals()
		started := time.Unix(0, older.record.CreatedNS).Format(time.DateTime)
		n.stateDir.warnf("the older network %q, started at %s, was deleted to free its name", name, started)
	}

	purpose := "to resume it"
	mayShareSlices := len(n.record.Hosts) > 0 && n.record.Job == nil && len(earlier.record.Hosts) > 0
	if mayShareSlices { // a slice runs one network at a time
		purpose = "to resume it, stop the new network, and run"
	}
	warning := note.Warningf("the earlier network %q and its data were set aside as %q, until the next one with data "+
		"takes its place", n.record.Network, name)
	warning.Command = new(resumeAsideCommand(purpose, name))
	n.stateDir.warn(warning)
	return nil
}

// An asidePlace is a locked directory to which a displaced network can move.
type asidePlace struct {
	dir   statedir.NetworkDir
	lock  *statedir.Lock
	older *Network // the network that is deleted by the move; nil if there is none
}

// findAsidePlace returns the first usable one of NAME-previous, NAME-previous-2 and so on, for a displaced network with
// the given status.
func (n *Network) findAsidePlace(status record.DataStatus) (asidePlace, error) {
	for number := 1; ; number++ {
		dir := n.dir.WithSuffix(asideSuffix)
		if number > 1 {
			dir = n.dir.WithSuffix(fmt.Sprintf("%s-%d", asideSuffix, number))
		}
		if dir.IsForeign() {
			continue
		}

		lock, err := dir.TryLock()
		if err != nil {
			return asidePlace{}, err
		}
		if lock == nil { // another command is using the name
			continue
		}

		if older, isUsable := n.canMoveTo(dir, status); isUsable {
			return asidePlace{dir: dir, lock: lock, older: older}, nil
		}
		lock.Close()
	}
}

// canMoveTo reports whether a displaced network may move to a directory, and which network it would replace. It may
// replace only one that was set aside from the same name and never resumed, and only if it is known to hold data.
func (n *Network) canMoveTo(dir statedir.NetworkDir, status record.DataStatus) (older *Network, ok bool) {
	there, err := n.stateDir.read(dir.Network)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, !dir.HoldsHosts()
	case err != nil, there.record.SetAsideFrom != n.record.Network:
		return nil, false
	case there.record.CreatedNS == n.record.CreatedNS: // an interrupted move of this network
		return nil, true
	}
	return there, status == record.DataSaved
}

// SetAsideFrom lists the networks that were set aside from a name, and have not been resumed since.
func (d StateDir) SetAsideFrom(network string) []string {
	names, _ := statedir.Networks(d.Path)
	d.Warn = nil // damage in other networks does not concern this command
	return slices.DeleteFunc(names, func(name string) bool {
		other, err := d.read(name)
		return err != nil || other.record.SetAsideFrom != network
	})
}
