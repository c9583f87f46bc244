package sim

import (
	"math"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/test/property"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// deliveriesAt returns when node 2 delivers the messages of a run, and fails if their order has changed.
func deliveriesAt(t *testing.T, cfg runspec.Config) (times []time.Duration) {
	var published []int64
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Delivered && r.Node == 2 {
			times = append(times, r.At)
			published = append(published, r.Packet.Message.Time)
		}
	})
	run(t, cfg)
	assert.True(t, slices.IsSorted(published), "a message has overtaken another")
	return times
}

// Node 1 sends to node 2 at 0, 995 and 2000 ms. Without a fault, that takes 10 ms.
func TestPacketsInFlightWhenADelayEnds(t *testing.T) {
	for name, c := range map[string]struct {
		faults []string
		wantMS []time.Duration
	}{
		"a lag":                {[]string{"lag 2 by 10m to 1s"}, []time.Duration{1010, 1010, 2010}},
		"a slow node":          {[]string{"slow 1 by 1000 to 1s"}, []time.Duration{1010, 1010, 2010}},
		"one has arrived":      {[]string{"lag 2 by 500ms to 1s"}, []time.Duration{510, 1010, 2010}},
		"one is nearly there":  {[]string{"lag 2 by 995ms to 1s"}, []time.Duration{1005, 1010, 2010}},
		"a shorter lag stays":  {[]string{"lag 2 by 10m to 1s", "lag 2 by 2s"}, []time.Duration{3010, 3010, 4010}},
		"a longer lag stays":   {[]string{"lag 2 by 1s to 1s", "lag 2 by 3s"}, []time.Duration{3010, 4005, 5010}},
		"that of another node": {[]string{"lag 1 by 10m to 1s", "lag 2 by 3s"}, []time.Duration{3010, 4005, 5010}},
		"a paused receiver": {
			[]string{"lag 2 by 10m to 1s", "pause 2 for 1500ms"}, []time.Duration{1500, 1500, 2010},
		},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := withFaults(t, newProtocol(t, "dedup"), topology.Line, 2, 1, c.faults...)
			cfg.Network.Latency = link.Constant(10 * ms)
			cfg.Messages = []runspec.Message{{Origin: 1}, {At: 995 * ms, Origin: 1}, {At: 2000 * ms, Origin: 1}}
			for i := range c.wantMS {
				c.wantMS[i] *= ms
			}
			assert.Equal(t, c.wantMS, deliveriesAt(t, cfg))
		})
	}
}

func TestALagEndsOnEveryKindOfLink(t *testing.T) {
	for name, change := range map[string]func(*runspec.Config){
		"random latency":   func(*runspec.Config) {},
		"latency per link": func(c *runspec.Config) { c.Network.PerLink = true },
		"upload":           func(c *runspec.Config) { c.Network.Uploads = &link.Uploads{Rest: 100_000} },
		"processing":       func(c *runspec.Config) { c.Network.Processing = link.Uniform(0, 5*ms) },
		"compression":      func(c *runspec.Config) { c.Compress = true },
	} {
		t.Run(name, func(t *testing.T) {
			cfg := withFaults(t, newProtocol(t, "dedup"), topology.Line, 2, 1, "lag 2 by 10m to 1s")
			cfg.Messages = nil
			for i := range time.Duration(110) {
				cfg.Messages = append(cfg.Messages, runspec.Message{At: i * 10 * ms, Origin: 1})
			}
			change(&cfg)

			times := deliveriesAt(t, cfg)
			require.Len(t, times, 110)
			assert.Greater(t, times[0], time.Second)
			assert.Less(t, times[109], 1140*ms)
		})
	}
}

func TestTheEndOfALagLeavesTheBandwidthInForce(t *testing.T) {
	cfg := withFaults(t, newProtocol(t, "dedup"), topology.Line, 2, 1, "lag 2 by 10m to 1s")
	cfg.Network = link.Settings{Latency: link.Constant(10 * ms), Bandwidth: 10}
	lagged := deliveriesAt(t, cfg)
	cfg.Faults = nil
	assert.Equal(t, deliveriesAt(t, cfg), lagged)
}

func TestAHandshakeInTheUplinkLosesItsOldRoundTrip(t *testing.T) {
	cfg := withFaults(t, newProtocol(t, "dedup"), topology.Full, 3, 1)
	cfg.Network.Uploads = &link.Uploads{Rest: 1000}
	s := new(simulation)
	require.NoError(t, s.prepare(t.Context(), cfg))
	s.links.size, s.links.priority, s.links.stream = 10, gossip.Ordinary, stream{delay: int64(time.Hour)}
	for _, to := range []uint32{1, 1, 2} {
		s.uplinks.enqueue(0, to, noPacket)
	}

	s.shortenDelays(func(_, to int) bool { return to == 1 })
	delays := make(map[uint32]time.Duration)
	for _, d := range s.uplinks.busy[0].DropFlows(s.clock(), func(uint64) bool { return true }) {
		delays[d.to] += time.Duration(d.stream.delay)
	}
	assert.Equal(t, map[uint32]time.Duration{1: 0, 2: time.Hour}, delays)
}

func TestRemovingEventsKeepsTheOrderOfAll(t *testing.T) {
	drain := func(q *queue) (events []event) {
		for q.due(math.MaxInt64) {
			events = append(events, *q.pop())
		}
		return events
	}
	property.Check(t, func(t *rapid.T) {
		var q, untouched queue
		bits := rapid.SampledFrom([]int{0, 3, 9, 17, 25, 40}).Draw(t, "bits")
		times := rapid.SliceOfN(rapid.Int64Range(0, 1<<bits), 100, 300).Draw(t, "times")
		for i, at := range times {
			q.push(event{at: at, index: int32(i)})
			untouched.push(event{at: at, index: int32(i)})
		}
		popped := rapid.IntRange(0, len(times)).Draw(t, "popped")
		for range popped {
			q.due(math.MaxInt64)
			q.pop()
		}

		every := rapid.Int32Range(1, 5).Draw(t, "every")
		var wantRemoved, wantKept []event
		for _, e := range drain(&untouched)[popped:] {
			if e.index%every == 0 {
				wantRemoved = append(wantRemoved, e)
			} else {
				wantKept = append(wantKept, e)
			}
		}
		require.Equal(t, wantRemoved, q.remove(func(e *event) bool { return e.index%every == 0 }))
		require.Equal(t, len(wantKept), q.len)
		require.Equal(t, wantKept, drain(&q))
	})
}
