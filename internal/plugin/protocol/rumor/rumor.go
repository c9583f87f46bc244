package rumor

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"gossip/protocol"
)

// rumor is rumor mongering (Demers et al., PODC 1987, section 1.4). A message is hot at a node until
// the node loses interest in it. In each cycle the node contacts random peers. In mode push it sends
// them its hot messages, in mode pull it asks them for theirs.
//
// Two rules settle what the paper's text leaves open. Its tables need them.
//
//   - Whether a contact was needed depends on the state at the start of the receiver's cycle. If two
//     nodes bring a message in one cycle to a node that lacked it, both contacts were needed.
//   - The counter counts useless cycles in a row. A cycle with a needed contact resets it. A cycle with
//     only useless contacts adds one, however many they were. A cycle without feedback changes nothing.
type rumor struct {
	protocol.Base
	cfg        *config
	hot        []hotMessage // ascending by position
	cycleTimer protocol.Cycle
	cycleStart time.Duration // when the current cycle began
	hasNews    bool          // a message was new since the last cycle
	expected   int32         // the index in hot for which feedback probably comes next
}

// The packets of rumor mongering.
var (
	// Request asks the receiver to send its hot messages.
	Request = &protocol.Kind{Name: "request", Verb: "/REQUEST", Role: protocol.Request}
	// Feedback tells the sender of a relay whether it was needed: the value of the notice is 1 if so, else 0.
	Feedback = &protocol.Kind{Name: "feedback", Verb: "/FEEDBACK", Notices: true, Role: protocol.Feedback,
		Label: "feedback"}
)

// hotMessage is a message in which the node has not lost interest.
type hotMessage struct {
	position  int    // in the store
	count     uint32 // useless cycles in a row; with stop=heard: copies received
	waiting   uint16 // cycles since it was sent, while no feedback came
	contacted bool   // feedback arrived in this cycle; with feedback=false, the message was sent
	useful    bool   // a receiver needed the message in this cycle
}

// lateCycles is how many cycles feedback may be missing because packets were lost. After that the
// network is slow.
const lateCycles = 4

// due reports whether to send the message in this cycle. While feedback is late, it is sent less and
// less often, since each copy makes a busy network slower.
func (h *hotMessage) due() bool {
	return h.waiting <= lateCycles || bits.OnesCount16(h.waiting) == 1
}

func (r *rumor) Start(e protocol.Env) {
	if r.cfg.pull {
		r.cycleTimer.Start(e)
	}
}

func (r *rumor) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		r.makeHot(e, i, 0)
		return
	}
	r.makeHot(e, i, 1)
	if r.cfg.usesFeedback() {
		e.SendNotice(from, Feedback, protocol.Notice{Key: e.Message(i).Key, Value: 1})
	}
}

// makeHot makes a message hot that was received heard times. The node sends it from its next cycle on.
func (r *rumor) makeHot(e protocol.Env, i int, heard uint32) {
	r.hasNews = true
	if r.cfg.stop != stopHeard {
		heard = 0 // the count has another meaning
	}
	if heard >= r.cfg.k {
		return
	}
	if last := len(r.hot) - 1; last < 0 || r.hot[last].position < i { // the usual case: a new message
		r.hot = append(r.hot, hotMessage{position: i, count: heard})
	} else if at, found := r.find(i); !found {
		r.hot = slices.Insert(r.hot, at, hotMessage{position: i, count: heard})
	}
	r.cycleTimer.Hurry(e)
}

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
			r.send(e, from)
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
			if r.hot[at].count++; r.hot[at].count >= r.cfg.k {
				r.hot = slices.Delete(r.hot, at, at+1)
			}
		}
	}
	if !r.cfg.usesFeedback() {
		return
	}
	notice := protocol.Notice{Key: e.Message(i).Key}
	if wasNeeded := e.DeliveredAt(i) >= r.cycleStart; wasNeeded {
		notice.Value = 1
	}
	e.SendNotice(from, Feedback, notice)
}

// Refused tells the sender that a copy of another topic was not needed. Otherwise the message would stay hot there.
func (r *rumor) Refused(e protocol.Env, from protocol.NodeID, key protocol.Key, why protocol.Refusal) {
	if why == protocol.OtherTopic && r.cfg.usesFeedback() {
		e.SendNotice(from, Feedback, protocol.Notice{Key: key})
	}
}

func (r *rumor) receiveFeedback(e protocol.Env, notice protocol.Notice) {
	at, hot := r.findKey(e, notice.Key)
	if !hot {
		return
	}
	h := &r.hot[at]
	h.contacted, r.expected = true, int32(at+1)
	switch {
	case notice.Value != 0:
		h.useful = true
	case r.cfg.stop == stopCoin && e.Rand().Uint32N(r.cfg.k) == 0:
		r.hot, r.expected = slices.Delete(r.hot, at, at+1), int32(at)
	}
}

// findKey is find for a key. Feedback comes in the order of the relays, so it rarely has to search.
func (r *rumor) findKey(e protocol.Env, key protocol.Key) (at int, hot bool) {
	if at := int(r.expected); at < len(r.hot) && e.Message(r.hot[at].position).Key == key {
		return at, true
	}
	i, known := e.Find(key)
	if !known {
		return 0, false
	}
	return r.find(i)
}

func (r *rumor) send(e protocol.Env, peer protocol.NodeID) {
	kept := r.hot[:0]
	for _, h := range r.hot {
		if !h.due() {
			kept = append(kept, h)
			continue
		}
		e.Relay(peer, h.position)
		if r.cfg.usesFeedback() {
			h.waiting = max(h.waiting, 1)
		}
		if !r.cfg.feedback {
			h.contacted = true
			if r.cfg.stop == stopCoin && e.Rand().Uint32N(r.cfg.k) == 0 {
				continue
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
	r.cycleStart = e.Now()
	r.endCycle()
	if r.cfg.pull || len(r.hot) > 0 {
		for _, peer := range e.Contacts(r.cfg.fanout) {
			if r.cfg.push {
				r.send(e, peer)
			}
			if r.cfg.pull {
				e.Send(peer, protocol.Packet{Kind: Request})
			}
		}
	}
	if !r.cfg.pull && len(r.hot) == 0 {
		return // nothing to do until a new message arrives
	}
	idle := !r.hasNews && len(r.hot) == 0
	r.hasNews = false
	r.cycleTimer.Next(e, idle)
}

// endCycle evaluates the feedback of a cycle, and removes the messages in which the node lost interest.
func (r *rumor) endCycle() {
	kept := r.hot[:0]
	for _, h := range r.hot {
		if r.cfg.stop == stopCounter && h.contacted {
			h.count++
			if h.useful {
				h.count = 0
			}
			if h.count >= r.cfg.k {
				continue
			}
		}
		if h.contacted {
			h.waiting = 0
		} else if h.waiting > 0 {
			h.waiting++
		}
		h.contacted, h.useful = false, false
		kept = append(kept, h)
	}
	r.hot = kept
}

// Active is false without hot messages: the node may ask its peers for theirs, but has nothing new for them.
func (r *rumor) Active(protocol.Env) bool { return len(r.hot) > 0 }
