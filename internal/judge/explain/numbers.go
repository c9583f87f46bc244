package explain

import (
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"gossip/internal/judge/history"
)

// This file finds the numbers of a counter in messages and stored values, whose format is unknown.

// isWhole reports whether recorded JSON has not been shortened.
func isWhole(json string) bool { return !strings.Contains(json, "…") }

// amountOf returns the sum of the integers in a stored value, such as 7 for 7, "7" and {"n0": 3, "n1": 4}. A missing
// key has the amount 0. It returns false if the value has been shortened, or contains anything but integers.
func amountOf(value string) (amount int64, ok bool) {
	if value == "" {
		return 0, true
	}

	ok = isWhole(value)
	visitLeaves(gjson.Parse(value), nil, func(_ []gjson.Result, leaf gjson.Result) {
		number, err := strconv.ParseInt(leaf.String(), 10, 64)
		amount += number
		ok = ok && err == nil
	})
	return amount, ok
}

// visitLeaves calls visit for each number, string and literal in a JSON value, with the keys and indexes that lead to
// it.
func visitLeaves(value gjson.Result, path []gjson.Result, visit func(path []gjson.Result, leaf gjson.Result)) {
	if value.Type != gjson.JSON {
		visit(path, value)
		return
	}
	value.ForEach(func(key, child gjson.Result) bool {
		visitLeaves(child, append(path, key), visit)
		return true
	})
}

// field is a place in the messages of one type.
type field struct {
	packetType uint16
	path       string // the keys and indexes that lead to the place, with "*" for any entry of a list or a map
}

// mention is an integer in a message between two nodes.
type mention struct {
	packet *history.Packet
	number int64
	owner  int // the node that the number is about: the node that the message names with it, or else the sender
}

// findMentions returns the integers in some messages, grouped by field. The groups and their entries keep the order
// of the messages.
func findMentions(h *history.History, packets []*history.Packet) (groups [][]mention) {
	ids := make(map[string]int) // the ID of each node, by its name
	for id := 1; id <= h.Nodes; id++ {
		ids[h.Names.Name(id)] = id
	}

	positions := make(map[field]int) // the index of each field in groups
	for _, p := range packets {
		body := gjson.Parse(p.Body)
		subject := subjectOf(p, body, ids)
		visitLeaves(body, nil, func(path []gjson.Result, leaf gjson.Result) {
			if leaf.Type != gjson.Number || isMessageID(path[0].Str) {
				return
			}

			pattern, owner := describePath(path, ids, subject)
			f := field{packetType: p.Type, path: pattern}
			if _, isKnown := positions[f]; !isKnown {
				positions[f] = len(groups)
				groups = append(groups, nil)
			}
			groups[positions[f]] = append(groups[positions[f]], mention{packet: p, number: leaf.Int(), owner: owner})
		})
	}
	return groups
}

func isMessageID(name string) bool { return name == "msg_id" || name == "in_reply_to" }

// subjectOf returns the node that a field of a message names, as in {"origin": "n2"}, or else the sender.
func subjectOf(p *history.Packet, body gjson.Result, ids map[string]int) int {
	subject := int(p.From)
	body.ForEach(func(_, value gjson.Result) bool {
		if id, isNode := ids[value.Str]; isNode && id != int(p.To) {
			subject = id
		}
		return true
	})
	return subject
}

// describePath returns the text for field.path, and the node that a key on the path names, or else subject.
func describePath(path []gjson.Result, ids map[string]int, subject int) (pattern string, owner int) {
	owner = subject
	for depth, key := range path {
		name := key.String()
		id, isNode := ids[name]
		if isNode {
			owner = id
		}

		isEntry := depth == 1 && strings.ContainsAny(name, "0123456789") // an index, or an ID as a key
		if isNode || isEntry {
			name = "*"
		}
		pattern += "." + name
	}
	return pattern, owner
}

// contentOf returns the sender and the body of a message, without the IDs in which a retry may differ.
func contentOf(p *history.Packet) string {
	content := strconv.Itoa(int(p.From))
	gjson.Parse(p.Body).ForEach(func(key, value gjson.Result) bool {
		if !isMessageID(key.Str) {
			content += "," + key.Raw + value.Raw
		}
		return true
	})
	return content
}

// sentBetween returns the mentions that were sent in a period. They must be ascending by the time of sending.
func sentBetween(mentions []mention, from, to time.Duration) []mention {
	firstAt := func(at time.Duration) int {
		return sort.Search(len(mentions), func(i int) bool { return mentions[i].packet.SentAt >= at })
	}
	return mentions[firstAt(from):firstAt(max(from, to))]
}
