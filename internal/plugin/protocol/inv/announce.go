package inv

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/protocol"
)

// queue holds the transactions that the node has yet to announce to one peer.
type queue struct {
	peer       protocol.NodeID
	isOutbound bool // this node has dialed the peer; otherwise the peer is inbound

	// positions lists the store positions of the transactions, ascending. Several queues may share the same
	// one-element slice; see enqueue.
	positions []int
}

// trickle is the next firing of an announcement timer. The gaps between firings are exponentially distributed. When a
// timer fires, each queue that waits for it sends one announcement.
//
// Bitcoin Core's timers always run, whereas these timers run only while a queue waits for them. The peers cannot tell
// the difference, because the time until the next firing does not depend on the time since the last one.
type trickle struct {
	at   time.Duration
	peer protocol.NodeID // the peer whose queue waits for the timer, or allInbound
}

// allInbound is the trickle.peer of the timer that all inbound peers share.
const allInbound protocol.NodeID = 0

// announce announces the message at position i to all peers except the holders, which are known to have it. It sorts
// holders in place. A transaction waits for each peer's timer, but a block or an urgent message is announced at once.
func (n *node) announce(e protocol.Env, i int, holders []protocol.NodeID) {
	slices.Sort(holders)
	m := e.Message(i)
	notice := protocol.Notice{Key: m.Key, Value: n.cfg.typeOf(len(m.Text))}
	mayWait := notice.Value == transaction && !m.IsUrgent
	onlyThis := []int{i} // one slice for all peers; see enqueue

	peers := e.Peers()
	for k := range peers.Len() {
		peer := peers.At(k)
		_, isHolder := slices.BinarySearch(holders, peer)
		if isHolder || n.down[peer] {
			continue
		}

		if mayWait {
			isQueued := n.enqueue(e, peer, onlyThis)
			if isQueued {
				continue
			}
		}
		n.counts.idsSent++
		e.SendNotice(peer, Inv, notice)
	}

	n.setAnnounceAlarm(e)
}

// enqueue makes a transaction wait for the timer of a peer. It returns false, and queues nothing, if that timer is
// disabled.
//
// position is a one-element slice with the transaction's store position. To save an allocation for each peer, all empty
// queues adopt this same slice, so its element must never be overwritten. Appending to it is safe: the slice has no
// spare capacity, so append makes a copy.
func (n *node) enqueue(e protocol.Env, peer protocol.NodeID, position []int) bool {
	isOutbound := e.Dialed(peer)
	if n.cfg.interval(isOutbound) == 0 {
		return false
	}

	if n.queues == nil {
		n.queues = make([]queue, 0, e.Peers().Len())
	}
	at, found := n.findQueue(peer)
	if !found {
		n.queues = slices.Insert(n.queues, at, queue{peer: peer})
	}

	n.queuedCount++
	q := &n.queues[at]
	if len(q.positions) > 0 {
		q.positions = append(q.positions, position...)
	} else {
		q.positions = position
		q.isOutbound = isOutbound
		n.startTimer(e, q)
	}
	return true
}

// interval returns the mean time between two firings of a peer's timer; 0 if the timer is disabled.
func (c *config) interval(isOutbound bool) time.Duration {
	if isOutbound {
		return c.outboundInterval
	}
	return c.inboundInterval
}

func (n *node) findQueue(peer protocol.NodeID) (at int, found bool) {
	return slices.BinarySearchFunc(n.queues, peer, func(q queue, peer protocol.NodeID) int {
		return cmp.Compare(q.peer, peer)
	})
}

// timerOf returns the trickle.peer of the timer that a queue waits for.
func (n *node) timerOf(q *queue) protocol.NodeID {
	if !q.isOutbound && n.cfg.sharesTimer {
		return allInbound
	}
	return q.peer
}

// startTimer starts the timer of a queue, unless the queue uses the shared timer and that timer is already running.
func (n *node) startTimer(e protocol.Env, q *queue) {
	t := trickle{peer: n.timerOf(q)}
	if t.peer == allInbound {
		if n.sharedTimerRuns {
			return
		}
		n.sharedTimerRuns = true
	}

	mean := n.cfg.interval(q.isOutbound)
	t.at = e.Now() + 1 + exponential(e.Rand(), mean) // the extra nanosecond keeps the time in the future

	latestFirst := func(a, b trickle) int { return cmp.Compare(b.at, a.at) }
	at, _ := slices.BinarySearchFunc(n.trickles, t, latestFirst)
	n.trickles = slices.Insert(n.trickles, at, t)
}

func (n *node) setAnnounceAlarm(e protocol.Env) {
	if len(n.trickles) > 0 {
		n.announceAlarm.Advance(e, timerAnnounce, n.trickles[len(n.trickles)-1].at)
	}
}

// announceDue sends the announcements of the timers that are due.
func (n *node) announceDue(e protocol.Env) {
	for len(n.trickles) > 0 {
		last := len(n.trickles) - 1
		earliest := n.trickles[last]
		if earliest.at > e.Now() {
			break
		}
		n.trickles = n.trickles[:last]

		if earliest.peer == allInbound {
			n.sharedTimerFired(e)
		} else {
			at, _ := n.findQueue(earliest.peer)
			n.sendQueued(e, &n.queues[at])
		}
	}

	if len(n.trickles) == 0 {
		n.queues, n.trickles = nil, nil // without a running timer all queues are empty, so release their memory
	}
	n.setAnnounceAlarm(e)
}

// sharedTimerFired sends an announcement from each queue that waits for the timer of the inbound peers.
func (n *node) sharedTimerFired(e protocol.Env) {
	n.sharedTimerRuns = false
	for at := range n.queues {
		q := &n.queues[at]
		if len(q.positions) > 0 && n.timerOf(q) == allInbound {
			n.sendQueued(e, q)
		}
	}
}

// sendQueued announces the oldest transactions of a queue, and restarts the timer if any remain.
func (n *node) sendQueued(e protocol.Env, q *queue) {
	// As in Bitcoin Core, every 1,000 queued transactions raise the limit by 5.
	thousands := len(q.positions) / 1000
	limit := min(n.cfg.maxIDs+5*thousands, maxIDsPerPacket)
	count := min(len(q.positions), limit)

	n.queuedCount -= count
	n.counts.idsSent += int64(count)
	sendTransactions(e, q.peer, q.positions[:count])

	q.positions = q.positions[count:]
	if len(q.positions) > 0 {
		n.startTimer(e, q)
	}
}

func sendTransactions(e protocol.Env, peer protocol.NodeID, positions []int) {
	if len(positions) == 1 { // a single notice needs no list
		e.SendNotice(peer, Inv, protocol.Notice{Key: e.Message(positions[0]).Key, Value: transaction})
		return
	}

	notices := make([]protocol.Notice, len(positions))
	for k, i := range positions {
		notices[k] = protocol.Notice{Key: e.Message(i).Key, Value: transaction}
	}
	e.Send(peer, protocol.Packet{Kind: Inv, Notices: notices})
}

// unqueue removes the message at position i from the queue of a peer that turns out to have the message already.
func (n *node) unqueue(peer protocol.NodeID, i int) {
	at, found := n.findQueue(peer)
	if !found || !n.cfg.skipsKnown {
		return
	}

	q := &n.queues[at]
	k, isQueued := slices.BinarySearch(q.positions, i)
	if !isQueued {
		return
	}

	if len(q.positions) == 1 {
		n.clearQueue(q) // the slice may be shared, so it must not be modified
	} else {
		q.positions = slices.Delete(q.positions, k, k+1)
		n.queuedCount--
	}
}

// clearQueue empties a queue, and stops its timer unless that is the shared timer.
func (n *node) clearQueue(q *queue) {
	n.queuedCount -= len(q.positions)
	q.positions = nil
	n.trickles = slices.DeleteFunc(n.trickles, func(t trickle) bool { return t.peer == q.peer })
}

func (n *node) Forgot(e protocol.Env) {
	isForgotten := func(i int) bool { return !e.Has(i) }
	for at := range n.queues {
		q := &n.queues[at]
		if !slices.ContainsFunc(q.positions, e.Has) {
			// All messages of the queue are forgotten. Do not use DeleteFunc here: it would zero the element of a
			// one-element slice that other queues may share.
			n.clearQueue(q)
			continue
		}

		before := len(q.positions)
		q.positions = slices.DeleteFunc(q.positions, isForgotten)
		n.queuedCount -= before - len(q.positions)
	}
}

// exponential draws a time from the exponential distribution. It uses von Neumann's method, which only compares
// integers, because math.Log may differ in the last bit between machines.
//
// The result is a whole multiple of the mean, plus a fraction of the mean. The method draws a run of random numbers,
// for as long as they descend. If the length of the run is even, it adds one to the multiple, and starts a new run. If
// the length is odd, it stops, and the first number of the run, divided by 2^64, is the fraction.
func exponential(random *rand.Rand, mean time.Duration) time.Duration {
	for whole := time.Duration(0); ; whole += mean {
		first := random.Uint64()
		length := 1
		previous := first
		for {
			next := random.Uint64()
			if next >= previous {
				break
			}
			previous = next
			length++
		}

		if length%2 == 1 {
			fraction, _ := bits.Mul64(first, uint64(mean)) // mean × first / 2^64
			return whole + time.Duration(fraction)
		}
	}
}
