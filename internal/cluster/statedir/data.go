package statedir

import (
	"io/fs"
	"os"
	"path/filepath"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// WriteData keeps the data from which the nodes of a network learn, so that nodes can be added and restarted when
// the user's file has changed.
func (d NetworkDir) WriteData(rec *record.Network, encoded []byte) error {
	return WrapError(replaceFile(filepath.Join(d.Path(), rec.DataName()), encoded), "write the data of the nodes")
}

// ReadData returns what WriteData wrote, or nil for a network without data.
func (d NetworkDir) ReadData(rec *record.Network) ([]byte, error) {
	if !rec.HasData() {
		return nil, nil
	}
	encoded, err := os.ReadFile(filepath.Join(d.Path(), rec.DataName()))
	if err != nil {
		return nil, problem.Wrap(err, "read the data of network %q", d.Network).
			WithHint("without this file no node can start; start a new network with --data")
	}
	return encoded, nil
}

// RemoveOtherData removes the data of an earlier durable network of the same name.
func (d NetworkDir) RemoveOtherData(rec *record.Network) {
	names, _ := fs.Glob(os.DirFS(d.Path()), "dataset-*") // the pattern is right
	for _, name := range names {
		if name != rec.DataName() && ownName().MatchString(name) {
			_ = os.Remove(filepath.Join(d.Path(), name)) // or the next start does
		}
	}
}
