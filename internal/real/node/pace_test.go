package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// pacedClient publishes as fast as a pace lets it.
type pacedClient struct {
	pace
	now, waited time.Duration
}

func newPacedClient(nodes int) *pacedClient {
	return &pacedClient{pace: newPace(nodes), now: time.Hour}
}

// publish returns the messages of each tick, if cycles are postponed for the fraction late of the time.
func (c *pacedClient) publish(ticks, size int, late float64) []int {
	messages := make([]int, ticks)
	for i := range messages {
		for ; c.admits(c.now, c.waited); messages[i]++ {
			c.charge(size)
		}
		c.now, c.waited = c.now+paceTick, c.waited+time.Duration(late*float64(paceTick))
	}
	return messages
}

func TestThePaceGrowsWhileCyclesAreOnTime(t *testing.T) {
	c := newPacedClient(16)
	assert.Equal(t, []int{256, 34, 55}, c.publish(3, 0, 0))
	assert.Greater(t, c.publish(18, 0, 0)[17], 1000, "20,000 messages/s after a second")
	c.now += time.Minute
	assert.Equal(t, []int{256, 34, 55}, c.publish(3, 0, 0), "after a pause it starts over")
}

func TestThePaceHalvesWhileCyclesWaitAndRecovers(t *testing.T) {
	c := newPacedClient(16)
	c.publish(20, 0, 0)
	late := c.publish(20, 0, 1)
	assert.InDelta(t, late[0]/2, late[1], 1)
	assert.Zero(t, late[19])
	assert.InDelta(t, 16, c.publish(2, 0, 0)[1], 1)
}

func TestTheNodesShareTheBurst(t *testing.T) {
	for nodes, burst := range map[int]int{2: 2048, 64: 64, 1000: 32} {
		assert.Equal(t, []int{burst}, newPacedClient(nodes).publish(1, 0, 0))
	}
}

func TestALargeTextDelaysTheNextOneBriefly(t *testing.T) {
	assert.Equal(t, []int{1, 0, 0, 0, 1}, newPacedClient(16).publish(5, 1<<20, 0),
		"allowances of 34, 54, 77 and 103 KiB pay the debt of 256 KiB")
}
