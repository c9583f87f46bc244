package link

import (
	"cmp"
	"time"
)

// The initial retransmission timeouts of Linux. The timeout doubles with each retransmission.
const (
	synTimeout  = time.Second
	dataTimeout = 200 * time.Millisecond // plus a round trip
)

// defaultTCPTimeout applies if a membership sets no timeout. It is memberlist's TCPTimeout in a LAN.
const defaultTCPTimeout = 10 * time.Second

// TCP models the connection over which a membership sends a packet. Losses delay the packet instead of dropping it.
type TCP struct {
	Loss, ReturnLoss float64 // the probabilities of loss in the packet's direction and in the opposite direction
	RoundTrip        time.Duration
	Dials            bool // a handshake comes first, which a loss in either direction delays

	// Timeout is how long the sender waits for the connection, and then for the data. Zero means 10 s.
	Timeout time.Duration
}

func (t TCP) deadline() time.Duration { return cmp.Or(t.Timeout, defaultTCPTimeout) }

// Delay returns the time that the handshake and the retransmissions add to the latency, and whether the packet arrives
// before the sender gives up. happens must return true with the given probability.
func (t TCP) Delay(happens func(probability float64) bool) (delay time.Duration, arrives bool) {
	if t.Dials {
		waited := t.retransmit(Either(t.Loss, t.ReturnLoss), synTimeout, happens)
		if waited >= t.deadline() {
			return 0, false
		}
		delay = waited + t.RoundTrip
	}

	waited := t.retransmit(t.Loss, dataTimeout+t.RoundTrip, happens)
	return delay + waited, waited < t.deadline()
}

// retransmit draws losses until a transmission succeeds or the deadline has passed, and returns the sum of the
// timeouts that expired. timeout is the initial retransmission timeout.
func (t TCP) retransmit(loss float64, timeout time.Duration, happens func(float64) bool) (waited time.Duration) {
	for waited < t.deadline() && happens(loss) {
		waited += timeout
		timeout *= 2
	}
	return waited
}

// Answered returns the probability that a request over a new connection gets its reply within the given time.
func (t TCP) Answered(within time.Duration) float64 {
	// The exchange has three steps: the handshake, the request and the reply.
	timeout := dataTimeout + t.RoundTrip
	done := func(time.Duration) float64 { return 1 }
	reply := func(left time.Duration) float64 { return t.succeeds(t.ReturnLoss, timeout, left, done) }
	request := func(left time.Duration) float64 { return t.succeeds(t.Loss, timeout, left, reply) }
	return t.succeeds(Either(t.Loss, t.ReturnLoss), synTimeout, within-2*t.RoundTrip, request)
}

// succeeds returns the probability that one step of an exchange and all later steps succeed in the time that is left.
// timeout is the initial retransmission timeout of the step. laterSteps returns the same probability for the next step.
func (t TCP) succeeds(loss float64, timeout, left time.Duration, laterSteps func(left time.Duration) float64) float64 {
	sum := 0.0
	allLost := 1.0 // the probability that all earlier transmissions were lost
	var waited time.Duration

	for waited < min(left, t.deadline()) {
		sum += float64(allLost * (1 - loss) * laterSteps(left-waited))
		allLost *= loss
		waited += timeout
		timeout *= 2
	}
	return sum
}
