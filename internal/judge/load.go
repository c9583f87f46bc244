package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// This file decides whether the load of the machine may have caused a failure.

const (
	// sampleInterval is the time between two load samples, and also between two progress reports.
	sampleInterval = 250 * time.Millisecond

	// A period, such as a request or the recovery, counts as overloaded if the time lost to the load is more than
	// overloadedFraction of the period, and is at least minLostTime. Shorter delays occur on any machine.
	overloadedFraction = 0.5
	minLostTime        = time.Second

	// minDistortion is how much the load must distort a figure, as a fraction, before it can excuse a missed limit.
	minDistortion = 0.1

	// LoadHint says what to do about an inconclusive run.
	LoadHint = "repeat it when the machine is less busy, or with fewer nodes or a lower --rate\n" +
		"if nothing else is running, check whether the program waits in a busy loop or floods its peers"
)

// load is the record of how much time the run has lost to the load of the machine.
type load struct {
	samples []loadSample  // ascending by time
	cpuWait time.Duration // the result of Config.CPUWait at the latest sample
}

type loadSample struct {
	at   time.Duration // the time since host.began
	lost time.Duration // the total time that was lost up to this sample
	late time.Duration // the part of lost during which the judge itself was late
}

func (h *host) startMeasuringLoad() {
	h.ticker = time.NewTicker(sampleInterval)
	h.load.samples = []loadSample{{at: time.Since(h.began)}}
	h.measureLoad()
}

// measureLoad adds a sample. Time counts as lost while a thread waits for a CPU. It also counts as lost if an event
// or this sample is late, as happens when the judge was suspended.
func (h *host) measureLoad() {
	l := &h.load
	now := time.Since(h.began)
	last := l.samples[len(l.samples)-1]

	sampleDelay := now - last.at - sampleInterval
	eventDelay := time.Duration(h.lateness.Swap(0))
	late := max(sampleDelay, eventDelay)

	lost := late
	if h.cfg.CPUWait != nil {
		wait := h.cfg.CPUWait()
		lost = max(lost, wait-l.cpuWait)
		l.cpuWait = wait
	}

	l.samples = append(l.samples, loadSample{at: now, lost: last.lost + lost, late: last.late + late})
}

// lostFractions returns the fraction of a period that was lost to the load. The result late is the fraction of the
// period that was lost because the judge itself was late. The times from and to count from the start of the workload.
func (h *host) lostFractions(from, to time.Duration) (lost, late float64) {
	samples := h.load.samples
	// firstAt returns the index of the first sample at or after a time, or len(samples) if there is none.
	firstAt := func(at time.Duration) int {
		i, _ := slices.BinarySearchFunc(samples, h.workloadAt+at, func(s loadSample, at time.Duration) int {
			return cmp.Compare(s.at, at)
		})
		return i
	}

	// Use the two samples that enclose the period.
	before := samples[max(firstAt(from)-1, 0)]
	after := samples[min(firstAt(to), len(samples)-1)]
	length := float64(max(after.at-before.at, 1)) // at least 1 ns, to avoid a division by zero
	lost = float64(after.lost-before.lost) / length
	late = float64(after.late-before.late) / length
	return min(lost, 1), min(late, 1)
}

// wasOverloaded reports whether so much of a period was lost that even a correct program may have run out of time.
func (h *host) wasOverloaded(from, to time.Duration) bool {
	lost, _ := h.lostFractions(from, to)
	lostTime := lost * float64(to-from)
	return lost > overloadedFraction && lostTime >= float64(minLostTime)
}

// describeLostTime says how much of a period was lost.
func (h *host) describeLostTime(period string, from, to time.Duration) string {
	lost, _ := h.lostFractions(from, to)
	return fmt.Sprintf("the machine was overloaded: a node or the judge waited for a CPU during %.0f%% of %s",
		100*lost, period)
}

// blameLoad turns the error of a run into an inconclusive one if the load may have caused it. Two kinds of error
// qualify: a process left a request unanswered, or the backlog overflowed although the nodes sent only a moderate
// number of messages per operation. The argument silent is the process that did not answer, or nil.
func (h *host) blameLoad(err error, silent *instance) error {
	if err == nil {
		return nil
	}
	isModerateOverflow := h.network.hasOverflowed && h.network.packets <= manyMessages*len(h.history.Operations)
	if silent == nil && !isModerateOverflow {
		return err
	}

	// Only the load shortly before the error matters, so examine a period that is as long as the timeout.
	timeout := h.cfg.Timeout
	if silent != nil {
		timeout = h.timeoutOf(silent.unanswered)
	}
	from := max(h.now-timeout, 0) - h.workloadAt // on the clock of h.elapsed
	to := h.elapsed()
	if !h.wasOverloaded(from, to) {
		return err
	}

	overload := h.describeLostTime("its last seconds", from, to)
	return &problem.Error{
		Kind: problem.Inconclusive,
		Text: "the run is inconclusive, because " + overload + "\n" + err.Error(),
		Hint: LoadHint,
	}
}

// weighLoad warns of a high load. It reports whether the run has problems and the load may have caused all of them.
func (h *host) weighLoad(r *Result) (isInconclusive bool) {
	var warning string
	if h.wasOverloaded(0, h.cfg.Duration) {
		warning = h.describeLostTime("the workload", 0, h.cfg.Duration)
	}

	// The result gets only one warning: the last excuse if there is one, and otherwise the warning above.
	excused := 0
	for _, p := range r.Problems {
		if excuse := h.findExcuse(r, p); excuse != "" {
			warning = excuse
			excused++
		}
	}

	if warning != "" {
		r.Warn("%s", warning)
	}
	return excused > 0 && excused == len(r.Problems)
}

// findExcuse describes the load that may have caused a problem, or returns "".
func (h *host) findExcuse(r *Result, p verdict.Problem) string {
	if !p.Kind.DependsOnTime() {
		return ""
	}
	if p.Kind == verdict.LimitMissed {
		return h.findExcuseForLimits(r)
	}

	// An overloaded recovery excuses every problem that is left here. With Config.Patience, the recovery can last
	// longer than Config.Recovery. Only the last Config.Recovery before the final reads is then examined.
	finalAt := h.elapsed()
	if i := slices.IndexFunc(h.history.Operations, isFinalRead); i >= 0 {
		finalAt = h.history.Operations[i].BeganAt
	}
	recoveryAt := finalAt - min(h.recoveryTook, h.cfg.Recovery)
	if h.wasOverloaded(recoveryAt, finalAt) {
		return h.describeLostTime("the recovery", recoveryAt, finalAt)
	}

	// A request that failed under load can excuse silence or a lack of success, but not the contents of a final read.
	if p.Kind == verdict.Missing || p.Kind == verdict.WrongSum {
		return ""
	}
	for _, op := range slices.Backward(h.history.Operations) {
		if op.Outcome != history.OK && h.wasOverloaded(op.BeganAt, op.EndedAt) {
			return h.describeLostTime("a request that failed", op.BeganAt, op.EndedAt)
		}
	}
	return ""
}

func isFinalRead(op *history.Operation) bool { return op.Purpose == history.FinalRead }

// findExcuseForLimits describes the load if it can account for every missed limit, and otherwise returns "". If
// several limits are missed, it describes the load for the last of them. For the maximum latency, only the load during
// the spread of the slowest value counts.
func (h *host) findExcuseForLimits(r *Result) (excuse string) {
	for _, c := range r.Limits {
		if c.IsMet {
			continue
		}

		period := "the workload"
		from, to := time.Duration(0), h.cfg.Duration
		if c.Flag == maxLatencyFlag {
			add := h.history.Adds[r.Slowest]
			period = "the spread of the slowest value"
			from = add.BeganAt
			to = add.EndedAt + time.Duration(r.Latency.Max)*time.Millisecond
		}

		// Estimate the fraction by which the load may have distorted the figure. A late judge delays every message, so
		// its lateness counts in full. A wait for a CPU delays only some messages, so it counts only with the square of
		// the lost fraction. This estimate does not hold on an overloaded machine, which excuses any miss.
		lost, late := h.lostFractions(from, to)
		distortion := late + lost*lost
		relativeMiss := 1 - min(c.Value, c.Limit)/max(c.Value, c.Limit)
		isDistortionTooSmall := distortion < max(relativeMiss, minDistortion)
		if isDistortionTooSmall && !h.wasOverloaded(from, to) {
			return ""
		}
		excuse = h.describeLostTime(period, from, to)
	}
	return excuse
}
