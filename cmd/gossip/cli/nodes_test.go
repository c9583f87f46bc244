package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func cliWithoutNetworks(t *testing.T) *cli {
	return newCLI(newTestStreams(map[string]string{"GOSSIP_STATE_DIR": t.TempDir()}).streams)
}

func TestNodeList(t *testing.T) {
	t.Parallel()
	c := cliWithoutNetworks(t)
	ids, err := c.parseNodeList("3, 7,Gossip-Node-9")
	require.NoError(t, err)
	assert.Equal(t, []int{3, 7, 9}, ids)
	for _, text := range []string{"", "3,", ",", "3;7", "0"} {
		_, err := c.parseNodeList(text)
		assert.Error(t, err, text)
	}
}
