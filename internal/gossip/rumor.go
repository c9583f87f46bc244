package gossip

import (
	"cmp"
	"math/bits"
	"slices"
	"time"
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
	emptyMethods
	cfg        *rumorConfig
	chooser    chooser
	hot        []hotMessage // ascending by position
	cycleTimer cycleTimer
	cycleStart time.Duration // when the current cycle began
	news       bool          // a message was new since the last cycle
}

// rumorConfig holds the parameters; all nodes share it.
type rumorConfig struct {
	fanout               int
	push, pull, feedback bool
	stop                 stopRule
	k                    uint32
	timing               cycleConfig
	chooser              func() chooser
}

// hotMessage is a message in which the node has not lost interest.
type hotMessage struct {
	position  int    // in the store
	count     uint32 // useless cycles in a row; with stop=heard: copies received
	waiting   uint16 // cycles since it was sent, while no feedback came
	contacted bool   // in this cycle feedback came; without feedback: it was sent
	useful    bool   // in this cycle a receiver needed it
}

// lateCycles is how many cycles feedback may be missing because packets were lost. After that the
// network is slow.
const lateCycles = 4

// due reports whether to send the message in this cycle. While feedback is late, it is sent less and
// less often, since each copy makes a busy network slower.
func (h *hotMessage) due() bool {
	return h.waiting <= lateCycles || bits.OnesCount16(h.waiting) == 1
}

// usesFeedback reports whether receivers say if they needed a message.
func (c *rumorConfig) usesFeedback() bool {
	return c.feedback && (c.stop == stopCounter || c.stop == stopCoin)
}

// stopRule says when a node loses interest.
type stopRule int64

// The values of stop, in the order of its choices.
const (
	stopCounter stopRule = iota // after k consecutive useless cycles
	stopCoin                    // with probability 1/k after a useless contact
	stopHeard                   // after it has received the message k times
	stopNever
)

const demersTable1 = "Demers et al. 1987, table 1"

func rumorProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "rumor",
		Summary: "rumor mongering: infective nodes contact random peers until they lose interest",
		Doc: `
A node that receives a message becomes infective. In each cycle it contacts random peers to push its hot
rumors, pull theirs, or both, until it loses interest. While replies are overdue, it backs off and sends
a message less and less often. Delivery is probabilistic: a message may die out before it reaches every
node, and nothing repairs that. The protocol hybrid adds that repair.`[1:],
		Source:        "Demers et al. 1987, section 1.4",
		ContactsPeers: true,
		Params:        rumorParams(),
		prefetch:      prefetchRumor,
		prepare: func(v values) func() protocolState {
			cfg := v.rumor()
			return func() protocolState { return newRumor(cfg) }
		},
	}
}

func rumorParams() []Param {
	params := []Param{
		{
			Name: "fanout", Type: Integer, Unit: "peers", Min: 1, Max: 1024, Default: "1",
			Doc: "number of distinct peers that a node contacts per cycle", Source: demersTable1,
		}, {
			Name: "mode", Type: Choice, Choices: []string{"push", "pull", "pushpull"}, Default: "push",
			Doc: "direction of an exchange: push (infective nodes send their rumors), pull (every node " +
				"asks for rumors) or pushpull (both)", Source: demersTable1,
		}, {
			Name: "feedback", Type: Boolean, Default: "true",
			Doc: "if true, only contacts with peers that already had the message make a node lose " +
				"interest; if false (blind), every contact does",
			Source: demersTable1,
		}, {
			Name: "stop", Type: Choice, Choices: []string{"counter", "coin", "heard", "never"},
			Default: "counter",
			Doc: "when a node stops spreading a message: counter (after k consecutive cycles without a " +
				"useful contact), coin (with probability 1/k after each useless contact), heard (after " +
				"receiving it k times, which the last nodes never do) or never",
			Source: demersTable1,
		}, {
			Name: "k", Type: Integer, Min: 1, Max: 1_000_000, Default: "5",
			Doc: "threshold of the stop rule: k cycles for counter, probability 1/k for " +
				"coin, k copies for heard", Source: demersTable1 + ", where k=5 misses 0.1% of the nodes",
		},
		peersParam(),
	}
	const source = "our choice: about 1,000 round trips on one machine"
	return append(params, cycleParams("", "rumor", "50ms", "1s", "a node learns nothing new", source)...)
}

func (v values) rumor() *rumorConfig {
	mode := v["mode"]
	return &rumorConfig{
		fanout: int(v["fanout"]), push: mode != 1, pull: mode != 0, feedback: v.flag("feedback"),
		stop: stopRule(v["stop"]), k: uint32(v["k"]), timing: v.cycleConfig("", timerCycle),
		chooser: choosers()[v["peers"]].create,
	}
}

func newRumor(cfg *rumorConfig) *rumor { return &rumor{cfg: cfg, chooser: cfg.chooser()} }

func (r *rumor) start(n *Node) {
	if r.cfg.pull {
		r.cycleTimer.setFirst(n, &r.cfg.timing)
	}
}

func (r *rumor) published(n *Node, i int) {
	r.makeHot(n, i, 0)
}

// makeHot makes a message hot that was received heard times. The node sends it from its next cycle on.
func (r *rumor) makeHot(n *Node, i int, heard uint32) {
	r.news = true
	if r.cfg.stop != stopHeard {
		heard = 0 // the count has another meaning
	}
	if heard >= r.cfg.k {
		return
	}
	if at, found := r.find(i); !found {
		r.hot = slices.Insert(r.hot, at, hotMessage{position: i, count: heard})
	}
	r.cycleTimer.speedUp(n, &r.cfg.timing)
}

func (r *rumor) find(i int) (int, bool) {
	return slices.BinarySearchFunc(r.hot, i, func(h hotMessage, i int) int {
		return cmp.Compare(h.position, i)
	})
}

func (r *rumor) repaired(n *Node, i int) bool {
	r.makeHot(n, i, 1)
	return true
}

func (r *rumor) forgot(n *Node) {
	r.hot = slices.DeleteFunc(r.hot, func(h hotMessage) bool { return !n.store.Has(h.position) })
}

func (r *rumor) receive(n *Node, from NodeID, p *Packet) {
	switch p.Kind {
	case Relay:
		r.receiveRelay(n, from, p)
	case Request:
		if r.cfg.pull {
			r.send(n, from)
		}
	case Feedback:
		for _, notice := range p.Control.Notices {
			r.receiveFeedback(n, notice)
		}
	}
}

func (r *rumor) receiveRelay(n *Node, from NodeID, p *Packet) {
	i, first := n.storeArrival(from, p)
	switch {
	case first:
		r.makeHot(n, i, 1)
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
	needed := n.store.record(i).Arrivals[0].At >= r.cycleStart
	feedback := n.store.shared.feedback(p.Message.Key, needed)
	n.send(from, Packet{Kind: Feedback, Control: feedback})
}

func (r *rumor) receiveFeedback(n *Node, notice Notice) {
	i, known := n.store.Find(notice.Key)
	if !known {
		return
	}
	at, hot := r.find(i)
	if !hot {
		return
	}
	h := &r.hot[at]
	h.contacted = true
	switch {
	case notice.Value != 0:
		h.useful = true
	case r.cfg.stop == stopCoin && n.random().Uint32N(r.cfg.k) == 0:
		r.hot = slices.Delete(r.hot, at, at+1)
	}
}

func (r *rumor) send(n *Node, peer NodeID) {
	kept := r.hot[:0]
	for _, h := range r.hot {
		if !h.due() {
			kept = append(kept, h)
			continue
		}
		n.send(peer, n.packetFor(Relay, h.position))
		if r.cfg.usesFeedback() {
			h.waiting = max(h.waiting, 1)
		}
		if !r.cfg.feedback {
			h.contacted = true
			if r.cfg.stop == stopCoin && n.random().Uint32N(r.cfg.k) == 0 {
				continue
			}
		}
		kept = append(kept, h)
	}
	r.hot = kept
}

func (r *rumor) timerFired(n *Node, timer Timer) {
	if !r.cycleTimer.due(n, &r.cfg.timing, timer) {
		return
	}
	r.cycleStart = n.now()
	r.endCycle()
	if n.peers.Len() > 0 && (r.cfg.pull || len(r.hot) > 0) {
		var space [8]NodeID
		for _, peer := range contactPeers(n, r.chooser, r.cfg.fanout, space[:]) {
			if r.cfg.push {
				r.send(n, peer)
			}
			if r.cfg.pull {
				n.send(peer, Packet{Kind: Request})
			}
		}
	}
	if !r.cfg.pull && len(r.hot) == 0 {
		return // nothing to do until a new message arrives
	}
	idle := !r.news && len(r.hot) == 0
	r.news = false
	r.cycleTimer.setNext(n, &r.cfg.timing, idle)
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

// A node without hot messages is not active: it may ask its peers for theirs, but has nothing new for them.
func (r *rumor) active() bool { return len(r.hot) > 0 }

func (r *rumor) pushes() bool { return r.cfg.push && r.active() }
