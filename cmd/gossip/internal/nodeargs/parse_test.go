package nodeargs

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
)

func TestNodeList(t *testing.T) {
	t.Parallel()
	c := clitest.WithoutNetworks(t)
	ids, err := ParseList(c, "3, 7,Gossip-Node-9")
	require.NoError(t, err)
	assert.Equal(t, []int{3, 7, 9}, ids)
	for _, text := range []string{"", "3,", ",", "3;7", "0"} {
		_, err := ParseList(c, text)
		assert.Error(t, err, text)
	}
}
