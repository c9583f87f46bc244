package gossipsub

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAScoreIsP2MinusP3AndP3b(t *testing.T) {
	s := scores{cfg: &scoreConfig{threshold: 1}}
	*s.counters(2, "") = counters{first: 0.9, timely: 0.9, inMesh: true}
	assert.Equal(t, 0.9, s.of(2))
	s.counters(2, "").hasP3 = true
	assert.InDelta(t, 0.9-0.1*0.1, s.of(2), 1e-12)
	s.pruned(2, "")
	assert.InDelta(t, 0.9-2*0.1*0.1, s.of(2), 1e-12, "P3 goes on after a prune, beside P3b")
	*s.counters(2, "") = counters{hasP3: true}
	assert.Equal(t, -1.0, s.of(2))
}

func TestDecayed(t *testing.T) { assert.InDelta(t, 10*0.9*0.9*0.9*0.9*0.9, decayed(10, 0.9, 5), 1e-12) }
