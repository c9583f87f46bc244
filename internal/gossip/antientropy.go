package gossip

import "math"

// antiEntropy is anti-entropy (Demers et al., PODC 1987, section 1.3): in each cycle a node reconciles
// its messages with those of one random peer.
type antiEntropy struct {
	emptyMethods
	cfg        *antiEntropyConfig
	chooser    chooser
	cycleTimer cycleTimer
	lastCount  int // messages that the node had in the last cycle
}

// antiEntropyConfig holds the parameters; all nodes share it.
type antiEntropyConfig struct {
	push, pull bool
	timing     cycleConfig
	chooser    func() chooser
}

func antiEntropyProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "antientropy",
		Summary: "periodically reconcile all messages with a random peer",
		Doc: `
In each cycle a node chooses a peer, and the two exchange the messages that one has and the other lacks.
They find these by comparing fingerprints of ranges of message IDs, so the cost depends on the
difference between the two sets, not on their size.`[1:],
		Source:             "Demers et al. 1987, section 1.3; Meyer 2022 (range-based set reconciliation)",
		GuaranteesDelivery: true, ContactsPeers: true,
		Params:   append(antiEntropyParams("", "100ms"), peersParam()),
		prefetch: prefetchAntiEntropy,
		prepare: func(v values) func() protocolState {
			cfg := v.antiEntropy("")
			return func() protocolState { return newAntiEntropy(cfg) }
		},
	}
}

func antiEntropyParams(prefix, interval string) []Param {
	const idle = "a node learns nothing new (in push mode: while its peers lack nothing)"
	const source = "our choice: a few thousand round trips on one machine"
	return append([]Param{{
		Name: prefix + "mode", Type: Choice, Choices: []string{"push", "pull", "pushpull"},
		Default: "pushpull",
		Doc: "direction of an anti-entropy exchange: push (the initiator sends what the peer lacks), " +
			"pull (it fetches what it lacks) or pushpull (both)",
		Source: "Demers et al. 1987, section 1.3 and tables 4 and 5",
	}}, cycleParams(prefix, "anti-entropy", interval, "2s", idle, source)...)
}

func (v values) antiEntropy(prefix string) *antiEntropyConfig {
	mode := v[prefix+"mode"]
	return &antiEntropyConfig{
		push: mode != 1, pull: mode != 0, timing: v.cycleConfig(prefix, timerAntiEntropy),
		chooser: choosers()[v["peers"]].create,
	}
}

func newAntiEntropy(cfg *antiEntropyConfig) *antiEntropy {
	return &antiEntropy{cfg: cfg, chooser: cfg.chooser()}
}

func (a *antiEntropy) start(n *Node) {
	a.cycleTimer.setFirst(n, &a.cfg.timing)
}

func (a *antiEntropy) published(n *Node, _ int) {
	a.cycleTimer.speedUp(n, &a.cfg.timing)
}

func (a *antiEntropy) repaired(n *Node, _ int) bool {
	a.cycleTimer.speedUp(n, &a.cfg.timing)
	return true
}

func (a *antiEntropy) linkChanged(n *Node, peer NodeID, up bool) {
	if a.cfg.pull {
		return
	}
	has := 0
	if !up {
		has = allMessages
	}
	n.ensureSessions().peerProgress.set(peer, has)
}

func (a *antiEntropy) receive(n *Node, from NodeID, p *Packet) {
	if p.Kind == Relay {
		if _, first := n.storeArrival(from, p); first {
			a.cycleTimer.speedUp(n, &a.cfg.timing)
		}
	}
}

func (a *antiEntropy) timerFired(n *Node, timer Timer) {
	if !a.cycleTimer.due(n, &a.cfg.timing, timer) {
		return
	}
	if n.peers.Len() > 0 {
		if peer, ok := n.contact(a.chooser, a.chooser(n)); ok {
			s := session{peer: peer, push: a.cfg.push, pull: a.cfg.pull}
			if !a.cfg.pull && a.cfg.timing.maxInterval > 0 {
				s.offered = n.store.end
			}
			n.ensureSessions().startRound(n, s)
		}
	}
	idle := n.store.end == a.lastCount
	if !a.cfg.pull { // the node learns nothing here: what counts is whether its peers lack something
		idle = n.ensureSessions().peerProgress.complete(n)
	}
	a.lastCount = n.store.end
	a.cycleTimer.setNext(n, &a.cfg.timing, idle)
}

// peerProgress says how many messages each peer is known to have, counted from the first one in this
// node's store. A node that only pushes may slow down when its peers lack nothing.
type peerProgress map[NodeID]int

// allMessages is the progress of a peer without a link: both ends reconcile when the link comes up.
const allMessages = math.MaxInt

func (p *peerProgress) set(peer NodeID, messages int) {
	if *p == nil {
		*p = make(peerProgress)
	}
	(*p)[peer] = messages
}

// complete reports whether every peer has all messages of the node.
func (p peerProgress) complete(n *Node) bool {
	for k := range n.peers.Len() {
		if p[n.peers.At(k)] < n.store.end {
			return false
		}
	}
	return true
}

func (*antiEntropy) active() bool { return true }
