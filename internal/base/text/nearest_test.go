package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNearest(t *testing.T) {
	protocols := []string{"flood", "dedup", "rumor", "antientropy", "hybrid", "plumtree", "pushsum", "averaging"}
	assert.Equal(t, []string{"plumtree"}, Nearest("plumtre", protocols))
	assert.Equal(t, []string{"rumor"}, Nearest("Rumour", protocols))
	assert.Empty(t, Nearest("xyzzy", protocols))
	assert.Equal(t, []string{"num-nodes"}, Nearest("nodes", []string{"num-nodes", "state-dir"}), "its end")
	assert.Equal(t, []string{"plumtree", "pushsum"}, Nearest("p", protocols), "beginnings, in the given order")
	assert.Equal(t, protocols, Nearest("", protocols), "no name is suggested twice")
}
