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
	// sampleInterval is the time between two measurements of the load, and two reports of the progress.
	sampleInterval = 250 * time.Millisecond
	// A request or the recovery had too little time if it lost more than overloadedFraction of it, and at least
	// minLostTime. A shorter delay occurs on any machine.
	overloadedFraction = 0.5
	minLostTime        = time.Second
	// minDistortion is by how much the load must be able to distort the figures before any of them is doubted.
	minDistortion = 0.1

	// LoadHint says what to do about an inconclusive run.
	LoadHint = "repeat it when the machine is less busy, or with fewer nodes or a lower --rate\n" +
		"if nothing else is running, check whether the program waits in a busy loop or floods its peers"
)

// load is the record of how much time the run has lost to the load of the machine.
type load struct {
	samples []loadSample // ascending
	cpuWait time.Duration
}

type loadSample struct {
	at   time.Duration // since host.began
	lost time.Duration // until then
	late time.Duration // the part of lost by which the judge itself was late
}

func (h *host) startMeasuringLoad() {
	h.ticker = time.NewTicker(sampleInterval)
	h.load.samples = []loadSample{{at: time.Since(h.began)}}
	h.measureLoad()
}

// measureLoad adds a sample. Time is lost while a thread waits for a CPU, and if an event or this sample is late, as
// when the judge was suspended.
func (h *host) measureLoad() {
	l, now := &h.load, time.Since(h.began)
	last := l.samples[len(l.samples)-1]
	late := max(now-last.at-sampleInterval, time.Duration(h.lateness.Swap(0)))
	lost := late
	if h.cfg.CPUWait != nil {
		wait := h.cfg.CPUWait()
		lost, l.cpuWait = max(lost, wait-l.cpuWait), wait
	}
	l.samples = append(l.samples, loadSample{now, last.lost + lost, last.late + late})
}

// lossBetween returns which fractions of the time between two times of the history were lost and late.
func (h *host) lossBetween(from, to time.Duration) (lost, late float64) {
	samples := h.load.samples
	firstAt := func(at time.Duration) int {
		i, _ := slices.BinarySearchFunc(samples, h.zero+at, func(s loadSample, at time.Duration) int {
			return cmp.Compare(s.at, at)
		})
		return i
	}
	before, after := samples[max(firstAt(from)-1, 0)], samples[min(firstAt(to), len(samples)-1)]
	length := float64(max(after.at-before.at, 1))
	return min(float64(after.lost-before.lost)/length, 1), min(float64(after.late-before.late)/length, 1)
}

// wasOverloaded reports whether a period was too short for a correct program, because most of it was lost.
func (h *host) wasOverloaded(from, to time.Duration) bool {
	lost, _ := h.lossBetween(from, to)
	return lost > overloadedFraction && lost*float64(to-from) >= float64(minLostTime)
}

// describeLoss says how much of a period was lost.
func (h *host) describeLoss(period string, from, to time.Duration) string {
	lost, _ := h.lossBetween(from, to)
	return fmt.Sprintf("the machine was overloaded: a node or the judge waited for a CPU during %.0f%% of %s",
		100*lost, period)
}

// blameLoad makes the error of a run inconclusive if the load may be its cause: if it is about a silent node, which may
// be nil, or about a backlog that a moderate number of messages has filled.
func (h *host) blameLoad(err error, silent *instance) error {
	length := h.cfg.Timeout
	switch {
	case err == nil:
		return nil
	case silent != nil:
		length = h.timeoutOf(silent.unanswered)
	case !h.network.hasOverflowed || h.network.packets > manyMessages*len(h.history.Operations):
		return err
	}
	from, to := max(h.now-length, 0)-h.zero, h.elapsed()
	if !h.wasOverloaded(from, to) {
		return err
	}
	return &problem.Error{Kind: problem.Inconclusive, Hint: LoadHint,
		Text: "the run is inconclusive, because " + h.describeLoss("its last seconds", from, to) + "\n" + err.Error()}
}

// weighLoad warns of a high load, and reports whether that may have caused all problems of a run.
func (h *host) weighLoad(r *Result) (isInconclusive bool) {
	warning := ""
	if h.wasOverloaded(0, h.cfg.Duration) {
		warning = h.describeLoss("the workload", 0, h.cfg.Duration)
	}
	isInconclusive = len(r.Problems) > 0
	for _, p := range r.Problems {
		excuse := h.findExcuse(r, p)
		isInconclusive, warning = isInconclusive && excuse != "", cmp.Or(excuse, warning)
	}
	if warning != "" {
		r.Warn("%s", warning)
	}
	return isInconclusive
}

// findExcuse describes the load that may have caused a problem, or returns "".
func (h *host) findExcuse(r *Result, p verdict.Problem) string {
	if !p.Kind.DependsOnTime() {
		return ""
	}
	if p.Kind == verdict.LimitMissed {
		return h.findExcuseForLimits(r)
	}
	finalAt := h.elapsed()
	if i := slices.IndexFunc(h.history.Operations, isFinalRead); i >= 0 {
		finalAt = h.history.Operations[i].BeganAt
	}
	if from := finalAt - min(h.recovery, h.cfg.Recovery); h.wasOverloaded(from, finalAt) {
		return h.describeLoss("the recovery", from, finalAt)
	}
	if p.Kind == verdict.Missing || p.Kind == verdict.WrongSum {
		return ""
	}
	for _, op := range slices.Backward(h.history.Operations) {
		if op.Outcome != history.OK && h.wasOverloaded(op.BeganAt, op.EndedAt) {
			return h.describeLoss("a request that failed", op.BeganAt, op.EndedAt)
		}
	}
	return ""
}

func isFinalRead(op *history.Operation) bool { return op.Purpose == history.FinalRead }

// findExcuseForLimits describes the load, if it may have distorted each figure that misses its limit by enough. For
// the maximum latency, only the time of the slowest value counts.
//
// A late judge delays every message. A wait for a CPU delays only some of them, so until the machine is overloaded,
// the square of the lost fraction bounds its effect.
func (h *host) findExcuseForLimits(r *Result) (excuse string) {
	for _, c := range r.Limits {
		if c.IsMet {
			continue
		}
		period, from, to := "the workload", time.Duration(0), h.cfg.Duration
		if c.Flag == maxLatencyFlag {
			add := h.history.Adds[r.Slowest]
			period, from = "the spread of the slowest value", add.BeganAt
			to = add.EndedAt + time.Duration(r.Latency.Max)*time.Millisecond
		}
		lost, late := h.lossBetween(from, to)
		miss := 1 - min(c.Value, c.Limit)/max(c.Value, c.Limit)
		if late+lost*lost < max(miss, minDistortion) && !h.wasOverloaded(from, to) {
			return ""
		}
		excuse = h.describeLoss(period, from, to)
	}
	return excuse
}
