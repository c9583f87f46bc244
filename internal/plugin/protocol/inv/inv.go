package inv

import "gossip/internal/core/gossip"

// The packets of the protocol. The value of a notice is the type of its message.
var (
	// Inv announces messages that the sender has.
	Inv = &gossip.PacketKind{Name: "inv", Verb: "/INV", Content: gossip.NoticesContent, Announces: true}
	// GetData requests messages that the receiver has announced.
	GetData = &gossip.PacketKind{Name: "getdata", Verb: "/GETDATA", Content: gossip.NoticesContent, Requests: true}
)

// The types of messages, with the numbers that they have in Bitcoin's inventory vectors.
const (
	transaction uint32 = 1
	block       uint32 = 2
)

// maxIDsPerPacket bounds the notices of a packet, as INVENTORY_BROADCAST_MAX and MAX_GETDATA_SZ do in Bitcoin Core.
const maxIDsPerPacket = 1000

const (
	timerAnnounce gossip.Timer = iota // the earliest of relay.trickles is due
	timerRequest                      // the earliest of relay.requests is due
)

// relay is the protocol at one node.
type relay struct {
	gossip.Base
	cfg *config

	down map[gossip.NodeID]bool // peers without a link, for which nothing is queued; may be nil

	queues          []queue   // ascending by peer
	queued          int       // announcements in all queues
	trickles        []trickle // the timers that run; the earliest comes last
	sharedTimerRuns bool
	announceAlarm   gossip.Alarm

	wanted       map[gossip.Key]*wantedMessage // announced, but not arrived; nil while there is none
	announcers   int                           // of all wanted messages
	requests     agenda
	requestAlarm gossip.Alarm

	counts counts
}

func (r *relay) Published(e *gossip.Env, i int) { r.announce(e, i, nil) }

func (r *relay) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case Inv:
		r.counts.idsReceived += int64(len(p.Control.Notices))
		for _, notice := range p.Control.Notices {
			if i, known := e.Store().Find(notice.Key); known {
				r.skip(from, i)
			} else {
				r.addAnnouncer(e, from, notice)
			}
		}
		r.requestDue(e)
	case GetData:
		r.counts.idsRequested += int64(len(p.Control.Notices))
		for _, notice := range p.Control.Notices {
			if i, known := e.Store().Find(notice.Key); known {
				e.Send(from, e.Relay(i))
			}
		}
	case gossip.Relay:
		r.counts.textBytes += int64(len(p.Message.Text))
		if i, isNew := e.Accept(from, p); isNew {
			r.arrived(e, i, from)
		} else {
			r.skip(from, i)
		}
	}
}

func (r *relay) Repaired(e *gossip.Env, i int) bool {
	r.arrived(e, i, e.Record(i).Arrivals[0].Path.Before())
	return true
}

// arrived ends the requests for the new message at position i, and announces it.
func (r *relay) arrived(e *gossip.Env, i int, from gossip.NodeID) {
	holders := []gossip.NodeID{from}
	if m := r.wanted[e.Record(i).Message.Key]; m != nil {
		for _, a := range m.announcers {
			holders = append(holders, a.peer)
		}
		r.forget(m)
		r.setRequestAlarm(e)
	}
	if !r.cfg.skipsKnown {
		holders = nil
	}
	r.announce(e, i, holders)
}

// Declined ends the requests for a message of a topic to which the node does not subscribe.
func (r *relay) Declined(e *gossip.Env, _ gossip.NodeID, key gossip.Key) {
	if m := r.wanted[key]; m != nil {
		r.forget(m)
		r.setRequestAlarm(e)
	}
}

// Rejected asks the next announcer at once if the awaited one has sent a forged copy.
func (r *relay) Rejected(e *gossip.Env, from gossip.NodeID, key gossip.Key) {
	if m := r.wanted[key]; m != nil && m.awaited == from {
		r.requests.schedule(m, e.Now())
		r.requestDue(e)
	}
}

func (r *relay) TimerFired(e *gossip.Env, timer gossip.Timer) {
	switch {
	case timer == timerAnnounce && r.announceAlarm.Due(e):
		r.announceDue(e)
	case timer == timerRequest && r.requestAlarm.Due(e):
		r.requestDue(e)
	}
}

// LinkChanged forgets a peer whose link has ended, as Bitcoin Core does. A request on the old link may be lost
// in any case, so the node does not wait for its timeout.
func (r *relay) LinkChanged(e *gossip.Env, peer gossip.NodeID, change gossip.LinkChange) {
	if r.down == nil {
		r.down = make(map[gossip.NodeID]bool)
	}
	if delete(r.down, peer); change == gossip.WentDown {
		r.down[peer] = true
	}
	hasEnded := change != gossip.WentUp
	if at, found := r.findQueue(peer); found && hasEnded {
		r.clearQueue(&r.queues[at])
	}
	r.cancelRequests(e, peer, hasEnded)
}

func (r *relay) Active() bool { return r.queued > 0 || len(r.wanted) > 0 }

func (r *relay) Prefetch() int {
	if len(r.queues) == 0 || len(r.trickles) == 0 {
		return len(r.requests)
	}
	return int(r.queues[len(r.queues)/2].peer + r.trickles[len(r.trickles)-1].peer)
}
