package phi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

// sampler returns node 1 of 50, which samples the members 1 to 35 for the given time.
func sampler(t *testing.T, length time.Duration) (node, *phi) {
	var contacts []gossip.NodeID
	for id := range gossip.NodeID(49) {
		contacts = append(contacts, id+2)
	}
	n := founder(t, "", contacts...)
	p := n.Peers().(*phi)
	p.SampleUntil(n.Now + length)
	return n, p
}

func TestMembersOutsideTheSampleGetItsStatistics(t *testing.T) {
	n, p := sampler(t, 60*second)
	for cycle := range 74 {
		if cycle < 59 {
			assert.Len(t, p.exchanged().ids, 35)
		}
		for id := range gossip.NodeID(34) {
			n.beat(id + 2)
		}
		n.Elapse(second)
	}

	assert.Len(t, p.exchanged().ids, 50)
	assert.Equal(t, "alive", n.state(50), "its silence during the sampling does not count")
	assert.InDelta(t, 1+1.0/73, p.ensure(50).meanGap.Seconds(), 0.001) // the initial gap of 2 s, and 72 gaps of 1 s
}

func TestADeathInTheSampleEndsTheSampling(t *testing.T) {
	n, p := sampler(t, time.Hour)
	n.Elapse(36 * second) // 18.4 initial gaps are 36.8 s
	assert.Equal(t, sampling, p.stage)
	n.Elapse(3 * second)
	assert.Equal(t, spreading, p.stage)
}
