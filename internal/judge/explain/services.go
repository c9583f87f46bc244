package explain

import (
	"fmt"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// This file describes the ways in which an update of a key-value service gets lost.

// ServiceErrors says how often the services answered with their most frequent error, or returns "" if they sent none.
func ServiceErrors(h *history.History) string {
	errors := findPackets(h, func(p *history.Packet) bool { return p.IsFromService() && h.TypeName(p) == "error" })

	counts := make(map[int64]int) // by the code of the error
	var example *history.Packet
	most := 0
	for _, p := range errors {
		code := gjson.Get(p.Body, "code").Int()
		counts[code]++
		if counts[code] > most {
			most = counts[code]
			example = p
		}
	}
	if example == nil {
		return ""
	}

	words := fmt.Sprintf("%s got an error such as this one, from %s to %s at %s: %s", text.Count(most, "request"),
		h.SenderName(example), h.Names.Name(int(example.To)), history.Time(example.SentAt), example.Body)
	if h.TruncatedAt > 0 {
		return "at least " + words
	}
	return words
}

// storedKey is a key of a service.
type storedKey struct {
	service int16  // the negative number by which a packet refers to the service
	name    string // the JSON text of the key
}

// describeOverwrite describes the first write to a key that another node has written since the writer last read it.
// It returns "" if there is no such write.
func describeOverwrite(h *history.History) string {
	type reader struct {
		key  storedKey
		node int16
	}
	readAt := make(map[reader]time.Duration)
	lastWrite := make(map[storedKey]*history.Packet)

	requests := findPackets(h, func(p *history.Packet) bool { return p.IsToService() && p.HasArrived() })
	sortByArrival(requests)
	for _, p := range requests {
		name := gjson.Get(p.Body, "key").Raw
		if !isWhole(name) {
			continue
		}
		key := storedKey{service: p.To, name: name}

		switch h.TypeName(p) {
		case "read":
			readAt[reader{key, p.From}] = p.EndedAt
		case "write":
			read, hasRead := readAt[reader{key, p.From}]
			other := lastWrite[key]
			if hasRead && other != nil && other.From != p.From && other.EndedAt > read {
				return fmt.Sprintf("%s read the key %s at %s and wrote %s at %s, but %s had written %s in between",
					h.SenderName(p), name, history.Time(read), gjson.Get(p.Body, "value").Raw, history.Time(p.EndedAt),
					h.SenderName(other), gjson.Get(other.Body, "value").Raw)
			}
			lastWrite[key] = p
		}
	}
	return ""
}

// isWhole reports whether a field of a recorded body is present, and has not been shortened.
func isWhole(field string) bool { return field != "" && !strings.Contains(field, "…") }
