package scenario

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/settings"
)

// originFlag is the flag for the origin of the messages.
const originFlag = "from"

// names returns the names of the nodes. They are known after setTopology.
func (s *Scenario) names() nodename.Table {
	return nodename.Table{Names: s.graph.Names, IDs: s.graph.IDs}
}

// resolveOrigins reads a --from with names, for which it needs the graph, and replaces the values of its axis.
func (s *Scenario) resolveOrigins(axes []Axis) error {
	from := s.Flag(originFlag)
	if !settings.MayNameOrigins(from.Text) {
		return nil
	}
	first := make(Combination)
	for _, axis := range axes {
		first[axis.Name] = axis.Values[0]
	}
	if err := s.setTopology(&Setup{Graphs: s.graphs}, first); err != nil {
		return err
	}
	names := s.names()
	withIDs, err := names.ReplaceNames(from.Text, "all", "random")
	if err == nil {
		from.Values, err = settings.Origins().Parse(withIDs)
	}
	if err != nil {
		return problem.Usagef("invalid value %q for --%s: %v", from.Text, originFlag, err).
			WithHint(problem.HintOf(err))
	}
	s.origins = make(map[string]int)
	for i, v := range from.Values {
		if id, err := text.ParseNode(v.Text); err == nil {
			from.Values[i].Text = names.Spell(id)
			s.origins[from.Values[i].Text] = id
		}
	}
	axes[slices.IndexFunc(axes, func(a Axis) bool { return a.Name == originFlag })].Values = from.Values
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
