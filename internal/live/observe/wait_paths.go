package observe

import (
	"cmp"
	"context"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
)

// findPathsLater answers each request after pathCheckDelay with the paths of the network, until the wait ends.
func (w *Waiter) findPathsLater(ctx context.Context, requests <-chan struct{}, found chan<- paths) {
	for range requests {
		if !wait.Sleep(ctx, pathCheckDelay) {
			return
		}
		if p, ok := w.findPaths(ctx); ok {
			select {
			case found <- p:
			case <-ctx.Done():
			}
		}
	}
}

// findPaths asks the nodes for the paths. It reports false if the network or ctx has ended.
func (w *Waiter) findPaths(ctx context.Context) (_ paths, ok bool) {
	network, err := w.network.Reload()
	if err != nil {
		return paths{}, false
	}
	p := pathsOf(network.Current(ctx), w.topic)
	return p, ctx.Err() == nil
}

// RequirePaths takes the place of Wait if no message is left to await. It fails if too many nodes have no path from the
// origin, so that the expiry of the messages does not turn a wait that would fail into a success.
func (w *Waiter) RequirePaths(ctx context.Context, origin int) error {
	p, ok := w.findPaths(ctx)
	if !ok {
		return cmp.Or(ctx.Err(), w.network.CheckRunning())
	}

	var live []int
	for _, c := range w.clients {
		if !p.isDead(c.node) {
			live = append(live, c.node)
		}
	}

	cutOff := p.cutOff([]int{origin}, live)
	if len(live)-len(cutOff) >= w.Coverage.Of(len(live)) {
		return nil
	}
	return problem.Newf(problem.Missed, "the goal was %v, but %s", &w.Coverage, noPathText(cutOff, origin)).
		WithAdvice(p.advice(cutOff, origin))
}

// checkPaths checks whether so many nodes have no path that the goal cannot be met. If so, it records these nodes
// in t. If the end of a fault may still give enough of them a path, it warns, and the wait goes on. Otherwise it sets
// t.hasTooFewPaths, which ends the wait.
func (w *Waiter) checkPaths(t *tally, p paths, origin int) {
	if p.isDead(origin) {
		// The search for paths starts at the known holders. The peers of a dead origin may hold the message without
		// having replied yet. They would then be missing from the holders, and the search could miss paths.
		return
	}

	holders := append([]int{origin}, t.reached...)
	areTooMany := func(cutOff []int) bool { return t.live-len(cutOff) < w.Coverage.Of(t.live) }
	cutOff := p.cutOff(holders, t.awaited)
	if !areTooMany(cutOff) || slices.Equal(cutOff, t.cutOff) {
		return
	}

	t.cutOff = cutOff
	t.cutOffAdvice = p.advice(cutOff, origin)

	mayEnd := func(f record.Fault) bool { return f.IsTimed || w.AwaitsHeal }
	cutOffAfterFaults := p.without(mayEnd).cutOff(holders, t.awaited)
	t.hasTooFewPaths = areTooMany(cutOffAfterFaults)
	if !t.hasTooFewPaths {
		w.note(note.Warningf("%s; waiting up to %v for a fault to end", noPathText(cutOff, origin), w.Timeout))
	}
}
