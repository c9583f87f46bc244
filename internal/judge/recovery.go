package judge

import (
	"context"
	"fmt"
	"math"
	"time"

	"gossip/internal/judge/history"
)

// The pause between two rounds of reads is the length of the recovery so far divided by roundPauseDivisor, but at
// least minRoundPause and at most maxRoundPause.
const (
	roundPauseDivisor = 4
	minRoundPause     = 100 * time.Millisecond
	maxRoundPause     = time.Second
)

// recovery is the state of the rounds of reads at the end of a run. Its times are values of host.now.
type recovery struct {
	beganAt time.Duration
	rounds  []round // the rounds that have ended

	leastShortfall float64       // the shortfall of the best early round; see verdict.Verdict.Shortfall
	improvedAt     time.Duration // when that round was due

	isCutShort bool // an early round has ended the run, because it showed a definite problem
}

// round is one read of each live node.
type round struct {
	dueAt, endedAt time.Duration
	reads          []*history.Operation
	delay          time.Duration // how long the round waited for nodes that may have been busy; see host.delayOf
	isFinal        bool
}

// took returns the time from the start of the recovery to the latest round.
func (r *recovery) took() time.Duration {
	if len(r.rounds) == 0 {
		return 0
	}
	return r.rounds[len(r.rounds)-1].dueAt - r.beganAt
}

// A Stall is a period of the recovery in which the rounds of reads have come no closer to being complete.
type Stall struct {
	Length time.Duration

	// Inspect calls a function with the result that the run would have if it ended now. The run waits meanwhile, and
	// the function must not keep the result.
	Inspect func(func(*Result))
}

// recover reads all live nodes in rounds, until one round counts as the final reads. The last round begins when
// Config.Recovery has passed, and always counts. The rounds before it are called early rounds. An early round counts if
// more time could not change its verdict: the reads are complete, or they have a definite problem.
func (h *host) recover(ctx context.Context) error {
	var began time.Duration
	var pullsWhenRead bool
	h.do(func() {
		began = h.now
		pullsWhenRead = h.clients.pulls.isPullingUsual()
	})
	h.recovery = recovery{beganAt: began, improvedAt: began, leastShortfall: math.Inf(1)}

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

	for {
		r, err := h.readAll(ctx, status, nextAt, nextAt >= finalAt)
		if err != nil || r.isFinal {
			return err // nil after the final reads
		}

		if isSearch {
			improvedAt := h.recovery.improvedAt
			stall := Stall{Length: r.dueAt - improvedAt, Inspect: h.inspect}
			finalAt = improvedAt + h.cfg.Patience(stall)
		}

		// Make another early round after a pause, or else go on to the last round.
		pause := min(max((r.endedAt-began)/roundPauseDivisor, minRoundPause), maxRoundPause)
		nextAt = r.endedAt + pause
		roundTook := r.endedAt - r.dueAt
		wouldDelayFinalReads := nextAt+roundTook > finalAt
		if pullsWhenRead || wouldDelayFinalReads {
			nextAt = max(finalAt, r.endedAt)
		}
	}
}

// readAll makes a round at the given time. Its reads count as final reads if this is the last round, or if more time
// could not change their verdict. Otherwise they count as probes.
func (h *host) readAll(ctx context.Context, status func() string, at time.Duration, isLast bool) (round, error) {
	r := round{dueAt: at}
	hasBegun := false
	h.do(func() {
		h.events.add(at, func() {
			hasBegun = true
			h.clients.hasBegunLastRound = isLast
			for _, n := range h.nodes {
				if n.instance != nil {
					r.reads = append(r.reads, h.begin(n.client, h.workload.read, 0, purposeOf(isLast)))
				}
			}
		})
	})

	hasEnded := func() bool { return hasBegun && h.isIdle() }
	if err := h.await(ctx, status, hasEnded); err != nil {
		return round{}, err
	}

	h.do(func() { h.judgeRound(&r, isLast) })
	return r, nil
}

// judgeRound judges the reads of a round as if they were final, decides whether they stay final, and records the round.
func (h *host) judgeRound(r *round, isLast bool) {
	setPurpose(r.reads, history.FinalRead)
	v := h.workload.judge(&h.history)
	r.isFinal = isLast || len(v.Problems) == 0 || v.IsDefinite()
	setPurpose(r.reads, purposeOf(r.isFinal))

	r.endedAt = h.now
	r.delay = h.delayOf(r)

	rec := &h.recovery
	rec.rounds = append(rec.rounds, *r)
	rec.isCutShort = !isLast && v.IsDefinite()

	// The last round shows no progress of the nodes: it can be better just because seq-kv moves on to newer versions.
	if shortfall := v.Shortfall(); shortfall < rec.leastShortfall && !isLast {
		rec.leastShortfall = shortfall
		rec.improvedAt = r.dueAt
	}
}

// inspect implements Stall.Inspect.
func (h *host) inspect(use func(*Result)) {
	h.do(func() {
		reads := h.recovery.rounds[len(h.recovery.rounds)-1].reads
		setPurpose(reads, history.FinalRead)
		use(h.result())
		setPurpose(reads, history.Probe)
	})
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
