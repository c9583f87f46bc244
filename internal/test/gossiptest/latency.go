package gossiptest

import "time"

// FixedLatency runs a Network in which all packets take the same time. While it is in use, no link may go down, and the
// test must let time pass only with FixedLatency.Elapse.
type FixedLatency struct {
	network   *Network
	latency   time.Duration
	arrivals  []plannedArrival // ascending by time
	scheduled map[*link]int    // for each link, how many of its packets are in arrivals
}

type plannedArrival struct {
	at   time.Duration
	link *link
}

// WithLatency returns a way to run the network with a fixed latency.
func (n *Network) WithLatency(latency time.Duration) *FixedLatency {
	return &FixedLatency{network: n, latency: latency, scheduled: map[*link]int{}}
}

// Elapse lets time pass. Timers fire, and packets arrive after the latency.
func (f *FixedLatency) Elapse(span time.Duration) {
	n := f.network
	end := n.Now + span
	for {
		f.scheduleNewPackets()

		nextTimer, nextArrival := end, end
		if len(n.timers) > 0 {
			nextTimer = n.timers[0].at
		}
		if len(f.arrivals) > 0 {
			nextArrival = f.arrivals[0].at
		}

		// If the times are equal, the end comes first, then an arrival, and then the timers.
		next := min(nextTimer, nextArrival, end)
		n.Now = max(n.Now, next)
		switch next {
		case end:
			return
		case nextArrival:
			l := f.arrivals[0].link
			f.arrivals = f.arrivals[1:]
			f.scheduled[l]--
			n.arrive(l, 0)
		default:
			n.fireDueTimers()
		}
	}
}

func (f *FixedLatency) scheduleNewPackets() {
	for _, l := range f.network.busy {
		for f.scheduled[l] < len(l.packets) {
			f.arrivals = append(f.arrivals, plannedArrival{at: f.network.Now + f.latency, link: l})
			f.scheduled[l]++
		}
	}
}
