package scenario

import (
	"slices"
	"strings"
	"unicode"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// This file reads a list of topologies, such as "random 4,power-law 2,full". The kinds have different parameters, so
// these get no axes: each value of the axis of topologies is a kind together with its parameter.

var (
	// commaBeforeName matches a comma that separates two topologies. Other commas separate the values of a parameter.
	commaBeforeName = lazyre.New(`,\s*\pL`)
	// spaceBeforeParam matches the space after the name of a topology. Other spaces separate the words of a name.
	spaceBeforeParam = lazyre.New(`\s+[^\s\pL]`)
)

// NormalizeTopology returns the arguments TOPOLOGY [PARAM] in one form, wherever spaces have split them. A list of
// topologies becomes one argument, and so does a name in two words, such as power law. The parameter of a single
// topology becomes an argument of its own.
func NormalizeTopology(args []string) []string {
	switch {
	case isTopologyList(args):
		return []string{strings.Join(args, " ")}
	case len(args) == 1:
		name, value := cutTopologyParam(args[0])
		if value != "" && isTopology(name) {
			return []string{name, value}
		}
	case len(args) > 1 && strings.ContainsFunc(args[1], unicode.IsLetter):
		name := args[0] + "-" + args[1]
		if isTopology(name) {
			return append([]string{name}, args[2:]...)
		}
	}
	return args
}

// isTopologyList reports whether the arguments name several topologies. The commas in a path do not count.
func isTopologyList(args []string) bool {
	all := strings.Join(args, " ")
	return !startsWithFile(all) && commaBeforeName().MatchString(all)
}

func startsWithFile(text string) bool {
	first, _, _ := strings.Cut(strings.TrimSpace(text), " ")
	return takesPath(first)
}

// cutTopologyParam splits a text such as "power law 2" into a name and a parameter. value is "" if there is none.
func cutTopologyParam(text string) (name, value string) {
	text = strings.TrimSpace(text)
	match := spaceBeforeParam().FindStringIndex(text)
	if match == nil || isTopology(text) { // "grid 3d" is a name
		return text, ""
	}
	return text[:match[0]], strings.TrimSpace(text[match[0]:])
}

// topologyListAxis returns the axis of a list of topologies. The Text of a value has the parameter only if the user
// gave it. The Typed text also shows a default, because the defaults of the kinds give different degrees.
func (s *Scenario) topologyListAxis(list string) (Axis, error) {
	var entries []string
	for _, entry := range splitTopologyList(list) {
		expanded, err := s.expandTopologyEntry(entry)
		if err != nil {
			return Axis{}, err
		}
		entries = append(entries, expanded...)
	}

	axis, err := newTopologyAxis(strings.Join(entries, ","), s.spellWithParam)
	if err != nil {
		return axis, err
	}

	for i, v := range axis.Values {
		name, given := cutTopologyParam(v.Shown())
		if given == "" {
			kind, param := cutTopologyParam(v.Text)
			axis.Values[i] = settings.Value{Text: kind, Typed: strings.TrimSpace(name + " " + param)}
		}
	}
	return axis, nil
}

// splitTopologyList returns the entries of a list. An entry may have several values, as in "random 3,4".
func splitTopologyList(list string) (entries []string) {
	start := 0
	for _, match := range commaBeforeName().FindAllStringIndex(list, -1) {
		comma := match[0]
		entries = append(entries, list[start:comma])
		start = comma + 1
	}
	return append(entries, list[start:])
}

// expandTopologyEntry checks an entry of a list, and returns one entry for each value of its parameter.
func (s *Scenario) expandTopologyEntry(entry string) (expanded []string, _ error) {
	if strings.TrimSpace(entry) == "" || strings.HasSuffix(entry, ",") {
		return []string{entry}, nil // newTopologyAxis reports the empty value
	}
	if startsWithFile(entry) {
		return nil, problem.Usagef("a list of topologies cannot have a file").
			WithHint("give the file as the only topology, in a command of its own")
	}

	name, given := cutTopologyParam(entry)
	kind, err := topology.Lookup(name)
	if err != nil || given == "" {
		return []string{name}, problem.AsUsage(err)
	}

	argument, err := s.argumentAxis(kind, []string{name, given})
	for _, v := range argument.Values {
		expanded = append(expanded, name+" "+v.Text)
	}
	return expanded, err
}

// spellWithParam returns the standard spelling of a topology, with its parameter even if that is the default.
func (s *Scenario) spellWithParam(entry string) string {
	name, param := cutTopologyParam(entry)
	if param == "" {
		param = s.defaultArgument(name)
	}
	return strings.TrimSpace(spellTopology(name) + " " + param)
}

// defaultArgument returns the default of the positional parameter of a topology. It returns "" if there is no such
// parameter, or if the numbers of nodes have no common default.
func (s *Scenario) defaultArgument(name string) string {
	kind, _ := topology.Lookup(name) // an unknown kind has no parameters
	i := slices.IndexFunc(kind.Params, topology.Param.Positional)
	if i < 0 || !s.Supports(nodesFlag) {
		return ""
	}

	var defaults []string
	for _, n := range s.sizes() {
		spec, err := topology.Spec{Kind: kind.Name, N: n.Int()}.Resolved()
		if err != nil {
			return "" // resolveTopology reports the error
		}

		value, hasDefault := spec.Values[kind.Params[i].Name]
		if !hasDefault {
			return ""
		}
		defaults = appendNew(defaults, settings.Decimal.Format(value))
	}

	if len(defaults) != 1 {
		return ""
	}
	return defaults[0]
}

// listedTopology returns the kind of a value of the axis of topologies, in both spellings, and the parameter that a
// list has given it. The parameter is the zero Value if there is none.
func listedTopology(v settings.Value) (kind, param settings.Value) {
	name, given := cutTopologyParam(v.Text)
	typedName, _ := cutTopologyParam(v.Typed)
	kind = settings.Value{Text: name, Typed: typedName}
	if given != "" {
		param, _ = settings.DomainOf(settings.Decimal).ParseValue(given) // expandTopologyEntry has checked it
	}
	return kind, param
}
