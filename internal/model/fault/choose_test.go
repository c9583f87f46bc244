package fault

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/nodename"
)

func TestChooseNodes(t *testing.T) {
	ids, names := []int{1, 2, 4, 7}, nodename.Table{Names: []string{"ann", "bob"}}
	for text, want := range map[string][]int{
		"all": ids, "100%": ids, "4 nodes": ids, "2..7": {2, 4, 7}, "7,bob,2": {2, 7},
		"4..2000000000": {4, 7, 2000000000},
	} {
		chosen, _, err := ChooseNodes(text, names, ids, nil, 1)
		require.NoError(t, err, text)
		assert.Equal(t, want, chosen, text)
	}
	half, isDrawn, err := ChooseNodes("50%", names, ids, nil, 1)
	require.NoError(t, err)
	assert.True(t, isDrawn)
	assert.Len(t, half, 2)
	assert.Subset(t, ids, half)
	for _, text := range []string{"", "rest", "5 nodes", "1%", "101%", "carl", "0"} {
		_, _, err := ChooseNodes(text, names, ids, nil, 1)
		assert.Error(t, err, text)
	}
}
