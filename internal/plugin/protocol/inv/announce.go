package inv

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/protocol"
)

// queue holds the transactions that the node has still to announce to one peer.
type queue struct {
	peer       protocol.NodeID
	isOutbound bool
	positions  []int // in the store, ascending; queues may share a list of one
}

// trickle is the next firing of a timer with exponential gaps, at which queues send an announcement each.
//
// Bitcoin Core's timers always run. These run only while a queue waits for them. That is the same to the peers,
// because the time until the next firing does not depend on the time since the last one.
type trickle struct {
	at   time.Duration
	peer protocol.NodeID // or allInbound
}

// allInbound is the peer of the one timer that all inbound peers share.
const allInbound protocol.NodeID = 0

// announce tells the peers of the message at position i, except for those that are known to hold it. It sorts
// the holders. A block or an urgent message does not wait for their timers.
func (r *relay) announce(e protocol.Env, i int, holders []protocol.NodeID) {
	slices.Sort(holders)
	m := e.Message(i)
	notice := protocol.Notice{Key: m.Key, Value: r.cfg.typeOf(len(m.Text))}
	position := []int{i}
	peers := e.Peers()
	for k := range peers.Len() {
		peer := peers.At(k)
		if _, holds := slices.BinarySearch(holders, peer); holds || r.down[peer] {
			continue
		}
		if notice.Value == transaction && !m.IsUrgent && r.enqueue(e, peer, position) {
			continue
		}
		r.counts.idsSent++
		e.SendNotice(peer, Inv, notice)
	}
	r.setAnnounceAlarm(e)
}

// enqueue makes a transaction wait for the timer of a peer. It returns false if that timer is turned off. The
// position is a list of one, which an empty queue takes as it is.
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
	if q := &r.queues[at]; len(q.positions) > 0 {
		q.positions = append(q.positions, position...)
	} else {
		q.positions, q.isOutbound = position, isOutbound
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

// timerOf returns the peer of the trickle for which a queue waits.
func (r *relay) timerOf(q *queue) protocol.NodeID {
	if !q.isOutbound && r.cfg.sharesTimer {
		return allInbound
	}
	return q.peer
}

// startTimer starts the timer of a queue, unless that is the shared one and runs already.
func (r *relay) startTimer(e protocol.Env, q *queue) {
	t := trickle{peer: r.timerOf(q)}
	if t.peer == allInbound {
		if r.sharedTimerRuns {
			return
		}
		r.sharedTimerRuns = true
	}
	t.at = e.Now() + 1 + exponential(e.Rand(), r.cfg.interval(q.isOutbound))
	at, _ := slices.BinarySearchFunc(r.trickles, t, func(a, b trickle) int { return cmp.Compare(b.at, a.at) })
	r.trickles = slices.Insert(r.trickles, at, t)
}

func (r *relay) setAnnounceAlarm(e protocol.Env) {
	if len(r.trickles) > 0 {
		r.announceAlarm.Advance(e, timerAnnounce, r.trickles[len(r.trickles)-1].at)
	}
}

// announceDue sends the announcements of the timers that are due.
func (r *relay) announceDue(e protocol.Env) {
	for len(r.trickles) > 0 && r.trickles[len(r.trickles)-1].at <= e.Now() {
		peer := r.trickles[len(r.trickles)-1].peer
		r.trickles = r.trickles[:len(r.trickles)-1]
		if at, isOwn := r.findQueue(peer); isOwn {
			r.sendQueued(e, &r.queues[at])
			continue
		}
		r.sharedTimerRuns = false
		for at := range r.queues {
			if q := &r.queues[at]; len(q.positions) > 0 && r.timerOf(q) == allInbound {
				r.sendQueued(e, q)
			}
		}
	}
	if len(r.trickles) == 0 {
		r.queues, r.trickles = nil, nil
	}
	r.setAnnounceAlarm(e)
}

// sendQueued announces the oldest transactions of a queue. As in Bitcoin Core, a long queue sends more of them.
func (r *relay) sendQueued(e protocol.Env, q *queue) {
	count := min(len(q.positions), r.cfg.maxIDs+len(q.positions)/1000*5, maxIDsPerPacket)
	r.queued -= count
	r.counts.idsSent += int64(count)
	sendTransactions(e, q.peer, q.positions[:count])
	if q.positions = q.positions[count:]; len(q.positions) > 0 {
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

// skip takes the message at position i from the queue of a peer that turns out to hold it.
func (r *relay) skip(peer protocol.NodeID, i int) {
	at, found := r.findQueue(peer)
	if !found || !r.cfg.skipsKnown {
		return
	}
	q := &r.queues[at]
	switch k, isQueued := slices.BinarySearch(q.positions, i); {
	case !isQueued:
	case len(q.positions) == 1:
		r.clearQueue(q)
	default:
		q.positions = slices.Delete(q.positions, k, k+1)
		r.queued--
	}
}

// clearQueue empties a queue, and stops its own timer.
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
		r.queued -= len(q.positions)
		q.positions = slices.DeleteFunc(q.positions, isForgotten)
		r.queued += len(q.positions)
	}
}

// exponential draws a time from the exponential distribution. It uses von Neumann's method, which only compares
// integers, because math.Log may differ in the last bit between machines: the first number of a descending run is
// the fraction of the mean if the length of the run is odd, and each run of even length adds one mean.
func exponential(random *rand.Rand, mean time.Duration) time.Duration {
	for whole := time.Duration(0); ; whole += mean {
		first, length := random.Uint64(), 1
		for last, next := first, random.Uint64(); next < last; last, next = next, random.Uint64() {
			length++
		}
		if length%2 == 1 {
			fraction, _ := bits.Mul64(first, uint64(mean))
			return whole + time.Duration(fraction)
		}
	}
}
