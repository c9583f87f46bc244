package scenario

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
)

// originFlag is the flag for the origin of the messages.
const originFlag = "from"

// names returns the names of the nodes. They are known after setTopology.
func (s *Scenario) names() nodename.Table {
	return nodename.Table{Names: s.graph.Names, IDs: s.graph.IDs}
}

// mayNameOrigins reports whether the text of --from can be read, or its error explained, only with the names of
// the nodes. Node 0 exists only in a file.
func mayNameOrigins(list string) bool {
	return nodename.HasNames(list, "all", "random") || slices.Contains(strings.Split(list, ","), "0")
}

// resolveOrigins reads a --from with names, for which it needs the graph, and replaces the values of its axis.
func (s *Scenario) resolveOrigins(axes []Axis, graphs *Graphs) error {
	q := s.flags.Lookup(originFlag).Value.(*quantity)
	if !mayNameOrigins(q.text) {
		return nil
	}
	first := make(Combination)
	for _, axis := range axes {
		first[axis.Name] = axis.Values[0]
	}
	if err := s.setTopology(&Setup{Graphs: graphs}, first); err != nil {
		return err
	}
	names := s.names()
	withIDs, err := names.ReplaceNames(q.text, "all", "random")
	if err == nil {
		q.values, err = q.domain.Parse(withIDs)
	}
	if err != nil {
		return problem.Usagef("invalid value %q for --%s: %v", q.text, originFlag, err).
			WithHint(problem.HintOf(err))
	}
	s.origins = make(map[string]int)
	for i, v := range q.values {
		if id, err := text.ParseNode(v.Text); err == nil {
			q.values[i].Text = names.Spell(id)
			s.origins[q.values[i].Text] = id
		}
	}
	axes[slices.IndexFunc(axes, func(a Axis) bool { return a.Name == originFlag })].Values = q.values
	return nil
}

// setOrigin sets the origin of the messages if it is given by name.
func (s *Scenario) setOrigin(setup *Setup, p Combination) error {
	if id, isNamed := s.origins[p[originFlag].Text]; isNamed {
		setup.Load.Node = id
	}
	return nil
}

// writeWords splits a write into its words. The node after "on" becomes its ID, and may have several words.
func writeWords(write string, names nodename.Table) ([]string, error) {
	words := strings.Fields(write)
	on := commandLength(words)
	for on < len(words) && words[on] != "on" {
		on += 2
	}
	if on+1 >= len(words) || names.Len() == 0 && !strings.HasPrefix(words[on+1], nodename.Prefix) {
		return words, nil
	}
	for _, word := range words[:on+1] {
		_, write, _ = strings.Cut(write, word)
	}
	node, rest := nodename.CutAtKeyword(write, "at", "on")
	node = strings.TrimSpace(node)
	if _, err := names.ReplaceNames(node); err != nil { // it also explains a number that is only a name
		return nil, err
	}
	id, err := names.Find(node)
	return slices.Concat(words[:on+1], []string{strconv.Itoa(id)}, strings.Fields(rest)), err
}
