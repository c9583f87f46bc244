package wire

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
)

func TestABatchIsAsLargeAsANodeTakes(t *testing.T) {
	t.Parallel()
	const maxSize = 1 << 20
	for value, want := range map[string]int{
		strings.Repeat("x", 60_000):    17,
		strings.Repeat("{", 60_000):    2,
		strings.Repeat(",", 60_000):    4,
		strings.Repeat("\x01", 60_000): 2,
		"\ufffd":                       3542,
	} {
		var b Batch
		for b.Add(crdt.Write{Op: crdt.Set, Key: "k", Value: value}, maxSize) {
		}
		assert.Equal(t, want, len(b.Writes), "%.3q", value)
		payload := AppendJSON(nil, WriteRequest{Writes: b.Writes})
		assert.LessOrEqual(t, len(payload), maxSize)
		require.NoError(t, ParseWrites(payload, new(WriteRequest)))
	}
	assert.True(t, new(Batch).Add(crdt.Write{Op: crdt.Set, Key: "k"}, 1))
}

func TestAReplacementCharacterInOneWriteHidesNoSurrogateInAnother(t *testing.T) {
	t.Parallel()
	payload := `{"writes":[{"op":"set","key":"a","value":"\ufffd"},{"op":"set","key":"b","value":"\ud800"}]}`
	assert.ErrorIs(t, ParseWrites([]byte(payload), new(WriteRequest)), errLoneSurrogate)
}
