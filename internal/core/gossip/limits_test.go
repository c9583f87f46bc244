package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPathThatWasNotKeptIsNotFreeTheNextTime(t *testing.T) {
	var paths PathAllocator
	paths.enableCache()
	paths.New([]NodeID{1, 2})
	paths.takeBytes()
	paths.New([]NodeID{1, 2, 3, 4, 5})
	paths.New([]NodeID{1, 2, 3, 4, 5})
	assert.EqualValues(t, 3*pathBytes, paths.takeBytes())
}

func TestPassedKeysAreBounded(t *testing.T) {
	var passed passedKeys
	for ns := range int64(2 * maxPassed) {
		require.False(t, passed.has(Key{Origin: 1, Time: ns + 1}))
		passed.add(Key{Origin: 1, Time: ns + 1})
	}
	assert.True(t, passed.has(Key{Origin: 1, Time: 1}))
	assert.Less(t, len(passed.later), maxPassed)
}
