package scenario

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
)

// originFlag is the flag for the origin of the messages.
const originFlag = "from"

// names returns the names of the nodes. They are known after setTopology.
func (s *Scenario) names() nodename.Table {
	return nodename.FromFile(s.graph.info())
}

// resolveOrigins handles a --from that may contain node names. It reads the graph to look the names up, and replaces
// the values of the axis of --from.
func (s *Scenario) resolveOrigins(axes []Axis) error {
	from := s.Flag(originFlag)
	if !settings.MayNameOrigins(from.Text) {
		return nil
	}
	if err := s.readNames(axes); err != nil {
		return err
	}

	names := s.names()
	withIDs, err := names.ReplaceNames(from.Text, s.originKeywords()...)
	if err == nil {
		from.Values, err = settings.Origins().Parse(withIDs)
	}
	if err != nil {
		return problem.Usagef("invalid value %q for --%s: %v", from.Text, originFlag, err).
			WithHint(problem.HintOf(err))
	}

	// from.Values has IDs, but results should show names. So spell each ID as a name again, and keep the ID of each
	// name in s.origins for setOrigin.
	s.origins = make(map[string]int)
	for i, v := range from.Values {
		if id, err := text.ParseNode(v.Text); err == nil { // the other values are keywords
			from.Values[i].Text = names.Spell(id)
			s.origins[from.Values[i].Text] = id
		}
	}

	axis := slices.IndexFunc(axes, func(a Axis) bool { return a.Name == originFlag })
	axes[axis].Values = from.Values
	return nil
}

// originKeywords returns the values of --from that are not names. A node that is called hubs keeps its name, because
// existing commands may use it. Call readNames first.
func (s *Scenario) originKeywords() []string {
	isHubs := func(name string) bool { return strings.EqualFold(name, fault.Hubs) }
	if slices.ContainsFunc(s.graph.Names, isHubs) {
		return []string{"all", fault.Random}
	}
	return []string{"all", fault.Random, fault.Hubs}
}

// readNames sets the topology of the first point. That reads the graph file, which has the names of the nodes.
func (s *Scenario) readNames(axes []Axis) error {
	first := make(Combination)
	for _, axis := range axes {
		first[axis.Name] = axis.Values[0]
	}
	return s.setTopology(&Setup{Graphs: s.graphs}, first)
}

// readNamesForFaults reads the graph file if there are faults. Only the names tell whether "crash 1,2 Hub" is a sweep
// or a list of nodes.
func (s *Scenario) readNamesForFaults(topologyAxes []Axis) error {
	hasGraphFile := len(s.Topology) > 0 && takesPath(s.Topology[0])
	if !hasGraphFile || len(s.FaultTexts()) == 0 {
		return nil
	}
	return s.readNames(append(slices.Clone(topologyAxes), axisOf(s.Flag(nodesFlag))))
}

// sameOrigin reports whether two values of --from mean the same origin. Call readNames first.
func (s *Scenario) sameOrigin(a, b string) bool {
	a, errA := s.names().ReplaceNames(a, s.originKeywords()...)
	b, errB := s.names().ReplaceNames(b, s.originKeywords()...)
	return errA == nil && errB == nil && settings.Origins().Same(a, b)
}

// setOrigin sets the origin of the messages if it is given by name, or if an attack changes its default.
func (s *Scenario) setOrigin(setup *Setup, values Combination) error {
	if id, isNamed := s.origins[values[originFlag].Text]; isNamed {
		setup.Load.From = strconv.Itoa(id) // the name may be hubs
		setup.Load.Node = id
	}
	if s.DefaultsToRandomOrigin() {
		setup.Load.From = fault.Random
	}
	return nil
}

// writeWords splits a write into its words. It replaces the node after "on" with the node's ID; the name of a node may
// have several words. A write consists of a command, and of optional pairs such as "on NODE" and "at TIME".
func writeWords(write string, names nodename.Table) ([]string, error) {
	words := strings.Fields(write)
	on := commandLength(words) // the index of the word "on", once the loop has found it
	for on < len(words) && words[on] != "on" {
		on += 2 // skip another keyword and its value
	}
	hasNode := on+1 < len(words)
	if !hasNode {
		return words, nil
	}
	mayBeName := names.Len() > 0 || strings.HasPrefix(words[on+1], nodename.Prefix)
	if !mayBeName {
		return words, nil
	}

	// Take the node from the original text, because words has lost the exact spaces inside of a name.
	head := words[:on+1]
	afterOn := write
	for _, word := range head {
		_, afterOn, _ = strings.Cut(afterOn, word)
	}
	node, rest := nodename.CutAtKeyword(afterOn, "at", "on")
	node = strings.TrimSpace(node)

	// Call ReplaceNames only for its checks. Unlike Find, it refuses a number that is the name of a node, but the ID of
	// no node.
	if _, err := names.ReplaceNames(node); err != nil {
		return nil, err
	}
	id, err := names.Find(node)
	return slices.Concat(head, []string{strconv.Itoa(id)}, strings.Fields(rest)), err
}
