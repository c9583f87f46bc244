package uplink

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"pgregory.net/rapid"

	"gossip/internal/core/gossip"
	"gossip/internal/test/property"
)

const ms = time.Millisecond

// leaving pops all packets that leave until a time, and notes when.
func leaving[T comparable](q *Queue[T], until time.Duration, left map[T]time.Duration) map[T]time.Duration {
	for item, at, ok := q.Pop(until); ok; item, at, ok = q.Pop(until) {
		left[item] = at
	}
	return left
}

func TestBusyFlowsShareTheRateEvenly(t *testing.T) {
	var q Queue[string]
	left := map[string]time.Duration{}
	q.SetRates(0, 1000, 0) // a byte in a millisecond
	q.Add(0, 1, 100, "a1")
	q.Add(0, 1, 100, "a2")
	q.Add(0, 2, 300, "b")
	leaving(&q, 100*ms, left)
	q.Add(100*ms, 3, 10, "small") // a1 has 50 bytes left; three flows share until this one has left
	assert.Equal(t, map[string]time.Duration{"small": 130 * ms, "a1": 210 * ms, "a2": 410 * ms, "b": 510 * ms},
		leaving(&q, time.Hour, left))
}

func TestALimitForEachFlowAppliesUntilTheShareIsLower(t *testing.T) {
	for flows, want := range map[int]time.Duration{1: 400 * ms, 4: 400 * ms, 8: 800 * ms} {
		var q Queue[int]
		q.SetRates(0, 1000, 250)
		for flow := range flows {
			q.Add(0, uint64(flow), 100, flow)
		}
		assert.Equal(t, want, leaving(&q, time.Hour, map[int]time.Duration{})[0], "%d flows", flows)
	}
}

func TestOthersGetTheShareOfADroppedFlow(t *testing.T) {
	var q Queue[string]
	q.SetRates(0, 1000, 0)
	q.Add(0, 1, 100, "stays")
	q.Add(0, 2, 100, "goes")
	assert.Equal(t, []string{"goes"}, q.DropFlows(40*ms, func(flow uint64) bool { return flow == 2 }))
	q.SetRates(60*ms, 2000, 0) // 60 bytes are left
	assert.Equal(t, map[string]time.Duration{"stays": 90 * ms}, leaving(&q, time.Hour, map[string]time.Duration{}))
}

// The reference keeps the remaining bytes of every packet, and serves the first one of each flow.
func TestQueueAgreesWithAFluidModel(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		type packet struct {
			id        int
			remaining float64
		}
		const rate = 1000
		var q Queue[int]
		q.SetRates(0, rate, 0)
		flows, now, want, got := map[int][]packet{}, 0.0, map[int]float64{}, map[int]time.Duration{}
		serveUntil := func(end float64) {
			for len(flows) > 0 && now < end {
				share, step := rate/float64(len(flows)), end-now
				for _, waiting := range flows {
					step = min(step, waiting[0].remaining/share)
				}
				now += step
				for id, waiting := range flows {
					waiting[0].remaining -= step * share
					if waiting[0].remaining < 1e-9 {
						want[waiting[0].id], flows[id] = now, waiting[1:]
					}
					if len(flows[id]) == 0 {
						delete(flows, id)
					}
				}
			}
			now = end
		}
		var at time.Duration
		scale := rapid.SampledFrom([]int{1, maxFewFlows}).Draw(t, "scale") // with more flows than a scan is for
		for id := range rapid.IntRange(1, 30).Draw(t, "packets") * min(scale, 8) {
			at += time.Duration(rapid.IntRange(0, 200).Draw(t, "pause")) * ms
			flow, size := rapid.IntRange(0, 4*scale).Draw(t, "flow"), rapid.IntRange(1, 500).Draw(t, "size")
			serveUntil(at.Seconds())
			flows[flow] = append(flows[flow], packet{id, float64(size)})
			leaving(&q, at, got)
			q.Add(at, uint64(flow), size, id)
		}
		serveUntil(1e6)
		require.Len(t, leaving(&q, math.MaxInt64, got), len(want))
		for id, seconds := range want {
			require.InDelta(t, seconds, got[id].Seconds(), 1e-6, "packet %d", id)
		}
	})
}

func TestUrgentPacketsWaitOnlyForTheOneThatHasBegun(t *testing.T) {
	var q Queue[string]
	q.SetRates(0, 1000, 0)
	q.Add(0, 1, 100, "begun")
	q.Add(0, 1, 100, "queued")
	q.AddWith(gossip.Immediate, 50*ms, 1, 10, "first")
	q.AddWith(gossip.Immediate, 60*ms, 1, 10, "second")
	assert.Equal(t,
		map[string]time.Duration{"begun": 100 * ms, "first": 110 * ms, "second": 120 * ms, "queued": 220 * ms},
		leaving(&q, time.Hour, map[string]time.Duration{}))
}

// A simulation has a queue for each busy node, and most of their flows have one packet.
func TestAFlowOfOnePacketHasNoBacklog(t *testing.T) {
	var q Queue[int]
	q.SetRates(0, 1000, 0)
	q.Add(0, 1, 100, 0)
	q.Add(0, 2, 100, 0)
	q.Add(0, 2, 100, 0)
	single, _ := q.flows.get(1)
	double, _ := q.flows.get(2)
	assert.Nil(t, single)
	assert.NotNil(t, double)
}
