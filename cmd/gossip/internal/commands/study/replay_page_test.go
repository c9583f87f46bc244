package study

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/trace"
)

func TestWhichTracesOpenInTheWebUI(t *testing.T) {
	assert.True(t, suitsWebUI(trace.Header{Protocol: "external", Messages: 1}))
	assert.True(t, suitsWebUI(trace.Header{Protocol: "flood", Membership: "swim"}))
	assert.False(t, suitsWebUI(trace.Header{Protocol: "flood"}))
	assert.False(t, suitsWebUI(trace.Header{Protocol: "pushsum", Membership: "sampling"}))
}
