package parallel

import (
	"slices"
	"sync/atomic"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

func TestEachAsksEachOnce(t *testing.T) {
	t.Parallel()
	property.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfN(rapid.Int(), 0, 3*Limit).Draw(t, "list")
		var asked atomic.Int32
		answers := Each(list, func(i int) int {
			asked.Add(1)
			return i
		})
		assert.True(t, slices.Equal(list, answers))
		assert.Len(t, list, int(asked.Load()))
	})
}
