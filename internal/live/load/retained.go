package load

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
)

// retainedMessages tracks the messages of a stream that have not expired yet. A wait can check only these, because a
// node cannot say whether it has had a message that has expired.
type retainedMessages struct {
	retain time.Duration // the age at which nodes discard a message; with 0, nothing is tracked
	times  []int64       // the times of the messages on the origin's clock, in Unix ns, ascending
}

// add records a message that the origin has just accepted.
func (r *retainedMessages) add(id string) {
	if r.retain == 0 {
		return
	}
	if _, ns, err := gossip.ParseID(id); err == nil {
		r.times = append(r.times, ns)
		r.expire(ns)
	}
}

// expire drops the messages that have expired at a time, or that may expire before a request reaches all nodes.
func (r *retainedMessages) expire(nowNS int64) {
	const requestTime = 2 * time.Second
	maxAge := r.retain - min(requestTime, r.retain/4)

	expired, _ := slices.BinarySearch(r.times, nowNS-int64(maxAge))
	r.times = r.times[expired:]
}

// checkable returns the end of a stream that can still be checked at a time. That is the whole stream unless its first
// message has expired.
func (r *retainedMessages) checkable(all Sent, nowNS int64) Sent {
	_, firstNS, _ := gossip.ParseID(all.FirstID) // the ID is from a node, and so is valid
	if time.Duration(nowNS-firstNS) < r.retain {
		return all
	}

	r.expire(nowNS)
	recent := all
	recent.Accepted = len(r.times)
	if recent.Accepted > 0 {
		recent.FirstID = fmt.Sprintf("first_%d", r.times[0]) // Sent.Wait uses only the time of this ID
	}
	return recent
}

// uncheckedNote says which of the accepted messages checkable has left out.
func (r *retainedMessages) uncheckedNote(accepted int) note.Note {
	reason := fmt.Sprintf("nodes discard a message after %v (--retain)", r.retain)
	if len(r.times) == 0 {
		return note.Newf("no message could be checked any more, because %s", reason)
	}

	unchecked := text.Thousands(accepted - len(r.times))
	return note.Newf("the first %s of %s could no longer be checked, because %s",
		unchecked, text.Count(accepted, "message"), reason)
}

// timeAt returns the present time on the clock of a node, in Unix ns.
func timeAt(ctx context.Context, network *cluster.Network, node int) int64 {
	clocks := network.Clocks(ctx)
	now := time.Now().UnixNano()
	ahead := now - clocks.Convert(node, now)
	return now + ahead
}
