package rumor

import (
	"cmp"
	"slices"
	"time"

	"gossip/protocol"
)

// rumor is rumor mongering (Demers et al., PODC 1987, section 1.4). A message is hot at a node until
// the node loses interest in it. In each cycle the node contacts random peers. In push mode it sends
// them its hot messages, and in pull mode it asks them for theirs.
//
// A contact is useful if the receiver needed the message, and useless otherwise. The receiver says which in its
// feedback. The paper's text leaves two points open, and only the following rules reproduce its tables.
//
//   - The receiver needed a copy if it lacked the message until the instant at which the copy arrived. The copies of
//     a synchronous round arrive at one instant, so several contacts can be useful. In continuous time only the first
//     is, as in the paper's equations.
//   - With stop=counter, a node counts consecutive useless cycles. A cycle with a useful contact resets the
//     counter. A cycle with only useless contacts adds one, regardless of their number. A cycle without
//     feedback changes nothing.
type rumor struct {
	protocol.Base
	cfg          *config
	hot          []hotMessage // ascending by position
	cycleTimer   protocol.Cycle
	isCycling    bool  // the next cycle is scheduled
	hasNews      bool  // a new message has arrived since the last cycle
	nextFeedback int32 // the index in hot of the message that the next feedback is probably for

	longestWait uint32 // the bound of the back-off, in cycles; see updateLongestWait
}

// The packets of rumor mongering.
var (
	// Request asks the receiver to send its hot messages.
	Request = &protocol.Kind{Name: "request", Verb: "/REQUEST", Role: protocol.Request}
	// Feedback tells the sender of a relay whether it was needed. The value of a notice is needed or notNeeded.
	Feedback = &protocol.Kind{
		Name: "feedback", Verb: "/FEEDBACK", Notices: true, Role: protocol.Feedback, Label: "feedback",
	}
)

// The values of a Feedback notice.
const (
	notNeeded uint32 = 0
	needed    uint32 = 1
)

// hotMessage is a message in which the node has not lost interest.
type hotMessage struct {
	position int // the position of the message in the store

	// count is the counter of the stop rule: the node loses interest when count reaches k. stop=counter counts
	// consecutive useless cycles, and stop=heard counts the copies received. The other rules leave count at 0.
	count uint32

	silence silence

	// contacted says that the current cycle had a contact that counts for the stop rule. Normally a contact counts when
	// its feedback arrives. With feedback=false, it counts as soon as the message is sent.
	contacted bool

	useful bool // a receiver needed the message in the current cycle
}

// Start starts the cycles if the node pulls. A node that only pushes has no cycles until a message becomes hot.
func (r *rumor) Start(e protocol.Env) {
	if r.cfg.pull {
		r.wake(e)
	}
}

// wake makes sure that a cycle begins within one interval. Cycles that have stopped begin again at a random phase, as
// if their timer had been running all along. A message thus waits half an interval on average, as it does for a pull.
func (r *rumor) wake(e protocol.Env) {
	if r.isCycling {
		r.cycleTimer.Hurry(e)
		return
	}

	r.isCycling = true
	r.cycleTimer.Start(e)
}

func (r *rumor) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 { // the message was published here, so the node has received no copy
		r.makeHot(e, i, 0)
		return
	}

	r.makeHot(e, i, 1)
	if r.cfg.usesFeedback() {
		e.SendNotice(from, Feedback, protocol.Notice{Key: e.Message(i).Key, Value: needed})
	}
}

// makeHot makes the message at position i hot, so that the node sends it from its next cycle on. heard is the number of
// copies that the node has received.
func (r *rumor) makeHot(e protocol.Env, i int, heard uint32) {
	r.hasNews = true

	h := hotMessage{position: i}
	if r.cfg.stop == stopHeard {
		h.count = heard
	}
	if h.count >= r.cfg.k {
		return // with stop=heard and k=1, the first copy already ends the interest
	}

	isNewest := len(r.hot) == 0 || r.hot[len(r.hot)-1].position < i
	if isNewest { // the usual case, which needs no search
		r.hot = append(r.hot, h)
	} else if at, found := r.find(i); !found {
		r.hot = slices.Insert(r.hot, at, h)
	}
	r.wake(e)
}

// find returns the index in r.hot of the message at store position i, and whether the message is hot.
func (r *rumor) find(i int) (int, bool) {
	return slices.BinarySearchFunc(r.hot, i, func(h hotMessage, i int) int {
		return cmp.Compare(h.position, i)
	})
}

func (r *rumor) Repaired(e protocol.Env, i int) bool {
	r.makeHot(e, i, 1)
	return true
}

func (r *rumor) Forgot(e protocol.Env) {
	r.hot = slices.DeleteFunc(r.hot, func(h hotMessage) bool { return !e.Has(h.position) })
}

func (r *rumor) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch p.Kind {
	case Request:
		if r.cfg.pull {
			r.send(e, from, r.cfg.echoWindow)
		}
	case Feedback:
		for _, notice := range p.Notices {
			r.receiveFeedback(e, notice)
		}
	}
}

func (r *rumor) Duplicate(e protocol.Env, from protocol.NodeID, i int) {
	if r.cfg.stop == stopHeard {
		if at, hot := r.find(i); hot {
			r.hot[at].count++
			if r.hot[at].count >= r.cfg.k {
				r.hot = slices.Delete(r.hot, at, at+1)
			}
		}
	}

	if !r.cfg.usesFeedback() {
		return
	}

	notice := protocol.Notice{Key: e.Message(i).Key, Value: notNeeded}
	arrivedWithFirstCopy := e.DeliveredAt(i) == e.Now()
	if arrivedWithFirstCopy {
		notice.Value = needed
	}
	e.SendNotice(from, Feedback, notice)
}

// Refused handles a copy whose topic the node does not subscribe to: it tells the sender that the copy was not needed.
// Without this feedback, the message would stay hot at the sender.
func (r *rumor) Refused(e protocol.Env, from protocol.NodeID, key protocol.Key, why protocol.Refusal) {
	if why == protocol.OtherTopic && r.cfg.usesFeedback() {
		e.SendNotice(from, Feedback, protocol.Notice{Key: key, Value: notNeeded})
	}
}

func (r *rumor) receiveFeedback(e protocol.Env, notice protocol.Notice) {
	at, hot := r.findKey(e, notice.Key)
	if !hot {
		return
	}

	h := &r.hot[at]
	h.contacted = true
	r.nextFeedback = int32(at + 1)

	switch {
	case notice.Value != notNeeded:
		h.useful = true
	case r.cfg.stop == stopCoin && e.Rand().Uint32N(r.cfg.k) == 0: // with probability 1/k, the node loses interest
		r.hot = slices.Delete(r.hot, at, at+1)
		r.nextFeedback = int32(at) // the next message has moved into the gap
	}
}

// findKey is like find, but takes the key of the message. Feedback arrives in the order of the relays, so the message
// is usually at r.nextFeedback, and no search is needed.
func (r *rumor) findKey(e protocol.Env, key protocol.Key) (at int, hot bool) {
	expected := int(r.nextFeedback)
	if expected < len(r.hot) && e.Message(r.hot[expected].position).Key == key {
		return expected, true
	}

	i, known := e.Find(key)
	if !known {
		return 0, false
	}
	return r.find(i)
}

// send relays to a peer each hot message that is due, unless it came from that peer less than echoWindow ago. With
// feedback=false, each relay counts as a useless contact, so stop=coin may remove the message at once.
func (r *rumor) send(e protocol.Env, peer protocol.NodeID, echoWindow time.Duration) {
	kept := r.hot[:0]
	for _, h := range r.hot {
		isEcho := echoWindow > 0 && e.Sender(h.position) == peer && e.Now()-e.DeliveredAt(h.position) < echoWindow
		if isEcho || r.holdsBack(&h) {
			kept = append(kept, h)
			continue
		}

		e.Relay(peer, h.position)
		if !r.cfg.feedback { // not the opposite of usesFeedback, which also depends on the stop rule
			h.contacted = true
			if r.cfg.stop == stopCoin && e.Rand().Uint32N(r.cfg.k) == 0 {
				continue // with probability 1/k, the node loses interest
			}
		}
		kept = append(kept, h)
	}
	r.hot = kept
}

func (r *rumor) TimerFired(e protocol.Env, timer protocol.Timer) {
	if !r.cycleTimer.Due(e, timer) {
		return
	}

	r.endCycle()
	r.updateLongestWait(e)

	if r.cfg.pull || len(r.hot) > 0 {
		for _, peer := range r.contacts(e) {
			if r.cfg.push {
				r.send(e, peer, 0)
			}
			if r.cfg.pull {
				e.Send(peer, protocol.Packet{Kind: Request})
			}
		}
	}

	if !r.cfg.pull && len(r.hot) == 0 {
		r.isCycling = false
		return // nothing to do until a new message arrives
	}

	idle := !r.hasNews && len(r.hot) == 0
	r.hasNews = false
	r.cycleTimer.Next(e, idle)
}

// contacts returns the peers of this cycle. A blind node that tosses a coin can lose interest before its last contact,
// so it needs them in a random order.
func (r *rumor) contacts(e protocol.Env) []protocol.NodeID {
	contacts := e.Contacts(r.cfg.fanout)

	mayStopEarly := r.cfg.push && !r.cfg.feedback && r.cfg.stop == stopCoin
	areAllPeers := r.cfg.fanout >= e.Peers().Len()
	if mayStopEarly && areAllPeers {
		e.Rand().Shuffle(len(contacts), func(i, j int) { contacts[i], contacts[j] = contacts[j], contacts[i] })
	}
	return contacts
}

// endCycle evaluates the feedback of a cycle, and removes the messages in which the node lost interest.
func (r *rumor) endCycle() {
	kept := r.hot[:0]
	for _, h := range r.hot {
		if r.cfg.stop == stopCounter && h.contacted {
			if h.useful {
				h.count = 0
			} else {
				h.count++
			}
			if h.count >= r.cfg.k {
				continue // the node loses interest
			}
		}

		h.silence.endCycle(h.contacted)
		h.contacted, h.useful = false, false
		kept = append(kept, h)
	}
	r.hot = kept
}

// Active reports whether the node has hot messages. A node without any may still pull, but it has nothing new
// for its peers.
func (r *rumor) Active(protocol.Env) bool { return len(r.hot) > 0 }
