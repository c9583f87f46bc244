package recording

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// suspicionInspector adds two things that a trace lacks, and that the page needs to explain suspicions: the suspicion
// levels (phi) of an accrual detector, and which probes only check a link.
type suspicionInspector struct {
	round    time.Duration // 0 if the run has no rounds
	detector gossip.Detector
	phi      *phiSampler // nil unless the membership has an accrual detector
	probes   int         // the number of probes sent so far, which is the probe.serial of the latest one
	checks   []int       // the serial numbers of the probes that check a link, ascending
}

// newSuspicionInspector returns nil for a run without a membership.
func newSuspicionInspector(setup *scenario.Setup) inspector {
	protocol := setup.Protocol
	if !protocol.HasMembership() {
		return nil
	}

	s := &suspicionInspector{round: roundOf(setup), detector: protocol.Detector()}
	if threshold := s.detector.Threshold; threshold > 0 {
		s.phi = newPhiSampler(threshold, protocol.Period())
	}
	return s
}

func (s *suspicionInspector) inspect(r trace.Record, w *sim.Worker) {
	if s.phi != nil {
		s.phi.inspect(r, w)
	}

	isProbe := r.Kind == trace.Sent && r.Packet.Kind == s.detector.Probe
	if isProbe && s.detector.ChecksLink != nil {
		s.probes++
		if s.detector.ChecksLink(r.Packet.Control.Members) {
			s.checks = append(s.checks, s.probes)
		}
	}
}

func (s *suspicionInspector) addTo(r *Recording) {
	if s.phi != nil {
		r.Members.Phi = s.phi.result(s.round)
	}
	if r.Members.Probes != nil {
		for _, p := range r.Members.Probes.List {
			_, p.ChecksLink = slices.BinarySearch(s.checks, p.serial)
		}
	}
}
