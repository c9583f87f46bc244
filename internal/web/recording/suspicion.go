package recording

import (
	"math"
	"time"

	"gossip/internal/model/fault"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// pause is a time in which nodes are suspended. A crash of a node ends it earlier for that node.
type pause struct {
	Nodes []int  `json:"nodes"`
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"` // nil if it does not end

}

// suspicionInspector adds what explains suspicions, and is in no trace: pauses, and the values of phi.
type suspicionInspector struct {
	round  time.Duration // 0 if the run has no rounds
	faults fault.Timeline
	phi    *phiSampler // nil unless the membership has an accrual detector
}

// newSuspicionInspector returns nil for a run without a membership.
func newSuspicionInspector(setup *scenario.Setup) inspector {
	protocol := setup.Protocol
	if !protocol.HasMembership() {
		return nil
	}
	s := &suspicionInspector{round: roundOf(setup)}
	if threshold := protocol.Detector().Threshold; threshold > 0 {
		s.phi = newPhiSampler(threshold, protocol.Period())
	}
	return s
}

func (s *suspicionInspector) inspect(r sim.Record, w *sim.Worker) {
	s.faults = w.Faults()
	if s.phi != nil {
		s.phi.inspect(r, w)
	}
}

func (s *suspicionInspector) addTo(r *Recording) {
	clock := traceRecorder{round: s.round}
	r.Members.Pauses = pausesOf(s.faults, clock.time)
	if s.phi != nil {
		r.Members.Phi = s.phi.result(s.round)
	}
}

// pausesOf returns those of a timeline. timeOf converts its times to those of the recording.
func pausesOf(line fault.Timeline, timeOf func(time.Duration) int64) (pauses []pause) {
	const never = math.MaxInt64
	for _, span := range line.Spans(never) {
		if span.Kind != fault.Pause {
			continue
		}
		p := pause{From: timeOf(span.At)}
		for _, id := range span.Nodes {
			p.Nodes = append(p.Nodes, id-1)
		}
		if span.Until != never {
			p.To = new(timeOf(span.Until))
		}
		pauses = append(pauses, p)
	}
	return pauses
}
