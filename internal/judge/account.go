package judge

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// This file chooses the account of a failed run: what the record shows about its first problem.

// findCause returns the account of the first problem that has one, or nil.
func (h *host) findCause(r *Result) *explain.Account {
	for _, p := range r.Problems {
		if account, ok := h.accountOf(r, p); ok {
			return &account
		}
	}
	return nil
}

func (h *host) accountOf(r *Result, p verdict.Problem) (explain.Account, bool) {
	switch p.Kind {
	case verdict.Missing:
		if len(r.StaleReads) > 0 {
			return r.describeStaleReads(), true
		}
		if r.isShownValueLost() {
			return r.describeSpread(r.spread, r.choice), true
		}
		return r.describeSpread(r.explainer.Spread(int(r.Lost[0].From)), firstLostValue), true
	case verdict.Invented:
		return explain.Invention(&h.history), true
	case verdict.Duplicated:
		if index, ok := explain.FirstDuplicate(&h.history); ok { // a duplicated ID has its account in the problem
			return explain.Duplicate(&h.history, index), true
		}
	case verdict.WrongSum:
		return h.accountOfSum(r, p.Nodes[0])
	case verdict.Silent:
		return h.accountOfSilence(p.Nodes)
	case verdict.NoSuccess:
		return h.accountOfNoSuccess()
	}
	return explain.Account{}, false
}

// accountOfNoSuccess explains failed requests by a silent node, or else by the errors of the services.
func (h *host) accountOfNoSuccess() (explain.Account, bool) {
	if account, ok := h.accountOfSilence(slices.Collect(h.cfg.Graph.IDs())); ok {
		return account, true
	}

	errors := explain.ServiceErrors(&h.history)
	return explain.Account{Text: "The services have refused requests:", Details: []string{errors}}, errors != ""
}

// accountOfSum explains the final read of a node, if that read is no possible sum. Wrong contents of a service come
// before stale reads, because even a current read would then be wrong.
func (h *host) accountOfSum(r *Result, node int) (explain.Account, bool) {
	final := h.finalReadOf(node)
	if account, ok := explain.WrongStore(&h.history, final, r.Sum); ok {
		if len(r.StaleReads) > 0 {
			stale := r.StaleReads[0]
			account.AddDetail("%s also got a stale value: %s", stale.Name, stale.Text)
		}
		return account, true
	}

	if len(r.StaleReads) > 0 {
		return r.describeStaleReads(), true
	}
	return explain.WrongSum(&h.history, final, r.Sum)
}

// finalReadOf returns the final read of a node, which must have one.
func (h *host) finalReadOf(node int) *history.Operation {
	i := slices.IndexFunc(h.history.Operations, func(op *history.Operation) bool {
		return op.Node == node && isFinalRead(op)
	})
	return h.history.Operations[i]
}

// accountOfSilence explains the silence of the node that stopped writing first. The others may merely wait for it.
func (h *host) accountOfSilence(ids []int) (explain.Account, bool) {
	var processes []*instance
	for _, id := range ids {
		if in := h.nodes[id-1].instance; in != nil {
			processes = append(processes, in)
		}
	}
	slices.SortStableFunc(processes, func(a, b *instance) int {
		return cmp.Compare(a.last.output.at, b.last.output.at)
	})

	for _, in := range processes {
		if account, ok := explain.Silence(&h.history, in.node.id, h.lastLinesOf(in)); ok {
			return account, true
		}
	}
	return explain.Account{}, false
}

// lastLines holds the latest output of a process, and the input around it.
type lastLines struct {
	output      exchangedLine
	input       exchangedLine   // the latest input
	inputBefore exchangedLine   // the latest input before output
	inputAfter  []exchangedLine // the first inputs after output, up to explain.MaxDetails
}

// exchangedLine is a message that a process has written, or that was written to it.
type exchangedLine struct {
	at   time.Duration // a value of host.now; 0 if there is no such message
	peer string        // the name of the receiver or the sender
	body []string      // the body, in parts
}

func (l *lastLines) noteOutput(line exchangedLine) {
	l.output = line
	l.inputBefore = l.input
	l.inputAfter = l.inputAfter[:0]
}

func (l *lastLines) noteInput(line exchangedLine) {
	l.input = line
	if len(l.inputAfter) < explain.MaxDetails {
		l.inputAfter = append(l.inputAfter, line)
	}
}

func (h *host) lastLinesOf(in *instance) history.LastLines {
	record := func(line exchangedLine) history.Line {
		body := abridge(strings.Join(line.body, ""))
		return history.Line{At: max(line.at-h.workloadAt, 0), Peer: line.peer, Body: body}
	}
	lines := history.LastLines{InputBefore: record(in.last.inputBefore), Output: record(in.last.output)}

	// The process has not answered the first request of a client, so the inputs after that request say nothing new.
	for _, line := range in.last.inputAfter {
		lines.InputAfter = append(lines.InputAfter, record(line))
		if h.addresses[line.peer].kind == clientAddress {
			break
		}
	}
	return lines
}
