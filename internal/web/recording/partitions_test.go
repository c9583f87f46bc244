package recording

import (
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// recordQuery returns the recording for a query string with settings.
func recordQuery(t *testing.T, settings string) Recording {
	t.Helper()
	form, err := url.ParseQuery(settings)
	require.NoError(t, err)
	r, err := Recorder{}.Run(t.Context(), form)
	require.NoError(t, err)
	return *r
}

func TestASimulationRecordsItsPartitions(t *testing.T) {
	for name, c := range map[string]struct {
		settings string
		want     []Partition
	}{
		"a cut is none": {"fault=cut 1 -> 2 at 1ms", nil},
		"without an end": {"fault=partition 3,4 from 1ms",
			[]Partition{{1000, nil, []int{0, 0, 1, 1}}}},
		"two that overlap": {"fault=partition 1,2 from 1ms to 3ms&fault=partition 2,3 from 2ms to 4ms",
			[]Partition{
				{1000, new(int64(2000)), []int{0, 0, 1, 1}},
				{2000, new(int64(3000)), []int{0, 1, 2, 3}},
				{3000, new(int64(4000)), []int{0, 1, 1, 0}},
			}},
		"two that begin together": {"fault=partition 1 from 1ms&fault=partition 4 from 1ms",
			[]Partition{{1000, nil, []int{0, 1, 1, 2}}}},
		"in rounds": {"synchronous=true&fault=partition 4 from 1 to 3",
			[]Partition{{roundLength, new(int64(3 * roundLength)), []int{0, 0, 0, 1}}}},
		"with a membership": {"membership=hyparview&until=10ms&fault=partition 2 from 1ms",
			[]Partition{{1000, nil, []int{0, 1, 0, 0}}}},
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

func TestAJudgedRunHasThePartitionsThatItsTraceNamesInFull(t *testing.T) {
	split := fault.Change{Kind: fault.Split, Groups: [][]int{{1, 2, 3}, {5}}}
	names := nodename.InProgram{"a", "b", "c", "d", "e"}
	for words, names := range map[string]nodename.InProgram{
		split.String(): nil, split.StringInProgram(nil): nil, split.StringInProgram(names): names,
	} {
		r := Recording{IDs: []int{1, 2, 3, 4, 5}}
		r.addJudgedPartitions(&trace.Judged{Names: names, Faults: []trace.FaultSpan{
			{Text: "partition 1,3…", Until: time.Second},
			{Text: "partition n0,n2…", Until: time.Second},
			{Text: "partition 9", Until: time.Second},
			{Text: "pause 1", Until: time.Second},
			{Text: words, From: time.Millisecond, Until: 2 * time.Millisecond},
		}})
		assert.Equal(t, []Partition{{1000, new(int64(2000)), []int{0, 0, 0, 1, 2}}}, r.Partitions, words)
	}
}

func TestCoordinatesMustBeOnTheEarth(t *testing.T) {
	r := Recording{IDs: []int{1, 3}}
	r.SetCoordinates(map[int][2]float64{1: {10, 20}, 3: {500, 20}})
	assert.Nil(t, r.Coordinates)
	r.SetCoordinates(map[int][2]float64{2: {0, 0}, 3: {-10, 20}})
	assert.Equal(t, []*[2]float64{nil, {-10, 20}}, r.Coordinates)
}
