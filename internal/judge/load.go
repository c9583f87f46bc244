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

	// An error can blame the program for being late only if at most this fraction of the time before it was lost. It is
	// lower than overloadedFraction, because an error comes from a single missed deadline.
	busyFraction = 0.25

	// A reply is prompt if it takes at most the recovery time divided by promptDivisor.
	promptDivisor = 20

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

// hasLost reports whether more than a fraction of a period was lost, and at least minLostTime.
func (h *host) hasLost(fraction float64, from, to time.Duration) bool {
	lost, _ := h.lostFractions(from, to)
	lostTime := lost * float64(to-from)
	return lost > fraction && lostTime >= float64(minLostTime)
}

// wasOverloaded reports whether so much of a period was lost that even a correct program may have run out of time.
func (h *host) wasOverloaded(from, to time.Duration) bool {
	return h.hasLost(overloadedFraction, from, to)
}

// lately returns the period of a given length that ends now, on the clock of h.elapsed.
func (h *host) lately(length time.Duration) (from, to time.Duration) {
	return max(h.now-length, 0) - h.workloadAt, h.elapsed()
}

// wasLatelyBusy reports whether the load may have made a process miss a deadline in the period that ends now.
func (h *host) wasLatelyBusy(length time.Duration) bool {
	from, to := h.lately(length)
	return h.hasLost(busyFraction, from, to)
}

// describeLostTime says how much of a period was lost.
func (h *host) describeLostTime(period string, from, to time.Duration) string {
	lost, _ := h.lostFractions(from, to)
	return fmt.Sprintf("the machine was overloaded: a node or the judge waited for a CPU during %.0f%% of %s",
		100*lost, period)
}

// blameLoad turns the error of a run into an inconclusive one if the load may have caused it. Three kinds of error
// qualify:
//   - A process did not answer during its setup.
//   - The backlog overflowed, although the nodes sent only a moderate number of messages per operation.
//   - A process exited while replies were slow. Many programs exit when a call of their own times out.
func (h *host) blameLoad(err error) error {
	if err == nil {
		return nil
	}

	// Only the load shortly before the error matters, so examine a period that is as long as the timeout.
	timeout := min(h.cfg.Timeout, DefaultConfig().Timeout)
	isSetupSilent := h.setup.silent != nil
	if isSetupSilent {
		timeout = h.cfg.InitTimeout
	}
	from, to := h.lately(timeout)

	isModerateOverflow := h.network.hasOverflowed && float64(h.network.packets) <= manyMessages*h.operationsDue()
	isExitWhileSlow := h.hasExit && h.hadSlowReplySince(from)
	dependsOnTime := isSetupSilent || isModerateOverflow || isExitWhileSlow
	if !dependsOnTime || !h.wasLatelyBusy(timeout) {
		return err
	}

	overload := h.describeLostTime("its last seconds", from, to)
	return &problem.Error{
		Kind: problem.Inconclusive,
		Text: "the run is inconclusive, because " + overload + "\n" + err.Error(),
		Hint: LoadHint,
	}
}

// operationsDue returns how many operations the clients would have begun by now if every reply had been prompt.
func (h *host) operationsDue() float64 {
	return h.cfg.Rate * min(h.elapsed(), h.cfg.Duration).Seconds()
}

// hadSlowReplySince reports whether a client has waited long for a reply since a time, without a fault as the cause.
func (h *host) hadSlowReplySince(from time.Duration) bool {
	slow := DefaultConfig().Recovery / promptDivisor
	return slices.ContainsFunc(h.history.Operations, func(op *history.Operation) bool {
		end := op.EndedAt
		if op.Outcome == history.Open {
			end = h.elapsed()
		}
		return !op.IsDisturbed && end >= from && end-op.BeganAt > slow
	})
}

// weighLoad warns of a high load, and sets r.IsOverloaded. It reports whether the run has problems and the load may
// have caused all of them.
func (h *host) weighLoad(r *Result) (isInconclusive bool) {
	// Load during the workload does not excuse a wrong final read. It still deserves a warning, because it can trigger
	// a bug that an idle machine hides, such as a short timeout for a service.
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

	r.IsOverloaded = warning != ""
	if r.IsOverloaded {
		r.Warn("%s", warning)
	}
	return excused > 0 && excused == len(r.Problems)
}

// findExcuse describes the load that may have caused a problem, or returns "".
func (h *host) findExcuse(r *Result, p verdict.Problem) string {
	if !p.DependsOnTime() {
		return ""
	}
	if p.Kind == verdict.LimitMissed {
		return h.findExcuseForLimits(r)
	}

	// The nodes had their chance if they were responsive and made no progress. Only a request that failed earlier can
	// then excuse a problem: the lack of any success.
	hadChance := h.hasStalledWhileResponsive()
	if hadChance && p.Kind != verdict.NoSuccess {
		return ""
	}

	// With Config.Patience, the recovery can last longer than Config.Recovery. Only the last Config.Recovery before the
	// final reads is then examined.
	finalAt := h.elapsed()
	if i := slices.IndexFunc(h.history.Operations, isFinalRead); i >= 0 {
		finalAt = h.history.Operations[i].BeganAt
	}
	recoveryAt := finalAt - min(h.recovery.took(), h.cfg.Recovery)
	if !hadChance && h.wasOverloaded(recoveryAt, finalAt) {
		return h.describeLostTime("the recovery", recoveryAt, finalAt)
	}

	// A request that failed under load can excuse silence or a lack of success, but not the contents of a final read.
	if p.Kind == verdict.Missing || p.Kind == verdict.WrongSum {
		return ""
	}
	needsFinalRead := p.Kind == verdict.Silent && h.workload.read != nil
	for _, op := range slices.Backward(h.history.Operations) {
		isCause := op.Outcome != history.OK && (isFinalRead(op) || !needsFinalRead)
		if isCause && h.wasOverloaded(op.BeganAt, op.EndedAt) {
			return h.describeLostTime("a request that failed", op.BeganAt, op.EndedAt)
		}
	}
	return ""
}

func isFinalRead(op *history.Operation) bool { return op.Purpose == history.FinalRead }

// hasStalledWhileResponsive reports whether the second half of the recovery time brought no progress, although the
// nodes answered its rounds promptly on average. A read passes through the same queues as the messages between nodes,
// so prompt replies show that the nodes had the CPU time to make progress, however busy the machine was.
func (h *host) hasStalledWhileResponsive() bool {
	rec := &h.recovery
	halfAt := rec.beganAt + rec.took() - h.cfg.Recovery/2
	if len(rec.rounds) < 2 || rec.improvedAt > halfAt { // a single round cannot show a lack of progress
		return false
	}

	var delays, count time.Duration
	for _, r := range rec.rounds {
		if r.dueAt >= halfAt {
			delays += r.delay
			count++
		}
	}
	return delays <= count*h.cfg.Recovery/promptDivisor
}

// delayOf returns how long a round that has just ended waited for its slowest reply. It ignores a node that has written
// nothing during the round while another node has answered: a node that merely gets little CPU time still writes.
func (h *host) delayOf(r *round) time.Duration {
	var delay time.Duration
	hasActiveNode := false
	for _, read := range r.reads {
		in := h.nodes[read.Node-1].instance
		if in != nil && in.last.output.at >= r.dueAt {
			delay = max(delay, h.workloadAt+read.EndedAt-r.dueAt)
			hasActiveNode = true
		}
	}

	if !hasActiveNode {
		return r.endedAt - r.dueAt
	}
	return delay
}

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
