package agentlog

import (
	"slices"
	"time"
)

// minRepeatGap is less than the time in which an agent can log the same change of a member twice.
const minRepeatGap = 2 * time.Second

// changes are the kinds of lines that an agent logs once when the state of a member changes.
var changes = []Kind{Marked, Confirmed, Failed, Joined, Left, notified}

// minProbeGap returns less than half of the time between two probes of an agent.
func minProbeGap(s software) time.Duration {
	if s == dskit || s == nomad {
		return 2 * time.Second
	}
	return 400 * time.Millisecond
}

// isTooBusy reports whether segments have events that one agent cannot have written. It cannot recognize a few merged
// lines, or excerpts that follow each other in time, which look like one log.
func isTooBusy(segments []*segment) bool {
	probes, quickProbes, repeats := 0, 0, 0
	for _, g := range segments {
		all, quick := g.countProbes()
		probes += all
		quickProbes += quick
		repeats += g.countRepeats()
	}

	// The times of an envelope can be close by accident, if a collector has received several lines at once.
	return repeats >= 2 || quickProbes >= max(3, probes/20)
}

// countProbes counts the failed probes of the LAN pool, and those of them that follow another one too closely.
func (g *segment) countProbes() (all, quick int) {
	var last entry
	for e := range g.events() {
		isProbe := e.kind == ProbeFailed || e.kind == OnlyTCP
		if e.isWAN || !isProbe {
			continue
		}

		all++
		if e != last && (e.at-last.at).Abs() < minProbeGap(g.software) {
			quick++
		}
		last = e
	}
	return all, quick
}

// countRepeats counts the changes of a member that repeat its last change.
func (g *segment) countRepeats() int {
	count := 0
	lastChange := map[int32]entry{}
	for e := range g.events() {
		if !slices.Contains(changes, e.kind) {
			continue
		}

		key := keyOf(e.name, e.isWAN)
		last := lastChange[key]
		if e != last && e.kind == last.kind && (e.at-last.at).Abs() < minRepeatGap {
			count++
		}
		lastChange[key] = e
	}
	return count
}
