package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster/record"
)

func TestSettingsOf(t *testing.T) {
	t.Parallel()
	name, params := record.Network{}.Settings()
	assert.Equal(t, "flood", name)
	assert.Equal(t, map[string]string{"linger": "0"}, params)
	name, params = record.Network{Protocol: "rumor", Params: map[string]string{"k": "3"}}.Settings()
	assert.Equal(t, "rumor", name)
	assert.Equal(t, "3", params["k"])
	assert.Equal(t, "1", params["fanout"], "the default")
	name, params = record.Network{Protocol: "of tomorrow"}.Settings()
	assert.Equal(t, "of tomorrow", name)
	assert.Equal(t, map[string]string{}, params)
}
