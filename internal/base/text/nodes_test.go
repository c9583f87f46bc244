package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParseNode(t *testing.T) {
	for text, want := range map[string]int{
		"3": 3, "16": 16, "Gossip-Node-3": 3, "16777216": 16777216, "007": 7,
	} {
		got, err := ParseNode(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got)
	}
	for _, text := range []string{
		"", "0", "-1", "+1", "1.5", "x", "3x", "0x3", "1_0", "16777217", "99999999999", "Gossip-Node-",
		"Gossip-Node-0",
		"gossip-node-3", " 3", "3\n", "٣",
	} {
		_, err := ParseNode(text)
		assert.Error(t, err, text)
	}
}
