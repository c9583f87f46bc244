package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

func TestTimelineCountsMembersAndNotOpinions(t *testing.T) {
	d := Detection{listings: newListings([]int{3})}
	for i, o := range []Opinion{
		{Node: 1, Member: 3, State: gossip.Suspect}, {Node: 2, Member: 3, State: gossip.Suspect},
		{Node: 1, Member: 3, State: gossip.Dead}, {Node: 2, Member: 3, State: gossip.Alive},
		{Node: 3, Member: 2, State: gossip.Dead},
	} {
		o.At = time.Duration(i+1) * time.Second
		d.Noticed(o)
	}
	d.Crashed(6*time.Second, 3)
	var r Result
	d.SetTimeline(&r, 7*time.Second, time.Second)
	assert.Equal(t, &Timeline{End: 7,
		Suspected: MemberCounts{Affected: []Point{{}, {1, 1}, {4, 0}}, Healthy: []Point{{}}},
		Dead:      MemberCounts{Affected: []Point{{}, {3, 1}}, Healthy: []Point{{}, {5, 1}, {6, 0}}},
	}, r.Timeline)
}
