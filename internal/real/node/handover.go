package node

import (
	"time"

	"gossip/internal/core/gossip"
	linkmodel "gossip/internal/model/link"
)

// handover tracks whether a stopping node makes progress in passing its data to its peers. Only a finite amount of work
// counts as progress, so the node also ends under continuous load, or beside a peer that stores nothing.
type handover struct {
	beganAt    time.Duration // messages that were published later do not count
	progressAt time.Duration // the time of the latest progress

	sends     map[gossip.Key]int // how often each message was sent as a repair
	partsLeft int64              // how many more parts of the shared state count as progress
}

// countedSends is how often the same data may be sent to each peer, and still count as progress. Data is sent again if
// a reply is late or lost.
const countedSends = 4

func (d *driver) beginHandover() {
	parts := 1 + d.stateUsage().Total/gossip.DefaultBudget
	d.handover = handover{
		beganAt:    d.clock.now,
		progressAt: d.clock.now,
		sends:      make(map[gossip.Key]int),
		partsLeft:  parts * int64(d.maxCountedSends()),
	}
}

// maxCountedSends is countedSends for all peers together.
func (d *driver) maxCountedSends() int { return countedSends * max(1, d.core.Peers().Len()) }

// noteHandedOver is called for each packet that a stopping node sends.
func (d *driver) noteHandedOver(p *gossip.Packet) {
	h := &d.handover
	isProgress := false
	switch {
	case p.Kind == gossip.Repair && time.Duration(p.Message.Time) <= h.beganAt+maxClockLead:
		h.sends[p.Message.Key]++
		isProgress = h.sends[p.Message.Key] <= d.maxCountedSends()
	case p.Kind == gossip.Delta:
		h.partsLeft--
		isProgress = h.partsLeft >= 0
	}

	if isProgress && d.core.Leaving() {
		h.progressAt = d.clock.now
	}
}

// maxClockLead allows for messages whose time is ahead of this node's clock, such as after a burst at their origin.
const maxClockLead = time.Second

// patience returns how long a stopping node waits without progress. While it has data that no peer is known to hold, it
// allows for slow and lossy links. It assumes that a link has the same conditions in both directions.
func (d *driver) patience() time.Duration {
	var allowance time.Duration
	if d.core.Leaving() && !d.core.HandedOn() {
		for _, p := range d.peers {
			if p.isReachable() {
				allowance = max(allowance, linkmodel.ReconciliationPause(p.Conditions))
			}
		}
	}
	return d.cfg.StopTimeout + allowance
}
