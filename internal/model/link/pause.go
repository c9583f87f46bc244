package link

import (
	"cmp"
	"time"

	"gossip/internal/core/wire"
)

// ReconciliationPause returns how long the conditions of a link can keep a reconciliation from moving any message. A
// wait for the progress of a reconciliation must allow for this time.
func ReconciliationPause(c wire.Conditions) time.Duration {
	const (
		// trips is the number of packets in a row that compare two stores of a million messages.
		trips = 8
		// retryTime lets a session repeat a lost request about twenty times.
		retryTime = 20 * time.Second
		// longest keeps an extreme delay from blocking a command.
		longest = 30 * time.Second
	)

	latency, _ := ParseLatency(cmp.Or(c.Latency, "0s")) // a node has accepted these conditions
	processing, _ := ParseLatency(cmp.Or(c.Processing, "0s"))
	pause := trips * (latency.Longest() + processing.Longest() + c.Lag)
	if c.Loss > 0 {
		pause += retryTime
	}
	return min(pause, longest)
}
