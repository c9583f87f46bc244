package e2e

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnAddedNodeGetsWhatWasSetForAll(t *testing.T) {
	t.Parallel()

	sub(t, "a city, topics and tags", func(l *lab) {
		l.start("line -n 2 --latency world --subscribe lobby --subscribe few=1..2 --tag all:zone=a --tag all:old=1")
		l.do("set-tag all role=cache")
		l.do("remove-tag all old")
		assert.NotContains(l, l.do("add-node --peers 1 --tag zone=b"), "note")

		rec := l.network().Record()
		assert.Equal(l, []string{"role=cache", "zone=b"}, rec.Tags(3))
		assert.Equal(l, []string{"lobby"}, l.status(3).Topics)

		fromCity := l.status(3).Peers[0].Latency
		latency, err := time.ParseDuration(fromCity)
		require.NoError(l, err)
		assert.GreaterOrEqual(l, latency, 4*time.Millisecond)
		assert.Equal(l, fromCity, l.status(1).Peers[1].Latency)

		l.do("fault --latency=1s")
		assert.Equal(l, "1s", l.status(3).Peers[0].Latency, "an injected latency covers the table")
		l.do("heal latency")
		assert.Equal(l, fromCity, l.status(3).Peers[0].Latency)
	})

	sub(t, "an input", func(l *lab) {
		l.start("-n 1 --protocol pushsum --values 100")
		l.do("add-node")
		assert.InDelta(l, 100, *l.status(2).Estimate, 1e-9)

		l.do("disconnect 1 2")
		l.do("set-input 7 --node 2")
		l.do("restart-node 2")
		assert.InDelta(l, 7, *l.status(2).Estimate, 1e-9, "a restart keeps the input")
	})
}
