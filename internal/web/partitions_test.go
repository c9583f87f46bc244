package web

import (
	"encoding/json"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
)

// recordQuery returns the reply of the server to a query string with settings.
func recordQuery(t *testing.T, settings string) (r Recording) {
	t.Helper()
	form, err := url.ParseQuery(settings)
	require.NoError(t, err)
	reply := post(t, Options{}, "/run", form.Encode())
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	return r
}

func TestASimulationRecordsItsPartitions(t *testing.T) {
	for name, c := range map[string]struct {
		settings string
		want     []partition
	}{
		"a cut is none": {"fault=cut 1 -> 2 at 1ms", nil},
		"without an end": {"fault=partition 3,4 from 1ms",
			[]partition{{1000, nil, []int{0, 0, 1, 1}}}},
		"two that overlap": {"fault=partition 1,2 from 1ms to 3ms&fault=partition 2,3 from 2ms to 4ms",
			[]partition{
				{1000, new(int64(2000)), []int{0, 0, 1, 1}},
				{2000, new(int64(3000)), []int{0, 1, 2, 3}},
				{3000, new(int64(4000)), []int{0, 1, 1, 0}},
			}},
		"two that begin together": {"fault=partition 1 from 1ms&fault=partition 4 from 1ms",
			[]partition{{1000, nil, []int{0, 1, 1, 2}}}},
		"in rounds": {"synchronous=true&fault=partition 4 from 1 to 3",
			[]partition{{roundLength, new(int64(3 * roundLength)), []int{0, 0, 0, 1}}}},
		"with a membership": {"membership=hyparview&until=10ms&fault=partition 2 from 1ms",
			[]partition{{1000, nil, []int{0, 1, 0, 0}}}},
	} {
		assert.Equal(t, c.want, recordQuery(t, "topology=circular&num-nodes=4&"+c.settings).Partitions, name)
	}
}

func TestTheDrawnSidesAreThoseOfTheTrace(t *testing.T) {
	r := recordQuery(t, "topology=full&num-nodes=8&fault=partition 50%25 from 1ms")
	require.Len(t, r.Partitions, 1)
	require.Len(t, r.Changes.Node, 2*4*4, "both ends of each link between the sides")
	for i, node := range r.Changes.Node {
		assert.NotEqual(t, r.Partitions[0].Sides[node], r.Partitions[0].Sides[r.Changes.Peer[i]])
		assert.Equal(t, r.Partitions[0].From, r.Changes.At[i])
	}
}

func TestARunningNetworkIsPartitionedByID(t *testing.T) {
	r := Recording{IDs: []int{1, 3, 7}}
	r.addActivePartitions([]record.Fault{
		{Change: fault.Change{Kind: fault.Pause, Nodes: []int{1}}},
		{Change: fault.Change{Kind: fault.Split, Groups: [][]int{{2}}}}, // a node that was removed
	})
	assert.Empty(t, r.Partitions)
	r.addActivePartitions([]record.Fault{{Change: fault.Change{Kind: fault.Split, Groups: [][]int{{2, 3}}}}})
	assert.Equal(t, []partition{{Sides: []int{0, 1, 0}}}, r.Partitions)
}

func TestAJudgedRunHasThePartitionsThatItsTraceNamesInFull(t *testing.T) {
	r := Recording{IDs: []int{1, 2, 3, 4}}
	split := fault.Change{Kind: fault.Split, Groups: [][]int{{1, 2}, {4}}}
	r.addJudgedPartitions([]sim.FaultSpan{
		{Text: "partition 1,3…", Until: time.Second},
		{Text: "partition 9", Until: time.Second},
		{Text: "pause 1", Until: time.Second},
		{Text: split.String(), From: time.Millisecond, Until: 2 * time.Millisecond},
	})
	assert.Equal(t, []partition{{1000, new(int64(2000)), []int{0, 0, 1, 2}}}, r.Partitions)
}

func TestCoordinatesMustBeOnTheEarth(t *testing.T) {
	r := Recording{IDs: []int{1, 3}}
	r.setCoordinates(map[int][2]float64{1: {10, 20}, 3: {500, 20}})
	assert.Nil(t, r.Coordinates)
	r.setCoordinates(map[int][2]float64{2: {0, 0}, 3: {-10, 20}})
	assert.Equal(t, []*[2]float64{nil, {-10, 20}}, r.Coordinates)
}
