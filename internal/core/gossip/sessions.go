package gossip

import (
	"cmp"
	"slices"
	"time"
)

// sessions are the reconciliations that a node has started and those that it will start. A node keeps nothing
// about those that its peers started.
//
// The node pulls missing messages from one peer at a time, unless that takes too long: after a partition
// every peer may have the same messages for it, and it wants each of them once. It asks for the next part
// when it has handled the last one. So it sets the speed itself, and the outbox of a peer never has more than
// one part for it.
type sessions struct {
	active         []session
	pullQueue      []NodeID // peers to pull from next, each only once
	lastNumber     uint32   // of the last session
	timer          Alarm
	peerProgress   peerProgress // found out by sessions that only push
	pendingPoke    pendingPoke
	forgers        forgers
	replyTime      time.Duration // how long replies took lately; 0 before the first
	leaveRequested bool          // a Leave event came
	handedOn       bool          // since then, each message of the node was found to be at a peer
	takers         *[]party      // the peers that were found to have all that they take; nil before the first
}

// pendingPoke is a planned Poke: a peer sent new messages unasked, and our other peers must learn of them.
type pendingPoke struct {
	except NodeID        // the peer that sent them; 0: several did
	at     time.Duration // when to send the Poke; 0: none is planned
}

// pokeDelay lets one Poke announce many messages. Each Poke makes a peer start a session.
const pokeDelay = 20 * time.Millisecond

// session is a reconciliation that this node started and that has not ended.
type session struct {
	peer        NodeID
	number      uint32
	push, pull  bool
	repair      bool // pulls because of a LinkUp, a LinkDrained or a Poke
	leave       bool // pushes because of a Leave
	pullAgain   bool // the peer may have got new messages since the start
	pokeAtEnd   bool // it brought messages that the protocol does not pass on
	peerLacked  bool // the peer lacked messages
	retries     uint8
	idleReplies int32         // since a message last went either way
	offered     int           // messages that this node had at the start; 0 if peerProgress is not needed
	requestedAt time.Duration // when the node last sent a packet of the session
	timeoutAt   time.Duration // when the reply is overdue
	turnEndsAt  time.Duration // of a repair: when the next peer need not wait for it any longer
}

// If a peer does not reply in sessionTimeout, or in twice the time that replies took lately, the node turns
// to the next peer and retries later. Each retry waits twice as long, up to maxSessionTimeout. A link that
// is up loses nothing, so this is for peers that stall and for simulated datagram loss. Both values are our
// choice: far longer than a round trip, far shorter than people wait.
const (
	sessionTimeout    = time.Second
	maxSessionTimeout = 30 * time.Second
)

// A peer that lies can make a session last for ever. So the other peers wait for it at most maxTurn, and the
// node ends it when maxIdleReplies have moved no message.
const maxTurn = 3 * time.Second

// maxIdleReplies is far more than honest peers need: each reply divides the ranges by splitWays, or settles
// thousands of keys.
func maxIdleReplies(messages int) int32 { return int32(32 + messages/256) }

// pullFrom plans a session with a peer that may have new messages.
func (s *sessions) pullFrom(n *Node, peer NodeID) {
	for i := range s.active {
		if s.active[i].peer == peer && s.active[i].repair {
			s.active[i].pullAgain = true
			return
		}
	}
	if !slices.Contains(s.pullQueue, peer) {
		s.pullQueue = append(s.pullQueue, peer)
	}
	s.startNextPull(n)
}

// restart is called after packets between this node and a peer were dropped. Those of a session may be among
// them, so the sessions with this peer start again at once.
func (s *sessions) restart(n *Node, peer NodeID) {
	pulling := false
	for _, a := range slices.Clone(s.active) {
		if a.peer == peer && (a.repair || a.leave) {
			a.pullAgain = false
			s.start(n, a)
			pulling = pulling || a.repair
		}
	}
	if !pulling {
		s.pullFrom(n, peer)
	}
}

// startRound starts a session for InnerEnv.Reconcile, unless an earlier one with the same peer still waits for a
// reply: if each cycle started it again, it would never end.
func (s *sessions) startRound(n *Node, begun session) {
	for _, a := range s.active {
		if a.peer == begun.peer && !a.repair && !a.leave && n.now() < a.requestedAt+s.replyTimeout() {
			return
		}
	}
	s.start(n, begun)
}

func (s *sessions) replyTimeout() time.Duration { return cmp.Or(2*s.replyTime, sessionTimeout) }

// timeout returns how long the node waits for a peer before it turns to others.
func (s *sessions) timeout(retries uint8) time.Duration {
	return min(max(s.replyTimeout(), sessionTimeout)<<retries, maxSessionTimeout)
}

// startNextPull starts the next planned session, unless one still has its turn. One that is retried has
// not: its peer may be stuck.
func (s *sessions) startNextPull(n *Node) {
	busy := func(a session) bool { return a.repair && a.retries == 0 && n.now() < a.turnEndsAt }
	if len(s.pullQueue) > 0 && !slices.ContainsFunc(s.active, busy) {
		s.startPull(n)
	}
}

// shortenQueue is called when a pull is complete, so that the node probably has most of what it lacked. It
// starts one more pull for each second that the waiting peers would take to reply one by one. Without this a
// hub with slow links needs many times as long to recover as its peers.
func (s *sessions) shortenQueue(n *Node) {
	waiting := len(s.pullQueue)
	for range min(waiting, int(time.Duration(waiting)*s.replyTime/time.Second)) {
		s.startPull(n)
	}
}

func (s *sessions) startPull(n *Node) {
	peer := s.pullQueue[0]
	s.pullQueue = slices.Delete(s.pullQueue, 0, 1)
	s.start(n, session{peer: peer, pull: true, repair: true, turnEndsAt: n.now() + maxTurn})
}

// start starts a session, in place of any other of the same kind with the same peer.
func (s *sessions) start(n *Node, begun session) {
	s.active = slices.DeleteFunc(s.active, func(a session) bool {
		return a.peer == begun.peer && a.repair == begun.repair && a.leave == begun.leave
	})
	s.lastNumber++
	begun.number, begun.idleReplies = s.lastNumber, 0
	begun.requestedAt, begun.timeoutAt = n.now(), n.now()+s.timeout(begun.retries)
	s.active = append(s.active, begun)
	r := newReconciliation(&n.store, n.scopeOf(begun, anyTopic), begun.push, begun.pull)
	r.startWithAll()
	n.sendSync(begun, false, r)
	s.setTimer(n)
}

// scopeOf returns what the node compares in a session with a peer that has the given Interest.
func (n *Node) scopeOf(s session, theirs *Interest) scope {
	own := n.interest()
	if s.leave && n.store.hasTopics() { // it also hands on what it kept when it unsubscribed
		own = anyTopic
	}
	return scope{self: party{n.id, own}, peer: party{s.peer, theirs}}
}

func (n *Node) sendSync(s session, reply bool, r *reconciliation) {
	if n.Protocol().info.KeepsFirstText { // the peer must not try to repair another text
		for i := range r.ranges {
			r.ranges[i].TextHashes = nil
		}
	}
	n.send(s.peer, Packet{Kind: Sync, Control: &Control{Sync: &SyncPacket{
		Session: s.number, Reply: reply, Push: s.push, Pull: s.pull, Ranges: r.ranges, Want: r.want,
		Full: n.store.Full(), Interest: r.scope.self.interest,
	}}})
}

func (s *sessions) receive(n *Node, from NodeID, p *SyncPacket) {
	hasForged := s.forgers.remove(from)
	if !p.Reply {
		n.answerSync(from, p, hasForged)
		return
	}
	i := slices.IndexFunc(s.active, func(a session) bool { return a.peer == from && a.number == p.Session })
	if i < 0 { // the reply came too late: the next ones get more time
		s.replyTime = min(s.replyTimeout(), maxSessionTimeout)
		return
	}
	a := &s.active[i]
	s.replyTime = max(n.now()-a.requestedAt, s.replyTime-s.replyTime/8)
	if hasForged && !a.push {
		s.end(n, i)
		return
	}
	a.pull = a.pull && !hasForged
	r := newReconciliation(&n.store, n.scopeOf(*a, p.Interest), a.push, a.pull)
	r.answer(p)
	n.sendRepairs(from, r)
	a.idleReplies++
	hasSent := len(r.send) > 0 && n.Conduct().Forwarding() == Honest // else what it sends may never arrive
	if hasSent {
		a.peerLacked, a.idleReplies = true, 0
	}
	if a.idleReplies > maxIdleReplies(n.store.Len()) {
		s.end(n, i)
		return
	}
	if !r.done() {
		a.retries = 0
		a.requestedAt, a.timeoutAt = n.now(), n.now()+s.timeout(0)
		n.sendSync(*a, false, r)
		return
	}
	if a.leave && hasSent { // check again: a full outbox may have dropped them
		s.start(n, *a)
		return
	}
	if a.leave && !p.Full {
		s.addTaker(n, r.scope.peer)
	}
	if a.offered > 0 && !a.peerLacked {
		s.peerProgress.set(from, a.offered)
	}
	if a.repair && n.store.Len() > 0 {
		s.shortenQueue(n)
	}
	s.end(n, i)
}

// answerSync replies to a packet of a session that a peer has started. A peer that has just forged a repair is
// asked for nothing. If it only pushes, the reply ends its session, and does not confirm its messages.
func (n *Node) answerSync(from NodeID, p *SyncPacket, hasForged bool) {
	if hasForged && !p.Pull {
		refusal := SyncPacket{Session: p.Session, Reply: true, Push: p.Push, Full: true}
		n.send(from, Packet{Kind: Sync, Control: &Control{Sync: &refusal}})
		return
	}
	theirs := session{peer: from, number: p.Session, push: p.Push, pull: p.Pull}
	r := newReconciliation(&n.store, n.scopeOf(theirs, p.Interest), p.Pull, p.Push && !hasForged)
	r.answer(p)
	n.sendRepairs(from, r)
	n.sendSync(theirs, true, r)
}

func (n *Node) sendRepairs(peer NodeID, r *reconciliation) {
	for _, position := range r.send {
		n.send(peer, n.packetFor(Repair, position))
	}
}

// end removes a session, and starts what had to wait for its end.
func (s *sessions) end(n *Node, i int) {
	ended := s.active[i]
	s.active = slices.Delete(s.active, i, i+1)
	if !ended.repair {
		return
	}
	if ended.pokeAtEnd {
		n.poke(ended.peer)
	}
	if ended.pullAgain && !slices.Contains(s.pullQueue, ended.peer) {
		s.pullQueue = append(s.pullQueue, ended.peer)
	}
	s.startNextPull(n)
}

// poke tells all peers but one to reconcile with this node.
func (n *Node) poke(except NodeID) { n.sendToPeers(Packet{Kind: Poke}, except) }

// schedulePoke makes sure that our other peers learn of a message that a repair brought. They get a Poke when
// the session that pulls from that peer ends, or soon if the peer sent the message unasked.
func (s *sessions) schedulePoke(n *Node, peer NodeID) {
	for i := range s.active {
		if s.active[i].peer == peer && s.active[i].repair {
			s.active[i].pokeAtEnd = true
			return
		}
	}
	switch {
	case s.pendingPoke.at == 0:
		s.pendingPoke = pendingPoke{peer, n.now() + pokeDelay}
	case s.pendingPoke.except != peer:
		s.pendingPoke.except = 0
	}
	s.setTimer(n)
}

// extendTimeout is called when a repair arrives. Its sender is not overdue while repairs arrive: to ask again
// would only bring them twice.
func (s *sessions) extendTimeout(n *Node, peer NodeID) {
	for i := range s.active {
		if a := &s.active[i]; a.peer == peer {
			a.timeoutAt, a.idleReplies = max(a.timeoutAt, n.now()+s.timeout(0)), 0
		}
	}
}

func (s *sessions) linkDown(n *Node, peer NodeID) {
	s.pullQueue = slices.DeleteFunc(s.pullQueue, func(id NodeID) bool { return id == peer })
	for i := len(s.active) - 1; i >= 0; i-- {
		if s.active[i].peer != peer {
			continue
		}
		s.active[i].pullAgain = false // LinkUp will start a new one
		s.end(n, i)
	}
}

// timerFired sends a Poke that is due, and ends the sessions whose peer is overdue. Repairs are retried after
// the next planned session has started, and so is what a leaving node hands on. The sessions of
// InnerEnv.Reconcile are not retried, because the protocol starts the next one in its next cycle.
func (s *sessions) timerFired(n *Node) {
	if !s.timer.Due(n.inner()) {
		return
	}
	if s.pendingPoke.at != 0 && s.pendingPoke.at <= n.now() {
		n.poke(s.pendingPoke.except)
		s.pendingPoke = pendingPoke{}
	}
	var retry []session
	s.active = slices.DeleteFunc(s.active, func(a session) bool {
		if a.timeoutAt > n.now() {
			return false
		}
		if a.repair || a.leave {
			retry = append(retry, a)
		}
		return true
	})
	s.startNextPull(n)
	for _, a := range retry {
		if a.repair {
			a.retries = min(a.retries+1, 5)
		}
		s.start(n, a)
	}
	s.setTimer(n)
}

func (s *sessions) setTimer(n *Node) {
	first := s.pendingPoke.at
	for _, a := range s.active {
		if first == 0 || a.timeoutAt < first {
			first = a.timeoutAt
		}
		if a.turnEndsAt > n.now() {
			first = min(first, a.turnEndsAt)
		}
	}
	if first != 0 {
		s.timer.Advance(n.inner(), timerSession, first)
	}
}

// peerProgress says how many messages each peer is known to have, counted from the first one in this
// node's store. A node that only pushes may slow down when its peers lack nothing.
type peerProgress map[NodeID]int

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
