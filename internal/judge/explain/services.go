package explain

import (
	"fmt"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// storedKey is a key of a service.
type storedKey struct{ service, name string }

func keyOf(c *history.Call) storedKey { return storedKey{service: c.Service, name: c.Key} }

// ServiceErrors says how often the services answered with their most frequent error, or returns "" if they sent none.
// It leaves out that a key was missing before its first write, because correct programs get this error too.
func ServiceErrors(h *history.History) string {
	isWritten := make(map[storedKey]bool)
	for _, c := range findCalls(h, func(c *history.Call) bool { return c.After != "" }) {
		isWritten[keyOf(c)] = true
	}

	refused := findCalls(h, func(c *history.Call) bool {
		isEarly := c.Seen == "" && isWritten[keyOf(c)]
		return c.Code != 0 && !isEarly
	})
	return describeErrors(h, refused)
}

// describeErrors says how many of some refused calls got the most frequent error, and quotes the last of them. It
// returns "" if there are no calls.
func describeErrors(h *history.History, refused []*history.Call) string {
	counts := make(map[int]int) // by the code of the error
	var example *history.Call
	most := 0
	for _, c := range refused {
		counts[c.Code]++
		if counts[c.Code] > most {
			most = counts[c.Code]
			example = c
		}
	}
	if example == nil {
		return ""
	}

	words := fmt.Sprintf("%s got an error such as this one, from %s to %s at %s: %s", text.Count(most, "request"),
		example.Service, h.Names.Name(example.Node), history.Time(example.At), h.Packets[example.Reply].Body)
	if h.TruncatedAt > 0 {
		return "at least " + words
	}
	return words
}

// findCalls returns the recorded calls that satisfy match, ascending by At.
func findCalls(h *history.History, match func(*history.Call) bool) (found []*history.Call) {
	for i := range h.Calls {
		if c := &h.Calls[i]; match(c) {
			found = append(found, c)
		}
	}
	return found
}
