package recording

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestATraceThatIsTooLargeIsCut(t *testing.T) {
	write, err := designOf(t, "topology=random 3&num-nodes=16&protocol=dedup&seed=3").Trace()
	require.NoError(t, err)
	var trace bytes.Buffer
	require.NoError(t, write(t.Context(), &trace))
	r, err := ReadTrace(&boundedTrace{&trace, 4000})
	require.NoError(t, err)
	assert.True(t, r.IsCut)
	assert.Less(t, len(r.Deliveries.At), 16)
	assert.GreaterOrEqual(t, r.End, r.Deliveries.At[len(r.Deliveries.At)-1])
	assert.Regexp(t, `^the run is shown only until [\d.]+ms, because it has too many events`, r.Note)
}
