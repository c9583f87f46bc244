package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func TestWhenACatchUpBegins(t *testing.T) {
	const ms = time.Millisecond
	for name, test := range map[string]struct {
		deliveries []time.Duration // the times at the nodes 1, 2 and so on
		started    time.Duration   // the start of the process of node 3
		want       time.Duration
	}{
		"an even spread":            {[]time.Duration{0, 10 * ms, 20 * ms, 30 * ms}, -1, noCatchUp},
		"a repair of the protocol":  {[]time.Duration{0, 10 * ms, 20 * ms, 1500 * ms}, -1, noCatchUp},
		"a slow spread":             {[]time.Duration{0, 1500 * ms, 5000 * ms, 9000 * ms}, -1, noCatchUp},
		"a healed partition":        {[]time.Duration{0, 10 * ms, 5000 * ms, 5010 * ms}, -1, 5000 * ms},
		"a new process":             {[]time.Duration{0, 10 * ms, 300 * ms, 20 * ms}, 200 * ms, 300 * ms},
		"a new process in a spread": {[]time.Duration{0, 10 * ms, 300 * ms, 400 * ms}, 200 * ms, noCatchUp},
		"a delivery from a journal": {[]time.Duration{0, 10 * ms, 30 * ms, 20 * ms}, 200 * ms, noCatchUp},
	} {
		var m Traced
		for i, at := range test.deliveries {
			path := gossip.NewPath([]gossip.NodeID{gossip.NodeID(i + 1)})
			m.Live = append(m.Live, Node{ID: i + 1, Arrivals: []Arrival{{Path: path, At: at}}})
		}
		nodes := []cluster.NodeInfo{{ID: 3, Status: wire.Status{StartedNS: int64(test.started)}}}
		assert.Equal(t, test.want, catchUpStart(m, nodes, 0, 2*time.Second), name)
	}
}
