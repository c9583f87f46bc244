package nodename

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Find returns the node that a word means: an ID, Gossip-Node-ID, or a name. It does not check whether the
// network has a node with that ID. An unknown name is a problem.NoSuchNode; other errors are about usage.
func (t Table) Find(word string) (int, error) {
	id, err := text.ParseNode(word)
	if err == nil {
		return id, nil
	}
	name, hasPrefix := strings.CutPrefix(word, Prefix)
	if !hasPrefix && (t.Len() == 0 || word == "" || isDigits(word)) {
		return 0, problem.WithHint(err, cmp.Or(t.NumberHint(word), problem.HintOf(err)))
	}
	ids := t.lookup(name)
	if inner, isQuoted := unquote(name); isQuoted && len(ids) == 0 {
		return t.Find(strings.TrimSuffix(word, name) + inner)
	}
	switch len(ids) {
	case 0:
		return 0, t.unknownError(name)
	case 1:
		return ids[0], nil
	}
	return 0, problem.Usagef("%d nodes have the name %q: %s", len(ids), text.Excerpt(name, maxLabel),
		text.Excerpt(text.Nodes(ids), 200)).WithHint(fmt.Sprintf("use the ID of one of them, such as %d", ids[0]))
}

// lookup returns the nodes with a name, ascending. The ID in the file of a node that also has a name counts
// only if no node has that number as its name.
func (t Table) lookup(name string) []int {
	if name == "" {
		return nil
	}
	ids := t.matching(func(id int) bool { return t.fileName(id) == name })
	if len(ids) == 0 && isDigits(name) {
		ids = t.matching(func(id int) bool { return t.fileID(id) == name })
	}
	if id, err := text.ParseNode(name); len(ids) == 0 && err == nil && isDigits(name) {
		if keptItsID := t.IDs == nil && t.fileName(id) == "" && (t.Len() == 0 || id <= t.Len()); keptItsID {
			return []int{id}
		}
	}
	return ids
}

// matching returns the nodes that match. Removed nodes count only if no other node does.
func (t Table) matching(matches func(id int) bool) []int {
	var present, removed []int
	for id := 1; id <= t.Len(); id++ {
		switch {
		case !matches(id):
		case t.has(id):
			present = append(present, id)
		default:
			removed = append(removed, id)
		}
	}
	if present == nil {
		return removed
	}
	return present
}

// NumberHint is for a number that is not the ID of any node. If the file calls a node so, the hint says how to
// reach that node. Otherwise it is "".
func (t Table) NumberHint(number string) string {
	ids := t.lookup(number)
	if !isDigits(number) || len(ids) == 0 || strconv.Itoa(ids[0]) == number || !t.has(ids[0]) {
		return ""
	}
	return fmt.Sprintf("a number is a node ID; write %s%s for the node that the graph file calls %[2]s (%s)",
		Prefix, number, text.Nodes(ids))
}

func (t Table) unknownError(name string) error {
	err := &problem.Error{Kind: problem.NoSuchNode,
		Text: fmt.Sprintf("no node has the name %q", text.Excerpt(name, maxLabel))}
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

// nearest returns up to three names that a mistyped one may stand for: those with the fewest typos, or else
// those that contain it.
func (t Table) nearest(typed string) (near []string) {
	if typed == "" || isDigits(typed) { // a similar number is not a similar node
		return nil
	}
	const suggestions = 3
	typed = strings.ToLower(typed)
	maxTypos := min(2, len(typed)/3+1)
	best := maxTypos + 1
	for id := 1; id <= t.Len(); id++ {
		name, word := strings.ToLower(t.Name(id)), t.Argument(id)
		if word == "" || !t.has(id) {
			continue
		}
		distance := maxTypos + 2
		if strings.Contains(name, typed) {
			distance--
		}
		if max(len(name)-len(typed), len(typed)-len(name)) <= maxTypos && len(name) <= 4*maxLabel {
			if typos := text.EditDistance(typed, name); typos <= maxTypos {
				distance = typos
			}
		}
		if distance < best {
			best, near = distance, nil
		}
		if distance == best && len(near) < suggestions && !slices.Contains(near, suggestion(word)) {
			near = append(near, suggestion(word))
		}
	}
	return near
}

func suggestion(word string) string { return quote(text.Excerpt(word, maxLabel)) }
