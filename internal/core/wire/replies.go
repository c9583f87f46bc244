package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/core/gossip"
)

// AppendPeers appends the reply to /PEERS:
//
//	[[9, "Gossip-Node-9 (127.0.0.1:7009)"], [12, "Gossip-Node-12 (127.0.0.1:7012)"]]
func AppendPeers(b []byte, peers []PeerStatus, name func(id int) string) []byte {
	b = append(b, '[')
	for i, p := range peers {
		if i > 0 {
			b = append(b, ", "...)
		}
		b = strconv.AppendInt(append(b, '['), int64(p.ID), 10)
		b = append(b, ", "...)
		b = AppendString(b, fmt.Sprintf("%s (%s)", name(p.ID), p.Addr))
		b = append(b, ']')
	}
	return append(b, "]\n"...)
}

// SelectPaths returns the paths that a selection of /GET asks for. For ShortestAndLongest, it returns the shortest
// paths and then the longest, so a path that is both appears twice.
func SelectPaths[T any](paths []T, length func(T) int, selection string) []T {
	if selection == All || len(paths) == 0 {
		return paths
	}

	var selected []T
	selectLength := func(wanted int) {
		for _, path := range paths {
			if length(path) == wanted {
				selected = append(selected, path)
			}
		}
	}

	byLength := func(a, b T) int { return length(a) - length(b) }
	if selection != Longest { // Shortest or ShortestAndLongest
		shortest := slices.MinFunc(paths, byLength)
		selectLength(length(shortest))
	}
	if selection != Shortest { // Longest or ShortestAndLongest
		longest := slices.MaxFunc(paths, byLength)
		selectLength(length(longest))
	}
	return selected
}

// AppendPostReply appends a PostReply. It is faster than AppendJSON, which matters because clients publish many
// messages.
func AppendPostReply(b []byte, r PostReply) []byte {
	b = AppendString(append(b, `{"id":`...), r.ID)
	b = strconv.AppendInt(append(b, `,"node":`...), int64(r.Node), 10)
	b = strconv.AppendInt(append(b, `,"holders":`...), int64(r.Holders), 10)
	return append(b, "}\n"...)
}

// ParsePostReply parses a reply to /NEW or /POST that is not an ErrorReply. For speed, it uses a scanner for the
// exact form that AppendPostReply writes, and encoding/json only for other forms.
func ParsePostReply(line []byte) (PostReply, error) {
	if rest, ok := bytes.CutPrefix(line, []byte(`{"id":`)); ok {
		s := scanner{rest: rest}
		id, err := s.str()
		node := s.numberOrZeroAfter(`,"node":`)
		holders := s.numberOrZeroAfter(`,"holders":`)
		if err == nil && node > 0 && holders > 0 && s.take('}') {
			return PostReply{ID: string(id), Node: node, Holders: holders}, nil
		}
	}

	var reply PostReply
	err := json.Unmarshal(line, &reply)
	return reply, err
}

// numberOrZeroAfter reads a prefix and then a number up to gossip.MaxNodeID. It returns the number, or 0 if the prefix
// or the number is missing.
func (s *scanner) numberOrZeroAfter(prefix string) int {
	rest, ok := bytes.CutPrefix(s.rest, []byte(prefix))
	if !ok {
		return 0
	}
	s.rest = rest
	n, _ := s.number(gossip.MaxNodeID)
	return int(n)
}

// AppendPost appends a /POST request line.
func AppendPost(b []byte, text string, relays int) []byte {
	b = AppendString(append(b, VerbPost+`:{"text":`...), text)
	b = strconv.AppendInt(append(b, `,"relays":`...), int64(relays), 10)
	return append(b, "}\n"...)
}
