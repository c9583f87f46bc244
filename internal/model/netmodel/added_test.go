package netmodel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/link"
)

func TestOnlyRegionsTakeAddedNodes(t *testing.T) {
	times := [][]time.Duration{{1, 50}, {50, 1}}
	regions := &link.Table{Regions: &link.RegionTimes{RowOf: []int32{0, 0, 1}, Times: times}}
	placed := PlaceAddedNodes(regions, 4, 1)
	toFirst, _ := placed.Between(3, 0)
	toSecond, _ := placed.Between(3, 2)
	assert.ElementsMatch(t, []time.Duration{1, 50}, []time.Duration{toFirst, toSecond})
	assert.False(t, regions.Covers(3), "the original is unchanged")

	ofNodes := &link.Table{Regions: &link.RegionTimes{RowOf: []int32{0, 1}, Times: times}}
	assert.False(t, PlaceAddedNodes(ofNodes, 3, 1).Covers(2))
}
