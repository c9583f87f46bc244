package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

func TestTimelineCountsMembersAndNotOpinions(t *testing.T) {
	d := fullViewDetection(t, Config{Affected: []int{3}, Request: Request{Listings: true}}, 3)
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
	d.SetListings(&r, 7*time.Second, time.Second)
	assert.Equal(t, Series{
		SuspectedAffected: {{}, {1, 1}, {4, 0}, {7, 0}},
		SuspectedHealthy:  {{}, {7, 0}},
		DeadAffected:      {{}, {3, 1}, {7, 1}},
		DeadHealthy:       {{}, {5, 1}, {6, 0}, {7, 0}},
	}, r.Series)
}
