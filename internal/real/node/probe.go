package node

import (
	"slices"
	"time"
)

// An empty outbox does not mean that the peer keeps up, because the buffers of two sockets hold megabytes. So
// a busy link carries probes. A probe is a keptRequest without /KEEP lines, which the peer answers when it has read
// all earlier lines. The answer arrives after the peer's replies to those lines, unless the link model delays them.
const (
	probeInterval = 64 << 10 // the number of bytes between two probes
	probeBurst    = 8 << 10  // a periodic protocol gets a probe after sending this many bytes at once
	maxProbes     = 64       // the maximum number of unanswered probes on one link
)

// probes is the state of the probes on a link.
type probes struct {
	sentAt    []time.Duration // the send times of the unanswered probes, oldest first
	offset    int64           // the number of bytes that the link had written or queued at the last probe
	roundTrip time.Duration   // the shortest time until an answer; 0 before the first
}

// probe adds a probe to the outbox of a link, if one is due. The writer calls it before it takes a chunk.
func (d *driver) probe(l *link) {
	out := l.out
	p := &l.probes
	queued := out.totalBacklog() - out.batched - out.priority.batched // batches count only once they are compressed
	offset := out.totalWritten() + int64(queued)
	unprobed := offset - p.offset // the bytes since the last probe

	addedAtOnce := len(out.filling) + len(out.priority.filling) // the bytes since the writer last took a buffer
	isBurst := addedAtOnce >= probeBurst && unprobed >= probeBurst
	isDue := unprobed >= probeInterval || (isBurst && d.spreadsInCycles())
	canProbe := !l.isOld && !l.isForgotten && len(p.sentAt) < maxProbes
	if !isDue || !canProbe {
		return
	}

	if isQueued := out.overtake([]byte(keptRequest+"\n"), d.cfg.OutboxLimit); isQueued {
		l.keepRequests = append(l.keepRequests, nil) // nil marks a probe
		p.sentAt = append(p.sentAt, d.clock.now)
		p.offset = offset
	}
}

// answered records the answer to the oldest probe, and returns by how much the answer was overdue.
func (p *probes) answered(now time.Duration) (lag time.Duration) {
	took := now - p.sentAt[0]
	if p.roundTrip == 0 || took < p.roundTrip {
		p.roundTrip = took
	}
	p.sentAt = slices.Delete(p.sentAt, 0, 1)
	return took - p.grace()
}

// grace returns the time after which an answer is overdue. It is twice the shortest round trip, so that distance alone
// does not count as lag.
func (p *probes) grace() time.Duration {
	return 2 * p.roundTrip
}

// lag returns for how long the answer to the oldest probe has been overdue. isAlive is false if waiting is useless:
// either the peer has been silent for StallTime since the probe, or it keeps sending lines but does not answer.
func (d *driver) lag(l *link) (lag time.Duration, isAlive bool) {
	if len(l.probes.sentAt) == 0 {
		return 0, true
	}

	now := d.clock.now
	sentAt := l.probes.sentAt[0]
	isSilent := now-max(sentAt, l.heardAt) >= d.cfg.StallTime
	hasTimedOut := now-sentAt >= maxConfirmRounds*d.cfg.StallTime
	if isSilent || hasTimedOut {
		return 0, false
	}
	return max(now-sentAt-l.probes.grace(), 0), true
}

// peersLag reports whether at least half of the live links lag by more than limit. Only probes that were sent at or
// before sentBy count.
func (d *driver) peersLag(limit, sentBy time.Duration) bool {
	alive, lagging := 0, 0
	for _, p := range d.peers {
		if p.link == nil {
			continue
		}
		if lag, isAlive := d.lag(p.link); isAlive {
			alive++
			if lag > limit && p.link.probes.sentAt[0] <= sentBy {
				lagging++
			}
		}
	}

	return lagging > 0 && 2*lagging >= alive
}
