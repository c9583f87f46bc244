package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/sim"
)

func TestWhichTracesOpenInTheWebUI(t *testing.T) {
	assert.True(t, suitsWebUI(sim.TraceHeader{Protocol: "external", Messages: 1}))
	assert.True(t, suitsWebUI(sim.TraceHeader{Protocol: "flood", Membership: "swim"}))
	assert.False(t, suitsWebUI(sim.TraceHeader{Protocol: "flood"}))
	assert.False(t, suitsWebUI(sim.TraceHeader{Protocol: "pushsum", Membership: "sampling"}))
}
