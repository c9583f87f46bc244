package fault

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/nodename"
)

// This file reads the [[fault]] tables of scenario files that were written for release 7dd5df4.

// The keys of a table, besides the keywords of Parse.
const (
	keyKind   = "kind"
	keyNodes  = "nodes"
	keyOthers = "others" // the nodes after the arrow of a cut
	keyGroups = "groups"
)

// TextOfTable converts a decoded TOML table to the text that Parse reads:
//
//	[[fault]]
//	kind = "crash"
//	nodes = [3, "7..9"]
//	at = "2s"
//
// It checks the keys, the types and the nodes. Parse checks the rest.
func TextOfTable(table map[string]any) (string, error) {
	keywords := Kind{}.keywords("") // the keywords that all kinds share
	keys := append([]string{keyKind, keyNodes, keyOthers, keyGroups}, keywords...)
	for _, key := range slices.Sorted(maps.Keys(table)) {
		if !slices.Contains(keys, key) {
			return "", refuse("valid keys are "+strings.Join(keys, ", "), "unknown key %q", key)
		}
	}

	name, ok := table[keyKind].(string)
	if !ok {
		return "", refuse(`write kind = "crash"; gossip help faults lists the kinds`,
			"the key %q is missing or not a string", keyKind)
	}
	kind, err := LookupKind(name)
	if err != nil {
		return "", err
	}

	text, err := kind.targetsOfTable(table)
	if err != nil {
		return "", err
	}

	for _, key := range keywords {
		value, given := table[key]
		if !given {
			continue
		}

		word, ok := scalarText(value)
		if list, isList := value.([]any); isList && len(list) > 1 {
			word, ok = nodesText(list) // an array is a sweep, whose values are joined by commas just as nodes are
		}
		if !ok || len(strings.Fields(word)) != 1 {
			return "", refuse(`write a time like "2s", a number of rounds, or a factor`,
				"%s must be a single value or a sweep, as a string, a number or an array", key)
		}
		text += " " + key + " " + word
	}
	return name + " " + text, nil
}

// targetsOfTable returns the part of the text that selects the nodes.
func (k Kind) targetsOfTable(table map[string]any) (string, error) {
	needed := []string{keyNodes}
	switch k.separator {
	case arrow:
		needed = []string{keyNodes, keyOthers}
	case bar:
		// A partition needs "groups", but may give its only group as "nodes" instead.
		hasOnlyNodes := table[keyNodes] != nil && table[keyGroups] == nil
		if !hasOnlyNodes {
			needed = []string{keyGroups}
		}
	}

	hint := "give the targets of " + k.Name + ` as "` + strings.Join(needed, `" and "`) + `"`

	var parts []string
	for _, key := range []string{keyNodes, keyOthers, keyGroups} {
		value, given := table[key]
		isNeeded := slices.Contains(needed, key)
		switch {
		case given && !isNeeded:
			return "", refuse(hint, "%s does not take the key %q", k.Name, key)
		case !given && isNeeded:
			return "", refuse(hint, "%s needs the key %q", k.Name, key)
		case !given:
			continue
		}

		// Under "groups", each element of an array is a choice of nodes. Under other keys, the array is one choice.
		choices := []any{value}
		if groups, isList := value.([]any); isList && key == keyGroups {
			choices = groups
		}
		for _, choice := range choices {
			text, ok := nodesText(choice)
			if !ok {
				return "", refuse(`write nodes like "30%" or [3, 7, "10..20"]`,
					"%s must be a string, a node ID, or an array of these", key)
			}
			parts = append(parts, text)
		}
	}
	return k.checkTargetsText(strings.Join(parts, " "+k.separator+" "), hint)
}

// checkTargetsText checks that a text only selects nodes, and returns the text. Parse cannot do this check: it sees the
// text with the times appended, so it would take the "at 2s" in nodes = "3 at 2s" for the time of the fault.
func (k Kind) checkTargetsText(text, hint string) (string, error) {
	template := NewTemplate(k.Name+" "+text, nodename.Table{})
	for _, sweep := range template.Sweeps {
		if sweep.Quantity.IsTime() || sweep.Quantity == Factor || sweep.Quantity == Loss {
			return "", refuse(hint, "%q is not a choice of nodes", text)
		}
	}

	if len(template.Sweeps) > 0 {
		return text, nil // parseTargets cannot read a sweep; Template.ParsePoint checks each of its values
	}
	_, err := k.parseTargets(text)
	return text, err
}

// nodesText converts a choice of nodes: a string, an ID, or an array of IDs and ranges.
func nodesText(value any) (string, bool) {
	list, isList := value.([]any)
	if !isList {
		return scalarText(value)
	}

	texts := make([]string, len(list))
	for i, each := range list {
		var ok bool
		if texts[i], ok = scalarText(each); !ok {
			return "", false
		}
	}
	return strings.Join(texts, ","), true
}

func scalarText(value any) (string, bool) {
	switch v := value.(type) {
	case string:
		return v, true
	case int64:
		return strconv.FormatInt(v, 10), true
	case float64:
		return formatFloat(v), true
	}
	return "", false
}
