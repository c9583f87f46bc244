package history

import (
	"fmt"
	"strings"
	"time"

	"gossip/internal/base/text"
)

// Label names ascending nodes in both ways: "node 1 (n0)", or "nodes 1..3, 7 (n0..n2, n6)".
func Label(nodes ...int) string {
	indexes := make([]int, len(nodes))
	for i, node := range nodes {
		indexes[i] = node - 1
	}
	names := "n" + strings.NewReplacer("..", "..n", " ", " n").Replace(text.Ranges(indexes))
	if len(nodes) == 1 {
		return fmt.Sprintf("node %d (%s)", nodes[0], names)
	}
	return fmt.Sprintf("nodes %s (%s)", text.Ranges(nodes), names)
}

// Time writes a time of the run, as in 7.215s.
func Time(at time.Duration) string { return fmt.Sprintf("%.3fs", at.Seconds()) }
