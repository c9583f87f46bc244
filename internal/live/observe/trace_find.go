package observe

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/wire"
)

// findMessage returns the message in the replies whose ID or text is the query, or the latest message for "". A
// match by ID has priority over a text that looks like an ID. It fails if no message matches, or several do.
func findMessage(query string, replies []reply[wire.TraceReply]) (wire.TracedMessage, error) {
	// The nodes report only messages that match the query, so it remains to collect the distinct messages.
	var found []wire.TracedMessage
	var lastErr error
	replied := 0
	for _, r := range replies {
		if r.err != nil {
			lastErr = r.err
			continue
		}

		replied++
		for _, m := range r.value.Messages {
			if m.ID == query {
				return m, nil
			}
			i := slices.IndexFunc(found, func(f wire.TracedMessage) bool { return isSameMessage(f, m) })
			if i < 0 {
				found = append(found, m)
			} else if isForged(found[i]) {
				found[i] = m // prefer the original text and ID to forged ones
			}
		}
	}

	switch {
	case len(found) == 1:
		return withOriginalText(found[0], query), nil
	case len(found) > 1 && query == "":
		return slices.MaxFunc(found, byAcceptance), nil
	case len(found) > 1:
		return wire.TracedMessage{}, ambiguousError(query, found)
	case replied == 0 && lastErr != nil:
		return wire.TracedMessage{}, lastErr
	}
	return wire.TracedMessage{}, notFoundError(query, replied)
}

func byAcceptance(a, b wire.TracedMessage) int { return cmp.Compare(a.TimeNS, b.TimeNS) }

// notFoundError is the error for a message that no node has. replied is the number of nodes that replied.
func notFoundError(query string, replied int) error {
	excerpt := text.Excerpt(query, 80)
	sentence := fmt.Sprintf("none of the %d responding nodes has the message %q", replied, excerpt)
	if replied == 1 {
		sentence = fmt.Sprintf("the only responding node does not have the message %q", excerpt)
	}
	// The kind NoSuchNode also stands for a message that does not exist.
	return problem.Newf(problem.NoSuchNode, "%s", sentence).
		WithHint("give the whole text or the ID of a message").Offer("to trace the newest one", "trace")
}

// ambiguousError is the error for a text that several messages have. Its hint lists the latest of these messages.
func ambiguousError(messageText string, found []wire.TracedMessage) error {
	slices.SortFunc(found, byAcceptance)
	latest := found[max(len(found)-wire.MaxTraced, 0):]
	hint := "select one of them by its ID:"
	for _, m := range latest {
		hint += fmt.Sprintf("\n%q, from node %d at %s", m.ID, m.Origin, clock(m.TimeNS))
	}

	number := fmt.Sprint(len(found))
	if len(found) >= wire.MaxTraced { // a node reports at most MaxTraced messages
		number += " or more"
	}
	err := fmt.Errorf("%s messages have the text %q", number, text.Excerpt(messageText, 80))
	return problem.WithHint(err, hint)
}
