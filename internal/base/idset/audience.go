package idset

// Mask returns a slice that says, for each of n node indexes, whether the node's ID is in ids.
func Mask(ids []int, n int) []bool {
	mask := make([]bool, n)
	for _, id := range ids {
		mask[id-1] = true
	}
	return mask
}
