package sim

// zones has the zone of each node by index; nil if there are no zones.
type zones []int

// apart reports whether two nodes are in different zones. They need not be neighbors.
func (z zones) apart(a, b uint32) bool { return z != nil && z[a] != z[b] }
