package link

import (
	"cmp"
	"time"
)

// backoff is a schedule by which Linux retransmits a segment. The first waits are equal, and each later wait is twice
// as long as the one before.
type backoff struct {
	rto        time.Duration // the initial retransmission timeout
	equalWaits int           // the number of waits that last rto
}

// synBackoff repeats a SYN at 1, 2, 3, 4, 5, 7, 11, 19 s and so on. The equal waits are the 4 of Linux's default
// tcp_syn_linear_timeouts, and the first one of the exponential backoff. Kernels from before 2023 lack that setting,
// and repeat a SYN at 1, 3, 7, 15 s.
var synBackoff = backoff{rto: time.Second, equalWaits: 5}

// wait returns the time until the next transmission, given how many transmissions have been lost.
func (b backoff) wait(lost int) time.Duration { return b.rto << max(0, lost-b.equalWaits) }

// defaultTCPTimeout applies if a membership sets no timeout. It is memberlist's TCPTimeout in a LAN.
const defaultTCPTimeout = 10 * time.Second

// TCP models the connection over which a membership sends a packet. Losses delay the packet instead of dropping it.
//
// The model treats a packet as one segment, so it omits that Linux probes sooner if several segments are in flight. It
// also omits Linux's own limits on retransmissions, which apply only after 2 minutes.
type TCP struct {
	Loss, ReturnLoss float64 // the probabilities of loss in the packet's direction and in the opposite direction
	RoundTrip        time.Duration
	Dials            bool // a handshake comes first, which a loss in either direction delays

	// Timeout is how long the sender waits for the connection, and then for the data. Zero means 10 s.
	Timeout time.Duration
}

// timeout returns Timeout, or its default.
func (t TCP) timeout() time.Duration { return cmp.Or(t.Timeout, defaultTCPTimeout) }

// dataBackoff repeats data after 1, 2, 4, 8 retransmission timeouts and so on. The first repetition is a tail loss
// probe (tcp_early_retrans=3), which restarts the timer without doubling it. Real timers fire a few percent later.
func (t TCP) dataBackoff() backoff {
	// This is tcp_rto_min_us. On a new connection, Linux uses two round trips instead if they are longer.
	const minRTO = 200 * time.Millisecond
	return backoff{rto: minRTO + t.RoundTrip, equalWaits: 2}
}

// Delay returns the time that the handshake and the retransmissions add to the latency, and whether the packet arrives
// before the sender gives up. happens must return true with the given probability.
func (t TCP) Delay(happens func(probability float64) bool) (delay time.Duration, arrives bool) {
	if t.Dials {
		waited := t.retransmit(Either(t.Loss, t.ReturnLoss), synBackoff, happens)
		if waited >= t.timeout() {
			return 0, false
		}
		delay = waited + t.RoundTrip
	}

	waited := t.retransmit(t.Loss, t.dataBackoff(), happens)
	return delay + waited, waited < t.timeout()
}

// retransmit draws losses until a transmission succeeds or the sender's Timeout has passed, and returns how long the
// sender has waited for the lost transmissions.
func (t TCP) retransmit(loss float64, b backoff, happens func(float64) bool) (waited time.Duration) {
	for lost := 1; waited < t.timeout() && happens(loss); lost++ {
		waited += b.wait(lost)
	}
	return waited
}

// Answered returns the probability that a request over a new connection gets its reply within the given time.
func (t TCP) Answered(within time.Duration) float64 {
	// The exchange has three steps: the handshake, the request and the reply. Each function returns the probability
	// that its step and the later steps succeed, so they are defined in reverse order.
	data := t.dataBackoff()
	done := func(time.Duration) float64 { return 1 }
	reply := func(left time.Duration) float64 { return t.succeeds(t.ReturnLoss, data, left, done) }
	request := func(left time.Duration) float64 { return t.succeeds(t.Loss, data, left, reply) }

	// Even without losses, the exchange takes two round trips. The remaining time is available for retransmissions.
	slack := within - 2*t.RoundTrip
	return t.succeeds(Either(t.Loss, t.ReturnLoss), synBackoff, slack, request)
}

// succeeds returns the probability that one step of an exchange and all later steps succeed in the time that is left.
// laterSteps returns the probability that the later steps succeed in the time that this step leaves them.
func (t TCP) succeeds(loss float64, b backoff, left time.Duration, laterSteps func(time.Duration) float64) float64 {
	sum := 0.0
	allLost := 1.0 // the probability that all earlier transmissions were lost
	var waited time.Duration

	for lost := 1; waited < min(left, t.timeout()); lost++ {
		firstToArrive := allLost * (1 - loss)
		sum += float64(firstToArrive * laterSteps(left-waited)) // the conversion prevents a fused multiply-add
		allLost *= loss
		waited += b.wait(lost)
	}
	return sum
}
