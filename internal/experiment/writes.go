package experiment

import (
	"errors"
	"slices"
	"strings"

	"gossip/internal/crdt"
	"gossip/internal/fault"
	"gossip/internal/problem"
	"gossip/internal/sim"
	"gossip/internal/text"
)

// setWrites reads --write. A run with writes has messages only if --messages says so.
func (s *Scenario) setWrites(setup *Setup, _ Point) error {
	for _, arg := range s.writes {
		w, err := parseWrite(strings.Fields(arg), s.clock(setup))
		if err == nil {
			err = w.Check(setup.Topology.N)
		}
		if err != nil {
			return problem.Usagef("--write %q: %v", text.Excerpt(arg, 60), err).
				WithHint("write it like 'set color green on 3 at 20ms'; the defaults are node 1 and 0s")
		}
		setup.Writes = append(setup.Writes, w)
	}
	if len(s.writes) > 0 && !s.given("messages") {
		setup.Load.Count = 0
	}
	return nil
}

// parseWrite reads the words of a command, and then "on NODE" and "at TIME".
func parseWrite(words []string, clock fault.Clock) (w sim.Write, err error) {
	length := min(len(words), 3)
	if slices.Index(words, string(crdt.Delete)) == 0 {
		length = min(length, 2)
	}
	w.Node = 1
	w.Write, err = crdt.ParseWrite(words[:length])
	for rest := words[length:]; len(rest) > 0 && err == nil; rest = rest[2:] {
		switch {
		case len(rest) > 1 && rest[0] == "on":
			w.Node, err = text.ParseNode(rest[1])
		case len(rest) > 1 && rest[0] == "at":
			w.At, err = clock.Parse(rest[1])
		default:
			return w, errors.New(`expected "on NODE" or "at TIME"; keys and values cannot contain spaces`)
		}
	}
	return w, err
}
