package inv

import (
	"fmt"
	"strings"

	"gossip/protocol"
)

// The packets of the protocol. The value of a notice is the type of its message.
var (
	// Inv announces messages that the sender has.
	Inv = &protocol.Kind{Name: "inv", Verb: "/INV", Notices: true, Role: protocol.Announcement}
	// GetData requests messages that the receiver has announced.
	GetData = &protocol.Kind{Name: "getdata", Verb: "/GETDATA", Notices: true, Role: protocol.Request}
)

// The types of messages, with the numbers that they have in Bitcoin's inventory vectors.
const (
	transaction uint32 = 1
	block       uint32 = 2
)

// maxIDsPerPacket bounds the notices of a packet, as INVENTORY_BROADCAST_MAX and MAX_GETDATA_SZ do in Bitcoin Core.
const maxIDsPerPacket = 1000

const (
	timerAnnounce protocol.Timer = iota // the earliest of relay.trickles is due
	timerRequest                        // the earliest of relay.requests is due
)

// relay is the protocol at one node.
type relay struct {
	protocol.Base
	cfg *config

	down map[protocol.NodeID]bool // the peers whose links are down, for which nothing is queued; may be nil

	queues          []queue   // the announcement queues, ascending by peer
	queued          int       // the number of transactions in all queues together
	trickles        []trickle // the running timers; the earliest comes last
	sharedTimerRuns bool
	announceAlarm   protocol.Alarm

	wanted       map[protocol.Key]*wantedMessage // the messages that were announced but have not arrived; may be nil
	announcers   int                             // the number of announcers of all wanted messages together
	requests     agenda                          // the wanted messages, ordered by deadline
	requestAlarm protocol.Alarm

	counts counts
}

func (r *relay) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		r.announce(e, i, nil)
		return
	}
	r.counts.textBytes += int64(len(e.Message(i).Text))
	r.arrived(e, i, from)
}

func (r *relay) Duplicate(e protocol.Env, from protocol.NodeID, i int) {
	r.counts.textBytes += int64(len(e.Message(i).Text))
	r.skip(from, i)
}

func (r *relay) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch p.Kind {
	case Inv:
		r.counts.idsReceived += int64(len(p.Notices))
		for _, notice := range p.Notices {
			if i, known := e.Find(notice.Key); known {
				r.skip(from, i)
			} else {
				r.addAnnouncer(e, from, notice)
			}
		}
		r.requestDue(e)
	case GetData:
		r.counts.idsRequested += int64(len(p.Notices))
		for _, notice := range p.Notices {
			if i, known := e.Find(notice.Key); known {
				e.Relay(from, i)
			}
		}
	}
}

func (r *relay) Repaired(e protocol.Env, i int) bool {
	r.arrived(e, i, e.Sender(i))
	return true
}

// arrived ends the requests for the new message at position i, and announces it.
func (r *relay) arrived(e protocol.Env, i int, from protocol.NodeID) {
	holders := []protocol.NodeID{from}
	if m := r.wanted[e.Message(i).Key]; m != nil {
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

// Refused ends the requests for a message whose topic the node does not subscribe to. If the awaited announcer has
// instead sent a forged copy, the node asks the next announcer at once.
func (r *relay) Refused(e protocol.Env, from protocol.NodeID, key protocol.Key, why protocol.Refusal) {
	m := r.wanted[key]
	if m == nil {
		return
	}

	switch {
	case why == protocol.OtherTopic:
		r.forget(m)
		r.setRequestAlarm(e)
	case m.awaited == from:
		r.requests.schedule(m, e.Now())
		r.requestDue(e)
	}
}

func (r *relay) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == timerAnnounce && r.announceAlarm.Due(e):
		r.announceDue(e)
	case timer == timerRequest && r.requestAlarm.Due(e):
		r.requestDue(e)
	}
}

// LinkChanged forgets a peer whose link has ended, as Bitcoin Core does. Whatever the change is, a request on the old
// link may have been lost, so the node does not wait for the request to time out.
func (r *relay) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	if r.down == nil {
		r.down = make(map[protocol.NodeID]bool)
	}
	delete(r.down, peer)
	if change == protocol.WentDown {
		r.down[peer] = true
	}

	hasEnded := change != protocol.WentUp
	if at, found := r.findQueue(peer); found && hasEnded {
		r.clearQueue(&r.queues[at])
	}
	r.cancelRequests(e, peer, hasEnded)
}

func (r *relay) Active(protocol.Env) bool { return r.queued > 0 || len(r.wanted) > 0 }

// Describe implements protocol.Describer. If several messages are wanted, it describes the one that is due first.
func (r *relay) Describe(protocol.Env) protocol.State {
	var facts []string
	if len(r.requests) > 0 {
		if awaited := r.requests[0].awaited; awaited != 0 {
			facts = append(facts, fmt.Sprintf("has requested a message from node %d", awaited))
		} else {
			facts = append(facts, "delays a request, so that a peer that it has dialed can announce the message too")
		}
	}

	if r.queued > 0 {
		facts = append(facts, fmt.Sprintf("has announcements (%d) that wait for a timer", r.queued))
	}
	return protocol.State{Text: strings.Join(facts, "; ")}
}
