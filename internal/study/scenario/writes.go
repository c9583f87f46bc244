package scenario

import (
	"errors"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/crdt"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
)

// setWrites reads --write. A run with writes has messages only if --messages says so.
func (s *Scenario) setWrites(setup *Setup, _ Combination) error {
	for _, arg := range s.Flag("write").Texts() {
		words, err := writeWords(arg, s.names())
		if err != nil {
			return problem.Wrap(problem.AsUsage(err), "--write %q", text.Excerpt(arg, 60))
		}

		w, err := parseWrite(words, s.clock(setup))
		if err == nil {
			err = w.Check(setup.Topology.N)
		}
		if err != nil {
			return problem.Usagef("--write %q: %v", text.Excerpt(arg, 60), err).
				WithHint("write it like 'set color green on 3 at 20ms'; the defaults are node 1 and 0s")
		}
		setup.Writes = append(setup.Writes, w)
	}

	setup.HasWrites = len(setup.Writes) > 0
	if setup.HasWrites && !s.IsGiven("messages") {
		setup.Load.Count = 0
	}
	return nil
}

// commandLength returns how many of the words of a write are its operation, key and value.
func commandLength(words []string) int {
	if len(words) > 0 && words[0] == string(crdt.Delete) { // a deletion has no value
		return min(len(words), 2)
	}
	return min(len(words), 3)
}

// parseWrite reads the words of a command, and then "on NODE" and "at TIME".
func parseWrite(words []string, clock fault.Clock) (w runspec.Write, err error) {
	length := commandLength(words)
	w.Node = 1
	if w.Write, err = crdt.ParseWrite(words[:length]); err != nil {
		return w, err
	}

	for rest := words[length:]; len(rest) > 0; rest = rest[2:] { // each pass reads a keyword and its value
		switch {
		case len(rest) > 1 && rest[0] == "on":
			w.Node, err = text.ParseNode(rest[1])
		case len(rest) > 1 && rest[0] == "at":
			w.At, err = clock.Parse(rest[1])
		default:
			return w, errors.New(`expected "on NODE" or "at TIME"; keys and values cannot contain spaces`)
		}
		if err != nil {
			return w, err
		}
	}
	return w, nil
}
