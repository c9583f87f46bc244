package detection

import (
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"

	"github.com/stretchr/testify/assert"
)

func TestTimelineCountsMembersAndNotOpinions(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{Affected: []int{3}, Request: measure.Request{Listings: true}}, 3)
	for i, o := range []Opinion{
		{Node: 1, Member: 3, State: gossip.Suspect}, {Node: 2, Member: 3, State: gossip.Suspect},
		{Node: 1, Member: 3, State: gossip.Dead}, {Node: 2, Member: 3, State: gossip.Alive},
		{Node: 3, Member: 2, State: gossip.Dead},
	} {
		o.At = time.Duration(i+1) * time.Second
		d.Noticed(o)
	}
	d.Crashed(6*time.Second, 3)
	var r measure.Result
	d.SetListings(&r, 7*time.Second, time.Second)
	assert.Equal(t, measure.Series{
		measure.SuspectedAffected: {{}, {Time: 1, Value: 1}, {Time: 4, Value: 0}, {Time: 7, Value: 0}},
		measure.SuspectedHealthy:  {{}, {Time: 7, Value: 0}},
		measure.DeadAffected:      {{}, {Time: 3, Value: 1}, {Time: 7, Value: 1}},
		measure.DeadHealthy:       {{}, {Time: 5, Value: 1}, {Time: 6, Value: 0}, {Time: 7, Value: 0}},
	}, r.Series)
}
