package gossip

import "time"

// Detector describes how a membership detects failures, so that the web UI can show it. The zero value describes
// nothing. The nodes themselves do not use it.
type Detector struct {
	// Probe is the kind of packet that tests whether its receiver is alive. Answer is the kind of the reply, which the
	// receiver sends in the same Step. Both are nil if there are no probes.
	Probe, Answer *PacketKind

	// Request, unless nil, is the kind of packet that asks another node to probe a member on the sender's behalf. This
	// indirect probe is the last Probe that the asked node sends in the Step that handles the Request. The asked node
	// later forwards the Answer in the Step in which the Answer arrives.
	Request *PacketKind

	// ChecksLink, unless nil, reports whether a Probe only tests the link to its receiver. If such a probe fails,
	// its sender suspects nobody.
	ChecksLink func(*MemberPacket) bool

	// Timeout is the time after which a probe counts as unanswered.
	Timeout time.Duration

	// Threshold is the suspicion level above which an AccrualDetector declares a member dead; 0 for other detectors.
	Threshold float64
}

// Detector describes the failure detector of the membership.
func (p *Protocol) Detector() Detector { return p.membershipSetup.Detector }
