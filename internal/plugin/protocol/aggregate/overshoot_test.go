package aggregate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

// Node 1 asks node 2, and has two other exchanges before the reply arrives. They halve its value twice, and the reply
// then subtracts half of its first value.
func TestOverlappingExchangesOvershootButKeepTheMass(t *testing.T) {
	r := newRounds(t, 4, 1, Averaging, "pairing=random")
	for i, input := range []float64{100, 0, 0, 0} {
		drawn, _ := r.nodes[i].Estimate()
		r.step(i, gossip.Event{Kind: gossip.AddInput, Amount: input - drawn})
	}

	r.arrivesAtOnce = false
	r.step(0, gossip.Event{Kind: gossip.ExchangeWith, Peer: 2})
	delayed := r.flights
	r.flights = nil

	r.arrivesAtOnce = true
	r.step(2, gossip.Event{Kind: gossip.ExchangeWith, Peer: 1})
	r.step(3, gossip.Event{Kind: gossip.ExchangeWith, Peer: 1})

	r.flights = delayed
	r.arrive()
	for i, want := range []float64{-25, 50, 50, 25} {
		estimate, _ := r.nodes[i].Estimate()
		assert.InDelta(t, want, estimate, 1e-9, "node %d", i+1)
	}
}
