package search

import (
	"time"

	"gossip/internal/judge"
	"gossip/internal/judge/verdict"
)

// This file adapts the waiting times of a search to the speed at which the program recovers. Each time is a multiple of
// the longest one that a run has needed, because a node that sends to random peers occasionally needs much longer than
// usual.

// minQuickRecovery is the shortest recovery of a quick run, and the shortest stall that makes a run a suspect.
const minQuickRecovery = 5 * time.Second

// pace is what the runs have shown about the speed of the program.
type pace struct {
	longestStall    time.Duration // the longest stall after which the reads made progress again
	longestRecovery time.Duration // the longest recovery of a run that has passed
}

// waits are the settings that bound how long a run waits for the program.
type waits struct {
	recovery time.Duration // see judge.Config.Recovery
	timeout  time.Duration // see judge.Config.Timeout
}

func (s *searcher) currentPace() pace {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pace
}

// learnPace takes note of a stall that the program has recovered from, and of a completed recovery.
func (s *searcher) learnPace(stall, recovery time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pace.longestStall = max(s.pace.longestStall, stall)
	s.pace.longestRecovery = max(s.pace.longestRecovery, recovery)
}

// stallLimit returns how long a stall must last before its run fails.
func (s *searcher) stallLimit() time.Duration {
	const factor, longest = 8, 10 * time.Minute
	if s.Fixed.Recovery {
		return s.Base.Recovery
	}

	grown := min(factor*s.currentPace().longestStall, longest)
	return max(s.Base.Recovery, grown.Round(time.Second))
}

// suspectStall returns how long a stall must last before its run is a suspect.
func (s *searcher) suspectStall() time.Duration {
	return max(2*s.currentPace().longestStall, minQuickRecovery)
}

// patientWaits returns the waits of the runs that decide the verdict.
func (s *searcher) patientWaits() waits {
	return waits{recovery: s.stallLimit(), timeout: s.Base.Timeout}
}

// quickWaits returns the waits of the quick runs that look for a symptom. The timeout is shortened only for a silent
// node, because other runs rarely wait for it.
func (s *searcher) quickWaits(sought symptom) waits {
	recovery := max(2*s.currentPace().longestRecovery, minQuickRecovery).Round(time.Second)
	w := waits{recovery: min(recovery, s.stallLimit()), timeout: s.Base.Timeout}

	isSilence := sought == symptom(verdict.Silent) || sought == symptom(verdict.NoSuccess)
	if isSilence && !s.Fixed.Timeout {
		w.timeout = judge.DefaultConfig().Timeout
	}
	return w
}
