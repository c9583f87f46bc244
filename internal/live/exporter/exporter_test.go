package exporter

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
)

func TestWaitFor(t *testing.T) {
	for header, want := range map[string]time.Duration{
		"1": 750 * time.Millisecond, "0.500000": 375 * time.Millisecond, " 4 ": 3 * time.Second,
		"10": maxWait, "1e300": maxWait, "1e999": maxWait, "Inf": maxWait, "-Inf": maxWait, "NaN": maxWait,
		"": maxWait, "0": maxWait, "-1": maxWait, "1s": maxWait, "1,5": maxWait,
	} {
		assert.Equal(t, want, waitFor(header), "%q", header)
	}
}

// values returns the metrics of a node with this reply to /STATUS. A histogram gives its sum.
func values(t *testing.T, status string, durable bool) map[string]float64 {
	node := cluster.NodeInfo{ID: 1, State: cluster.NodeRunning, Peers: []int{2, 3, 4}}
	require.NoError(t, json.Unmarshal([]byte(status), &node.Status))
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector{[]cluster.NodeInfo{node}, durable})
	families, err := registry.Gather()
	require.NoError(t, err)
	all := make(map[string]float64)
	for _, family := range families {
		m := family.GetMetric()[0]
		all[strings.TrimPrefix(family.GetName(), "gossip_")] = m.GetCounter().GetValue() +
			m.GetGauge().GetValue() + m.GetHistogram().GetSampleSum()
	}
	return all
}

func TestValues(t *testing.T) {
	const traffic = `"traffic":{"relays_received":9,"delays":[5],"delay_sum_ns":2000000000}`
	type want = map[string]float64
	for name, c := range map[string]struct {
		status  string
		durable bool
		want    want
		absent  string
	}{
		"messages have expired or were restored": {durable: true,
			status: `{"messages":30,"forgotten":70,` + traffic +
				`,"counts":{"accepted":2,"duplicates":1,"delay_seconds":2.5}}`,
			want: want{"accepted_total": 2, "deliveries_total": 7, "duplicates_total": 1, "stored_messages": 30,
				"delivery_seconds": 2.5, "members": 3, "peers": 3},
			absent: "memory_bytes"},
		"a part is a fraction of a copy": {
			status: `{"traffic":{"relays_sent":7,"parts":{"sent":6,"sent_copies":1.5,"duplicate_copies":0.25}},` +
				`"counts":{"duplicates":1}}`,
			want: want{"relays_total": 2.5, "duplicates_total": 1.25}},
		"a membership": {status: `{"members":{"alive":6,"suspect":[9],"dead":[10],"left":[11]}}`,
			want: want{"members": 7, "peers": 3}},
		"an older node": {status: `{"messages":0,"forgotten":7,` + traffic + `}`,
			want:   want{"accepted_total": 2, "deliveries_total": 7, "delivery_seconds": 2},
			absent: "duplicates_total"},
		"an older node with a journal": {status: `{"messages":7,` + traffic + `}`, durable: true,
			want:   want{"stored_messages": 7, "delivery_seconds": 2},
			absent: "accepted_total deliveries_total duplicates_total"},
		"an older node whose sum has overflowed": {
			status: `{"messages":6,"traffic":{"relays_received":6,"delays":[6],"delay_sum_ns":-1}}`,
			absent: "delivery_seconds"},
		"a node without delays": {status: `{"messages":7,"traffic":{"relays_received":9}}`,
			want:   want{"deliveries_total": 7},
			absent: "accepted_total duplicates_total repairs_total delivery_seconds"},
	} {
		t.Run(name, func(t *testing.T) {
			have := values(t, c.status, c.durable)
			assert.Subset(t, have, c.want)
			for absent := range strings.FieldsSeq(c.absent) {
				assert.NotContains(t, have, absent)
			}
		})
	}
}
