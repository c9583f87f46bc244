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

// parseWithNames is parse for a text that may have names of nodes.
func parseWithNames(text string, f Fault, names nodename.Table) (Fault, error) {
	withIDs, err := replaceNames(text, names)
	if err != nil {
		return Fault{}, explain(err, text, f.clock)
	}
	if f, err = parse(withIDs, f); err != nil {
		return Fault{}, explain(err, text, f.clock)
	}

	usesNames := withIDs != text
	if usesNames {
		for i := range f.targets {
			f.targets[i].spell(names)
		}
	}
	return f, nil
}

// replaceNames replaces the names of nodes in a fault with their IDs.
func replaceNames(text string, names nodename.Table) (string, error) {
	if refuseSweeps(text, names) != nil {
		return text, nil //nolint:nilerr // the parser reports the sweep
	}
	return replaceChoices(text, func(choice string) (string, error) {
		return replaceNamesInChoice(choice, names, "all", "rest")
	})
}

// replaceChoices replaces each choice of nodes in a fault. The choices are between the kind of the fault and the first
// keyword, and are separated by bars and arrows.
func replaceChoices(text string, replace func(choice string) (string, error)) (string, error) {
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
	if hasSeveralFaults {
		return text, nil // the parser reports this mistake
	}

	groups := nodename.Split(targets, bar)
	for i, group := range groups {
		if groups[i], err = replaceChoicesInGroup(group, replace); err != nil {
			return "", err
		}
	}
	return text[:kindEnd] + strings.Join(groups, bar) + rest, nil
}

// replaceChoicesInGroup is replaceChoices for a group: one choice of nodes, or two choices with an arrow between them.
func replaceChoicesInGroup(group string, replace func(choice string) (string, error)) (_ string, err error) {
	separator := arrow
	if strings.Contains(nodename.Mask(group), bothWays) {
		separator = bothWays
	}

	sides := nodename.Split(group, separator)
	for i, side := range sides {
		if sides[i], err = replace(side); err != nil {
			return "", err
		}
	}
	return strings.Join(sides, separator), nil
}

// replaceNamesInChoice replaces the names in one choice of nodes with IDs. It leaves a count or a percentage unchanged.
func replaceNamesInChoice(choice string, names nodename.Table, keywords ...string) (string, error) {
	_, isCount := parseCount(choice)
	amount, word := cutDrawWord(choice)
	isPercentage := word != "" && strings.HasSuffix(amount, "%")
	if (isCount || isPercentage) && !hasDrawWordInName(choice, names) {
		return choice, nil
	}

	withIDs, err := names.ReplaceNames(choice, keywords...)
	if err != nil && drawWord(choice) != "" {
		err = problem.WithHint(err, drawWordHint)
	}
	return withIDs, err
}

// isNameList reports whether a choice is a list of nodes in which at least one node is given by its name.
func isNameList(choice string, names nodename.Table) bool {
	withIDs, err := names.ReplaceNames(choice)
	return err == nil && withIDs != choice
}

// hasDrawWordInName reports whether the word random or hubs in a choice belongs to the name of a node, such as "2 Hub".
func hasDrawWordInName(choice string, names nodename.Table) bool {
	return slices.ContainsFunc(strings.Fields(choice), isDrawWordList) && isNameList(choice, names)
}

// maskNames is like nodename.Mask, but also masks the choices in which an unquoted name has the word random or hubs.
func maskNames(text string, names nodename.Table) string {
	masked, _ := replaceChoices(text, func(choice string) (string, error) {
		if !hasDrawWordInName(choice, names) {
			return choice, nil
		}
		list := strings.TrimSpace(choice)
		return strings.Replace(choice, list, strings.Repeat("_", len(list)), 1), nil
	})
	return nodename.Mask(masked)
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
