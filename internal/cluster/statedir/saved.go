package statedir

import (
	"errors"
	"fmt"
	"io/fs"

	"gossip/internal/cluster/record"
	"gossip/internal/real/saved"
)

// Saved has the peers and subscriptions that durable nodes have saved. Commands and slices exchange it as JSON.
type Saved struct {
	Files    map[int]saved.File `json:",omitempty"` // the files that were read, by node ID
	Failures []string           `json:",omitempty"` // why other files that exist could not be read
}

// ReadSaved reads what some nodes of a durable network have saved.
func (d NetworkDir) ReadSaved(rec *record.Network, ids []int) Saved {
	dir := d.JournalDir(rec)
	all := Saved{Files: make(map[int]saved.File)}
	for _, id := range ids {
		file, err := saved.Read(dir, id)
		switch {
		case err == nil:
			all.Files[id] = file
		case !errors.Is(err, fs.ErrNotExist):
			all.Failures = append(all.Failures, fmt.Sprintf("cannot use %s: %v", saved.Path(dir, id), err))
		}
	}
	return all
}
