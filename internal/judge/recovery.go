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

// The pause between two rounds of reads is the length of the recovery so far divided by roundPauseDivisor, but at
// least minRoundPause and at most maxRoundPause.
const (
	roundPauseDivisor = 4
	minRoundPause     = 100 * time.Millisecond
	maxRoundPause     = time.Second
)

// recover reads all live nodes in rounds, until one round counts as the final reads. The last round begins when
// Config.Recovery has passed, and always counts. The rounds before it are called early rounds. An early round counts if
// it is complete, which means that more time could not improve its verdict.
func (h *host) recover(ctx context.Context) error {
	var began time.Duration
	var pullsWhenRead bool
	h.do(func() {
		began = h.now
		pullsWhenRead = h.clients.pulls.isPullingUsual()
	})

	finalAt := began + h.cfg.Recovery // when the last round begins
	nextAt := began                   // when the next round begins

	// The early rounds are skipped in two cases:
	//   - The run has a limit on messages. As in Maelstrom, the messages of the whole recovery must count.
	//   - The program pulls values when it is read, so the rounds would help it. But a search, which makes many runs,
	//     still makes one early round, because waiting for the long recovery in every run would take too long.
	isSearch := h.cfg.Patience != nil
	if h.cfg.Limits.MaxMessagesPerOp != nil || (pullsWhenRead && !isSearch) {
		nextAt = finalAt
	}

	status := func() string {
		if left := finalAt - h.now; left > 0 {
			return fmt.Sprintf("recovering: at most %.0fs more", left.Seconds())
		}
		return "waiting for the final reads"
	}

	leastShortfall := math.Inf(1) // the shortfall of the best round so far
	improvedAt := began           // when that round began
	for {
		roundAt := nextAt
		isLast := roundAt >= finalAt
		r, err := h.readAll(ctx, status, roundAt, isLast)
		if err != nil || r.isFinal {
			h.recoveryTook = roundAt - began
			return err // nil after the final reads
		}

		if r.shortfall < leastShortfall {
			leastShortfall = r.shortfall
			improvedAt = roundAt
		}
		if isSearch {
			stall := roundAt - improvedAt
			finalAt = improvedAt + h.cfg.Patience(stall)
		}

		// Make another early round after a pause, or else go on to the last round.
		pause := min(max((r.endedAt-began)/roundPauseDivisor, minRoundPause), maxRoundPause)
		nextAt = r.endedAt + pause
		roundTook := r.endedAt - roundAt
		wouldDelayFinalReads := nextAt+roundTook > finalAt
		if pullsWhenRead || wouldDelayFinalReads {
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

// readAll reads all live nodes at the given time. The reads count as final reads if this is the last round, or if
// they are complete. Otherwise they count as probes.
func (h *host) readAll(ctx context.Context, status func() string, at time.Duration, isLast bool) (r round, err error) {
	var reads []*history.Operation
	hasBegun := false
	h.do(func() {
		h.events.add(at, func() {
			hasBegun = true
			h.clients.hasBegunLastRound = isLast
			for _, n := range h.nodes {
				if n.instance != nil {
					reads = append(reads, h.begin(n.client, h.workload.read, 0, purposeOf(isLast)))
				}
			}
		})
	})

	hasEnded := func() bool { return hasBegun && h.isIdle() }
	err = h.await(ctx, status, hasEnded)
	if err != nil || isLast {
		return round{isFinal: true}, err
	}

	// Judge the reads as if they were final. They stay final unless more time could remove a problem.
	h.do(func() {
		setPurpose(reads, history.FinalRead)
		v := h.workload.judge(&h.history)
		r = round{
			isFinal:   !slices.ContainsFunc(v.Problems, dependsOnTime),
			endedAt:   h.now,
			shortfall: v.Shortfall(),
		}
		setPurpose(reads, purposeOf(r.isFinal))
	})
	return r, nil
}

func setPurpose(reads []*history.Operation, purpose history.Purpose) {
	for _, read := range reads {
		read.Purpose = purpose
	}
}

func purposeOf(isFinal bool) history.Purpose {
	if isFinal {
		return history.FinalRead
	}
	return history.Probe
}

func dependsOnTime(p verdict.Problem) bool { return p.Kind.DependsOnTime() }

// pullCount detects a program that pulls values from its peers when it is read. Additional reads would help such a
// program to a verdict that it does not get in Maelstrom.
type pullCount struct {
	reads         int // the number of workload reads that were watched
	readsWithPull int // the number of watched reads during which the node sent a message to a node
}

// isPullingUsual reports whether more than 90% of the reads came with a pull.
func (c pullCount) isPullingUsual() bool { return 10*c.readsWithPull > 9*c.reads }

// notePull is called when a node sends a message to a node. The message counts as a pull if the watched read is
// still open or has just ended, because a node may reply first and pull afterwards.
func (h *host) notePull(n *node) {
	const grace = 2 * time.Millisecond
	read := n.watchedRead
	if read == nil {
		return
	}

	if read.Outcome == history.Open || h.elapsed()-read.EndedAt < grace {
		h.clients.pulls.readsWithPull++
	}
	n.watchedRead = nil // each read counts at most once
}

// hasOnlyProbesOpen reports whether a node has open requests, and all of them are probes.
func (n *node) hasOnlyProbesOpen() bool {
	hasProbe := false
	for _, c := range n.clients() {
		r := c.waiting
		if r == nil {
			continue
		}
		if r.isSetup() || r.op.Purpose != history.Probe {
			return false
		}
		hasProbe = true
	}
	return hasProbe
}
