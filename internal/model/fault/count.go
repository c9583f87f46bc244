package fault

import (
	"strconv"
	"strings"
)

// intBits is the number of bits that an unsigned number may have, so that it fits into an int on every machine.
const intBits = 31

// isCountUnit reports whether a word turns the number before it into a count of nodes.
func isCountUnit(word string) bool {
	return strings.EqualFold(word, "nodes") || strings.EqualFold(word, "node")
}

// parseCount reads a count such as "5 nodes". It reports false for any other text.
func parseCount(text string) (Nodes, bool) {
	words := strings.Fields(text)
	if len(words) != 2 || !isCountUnit(words[1]) {
		return Nodes{}, false
	}
	count, err := strconv.ParseUint(words[0], 10, intBits)
	return Nodes{Which: Counted, Number: int(count)}, err == nil
}

// isDrawn reports whether the seed chooses the nodes.
func (nodes Nodes) isDrawn() bool { return nodes.Which == Percentage || nodes.Which == Counted }
