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
	timerAnnounce protocol.Timer = iota // the earliest of node.trickles is due
	timerRequest                        // the earliest of node.agenda is due
)

// node is the protocol at one node.
type node struct {
	protocol.Base
	cfg *config

	down map[protocol.NodeID]bool // the peers whose links are down, for which nothing is queued; may be nil

	queues          []queue   // the announcement queues, ascending by peer
	queuedCount     int       // the number of transactions in all queues together
	trickles        []trickle // the running announcement timers; the earliest comes last
	sharedTimerRuns bool      // trickles includes the timer that all inbound peers share
	announceAlarm   protocol.Alarm

	wanted         map[protocol.Key]*wantedMessage // the messages that were announced but have not arrived; may be nil
	announcerCount int                             // the number of announcers of all wanted messages together
	agenda         agenda                          // the wanted messages, ordered by deadline
	requestAlarm   protocol.Alarm

	counts counts
}

func (n *node) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		n.announce(e, i, nil)
		return
	}

	n.counts.textBytes += int64(len(e.Message(i).Text))
	n.arrived(e, i, from)
}

func (n *node) Duplicate(e protocol.Env, from protocol.NodeID, i int) {
	n.counts.textBytes += int64(len(e.Message(i).Text))
	n.unqueue(from, i)
}

func (n *node) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch p.Kind {
	case Inv:
		n.counts.idsReceived += int64(len(p.Notices))
		for _, notice := range p.Notices {
			if i, known := e.Find(notice.Key); known {
				n.unqueue(from, i)
			} else {
				n.addAnnouncer(e, from, notice)
			}
		}
		n.requestDue(e)
	case GetData:
		n.counts.idsRequested += int64(len(p.Notices))
		for _, notice := range p.Notices {
			if i, known := e.Find(notice.Key); known {
				e.Relay(from, i)
			}
		}
	}
}

func (n *node) Repaired(e protocol.Env, i int) bool {
	n.arrived(e, i, e.Sender(i))
	return true
}

// arrived ends the requests for the new message at position i, and announces it.
func (n *node) arrived(e protocol.Env, i int, from protocol.NodeID) {
	holders := []protocol.NodeID{from} // the peers that are known to have the message
	if m := n.wanted[e.Message(i).Key]; m != nil {
		for _, a := range m.announcers {
			holders = append(holders, a.peer)
		}
		n.stopWanting(m)
		n.setRequestAlarm(e)
	}

	if !n.cfg.skipsKnown {
		holders = nil
	}
	n.announce(e, i, holders)
}

// Refused handles a copy that the node has not stored. If the node does not subscribe to the topic, it stops requesting
// the message. Otherwise the copy is forged. If the node was waiting for the sender's reply, it asks the next announcer
// at once.
func (n *node) Refused(e protocol.Env, from protocol.NodeID, key protocol.Key, why protocol.Refusal) {
	m := n.wanted[key]
	if m == nil {
		return
	}

	switch {
	case why == protocol.OtherTopic:
		n.stopWanting(m)
		n.setRequestAlarm(e)
	case m.awaited == from:
		n.agenda.schedule(m, e.Now())
		n.requestDue(e)
	}
}

func (n *node) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == timerAnnounce && n.announceAlarm.Due(e):
		n.announceDue(e)
	case timer == timerRequest && n.requestAlarm.Due(e):
		n.requestDue(e)
	}
}

// LinkChanged forgets a peer whose link has ended, as Bitcoin Core does. A request to the peer may have been lost in
// any change, even if the link went up. So the node requests these messages again at once, and not after the timeout.
func (n *node) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	if n.down == nil {
		n.down = make(map[protocol.NodeID]bool)
	}
	delete(n.down, peer)
	if change == protocol.WentDown {
		n.down[peer] = true
	}

	hasEnded := change != protocol.WentUp
	if at, found := n.findQueue(peer); found && hasEnded {
		n.clearQueue(&n.queues[at])
	}
	n.reassignRequests(e, peer, hasEnded)
}

func (n *node) Active(protocol.Env) bool { return n.queuedCount > 0 || len(n.wanted) > 0 }

// Describe implements protocol.Describer. If several messages are wanted, it describes the one that is due first.
func (n *node) Describe(protocol.Env) protocol.State {
	var facts []string
	if len(n.agenda) > 0 {
		if awaited := n.agenda[0].awaited; awaited != 0 {
			facts = append(facts, fmt.Sprintf("has requested a message from node %d", awaited))
		} else {
			facts = append(facts, "delays a request, so that a peer that it has dialed can announce the message too")
		}
	}

	if n.queuedCount > 0 {
		facts = append(facts, fmt.Sprintf("has announcements (%d) that wait for a timer", n.queuedCount))
	}
	return protocol.State{Text: strings.Join(facts, "; ")}
}
