package link

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// In the line 1-0-2, the edges take 1 away from node 0, and 9 and 7 towards it.
func TestRoutesFollowTheDirections(t *testing.T) {
	e := &EdgeTimes{First: []int{0, 2, 3, 4}, Neighbors: []int32{1, 2, 0, 0}, Times: []time.Duration{1, 1, 9, 7}}
	assert.Equal(t, []time.Duration{10, 8}, []time.Duration{e.between(1, 2), e.between(2, 1)})
	assert.Equal(t, time.Duration(10), e.LongestRoute())
}
