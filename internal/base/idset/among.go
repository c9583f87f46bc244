package idset

import (
	"slices"
)

// InList reports whether a list of IDs has an ID.
func InList(ascending []int, id int) bool {
	_, found := slices.BinarySearch(ascending, id)
	return found
}
