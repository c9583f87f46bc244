package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAHeadlineFigureNamesItsProtocol(t *testing.T) {
	for _, q := range []quantity{messagesPerSecond, simulationSeconds} {
		b := &bench{options: options{sizes: fullSizes()}, figures: figures{{q, "dedup"}: 2}}

		item, err := b.headline(t.Context())
		require.NoError(t, err)
		assert.Contains(t, item, "`dedup`")
	}
}
