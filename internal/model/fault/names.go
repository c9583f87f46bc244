package fault

import (
	"slices"
	"strings"
	"unicode"

	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
)

// maxSpelled is the length of the longest list of nodes that is written with names. A longer list is written with IDs.
const maxSpelled = 12

// ParseWithNames is Parse for a network whose nodes may have names, as in `cut "New York" -> all`. If the text
// uses a name, the String method of the fault also writes names.
func ParseWithNames(text string, clock Clock, names nodename.Table) (Fault, error) {
	return parseWithNames(text, Fault{clock: clock}, names)
}

// WithNames returns the template for a network whose nodes may have names, see ParseWithNames.
func (t Template) WithNames(names nodename.Table) Template {
	t.names = names
	return t
}

// parseWithNames is parse for a text that may have names of nodes.
func parseWithNames(text string, f Fault, names nodename.Table) (Fault, error) {
	faultError := func(err error) error { return problem.Wrap(problem.AsUsage(err), "fault %q", text) }

	withIDs, err := replaceNames(text, names)
	if err != nil {
		return Fault{}, faultError(err)
	}
	if f, err = parse(withIDs, f); err != nil {
		return Fault{}, faultError(err)
	}

	usesNames := withIDs != text
	if usesNames {
		for i := range f.targets {
			f.targets[i].spell(names)
		}
	}
	return f, nil
}

// replaceNames replaces the names of nodes in a fault with their IDs. It looks for names only between the kind of the
// fault and the first keyword.
func replaceNames(text string, names nodename.Table) (string, error) {
	trimmed := strings.TrimLeftFunc(text, unicode.IsSpace)
	kindLength := strings.IndexFunc(trimmed, unicode.IsSpace)
	if kindLength < 0 {
		return text, nil
	}
	kind, err := LookupKind(strings.ToLower(trimmed[:kindLength]))
	if err != nil {
		return text, nil //nolint:nilerr // the parser reports the unknown kind
	}

	kindStart := len(text) - len(trimmed)
	kindEnd := kindStart + kindLength
	targets, rest := nodename.CutAtKeyword(text[kindEnd:], kind.keywords(text)...)

	hasSeveralFaults := strings.ContainsAny(nodename.Mask(targets), ";\n")
	if hasSeveralFaults || refuseSweeps(text) != nil {
		return text, nil // the parser reports both mistakes
	}

	groups := nodename.Split(targets, bar)
	for i, group := range groups {
		if groups[i], err = replaceNamesInGroup(group, names); err != nil {
			return "", err
		}
	}
	return text[:kindEnd] + strings.Join(groups, bar) + rest, nil
}

// replaceNamesInGroup replaces the names in a group with IDs. A group is one choice of nodes, or two choices with an
// arrow between them.
func replaceNamesInGroup(group string, names nodename.Table) (_ string, err error) {
	separator := arrow
	if strings.Contains(nodename.Mask(group), bothWays) {
		separator = bothWays
	}

	sides := nodename.Split(group, separator)
	for i, side := range sides {
		if sides[i], err = replaceNamesInChoice(side, names, "all", "rest"); err != nil {
			return "", err
		}
	}
	return strings.Join(sides, separator), nil
}

// replaceNamesInChoice replaces the names in one choice of nodes with IDs. The words "nodes", "random" and "hubs" are
// names, except after a number.
func replaceNamesInChoice(choice string, names nodename.Table, keywords ...string) (string, error) {
	_, isCount := parseCount(choice)
	amount, word := cutDrawWord(choice)
	isPercentage := word != "" && strings.HasSuffix(amount, "%")
	if isCount || isPercentage {
		return choice, nil
	}

	withIDs, err := names.ReplaceNames(choice, keywords...)
	if err != nil && drawWord(choice) != "" {
		err = problem.WithHint(err, drawWordHint)
	}
	return withIDs, err
}

// spell makes String write the names of the nodes, unless the list is long.
func (nodes *Nodes) spell(names nodename.Table) {
	if nodes.Which != Named || len(nodes.Ranges) > maxSpelled {
		return
	}

	words := make([]string, len(nodes.Ranges))
	for i, r := range nodes.Ranges {
		if r.First == r.Last {
			words[i] = names.Spell(r.First)
		} else {
			words[i] = r.String() // a range keeps its IDs, because names would hide which nodes lie between its ends
		}
	}
	nodes.spelled = strings.Join(words, ",")
}

// StringWithNames is like String, but writes the names of the nodes in short lists.
func (c Change) StringWithNames(names nodename.Table) string {
	return c.phrase(func(ids []int) string {
		hasName := func(id int) bool { return names.Name(id) != "" }
		if len(ids) > maxSpelled || !slices.ContainsFunc(ids, hasName) {
			return idList(ids)
		}

		words := make([]string, len(ids))
		for i, id := range ids {
			words[i] = names.Spell(id)
		}
		return strings.Join(words, ",")
	})
}

// StringInProgram is like String, but writes the names that a judged program has for the nodes.
func (c Change) StringInProgram(names nodename.InProgram) string {
	return c.phrase(func(ids []int) string { return strings.ReplaceAll(names.List(ids...), " ", "") })
}
