package text

// EditDistance returns the Levenshtein distance: how many bytes must be inserted, deleted or replaced to turn
// a into b.
func EditDistance(a, b string) int {
	// row[j] is the distance between b[:j] and the part of a that has been read.
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}

	for i := range len(a) {
		diagonal := row[0] // the value that row[j] had before a[i] was read
		row[0]++
		for j := range len(b) {
			// There are three ways to turn a[:i+1] into b[:j+1].
			byReplacing := diagonal
			if a[i] != b[j] {
				byReplacing++
			}
			byInserting := row[j] + 1
			byDeleting := row[j+1] + 1

			diagonal = row[j+1]
			row[j+1] = min(byReplacing, byInserting, byDeleting)
		}
	}
	return row[len(b)]
}
