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

func TestEditDistance(t *testing.T) {
	for _, tt := range []struct {
		a, b string
		want int
	}{
		{"", "", 0}, {"", "ring", 4}, {"ring", "ring", 0}, {"ring", "rung", 1}, {"ring", "string", 2},
		{"ring", "rnig", 2}, {"flood", "lod", 2}, {"rumor", "humour", 2},
	} {
		assert.Equal(t, tt.want, editDistance(tt.a, tt.b), "%q to %q", tt.a, tt.b)
		assert.Equal(t, tt.want, editDistance(tt.b, tt.a), "%q to %q", tt.b, tt.a)
	}
}
