package statedir

import (
	"io/fs"
	"os"
	"path/filepath"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// WriteData keeps a copy of the training data of a network, so that nodes can be added and restarted even after the
// user's file has changed.
func (d NetworkDir) WriteData(rec *record.Network, encoded []byte) error {
	path := filepath.Join(d.Path(), rec.DataName())
	return WrapError(replaceFile(path, encoded), "write the data of the nodes")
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

// RemoveOtherData removes all data files except that of rec. An earlier durable network of the same name may have
// left such a file.
func (d NetworkDir) RemoveOtherData(rec *record.Network) {
	names, _ := fs.Glob(os.DirFS(d.Path()), "dataset-*") // only a malformed pattern is an error
	for _, name := range names {
		if name != rec.DataName() && ownName().MatchString(name) {
			_ = os.Remove(filepath.Join(d.Path(), name)) // if this fails, the next start tries again
		}
	}
}
