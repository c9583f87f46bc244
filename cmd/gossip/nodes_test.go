package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNodeList(t *testing.T) {
	t.Parallel()
	var l nodeList
	require.NoError(t, l.Set("3, 7,Gossip-Node-9"))
	assert.Equal(t, []int{3, 7, 9}, []int(l))
	for _, text := range []string{"", "3,", ",", "3;7", "0"} {
		assert.Error(t, l.Set(text), text)
	}
}
