package nodename

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Find returns the node that a word means: an ID, Gossip-Node-ID, or a name. It does not check whether the
// network has a node with that ID. An unknown name is a problem.NoSuchNode; all other errors are usage errors.
func (t Table) Find(word string) (int, error) {
	id, err := text.ParseNode(word)
	if err == nil {
		return id, nil
	}

	name, hasPrefix := strings.CutPrefix(word, Prefix)
	couldBeName := t.Len() > 0 && word != "" && !isDigits(word)
	if !hasPrefix && !couldBeName {
		if hint := t.NumberHint(word); hint != "" {
			return 0, problem.WithHint(err, hint)
		}
		return 0, err
	}

	// Quotes may be part of a name. Only if no node has the name with its quotes, try again without them.
	ids := t.lookup(name)
	if unquoted, isQuoted := unquote(name); isQuoted && len(ids) == 0 {
		prefix := strings.TrimSuffix(word, name) // Prefix or ""
		return t.Find(prefix + unquoted)
	}

	switch len(ids) {
	case 0:
		return 0, t.unknownError(name)
	case 1:
		return ids[0], nil
	}
	nodes := text.Excerpt(text.Nodes(ids), 200)
	return 0, problem.Usagef("%d nodes have the name %q: %s", len(ids), text.Excerpt(name, maxLabel), nodes).
		WithHint(fmt.Sprintf("use the ID of one of them, such as %d", ids[0]))
}

// lookup returns the nodes with the given name, in ascending order. If there are none, it returns the nodes that have
// this name as their ID in the file.
func (t Table) lookup(name string) []int {
	if name == "" {
		return nil
	}

	// A composed accent and a combining accent look the same, so the user cannot know which of them to type.
	name = norm.NFC.String(name)
	ids := t.matching(func(id int) bool { return norm.NFC.String(t.nameInFile(id)) == name })
	if len(ids) > 0 {
		return ids
	}
	if !isDigits(name) {
		return t.withTextID(name)
	}
	ids = t.matching(func(id int) bool { return t.numberInFile(id) == name })
	if len(ids) > 0 {
		return ids
	}

	// t.IDs is nil if the nodes were not renumbered, so that their IDs in the file are their node IDs. In that case the
	// number means the node with that ID, unless the node has a name.
	id, err := text.ParseNode(name)
	isInRange := t.Len() == 0 || id <= t.Len() // an empty table does not know the number of nodes
	if err == nil && t.IDs == nil && t.nameInFile(id) == "" && isInRange {
		return []int{id}
	}
	return t.withTextID(name)
}

// withTextID returns the nodes that have the given text as their element of TextIDs.
func (t Table) withTextID(name string) []int {
	if t.TextIDs == nil {
		return nil
	}
	return t.matching(func(id int) bool { return t.textID(id) == name })
}

// matching returns the nodes that match. Nodes that have been removed from the network (see Among) are returned only
// if no other node matches.
func (t Table) matching(matches func(id int) bool) []int {
	var present, removed []int
	for id := 1; id <= t.Len(); id++ {
		if !matches(id) {
			continue
		}
		if t.has(id) {
			present = append(present, id)
		} else {
			removed = append(removed, id)
		}
	}

	if present == nil {
		return removed
	}
	return present
}

// NumberHint returns a hint for a number that is not the ID of any node. If the graph file uses that number for a
// node, the hint says how to refer to that node. Otherwise the hint is "".
func (t Table) NumberHint(number string) string {
	ids := t.lookup(number)
	if !isDigits(number) || len(ids) == 0 {
		return ""
	}

	meansSameNode := strconv.Itoa(ids[0]) == number // with or without Prefix
	if meansSameNode || !t.has(ids[0]) {
		return ""
	}
	return fmt.Sprintf("a number is a node ID; write %s%s for the node that the graph file calls %[2]s (%s)",
		Prefix, number, text.Nodes(ids))
}

func (t Table) unknownError(name string) error {
	err := &problem.Error{
		Kind: problem.NoSuchNode,
		Text: fmt.Sprintf("no node has the name %q", text.Excerpt(name, maxLabel)),
	}
	if near := t.nearest(name); len(near) > 0 {
		return err.WithHint("did you mean " + text.Or(near) + "?")
	}

	const examples = 3
	var words []string
	for id := 1; id <= t.Len() && len(words) < examples; id++ {
		if t.has(id) && t.Argument(id) != "" {
			words = append(words, suggestion(t.Argument(id)))
		}
	}

	if len(words) == 0 {
		return err.WithHint("the nodes have no names; use a node ID")
	}
	return err.WithHint("use a node ID, or a name such as " + text.Or(words))
}

// nearest returns up to three names that the user may have meant. It prefers the names with the fewest typos, and
// falls back to the names that contain the typed text.
func (t Table) nearest(typed string) (near []string) {
	if typed == "" || isDigits(typed) { // a similar number is not a similar node
		return nil
	}

	const maxSuggestions = 3
	typed = strings.ToLower(typed)
	best := math.MaxInt
	for id := 1; id <= t.Len(); id++ {
		word := t.Argument(id)
		if word == "" || !t.has(id) {
			continue
		}
		distance, isNear := nameDistance(typed, strings.ToLower(t.Name(id)))
		if !isNear {
			continue
		}

		if distance < best {
			best = distance
			near = nil
		}
		if distance == best && len(near) < maxSuggestions && !slices.Contains(near, suggestion(word)) {
			near = append(near, suggestion(word))
		}
	}
	return near
}

// nameDistance returns the number of typos that turn name into typed, and whether name is near enough to suggest.
// A name that has too many typos but contains typed is near too, and ranks last.
func nameDistance(typed, name string) (distance int, isNear bool) {
	maxTypos := 2
	if len(typed) < 3 {
		maxTypos = 1
	}

	// The edit distance takes quadratic time, so skip it if the lengths differ too much, or if the name is very long.
	const maxComparedLength = 4 * maxLabel
	lengthDifference := max(len(name)-len(typed), len(typed)-len(name))
	if lengthDifference <= maxTypos && len(name) <= maxComparedLength {
		if typos := text.EditDistance(typed, name); typos <= maxTypos {
			return typos, true
		}
	}
	return maxTypos + 1, strings.Contains(name, typed)
}

// suggestion shortens and quotes a word for a hint.
func suggestion(word string) string { return quote(text.Excerpt(word, maxLabel)) }
