package gossip

import (
	"cmp"
	"slices"
	"time"
)

// sessions holds the reconciliations that a node has started, and those that it plans to start. A node keeps no state
// for the reconciliations that its peers have started.
//
// The node pulls missing messages from one peer at a time, unless that takes too long. After a partition, every peer
// may have the same messages to offer, and the node wants each message only once.
//
// The messages come in parts, and the node asks for the next part only after it has handled the previous part. So the
// node sets the pace, and the outbox of a peer never holds more than one part for this node.
type sessions struct {
	active     []session
	pullQueue  []NodeID // the peers to pull from next, without duplicates
	lastNumber uint32   // the number of the most recently started session
	timer      Alarm

	peerProgress peerProgress // what the sessions with Exchange.TracksPeer have found out
	pendingPoke  pendingPoke
	forgers      forgers
	replyTime    time.Duration // how long recent replies took; 0 before the first reply

	leaveRequested bool     // the node has received a Leave event
	handedOn       bool     // since the Leave, each message of the node was found to be at some peer
	takers         *[]party // the peers that have taken over messages since the Leave, see addTaker; may be nil
}

// session is a reconciliation that this node started and that has not ended. There are three kinds:
//
//   - A catch-up pulls from a peer that may have new messages, such as after a LinkUp, a LinkDrained or a Poke.
//   - A leave pushes to a peer because of a Leave event.
//   - Any other session belongs to the protocol, see InnerEnv.Reconcile.
type session struct {
	peer       NodeID
	number     uint32
	push, pull bool

	isCatchUp  bool
	isLeave    bool
	pullAgain  bool // the peer may have received new messages since the session started
	pokeAtEnd  bool // the session has brought messages that the protocol does not pass on
	peerLacked bool // the session has sent the peer messages that it lacked

	retries     uint8
	idleReplies int32 // the number of replies since a message was last sent or received
	endAtStart  int   // Store.End at the start of the session; 0 unless Exchange.TracksPeer is set

	requestedAt time.Duration // when the node last sent a packet of the session
	timeoutAt   time.Duration // when the reply is overdue
	turnEndsAt  time.Duration // for a catch-up: when the next peer in the pullQueue stops waiting for this session
}

// If a peer does not reply within sessionTimeout, or within twice the time of recent replies if that is longer, the
// node turns to the next peer and retries later. Each retry waits twice as long, up to maxSessionTimeout. A link that
// is up loses nothing, so the timeout is for peers that stall and for simulated datagram loss. Both constants are our
// choice: far longer than a round trip, and far shorter than people are willing to wait.
const (
	sessionTimeout    = time.Second
	maxSessionTimeout = 30 * time.Second
)

// maxRetries caps session.retries. After five doublings, even the shortest timeout has reached maxSessionTimeout.
const maxRetries = 5

// maxTurn is the longest time that the other peers wait for one session. Without this limit, a lying peer could
// block them forever.
const maxTurn = 3 * time.Second

// maxIdleReplies returns how many replies in a row may move no message before the node ends the session. messages is
// the number of stored messages. Without this limit, a lying peer could prolong a session forever. Honest peers need
// far fewer replies: each reply divides the ranges by splitWays, or settles thousands of keys.
func maxIdleReplies(messages int) int32 { return int32(32 + messages/256) }

// pullFrom plans a catch-up with a peer that may have new messages.
func (s *sessions) pullFrom(n *Node, peer NodeID) {
	for i := range s.active {
		if s.active[i].peer == peer && s.active[i].isCatchUp {
			s.active[i].pullAgain = true
			return
		}
	}

	if !slices.Contains(s.pullQueue, peer) {
		s.pullQueue = append(s.pullQueue, peer)
	}
	s.startNextPull(n)
}

// restart is called after packets between this node and a peer were dropped. A session may have lost packets too, so
// restart starts any active catch-up or leave with this peer again at once. If no catch-up is active, it plans one.
func (s *sessions) restart(n *Node, peer NodeID) {
	hasCatchUp := false
	for _, a := range slices.Clone(s.active) { // a copy, because start changes s.active
		if a.peer == peer && (a.isCatchUp || a.isLeave) {
			a.pullAgain = false
			s.start(n, a)
			if a.isCatchUp {
				hasCatchUp = true
			}
		}
	}

	if !hasCatchUp {
		s.pullFrom(n, peer)
	}
}

// startForProtocol starts a session for InnerEnv.Reconcile. It does nothing if the protocol already has a session with
// this peer, and the last request of that session is younger than replyTimeout. Otherwise each cycle of the protocol
// would restart the session, which might then never end.
func (s *sessions) startForProtocol(n *Node, begun session) {
	for _, a := range s.active {
		isProtocolSession := !a.isCatchUp && !a.isLeave
		if a.peer == begun.peer && isProtocolSession && n.now() < a.requestedAt+s.replyTimeout() {
			return
		}
	}
	s.start(n, begun)
}

// replyTimeout returns twice the time that recent replies took, or sessionTimeout before the first reply.
func (s *sessions) replyTimeout() time.Duration { return cmp.Or(2*s.replyTime, sessionTimeout) }

// timeout returns how long the node waits for a peer before it turns to other peers. The first try waits for
// replyTimeout, but at least for sessionTimeout. Each retry waits twice as long, up to maxSessionTimeout.
func (s *sessions) timeout(retries uint8) time.Duration {
	return min(max(s.replyTimeout(), sessionTimeout)<<retries, maxSessionTimeout)
}

// startNextPull starts the next planned catch-up, unless an active catch-up still has its turn. A catch-up that is
// being retried has lost its turn, because its peer may be stuck.
func (s *sessions) startNextPull(n *Node) {
	hasTurn := func(a session) bool { return a.isCatchUp && a.retries == 0 && n.now() < a.turnEndsAt }
	if len(s.pullQueue) > 0 && !slices.ContainsFunc(s.active, hasTurn) {
		s.startPull(n)
	}
}

// shortenQueue starts several planned catch-ups at once, if the queue is long. Without this, a hub with slow links
// needs many times as long to recover as its peers. It is called when a catch-up is complete, because the node then
// probably has most of the messages that it lacked.
//
// It starts one catch-up for each second that the waiting peers would take to reply one by one. For example, with 30
// waiting peers and a reply time of 100 ms, it starts 3.
func (s *sessions) shortenQueue(n *Node) {
	waiting := len(s.pullQueue)
	sequentialTime := time.Duration(waiting) * s.replyTime
	for range min(waiting, int(sequentialTime/time.Second)) {
		s.startPull(n)
	}
}

// startPull starts a catch-up with the first peer of the pullQueue.
func (s *sessions) startPull(n *Node) {
	peer := s.pullQueue[0]
	s.pullQueue = slices.Delete(s.pullQueue, 0, 1)
	s.start(n, session{peer: peer, pull: true, isCatchUp: true, turnEndsAt: n.now() + maxTurn})
}

// start starts a session. It replaces any active session of the same kind with the same peer.
func (s *sessions) start(n *Node, begun session) {
	s.active = slices.DeleteFunc(s.active, func(a session) bool {
		return a.peer == begun.peer && a.isCatchUp == begun.isCatchUp && a.isLeave == begun.isLeave
	})

	s.lastNumber++
	begun.number = s.lastNumber
	begun.idleReplies = 0
	begun.requestedAt = n.now()
	begun.timeoutAt = n.now() + s.timeout(begun.retries)
	s.active = append(s.active, begun)

	sc := n.scopeOf(begun, anyTopic) // the peer's topics are not known yet
	r := newReconciliation(&n.store, sc, begun.push, begun.pull)
	r.startWithAll()
	n.sendSync(begun, asRequest, r)
	s.setTimer(n)
}

// scopeOf returns what the node compares in a session with a peer that has the given Interest.
func (n *Node) scopeOf(s session, theirs *Interest) scope {
	own := n.interest()
	if s.isLeave && n.store.hasTopics() { // a leaving node also hands on the messages of its former subscriptions
		own = anyTopic
	}
	return scope{self: party{n.id, own}, peer: party{s.peer, theirs}}
}

// The values of the argument reply of sendSync.
const (
	asRequest = false
	asReply   = true
)

// sendSync sends the ranges and keys that r has collected, as a packet of a session.
func (n *Node) sendSync(s session, reply bool, r *reconciliation) {
	// With KeepsFirstText, the peer must not notice that its text of a message differs from this node's text. The
	// hashes of the texts would show the difference, so leave them out.
	if n.Protocol().info.KeepsFirstText {
		for i := range r.ranges {
			r.ranges[i].TextHashes = nil
		}
	}

	content := &SyncPacket{
		Session:  s.number,
		Reply:    reply,
		Push:     s.push,
		Pull:     s.pull,
		Full:     n.store.Full(),
		Ranges:   r.ranges,
		Want:     r.want,
		Interest: r.scope.self.interest,
	}
	n.send(s.peer, Packet{Kind: Sync, Control: &Control{Sync: content}})
}

// receive handles a Sync packet: either a request in a session of the peer, or a reply in a session of this node.
func (s *sessions) receive(n *Node, from NodeID, p *SyncPacket) {
	hasForged := s.forgers.remove(from) // the peer has sent a forged repair since its last Sync packet
	if !p.Reply {
		n.answerSync(from, p, hasForged)
		return
	}

	i := slices.IndexFunc(s.active, func(a session) bool { return a.peer == from && a.number == p.Session })
	if i < 0 {
		// The session is over, so the reply came too late. Give future replies more time: raise the estimate to
		// replyTimeout, which normally doubles it.
		s.replyTime = min(s.replyTimeout(), maxSessionTimeout)
		return
	}

	// The estimate of the reply time rises at once after a slow reply, but falls by at most an eighth per reply.
	a := &s.active[i]
	s.replyTime = max(n.now()-a.requestedAt, s.replyTime-s.replyTime/8)

	if hasForged { // ask this peer for nothing more
		if !a.push {
			s.end(n, i)
			return
		}
		a.pull = false
	}
	s.handleReply(n, i, p)
}

// handleReply continues the i-th active session after a reply, or ends the session if nothing is left to do.
func (s *sessions) handleReply(n *Node, i int, p *SyncPacket) {
	a := &s.active[i]
	r := newReconciliation(&n.store, n.scopeOf(*a, p.Interest), a.push, a.pull)
	r.answer(p)
	n.sendRepairs(a.peer, r)

	a.idleReplies++
	hasSent := len(r.send) > 0 && n.Conduct().Forwarding() == Honest // a Byzantine node's repairs may never arrive
	if hasSent {
		a.peerLacked = true
		a.idleReplies = 0
	}
	if a.idleReplies > maxIdleReplies(n.store.Len()) {
		s.end(n, i)
		return
	}

	if !r.done() {
		a.retries = 0
		a.requestedAt = n.now()
		a.timeoutAt = n.now() + s.timeout(0)
		n.sendSync(*a, asRequest, r)
		return
	}
	if a.isLeave && hasSent { // compare again, because a full outbox may have dropped the repairs
		s.start(n, *a)
		return
	}

	// The session is complete.
	if a.isLeave && !p.Full { // a full peer may not have stored the messages
		s.addTaker(n, r.scope.peer)
	}
	tracksPeer := a.endAtStart > 0
	if tracksPeer && !a.peerLacked {
		s.peerProgress.set(a.peer, a.endAtStart)
	}
	if a.isCatchUp && n.store.Len() > 0 {
		s.shortenQueue(n)
	}
	s.end(n, i)
}

// answerSync replies to a packet of a session that a peer has started. If the peer has just forged a repair, the node
// asks it for nothing.
func (n *Node) answerSync(from NodeID, p *SyncPacket, hasForged bool) {
	if hasForged && !p.Pull {
		// The peer only pushes, so nothing is left to do, and an empty reply ends the session. The reply claims that
		// the store is full, so that a leaving peer does not count on this node having its messages.
		refusal := SyncPacket{Session: p.Session, Reply: true, Push: p.Push, Full: true}
		n.send(from, Packet{Kind: Sync, Control: &Control{Sync: &refusal}})
		return
	}

	// What the initiator pulls, this node pushes, and vice versa.
	push := p.Pull
	pull := p.Push && !hasForged
	theirs := session{peer: from, number: p.Session, push: p.Push, pull: p.Pull}
	r := newReconciliation(&n.store, n.scopeOf(theirs, p.Interest), push, pull)
	r.answer(p)
	n.sendRepairs(from, r)
	n.sendSync(theirs, asReply, r)
}

func (n *Node) sendRepairs(peer NodeID, r *reconciliation) {
	for _, position := range r.send {
		n.send(peer, n.packetFor(Repair, position))
	}
}

// end removes the i-th active session. After a catch-up, it sends the planned Poke and starts the next catch-up.
func (s *sessions) end(n *Node, i int) {
	ended := s.active[i]
	s.active = slices.Delete(s.active, i, i+1)
	if !ended.isCatchUp {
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

// extendTimeout is called when a Repair packet arrives. A peer is not overdue while its repairs keep arriving, since
// asking again would only bring the same repairs twice.
func (s *sessions) extendTimeout(n *Node, peer NodeID) {
	for i := range s.active {
		if a := &s.active[i]; a.peer == peer {
			a.timeoutAt = max(a.timeoutAt, n.now()+s.timeout(0))
			a.idleReplies = 0
		}
	}
}

// linkDown ends all sessions with a peer, and cancels the planned catch-up.
func (s *sessions) linkDown(n *Node, peer NodeID) {
	s.pullQueue = slices.DeleteFunc(s.pullQueue, func(id NodeID) bool { return id == peer })
	for i := len(s.active) - 1; i >= 0; i-- {
		if s.active[i].peer != peer {
			continue
		}
		s.active[i].pullAgain = false // the next LinkUp starts a new session
		s.end(n, i)
	}
}

// timerFired sends a Poke that is due, and ends the sessions whose peer is overdue. It then starts the next planned
// catch-up, and retries the overdue catch-ups and leaves. It does not retry the protocol's sessions, because the
// protocol starts a new one in its next cycle.
func (s *sessions) timerFired(n *Node) {
	if !s.timer.Due(n.inner()) {
		return
	}

	if s.pendingPoke.at != 0 && s.pendingPoke.at <= n.now() {
		n.poke(s.pendingPoke.except)
		s.pendingPoke = pendingPoke{}
	}

	isOverdue := func(a session) bool { return a.timeoutAt <= n.now() }
	var retry []session
	for _, a := range s.active {
		if isOverdue(a) && (a.isCatchUp || a.isLeave) {
			retry = append(retry, a)
		}
	}
	s.active = slices.DeleteFunc(s.active, isOverdue)

	s.startNextPull(n)
	for _, a := range retry {
		if a.isCatchUp {
			a.retries = min(a.retries+1, maxRetries)
		}
		s.start(n, a)
	}
	s.setTimer(n)
}

// setTimer sets the timer to the earliest deadline: the planned Poke, a timeout, or the end of a turn.
func (s *sessions) setTimer(n *Node) {
	first := s.pendingPoke.at // 0 while there is no deadline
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
