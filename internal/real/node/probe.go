package node

import (
	"slices"
	"time"
)

// An empty outbox does not mean that the peer keeps up, because the buffers of two sockets hold megabytes. So
// a busy link carries probes. A probe is a keptRequest without /KEEP lines: the peer answers it when it has
// read all lines before it. The answer follows its replies to those, unless the network model holds them.
const (
	probeInterval = 64 << 10 // bytes between two probes
	probeBurst    = 8 << 10  // a periodic protocol that sends so many bytes at once gets a probe after them
	maxProbes     = 64       // without an answer, on one link
)

// probes is the state of the probes on a link.
type probes struct {
	sentAt    []time.Duration // of those without an answer, oldest first
	offset    int64           // the bytes that the link had written or queued at the last probe
	roundTrip time.Duration   // the shortest time until an answer; 0 before the first
}

// probe adds a probe to the outbox of a link, if one is due. The writer calls it before it takes a chunk.
func (d *driver) probe(l *link) {
	out, p := l.out, &l.probes
	burst := len(out.filling) + len(out.priority.filling)
	offset := out.totalWritten() + int64(out.totalBacklog()-out.batched-out.priority.batched)
	unprobed := offset - p.offset
	isDue := unprobed >= probeInterval || min(int64(burst), unprobed) >= probeBurst && d.spreadsInCycles()
	if !isDue || l.isOld || l.isForgotten || len(p.sentAt) >= maxProbes {
		return
	}
	if out.overtake([]byte(keptRequest+"\n"), d.cfg.OutboxLimit) {
		l.keepRequests = append(l.keepRequests, nil)
		p.sentAt, p.offset = append(p.sentAt, d.clock.now), offset
	}
}

// answered notes the answer to the oldest probe, and returns for how long it was overdue.
func (p *probes) answered(now time.Duration) (lag time.Duration) {
	took := now - p.sentAt[0]
	if p.roundTrip == 0 || took < p.roundTrip {
		p.roundTrip = took
	}
	p.sentAt = slices.Delete(p.sentAt, 0, 1)
	return took - 2*p.roundTrip
}

// lag returns for how long an answer to a probe has been overdue. Twice the shortest round trip is due to the
// distance, and does not count. isAlive is false if it is useless to wait: the peer has been silent for
// StallTime since the probe, or it talks but does not answer.
func (d *driver) lag(l *link) (lag time.Duration, isAlive bool) {
	if len(l.probes.sentAt) == 0 {
		return 0, true
	}
	now, sentAt := d.clock.now, l.probes.sentAt[0]
	if now-max(sentAt, l.heardAt) >= d.cfg.StallTime || now-sentAt >= maxConfirmRounds*d.cfg.StallTime {
		return 0, false
	}
	return max(now-sentAt-2*l.probes.roundTrip, 0), true
}

// peersLag reports whether at least half of the live links lag by more than a limit, with a probe that was sent by
// a given time.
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
