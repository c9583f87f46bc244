package explain

import (
	"fmt"
	"slices"

	"gossip/internal/judge/history"
)

const blockedHint = "Check whether it waits for a lock, or for a reply in the loop that reads its input."

// Silence says when a node stopped answering its clients, and what it last wrote and received. It returns false if the
// node has answered its last request, if only with an error.
func Silence(h *history.History, node int, last history.LastLines) (Account, bool) {
	first := firstOfUnanswered(h, node)
	if first == nil {
		return Account{}, false
	}

	stopped := fmt.Sprintf("%s has not answered the %s at %s or any later request", h.Names.Name(node), first.Type,
		history.Time(first.BeganAt))
	isStillWriting := last.Output.At > first.BeganAt+usualRetry
	if !isStillWriting {
		a := Account{Text: stopped + ", and it writes nothing any more. " + blockedHint}
		addLine(&a, "it received", "from", last.InputBefore)
		addLine(&a, "it wrote its last line", "to", last.Output)
		for _, line := range last.InputAfter {
			addLine(&a, "it then received", "from", line)
		}
		return a, true
	}

	a := Account{Text: stopped + ", but it went on sending messages."}
	sent := findPackets(h, func(p *history.Packet) bool { return int(p.From) == node && p.SentAt > first.BeganAt })
	received := findArrivals(h, node, func(p *history.Packet) bool { return p.EndedAt > first.BeganAt })
	if h.TruncatedAt == 0 {
		a.AddDetail("since then it has sent %s, and received %s", orNothing(h, sent), orNothing(h, received))
	}
	addLine(&a, "it wrote its last line", "to", last.Output)
	return a, true
}

// firstOfUnanswered returns the first of the requests at the end of the run to which a node has sent no reply, or nil.
func firstOfUnanswered(h *history.History, node int) (first *history.Operation) {
	for _, op := range slices.Backward(h.Operations) {
		if op.Node != node || op.Outcome == history.Open {
			continue
		}
		if !op.IsUnanswered {
			break
		}
		first = op
	}
	return first
}

// addLine adds a detail that quotes a line, unless there is no such line.
func addLine(a *Account, what, preposition string, line history.Line) {
	if line.Body == "" {
		return
	}

	when := "during the setup"
	if line.At > 0 {
		when = "at " + history.Time(line.At)
	}
	a.AddDetail("%s, %s %s %s: %s", when, what, preposition, line.Peer, line.Body)
}

func orNothing(h *history.History, packets []*history.Packet) string {
	if len(packets) == 0 {
		return "nothing"
	}
	return describeTypes(h, packets)
}
