package record

import (
	"gossip/internal/files/nodename"
)

// GraphFile is what a network keeps from the file of its topology, besides the edges and their weights. The entries
// of a removed node stay, because traces and logs still refer to that node. The slices and maps are replaced,
// never changed, so copies of a record can share them.
type GraphFile struct {
	nodename.Table
	Note      string             `json:"note,omitempty"`      // how the file was read
	Positions map[int][2]float64 `json:"positions,omitempty"` // latitude and longitude, by node ID

	// EdgeValues has the values of the edges, by node ID. Each edge is listed under its end with the lower ID. If any
	// edge has a different value in each direction, all edges are listed under both ends instead.
	//
	// Like Node.Peers, each list is a string, which is the fastest form to read. "2=35 7=0.5" gives the edge to node 2
	// the value 35, and the edge to node 7 the value 0.5.
	EdgeValues map[int]string `json:"edge_values,omitempty"`
}

// Names returns the names of the nodes.
func (r Network) Names() nodename.Table {
	if r.File.Len() == 0 {
		return nodename.Table{}
	}
	return r.File.Among(r.IDs())
}
