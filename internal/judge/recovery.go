package judge

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// The pause between two rounds of reads is a quarter of the recovery so far, within these bounds.
const (
	minRoundPause = 100 * time.Millisecond
	maxRoundPause = time.Second
)

// recover reads all live nodes in rounds. The first round that is complete has the final reads, or else the round at
// the end of Config.Recovery.
func (h *host) recover(ctx context.Context) error {
	var began time.Duration
	var pulls bool
	h.do(func() { began, pulls = h.now, h.clients.pulls.isUsual() })
	finalAt, nextAt := began+h.cfg.Recovery, began
	// As in Maelstrom, a limit counts the messages of the whole recovery. A search cannot afford its long recovery in
	// every run, so it reads even a program that pulls, but only once.
	if h.cfg.Limits.MaxMessagesPerOp != nil || pulls && h.cfg.Patience == nil {
		nextAt = finalAt
	}
	status := func() string {
		if left := finalAt - h.now; left > 0 {
			return fmt.Sprintf("recovering: at most %.0fs more", left.Seconds())
		}
		return "waiting for the final reads"
	}
	least, improvedAt := math.Inf(1), began
	for {
		r, err := h.readAll(ctx, status, nextAt, nextAt >= finalAt)
		if err != nil || r.isFinal {
			h.recovery = nextAt - began
			return err
		}
		if r.shortfall < least {
			least, improvedAt = r.shortfall, nextAt
		}
		if h.cfg.Patience != nil {
			finalAt = improvedAt + h.cfg.Patience(nextAt-improvedAt)
		}
		took, pause := r.endedAt-nextAt, min(max((r.endedAt-began)/4, minRoundPause), maxRoundPause)
		if nextAt = r.endedAt + pause; pulls || nextAt+took > finalAt { // it would delay the final reads
			nextAt = max(finalAt, r.endedAt)
		}
	}
}

// round is the result of one read of each live node.
type round struct {
	isFinal   bool
	endedAt   time.Duration
	shortfall float64 // see verdict.Verdict.Shortfall
}

// readAll makes a round of reads at a time. Unless it is the last round or complete, its reads count as probes.
func (h *host) readAll(ctx context.Context, status func() string, at time.Duration, isLast bool) (r round, err error) {
	var reads []*history.Operation
	hasBegun := false
	h.do(func() {
		h.events.add(at, func() {
			hasBegun, h.clients.hasReadFinally = true, isLast
			for _, n := range h.nodes {
				if n.instance != nil {
					reads = append(reads, h.begin(n.client, h.workload.read, 0, purposeOf(isLast)))
				}
			}
		})
	})
	if err := h.await(ctx, status, func() bool { return hasBegun && h.isIdle() }); err != nil || isLast {
		return round{isFinal: true}, err
	}
	h.do(func() {
		mark := func(isFinal bool) {
			for _, read := range reads {
				read.Purpose = purposeOf(isFinal)
			}
		}
		mark(true)
		v := h.workload.judge(&h.history)
		r = round{isFinal: !slices.ContainsFunc(v.Problems, dependsOnTime), endedAt: h.now, shortfall: v.Shortfall()}
		mark(r.isFinal)
	})
	return r, nil
}

func purposeOf(isFinal bool) history.Purpose {
	if isFinal {
		return history.FinalRead
	}
	return history.Probe
}

func dependsOnTime(p verdict.Problem) bool { return p.Kind.DependsOnTime() }

// pullCount counts the reads of the workload, and those during which the node sent a message to another node. If a
// program pulls values when it is read, further reads would help it to a verdict that it does not get in Maelstrom.
type pullCount struct{ reads, pulls int }

func (c pullCount) isUsual() bool { return 10*c.pulls > 9*c.reads }

// notePull is called when a node sends to another one. It may do so just after its reply.
func (h *host) notePull(n *node) {
	const moment = 2 * time.Millisecond
	if read := n.lastRead; read != nil && (read.Outcome == history.Open || h.elapsed()-read.EndedAt < moment) {
		h.clients.pulls.pulls++
	}
	n.lastRead = nil
}

// isProbed reports whether a node is answering reads that are no part of the workload, and no other request.
func (n *node) isProbed() (isProbed bool) {
	for _, c := range n.clients() {
		if r := c.waiting; r != nil {
			if isProbed = r.op != nil && r.op.Purpose == history.Probe; !isProbed {
				return false
			}
		}
	}
	return isProbed
}
