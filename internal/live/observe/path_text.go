package observe

import (
	"cmp"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

const pathArrow = " ➜ "

// PathLines writes the path of a message with the numbers of its nodes. If any of them has a name, a second line has
// the names.
func PathLines(p text.Page, path []int) []string {
	lines := []string{p.Numbers(path, pathArrow)}
	if !p.HasLabels(path) {
		return lines
	}

	names := make([]string, len(path))
	for i, id := range path {
		names[i] = p.Paint(id, cmp.Or(p.NodeLabel(id), strconv.Itoa(id)))
	}
	return append(lines, strings.Join(names, pathArrow))
}
