package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestFaultsOfIncidents(t *testing.T) {
	t.Parallel()
	for words, losesValues := range map[string]bool{
		"cut 2 <-> rest by 50%": true, "cut rest -> 2 on udp": true, "leave 2 at 1s for 1s": true,
		"cut 2 <-> rest by 0%": false, "lag 2 by 500ms": false, "pause 2 for 100ms every 500ms": false,
	} {
		r := (&trial{behaviors: with(floods), nodes: 2, faults: []string{words}}).result(t)
		assert.Equal(t, losesValues, r.Values.Lost > 0, words)
		assert.Equal(t, losesValues, r.Messages.Dropped > 0, words)
		if words == "lag 2 by 500ms" {
			assert.Greater(t, float64(r.Latency.Max), 250.0)
		}
	}
}
