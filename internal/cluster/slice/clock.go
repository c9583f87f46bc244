package slice

import (
	"context"
	"math"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/record"
	"gossip/internal/real/keytls"
	"gossip/internal/real/proc"
)

// ClockOffset is how far a clock is ahead of another, give or take the uncertainty.
type ClockOffset struct{ Ahead, Uncertainty time.Duration }

// MeasureOffsets compares the clocks of some slices of a network with a reference clock. The function now reads the
// reference clock, in Unix nanoseconds. The result maps the address of each slice to its offset, and leaves out the
// slices that do not reply.
func MeasureOffsets(ctx context.Context, rec *record.Network, key *keytls.Key, addrs []string,
	now func() int64) map[string]ClockOffset {
	measured := parallel.Each(addrs, func(addr string) *ClockOffset {
		to := endpoint{addr: addr, network: rec.Network, startID: rec.StartID, key: key}
		return to.measureOffset(ctx, now)
	})

	offsets := make(map[string]ClockOffset)
	for i, offset := range measured {
		if offset != nil {
			offsets[addrs[i]] = *offset
		}
	}
	return offsets
}

// MeasureOffsets asks the slice to compare the clocks of other slices with its own. The result maps the address of
// each slice to its offset, and leaves out the slices that do not reply.
func (c *Client) MeasureOffsets(ctx context.Context, addrs []string) map[string]ClockOffset {
	reply, _ := c.call(ctx, request{Verb: verbOffsets, Addrs: addrs}, nil)
	return reply.Offsets
}

// measureOffset measures the clock of the slice with Cristian's algorithm (1989). The slice reads its clock at some
// point during a round trip, so the shortest of several round trips is the most exact. The result is nil on failure.
func (e endpoint) measureOffset(ctx context.Context, now func() int64) *ClockOffset {
	const roundTrips = 8
	conn, err := e.dial(ctx)
	if err != nil {
		return nil
	}
	defer conn.close()

	best := ClockOffset{Uncertainty: math.MaxInt64}
	for range roundTrips {
		sent := now()
		reply, err := conn.call(ctx, request{Verb: verbClock}, nil)
		if err != nil {
			return nil
		}

		// Assume that the slice has read its clock in the middle of the round trip. That is off by at most half the
		// trip.
		halfTrip := time.Duration(now()-sent) / 2
		if halfTrip < best.Uncertainty {
			best = ClockOffset{Ahead: time.Duration(reply.NowNS-sent) - halfTrip, Uncertainty: halfTrip}
		}
	}
	return &best
}

// nowNS returns what the clocks of the nodes on this machine show, see handover.Handover.Now.
func nowNS(rec *record.Network) int64 {
	return max(time.Now().UnixNano(), rec.BootNS+int64(proc.Uptime()))
}
