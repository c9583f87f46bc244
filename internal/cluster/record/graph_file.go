package record

import (
	"gossip/internal/files/nodename"
)

// GraphFile is what a network keeps of the file of its topology, besides the edges and their weights. The
// entries of a removed node stay, because traces and logs still refer to it. Its slices and maps are replaced,
// never changed, so copies of a record can share them.
type GraphFile struct {
	nodename.Table
	Note      string             `json:"note,omitempty"`      // how the file was read
	Positions map[int][2]float64 `json:"positions,omitempty"` // latitude and longitude, by node ID

	// EdgeValues has the values of the edges from each node to those with higher IDs, and also to the others if
	// some edge has a value for each direction. Like Node.Peers, they are a text, which is read fastest: "2=35 7=0.5".
	EdgeValues map[int]string `json:"edge_values,omitempty"`
}

// Names returns the names of the nodes.
func (r Network) Names() nodename.Table {
	if r.File.Len() == 0 {
		return nodename.Table{}
	}
	return r.File.Among(r.IDs())
}
