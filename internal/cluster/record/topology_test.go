package record

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTopologyIsFlat(t *testing.T) {
	t.Parallel()
	data, err := json.Marshal(Topology{Kind: "random", Seed: 7, Params: map[string]any{"degree": 3}})
	require.NoError(t, err)
	assert.JSONEq(t, `{"kind":"random","seed":7,"degree":3}`, string(data))
	var bare Topology
	require.NoError(t, json.Unmarshal([]byte(`{"kind":"full","seed":1}`), &bare))
	assert.Equal(t, Topology{Kind: "full", Seed: 1, Params: map[string]any{}}, bare)
}
