package link

import (
	"cmp"
	"time"
)

// The initial retransmission timeouts (RTO) of Linux. The RTO doubles with each retransmission.
const (
	synRTO  = time.Second
	dataRTO = 200 * time.Millisecond // plus a round trip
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

// timeout returns Timeout, or its default.
func (t TCP) timeout() time.Duration { return cmp.Or(t.Timeout, defaultTCPTimeout) }

// Delay returns the time that the handshake and the retransmissions add to the latency, and whether the packet arrives
// before the sender gives up. happens must return true with the given probability.
func (t TCP) Delay(happens func(probability float64) bool) (delay time.Duration, arrives bool) {
	if t.Dials {
		waited := t.retransmit(Either(t.Loss, t.ReturnLoss), synRTO, happens)
		if waited >= t.timeout() {
			return 0, false
		}
		delay = waited + t.RoundTrip
	}

	waited := t.retransmit(t.Loss, dataRTO+t.RoundTrip, happens)
	return delay + waited, waited < t.timeout()
}

// retransmit draws losses until a transmission succeeds or the sender's Timeout has passed, and returns how long the
// sender has waited for the lost transmissions. rto is the initial retransmission timeout.
func (t TCP) retransmit(loss float64, rto time.Duration, happens func(float64) bool) (waited time.Duration) {
	for waited < t.timeout() && happens(loss) {
		waited += rto
		rto *= 2
	}
	return waited
}

// Answered returns the probability that a request over a new connection gets its reply within the given time.
func (t TCP) Answered(within time.Duration) float64 {
	// The exchange has three steps: the handshake, the request and the reply. Each function returns the probability
	// that its step and the later steps succeed, so they are defined in reverse order.
	rto := dataRTO + t.RoundTrip
	done := func(time.Duration) float64 { return 1 }
	reply := func(left time.Duration) float64 { return t.succeeds(t.ReturnLoss, rto, left, done) }
	request := func(left time.Duration) float64 { return t.succeeds(t.Loss, rto, left, reply) }

	// Even without losses, the exchange takes two round trips. The remaining time is available for retransmissions.
	slack := within - 2*t.RoundTrip
	return t.succeeds(Either(t.Loss, t.ReturnLoss), synRTO, slack, request)
}

// succeeds returns the probability that one step of an exchange and all later steps succeed in the time that is left.
// rto is the initial retransmission timeout of the step. laterSteps returns the probability that the later steps
// succeed in the time that this step leaves them.
func (t TCP) succeeds(loss float64, rto, left time.Duration, laterSteps func(left time.Duration) float64) float64 {
	sum := 0.0
	allLost := 1.0 // the probability that all earlier transmissions were lost
	var waited time.Duration

	for waited < min(left, t.timeout()) {
		firstToArrive := allLost * (1 - loss)
		sum += float64(firstToArrive * laterSteps(left-waited)) // the conversion prevents a fused multiply-add
		allLost *= loss
		waited += rto
		rto *= 2
	}
	return sum
}
