package gossip

import "time"

// Detector describes how a membership detects failures, so that the web UI can show it. The zero value describes
// nothing. No node reads it.
type Detector struct {
	// Probe is the kind of packet that tests whether its receiver is alive, and Answer is that of the reply, which the
	// receiver sends in the same Step. Both are nil if there are no probes.
	Probe, Answer *PacketKind
	// Request, unless nil, asks its receiver for an indirect probe. That is the last Probe which the receiver sends
	// in the same Step. It passes on the Answer in the Step in which that arrives.
	Request *PacketKind
	// ChecksLink, unless nil, reports whether a Probe only tests the link to its receiver. If such a probe fails,
	// its sender suspects nobody.
	ChecksLink func(*MemberPacket) bool
	// Timeout is the time after which a probe counts as unanswered.
	Timeout time.Duration

	// Threshold is the level of an AccrualDetector above which it declares a member dead; 0 for other detectors.
	Threshold float64
}

// Detector describes the failure detector of the membership.
func (p *Protocol) Detector() Detector { return p.membershipSetup.Detector }
