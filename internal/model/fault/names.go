package fault

import (
	"slices"
	"strings"
	"unicode"

	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
)

// maxSpelled is the largest number of nodes in one list that are written by name.
const maxSpelled = 12

// ParseWithNames is Parse for a network whose nodes may have names, as in `cut "New York" -> all`. If the text
// uses a name, so does the String of the fault.
func ParseWithNames(text string, clock Clock, names nodename.Table) (Fault, error) {
	return parseWithNames(text, Fault{clock: clock}, names)
}

// WithNames returns the template for a network whose nodes may have names, see ParseWithNames.
func (t Template) WithNames(names nodename.Table) Template {
	t.names = names
	return t
}

// parseWithNames completes f, as parse does.
func parseWithNames(text string, f Fault, names nodename.Table) (Fault, error) {
	withIDs, err := replaceNames(text, names)
	if err == nil {
		f, err = parse(withIDs, f)
	}
	if err != nil {
		return Fault{}, problem.Wrap(problem.AsUsage(err), "fault %q", text)
	}
	if withIDs != text {
		for i := range f.targets {
			f.targets[i].spell(names)
		}
	}
	return f, nil
}

// replaceNames replaces the names between the kind of a fault and its first keyword by IDs.
func replaceNames(text string, names nodename.Table) (_ string, err error) {
	trimmed := strings.TrimLeftFunc(text, unicode.IsSpace)
	end := strings.IndexFunc(trimmed, unicode.IsSpace)
	if end < 0 {
		return text, nil
	}
	kind, err := LookupKind(strings.ToLower(trimmed[:end]))
	if err != nil {
		return text, nil //nolint:nilerr // the parser reports it
	}
	end += len(text) - len(trimmed)
	targets, rest := nodename.CutAtKeyword(text[end:], kind.keywords(text)...)
	if strings.ContainsAny(nodename.Mask(targets), ";\n") || refuseSweeps(text) != nil {
		return text, nil // the parser refuses several faults, and sweeps
	}
	groups := nodename.Split(targets, bar)
	for i, group := range groups {
		separator := arrow
		if strings.Contains(nodename.Mask(group), bothWays) {
			separator = bothWays
		}
		sides := nodename.Split(group, separator)
		for k, side := range sides {
			if _, isCount := parseCount(strings.TrimSpace(side)); isCount {
				continue
			}
			if sides[k], err = names.ReplaceNames(side, "all", "rest"); err != nil {
				return "", err
			}
		}
		groups[i] = strings.Join(sides, separator)
	}
	return text[:end] + strings.Join(groups, bar) + rest, nil
}

// spell makes String write the names of the nodes, unless they are many.
func (nodes *Nodes) spell(names nodename.Table) {
	if nodes.Which != Named || len(nodes.Ranges) > maxSpelled {
		return
	}
	words := make([]string, len(nodes.Ranges))
	for i, r := range nodes.Ranges {
		words[i] = r.String() // a range of names would hide which nodes lie between them
		if r.First == r.Last {
			words[i] = names.Spell(r.First)
		}
	}
	nodes.spelled = strings.Join(words, ",")
}

// StringWithNames is String with the names of the nodes, in those lists that are short.
func (c Change) StringWithNames(names nodename.Table) string {
	return c.phrase(func(ids []int) string {
		if len(ids) > maxSpelled || !slices.ContainsFunc(ids, func(id int) bool { return names.Name(id) != "" }) {
			return idList(ids)
		}
		words := make([]string, len(ids))
		for i, id := range ids {
			words[i] = names.Spell(id)
		}
		return strings.Join(words, ",")
	})
}

// StringInProgram is String with the names that a judged program has for the nodes.
func (c Change) StringInProgram(names nodename.InProgram) string {
	return c.phrase(func(ids []int) string { return strings.ReplaceAll(names.List(ids...), " ", "") })
}
