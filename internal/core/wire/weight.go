package wire

// The bounds of Peer.Weight. They equal the bounds of the weight of an edge in package topology.
const (
	MinWeight = 1e-6
	MaxWeight = 1e6
)
