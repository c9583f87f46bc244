package inv

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/gossip"
)

// queue holds the transactions that the node has still to announce to one peer.
type queue struct {
	peer      gossip.NodeID
	hasTimer  bool  // it is among the queues of a trickle
	positions []int // in the store, ascending
}

// trickle is a timer with exponential gaps, after which some queues send an announcement each.
//
// Bitcoin Core's timers always run. These run only while a queue waits for them. That is the same to the peers,
// because the time until the next firing does not depend on the time since the last one.
type trickle struct {
	deadline
	queues []*queue
}

// announce tells the peers of the message at position i, except for those that are known to hold it. It sorts
// the holders.
func (r *relay) announce(e *gossip.Env, i int, holders []gossip.NodeID) {
	slices.Sort(holders)
	m := e.Record(i).Message
	notice := gossip.Notice{Key: m.Key, Value: r.cfg.typeOf(len(m.Text))}
	var immediate *gossip.Control // all peers that are told at once share it
	for k := range e.Peers().Len() {
		peer := e.Peers().At(k)
		if _, holds := slices.BinarySearch(holders, peer); holds {
			continue
		}
		if notice.Value == transaction && r.enqueue(e, peer, i) {
			continue
		}
		if immediate == nil {
			immediate = &gossip.Control{Notices: []gossip.Notice{notice}}
		}
		r.counts.idsSent++
		e.Send(peer, gossip.Packet{Kind: Inv, Control: immediate})
	}
	r.trickles.setAlarm(e, &r.announceAlarm, timerAnnounce)
}

// enqueue makes the transaction at position i wait for the timer of a peer. It returns false if that timer is
// turned off.
func (r *relay) enqueue(e *gossip.Env, peer gossip.NodeID, i int) bool {
	isOutbound := e.Dialed(peer)
	if r.cfg.interval(isOutbound) == 0 {
		return false
	}
	at, found := r.findQueue(peer)
	if !found {
		r.queues = slices.Insert(r.queues, at, &queue{peer: peer})
	}
	q := r.queues[at]
	q.positions = append(q.positions, i)
	r.queued++
	if !q.hasTimer {
		r.startTimer(e, q, isOutbound)
	}
	return true
}

func (c *config) interval(isOutbound bool) time.Duration {
	if isOutbound {
		return c.outboundInterval
	}
	return c.inboundInterval
}

func (r *relay) findQueue(peer gossip.NodeID) (at int, found bool) {
	return slices.BinarySearchFunc(r.queues, peer, func(q *queue, peer gossip.NodeID) int {
		return cmp.Compare(q.peer, peer)
	})
}

// startTimer lets a queue wait for the shared timer, or for a new one of its own.
func (r *relay) startTimer(e *gossip.Env, q *queue, isOutbound bool) {
	q.hasTimer = true
	isShared := !isOutbound && r.cfg.sharesTimer
	if isShared && r.inbound != nil {
		r.inbound.queues = append(r.inbound.queues, q)
		return
	}
	t := &trickle{queues: []*queue{q}}
	if isShared {
		r.inbound = t
	}
	r.trickles.schedule(t, e.Now()+1+exponential(e.Rand(), r.cfg.interval(isOutbound)))
}

// announceDue sends the announcements of the timers that are due.
func (r *relay) announceDue(e *gossip.Env) {
	for r.trickles.isDue(e.Now()) {
		t := r.trickles[0]
		r.trickles.remove(t)
		if t == r.inbound {
			r.inbound = nil
		}
		for _, q := range t.queues {
			q.hasTimer = false
			r.sendQueued(e, q)
			if len(q.positions) > 0 {
				r.startTimer(e, q, e.Dialed(q.peer))
			}
		}
	}
	if len(r.trickles) == 0 {
		r.queues = nil
	}
	r.trickles.setAlarm(e, &r.announceAlarm, timerAnnounce)
}

// sendQueued announces the oldest transactions of a queue. As in Bitcoin Core, a long queue sends more of them.
func (r *relay) sendQueued(e *gossip.Env, q *queue) {
	count := min(len(q.positions), r.cfg.maxIDs+len(q.positions)/1000*5, maxIDsPerPacket)
	if count == 0 {
		return
	}
	notices := make([]gossip.Notice, count)
	for k, i := range q.positions[:count] {
		notices[k] = gossip.Notice{Key: e.Record(i).Message.Key, Value: transaction}
	}
	q.positions = q.positions[count:]
	r.queued -= count
	r.counts.idsSent += int64(count)
	e.SendNotices(q.peer, Inv, notices)
}

// skip takes the message at position i from the queue of a peer that turns out to hold it.
func (r *relay) skip(peer gossip.NodeID, i int) {
	at, found := r.findQueue(peer)
	if !found || !r.cfg.skipsKnown {
		return
	}
	q := r.queues[at]
	if k, isQueued := slices.BinarySearch(q.positions, i); isQueued {
		q.positions = slices.Delete(q.positions, k, k+1)
		r.queued--
	}
}

// dropQueue empties the queue of a peer. Its timer runs on, so that a peer cannot cause more than one.
func (r *relay) dropQueue(peer gossip.NodeID) {
	if at, found := r.findQueue(peer); found {
		r.queued -= len(r.queues[at].positions)
		r.queues[at].positions = nil
	}
}

func (r *relay) Forgot(e *gossip.Env) {
	r.queued = 0
	for _, q := range r.queues {
		q.positions = slices.DeleteFunc(q.positions, func(i int) bool { return !e.Store().Has(i) })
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
