package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// minErrorsInStorm is how many errors must answer an error before that counts as a storm.
const minErrorsInStorm = 10

// ErrorStorm says that the nodes answer errors with errors, or returns "" if they do not.
func ErrorStorm(h *history.History) string {
	arrivedAt := make(map[link][]time.Duration) // when errors arrived on each link, and have not been matched yet
	errors := findPackets(h, func(p *history.Packet) bool { return isBetweenNodes(p) && h.TypeName(p) == "error" })
	for _, p := range errors {
		if p.HasArrived() {
			l := link{p.From, p.To}
			arrivedAt[l] = append(arrivedAt[l], p.EndedAt)
		}
	}
	for _, times := range arrivedAt {
		slices.Sort(times)
	}

	// An error counts as an answer if it was sent right after an error from its receiver had arrived.
	answers := 0
	for _, p := range errors {
		times := arrivedAt[link{from: p.To, to: p.From}]
		later, _ := slices.BinarySearch(times, p.SentAt)
		if later > 0 && p.SentAt-times[later-1] < raceTime {
			answers++
		}
	}
	if answers < minErrorsInStorm || 2*answers < len(errors) {
		return ""
	}

	first := errors[0]
	return fmt.Sprintf("%s, and most were sent right after an error from their receiver; do not answer an error. "+
		"The first went from %s to %s at %s: %s", describeShare(h, first.Type), h.SenderName(first),
		h.Names.Name(int(first.To)), history.Time(first.SentAt), first.Body)
}

// Storm describes the most frequent type of message. It says how often one value was sent in messages of that type, or
// else quotes such a message. Some message must have been sent.
func Storm(h *history.History) string {
	numbers := slices.Sorted(maps.Keys(h.Types))
	number := slices.MaxFunc(numbers, func(a, b uint16) int { return cmp.Compare(h.Types[a].Count, h.Types[b].Count) })
	share := describeShare(h, number)

	packets := findPackets(h, func(p *history.Packet) bool { return p.Type == number })
	if len(packets) == 0 {
		return share
	}

	// Take the value from a late packet: the storm need not have begun with the first value.
	sample := packets[len(packets)-1]
	if len(sample.NamedValues) == 0 {
		return share + ", such as " + sample.Body
	}
	index := int(sample.NamedValues[0].From)
	others := func(p *history.Packet) bool {
		return p.From != sample.From || p.To != sample.To || !p.NamedValues.Has(index)
	}
	repeats := len(slices.DeleteFunc(packets, others))
	if repeats == 1 || !isBetweenNodes(sample) {
		return share + ", such as " + sample.Body
	}
	return fmt.Sprintf("%s; for example, %s sent the value %d to %s at least %s", share, h.SenderName(sample),
		h.Value(index), h.Names.Name(int(sample.To)), text.Count(repeats, "time"))
}

// describeShare says how many of all messages have the type with the given number.
func describeShare(h *history.History, number uint16) string {
	total := 0
	for _, t := range h.Types {
		total += t.Count
	}

	t := h.Types[number]
	kind := "are of the type " + t.Name
	if t.Name == "" {
		kind = "have no type"
	}
	return fmt.Sprintf("%s of %s %s", text.Thousands(t.Count), text.Count(total, "message"), kind)
}
