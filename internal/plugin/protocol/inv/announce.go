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
	isOutbound bool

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
func (r *relay) announce(e protocol.Env, i int, holders []protocol.NodeID) {
	slices.Sort(holders)
	m := e.Message(i)
	notice := protocol.Notice{Key: m.Key, Value: r.cfg.typeOf(len(m.Text))}
	mayWait := notice.Value == transaction && !m.IsUrgent
	position := []int{i}

	peers := e.Peers()
	for k := range peers.Len() {
		peer := peers.At(k)
		_, isHolder := slices.BinarySearch(holders, peer)
		if isHolder || r.down[peer] {
			continue
		}

		if mayWait {
			isQueued := r.enqueue(e, peer, position)
			if isQueued {
				continue
			}
		}
		r.counts.idsSent++
		e.SendNotice(peer, Inv, notice)
	}

	r.setAnnounceAlarm(e)
}

// enqueue makes a transaction wait for the timer of a peer. It returns false, and queues nothing, if that timer is
// disabled. position is a one-element slice with the transaction's store position. An empty queue adopts this slice
// instead of allocating its own.
func (r *relay) enqueue(e protocol.Env, peer protocol.NodeID, position []int) bool {
	isOutbound := e.Dialed(peer)
	if r.cfg.interval(isOutbound) == 0 {
		return false
	}

	if r.queues == nil {
		r.queues = make([]queue, 0, e.Peers().Len())
	}
	at, found := r.findQueue(peer)
	if !found {
		r.queues = slices.Insert(r.queues, at, queue{peer: peer})
	}

	r.queued++
	q := &r.queues[at]
	if len(q.positions) > 0 {
		q.positions = append(q.positions, position...)
	} else {
		q.positions = position
		q.isOutbound = isOutbound
		r.startTimer(e, q)
	}
	return true
}

func (c *config) interval(isOutbound bool) time.Duration {
	if isOutbound {
		return c.outboundInterval
	}
	return c.inboundInterval
}

func (r *relay) findQueue(peer protocol.NodeID) (at int, found bool) {
	return slices.BinarySearchFunc(r.queues, peer, func(q queue, peer protocol.NodeID) int {
		return cmp.Compare(q.peer, peer)
	})
}

// timerOf returns the trickle.peer of the timer that a queue waits for.
func (r *relay) timerOf(q *queue) protocol.NodeID {
	if !q.isOutbound && r.cfg.sharesTimer {
		return allInbound
	}
	return q.peer
}

// startTimer starts the timer of a queue, unless the queue uses the shared timer and that timer is already running.
func (r *relay) startTimer(e protocol.Env, q *queue) {
	t := trickle{peer: r.timerOf(q)}
	if t.peer == allInbound {
		if r.sharedTimerRuns {
			return
		}
		r.sharedTimerRuns = true
	}

	mean := r.cfg.interval(q.isOutbound)
	t.at = e.Now() + 1 + exponential(e.Rand(), mean)
	latestFirst := func(a, b trickle) int { return cmp.Compare(b.at, a.at) }
	at, _ := slices.BinarySearchFunc(r.trickles, t, latestFirst)
	r.trickles = slices.Insert(r.trickles, at, t)
}

func (r *relay) setAnnounceAlarm(e protocol.Env) {
	if len(r.trickles) > 0 {
		r.announceAlarm.Advance(e, timerAnnounce, r.trickles[len(r.trickles)-1].at)
	}
}

// announceDue sends the announcements of the timers that are due.
func (r *relay) announceDue(e protocol.Env) {
	for len(r.trickles) > 0 {
		last := len(r.trickles) - 1
		earliest := r.trickles[last]
		if earliest.at > e.Now() {
			break
		}
		r.trickles = r.trickles[:last]

		if at, isOwnTimer := r.findQueue(earliest.peer); isOwnTimer {
			r.sendQueued(e, &r.queues[at])
		} else {
			r.sharedTimerFired(e)
		}
	}

	if len(r.trickles) == 0 {
		r.queues, r.trickles = nil, nil
	}
	r.setAnnounceAlarm(e)
}

// sharedTimerFired sends an announcement from each queue that waits for the timer of the inbound peers.
func (r *relay) sharedTimerFired(e protocol.Env) {
	r.sharedTimerRuns = false
	for at := range r.queues {
		q := &r.queues[at]
		if len(q.positions) > 0 && r.timerOf(q) == allInbound {
			r.sendQueued(e, q)
		}
	}
}

// sendQueued announces the oldest transactions of a queue, and restarts the timer if any remain.
func (r *relay) sendQueued(e protocol.Env, q *queue) {
	// As in Bitcoin Core, every 1,000 queued transactions raise the limit by 5.
	thousands := len(q.positions) / 1000
	limit := min(r.cfg.maxIDs+5*thousands, maxIDsPerPacket)
	count := min(len(q.positions), limit)

	r.queued -= count
	r.counts.idsSent += int64(count)
	sendTransactions(e, q.peer, q.positions[:count])

	q.positions = q.positions[count:]
	if len(q.positions) > 0 {
		r.startTimer(e, q)
	}
}

func sendTransactions(e protocol.Env, peer protocol.NodeID, positions []int) {
	if len(positions) == 1 {
		e.SendNotice(peer, Inv, protocol.Notice{Key: e.Message(positions[0]).Key, Value: transaction})
		return
	}

	notices := make([]protocol.Notice, len(positions))
	for k, i := range positions {
		notices[k] = protocol.Notice{Key: e.Message(i).Key, Value: transaction}
	}
	e.Send(peer, protocol.Packet{Kind: Inv, Notices: notices})
}

// skip removes the message at position i from the queue of a peer that turns out to have the message already.
func (r *relay) skip(peer protocol.NodeID, i int) {
	at, found := r.findQueue(peer)
	if !found || !r.cfg.skipsKnown {
		return
	}

	q := &r.queues[at]
	k, isQueued := slices.BinarySearch(q.positions, i)
	if !isQueued {
		return
	}

	if len(q.positions) == 1 {
		r.clearQueue(q) // the slice may be shared, so it must not be modified
	} else {
		q.positions = slices.Delete(q.positions, k, k+1)
		r.queued--
	}
}

// clearQueue empties a queue, and stops its timer unless that is the shared timer.
func (r *relay) clearQueue(q *queue) {
	r.queued -= len(q.positions)
	q.positions = nil
	r.trickles = slices.DeleteFunc(r.trickles, func(t trickle) bool { return t.peer == q.peer })
}

func (r *relay) Forgot(e protocol.Env) {
	isForgotten := func(i int) bool { return !e.Has(i) }
	for at := range r.queues {
		q := &r.queues[at]
		if !slices.ContainsFunc(q.positions, e.Has) {
			r.clearQueue(q)
			continue
		}

		before := len(q.positions)
		q.positions = slices.DeleteFunc(q.positions, isForgotten)
		r.queued -= before - len(q.positions)
	}
}

// exponential draws a time from the exponential distribution. It uses von Neumann's method, which only compares
// integers, because math.Log may differ in the last bit between machines.
//
// The method draws random numbers for as long as they descend. If the length of this run is odd, its first number,
// read as a fraction of the mean, completes the result. If the length is even, the result grows by one whole mean, and
// a new run begins.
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
