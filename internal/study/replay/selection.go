package replay

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/trace"
)

// Selection says which part of a trace is printed, in the words that the user has typed.
type Selection struct {
	From, Until string   // the values of --from and --until; empty for the start and the end of the trace
	Nodes       []string // the values of --node, each a list of nodes
	Message     int      // the number of the message that the summary reports on, from 1
}

// window says which records are printed.
type window struct {
	from, until time.Duration
	nodes       []gossip.NodeID // nil for all nodes
}

// includes reports whether a record is printed. It does not check w.until, because the caller stops reading at that
// time.
func (w *window) includes(r *trace.ParsedRecord) bool {
	if r.At < w.from {
		return false
	}
	atPeer := r.Peer != 0 && slices.Contains(w.nodes, r.Peer) // Peer is 0 if the record concerns only one node
	return w.nodes == nil || slices.Contains(w.nodes, r.Node) || atPeer
}

// window parses --from, --until and --node, and checks them and --message against the trace.
func (s Selection) window(h *trace.Header) (w window, err error) {
	w = window{until: math.MaxInt64}
	if s.From != "" {
		if w.from, err = parseTraceTime(h, s.From); err != nil {
			return w, problem.Usagef("--from: %v", err)
		}
	}
	if s.Until != "" {
		if w.until, err = parseTraceTime(h, s.Until); err != nil {
			return w, problem.Usagef("--until: %v", err)
		}
	}
	if w.from > w.until {
		return w, problem.Usagef("--from %s is after --until %s", s.From, s.Until)
	}

	if w.nodes, err = s.nodeIDs(h); err != nil {
		return w, err
	}
	if s.Message > max(h.Messages, 1) { // the default, 1, is valid even for a run without messages
		return w, problem.Usagef("--message %d: the run had %s", s.Message,
			text.Amount(h.Messages, "message"))
	}
	return w, nil
}

// nodeIDs returns the nodes that the values of --node name.
func (s Selection) nodeIDs(h *trace.Header) (nodes []gossip.NodeID, err error) {
	for _, list := range s.Nodes {
		if h.Judged != nil {
			if list, err = replaceProgramNames(list, h); err != nil {
				return nil, err
			}
		}

		ids, err := h.FindAll(list)
		if errors.Is(err, text.ErrNotANode) && problem.HintOf(err) == "" {
			err = problem.WithHint(err, fmt.Sprintf("the node IDs of this trace are 1 to %d", h.NumNodes))
		}
		if err != nil {
			return nil, problem.AsUsage(err)
		}

		for _, id := range ids {
			if id > h.NumNodes {
				return nil, problem.Usagef("--node %d: node IDs range from 1 to %d", id, h.NumNodes)
			}
			nodes = append(nodes, gossip.NodeID(id))
		}
	}
	return nodes, nil
}

// parseTraceTime parses a time that the user typed: a round number if the run is synchronous, or else a duration.
func parseTraceTime(h *trace.Header, text string) (time.Duration, error) {
	if h.Synchronous {
		const maxTime = 1 << 62 // in nanoseconds; the limit keeps the time of the round from overflowing
		digits, ok := param.NormalizeInteger(text)
		round, err := strconv.ParseInt(digits, 10, 64)
		if !ok || err != nil || round < 0 || round > maxTime/h.RoundNS {
			return 0, fmt.Errorf("%q must be a round number, because the run is synchronous", text)
		}
		return time.Duration(round * h.RoundNS), nil
	}

	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%q must be a time since the start, like 12ms or 1.5s", text)
	}
	return d, nil
}

// programName matches the default names of the nodes of a program: n0, n1 and so on.
var programName = lazyre.New(`^n(0|[1-9]\d*)$`)

// replaceProgramNames takes a list of nodes, and replaces each name that the program uses, such as n0, by the ID of its
// node. If a graph file has a node of the same name, the program's name wins; name:n0 still selects the file's node.
func replaceProgramNames(list string, h *trace.Header) (string, error) {
	programNames := h.Judged.Names.Table(h.NumNodes).Names
	items := strings.Split(list, ",")
	for i, item := range items {
		ends := strings.Split(item, "..") // one node, or the two ends of a range
		for k, word := range ends {
			word = strings.TrimSpace(word)
			if index := slices.Index(programNames, word); index >= 0 {
				ends[k] = strconv.Itoa(index + 1) // IDs count from 1
				continue
			}

			// Refuse a word that looks like a name of the program, but names no node. The caller parses other words.
			isInGraphFile := slices.Contains(h.Names, word)
			if programName().MatchString(word) && !isInGraphFile {
				first, last := programNames[0], programNames[len(programNames)-1]
				return "", problem.Usagef("--node %s: the program's nodes are %s to %s", word,
					text.Printable(first), text.Printable(last))
			}
		}
		items[i] = strings.Join(ends, "..")
	}
	return strings.Join(items, ","), nil
}
