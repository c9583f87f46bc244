package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// An Account says what the record of a run shows about one problem. Its fields are part of the JSON output.
type Account struct {
	Text    string   `json:"text"`              // one or more sentences
	Details []string `json:"details,omitempty"` // further facts, each for a line of its own
}

// MaxDetails is how many nodes or groups of nodes an account describes one by one.
const MaxDetails = 3

// AddDetail adds a fact to the account.
func (a *Account) AddDetail(format string, args ...any) {
	a.Details = append(a.Details, fmt.Sprintf(format, args...))
}

// ByType lists how many messages had each type, the most frequent types first, as in "270 error, 24 gossip". The keys
// of counts are the names of the types.
func ByType(counts map[string]int) string {
	const maxListed = 4
	names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(counts[b]-counts[a], strings.Compare(a, b))
	})

	var parts []string
	others := 0
	for i, name := range names {
		if i < maxListed {
			parts = append(parts, text.Thousands(counts[name])+" "+cmp.Or(name, "without a type"))
		} else {
			others += counts[name]
		}
	}
	if others > 0 {
		parts = append(parts, text.Thousands(others)+" of other types")
	}
	return strings.Join(parts, ", ")
}

// describeTypes lists the types of some packets; see ByType.
func describeTypes(h *history.History, packets []*history.Packet) string {
	counts := make(map[string]int)
	for _, p := range packets {
		counts[h.TypeName(p)]++
	}
	return ByType(counts)
}

// findPackets returns the recorded packets that satisfy match, ascending by SentAt.
func findPackets(h *history.History, match func(*history.Packet) bool) (found []*history.Packet) {
	for i := range h.Packets {
		if p := &h.Packets[i]; match(p) {
			found = append(found, p)
		}
	}
	return found
}

// findArrivals returns the packets that arrived at a node and satisfy match, in the order of their arrival.
func findArrivals(h *history.History, node int, match func(*history.Packet) bool) []*history.Packet {
	arrivals := findPackets(h, func(p *history.Packet) bool {
		return int(p.To) == node && p.HasArrived() && match(p)
	})
	sortByArrival(arrivals)
	return arrivals
}

func sortByArrival(packets []*history.Packet) {
	slices.SortStableFunc(packets, func(a, b *history.Packet) int { return cmp.Compare(a.EndedAt, b.EndedAt) })
}

// firstRead returns the successful read that ended first among those that satisfy match, or nil.
func firstRead(h *history.History, match func(*history.Operation) bool) (first *history.Operation) {
	for _, op := range h.Operations {
		isEarlier := first == nil || op.EndedAt < first.EndedAt
		if op.IsSuccessfulRead() && isEarlier && match(op) {
			first = op
		}
	}
	return first
}

// quoteArrival returns a phrase such as "from n1 at 2.100s: {...}".
func quoteArrival(h *history.History, p *history.Packet) string {
	return fmt.Sprintf("from %s at %s: %s", h.SenderName(p), history.Time(p.EndedAt), p.Body)
}
