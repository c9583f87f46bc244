package epidemic

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"gossip/internal/core/gossip"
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
	gossip.Base
	cfg        *rumorConfig
	chooser    gossip.Chooser
	hot        []hotMessage // ascending by position
	cycleTimer gossip.CycleTimer
	cycleStart time.Duration // when the current cycle began
	hasNews    bool          // a message was new since the last cycle
	expected   int32         // the index in hot for which feedback probably comes next
}

// The packets of rumor mongering.
var (
	// Request asks the receiver to send its hot messages.
	Request = &gossip.PacketKind{Name: "request", Verb: "/REQUEST", Content: gossip.SignalContent, Requests: true}
	// Feedback tells the sender of a relay whether it was needed: the value of the notice is 1 if so, else 0.
	Feedback = &gossip.PacketKind{
		Name: "feedback", Verb: "/FEEDBACK", Content: gossip.NoticesContent, Phase: gossip.FeedbackPhase,
	}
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

func newRumor(cfg *rumorConfig) *rumor { return &rumor{cfg: cfg, chooser: cfg.newChooser()} }

func (r *rumor) Start(e *gossip.Env) {
	if r.cfg.pull {
		r.cycleTimer.SetFirst(e, &r.cfg.timing)
	}
}

func (r *rumor) Published(e *gossip.Env, i int) {
	r.makeHot(e, i, 0)
}

// makeHot makes a message hot that was received heard times. The node sends it from its next cycle on.
func (r *rumor) makeHot(e *gossip.Env, i int, heard uint32) {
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
	r.cycleTimer.SpeedUp(e, &r.cfg.timing)
}

func (r *rumor) find(i int) (int, bool) {
	return slices.BinarySearchFunc(r.hot, i, func(h hotMessage, i int) int {
		return cmp.Compare(h.position, i)
	})
}

func (r *rumor) Repaired(e *gossip.Env, i int) bool {
	r.makeHot(e, i, 1)
	return true
}

func (r *rumor) Forgot(e *gossip.Env) {
	r.hot = slices.DeleteFunc(r.hot, func(h hotMessage) bool { return !e.Store().Has(h.position) })
}

func (r *rumor) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case gossip.Relay:
		r.receiveRelay(e, from, p)
	case Request:
		if r.cfg.pull {
			r.send(e, from)
		}
	case Feedback:
		for _, notice := range p.Control.Notices {
			r.receiveFeedback(e, notice)
		}
	}
}

func (r *rumor) receiveRelay(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	i, isNew := e.Accept(from, p)
	switch {
	case isNew:
		r.makeHot(e, i, 1)
	case r.cfg.stop == stopHeard:
		if at, hot := r.find(i); hot {
			if r.hot[at].count++; r.hot[at].count >= r.cfg.k {
				r.hot = slices.Delete(r.hot, at, at+1)
			}
		}
	}
	if !r.cfg.usesFeedback() {
		return
	}
	notice := gossip.Notice{Key: p.Message.Key}
	if wasNeeded := e.Record(i).Arrivals[0].At >= r.cycleStart; wasNeeded {
		notice.Value = 1
	}
	e.SendNotice(from, Feedback, notice)
}

// Declined tells the sender that the copy was not needed. Without feedback the message would stay hot there.
func (r *rumor) Declined(e *gossip.Env, from gossip.NodeID, key gossip.Key) {
	if r.cfg.usesFeedback() {
		e.SendNotice(from, Feedback, gossip.Notice{Key: key})
	}
}

func (r *rumor) receiveFeedback(e *gossip.Env, notice gossip.Notice) {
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
func (r *rumor) findKey(e *gossip.Env, key gossip.Key) (at int, hot bool) {
	if at := int(r.expected); at < len(r.hot) && e.Record(r.hot[at].position).Message.Key == key {
		return at, true
	}
	i, known := e.Store().Find(key)
	if !known {
		return 0, false
	}
	return r.find(i)
}

func (r *rumor) send(e *gossip.Env, peer gossip.NodeID) {
	kept := r.hot[:0]
	for _, h := range r.hot {
		if !h.due() {
			kept = append(kept, h)
			continue
		}
		e.Send(peer, e.Relay(h.position))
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

func (r *rumor) TimerFired(e *gossip.Env, timer gossip.Timer) {
	if !r.cycleTimer.Due(e, &r.cfg.timing, timer) {
		return
	}
	r.cycleStart = e.Now()
	r.endCycle()
	if e.Peers().Len() > 0 && (r.cfg.pull || len(r.hot) > 0) {
		var space [8]gossip.NodeID
		for _, peer := range r.chooser.ContactMany(e, r.cfg.fanout, space[:]) {
			if r.cfg.push {
				r.send(e, peer)
			}
			if r.cfg.pull {
				e.Send(peer, gossip.Packet{Kind: Request})
			}
		}
	}
	if !r.cfg.pull && len(r.hot) == 0 {
		return // nothing to do until a new message arrives
	}
	idle := !r.hasNews && len(r.hot) == 0
	r.hasNews = false
	r.cycleTimer.SetNext(e, &r.cfg.timing, idle)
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
func (r *rumor) Active() bool { return len(r.hot) > 0 }

func (r *rumor) Pushes() bool { return r.cfg.push && r.Active() }

func (r *rumor) Prefetch() int { return len(r.hot) }
