package wire

// The bounds of Peer.Weight. They are those of the weight of an edge in package topology.
const (
	MinWeight = 1e-6
	MaxWeight = 1e6
)
