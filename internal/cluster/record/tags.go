package record

import (
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/core/tag"
)

const tagFlag = "--tag="

func isTagArg(arg string) bool { return strings.HasPrefix(arg, tagFlag) }

// TagArgs returns the arguments that start a node with some tags.
func TagArgs(tags []string) (args []string) {
	for _, text := range tags {
		args = append(args, tagFlag+text)
	}
	return args
}

// Tags returns the tags with which a node starts, ascending.
func (r *Network) Tags(id int) (tags []string) {
	for _, arg := range r.OwnArgs[id] {
		if isTagArg(arg) {
			tags = append(tags, arg[len(tagFlag):])
		}
	}
	return tags
}

// ChangeTags changes the tags with which some nodes start. It does not affect clones of the record.
func (r *Network) ChangeTags(ids []int, c tag.Change) error {
	all := make(map[int][]string)
	maps.Copy(all, r.OwnArgs)
	for _, id := range ids {
		tags, err := c.StartTags(r.Tags(id))
		if err != nil {
			return problem.Usagef("node %d: %v", id, err)
		}

		otherArgs := slices.DeleteFunc(slices.Clone(all[id]), isTagArg)
		all[id] = append(otherArgs, TagArgs(tags)...)
		if len(all[id]) == 0 {
			delete(all, id)
		}
	}

	r.OwnArgs = all
	if len(all) == 0 {
		r.OwnArgs = nil // as in a record that is read from a file
	}
	return nil
}

// PendingTagNames returns the names in PendingTags.
func (n Node) PendingTagNames() []string { return strings.Fields(n.PendingTags) }

// SetPendingTags replaces the PendingTags of a node that exists.
func (r *Network) SetPendingTags(id int, names []string) {
	at, _ := r.Position(id)
	names = slices.Sorted(slices.Values(names))
	r.Nodes[at].PendingTags = strings.Join(slices.Compact(names), " ")
}

// PendingTagChanges returns the changes that bring the pending tags of a node in line with the record. Removals come
// first, so that the limit on tags is not exceeded.
func (r *Network) PendingTagChanges(node Node) (changes []tag.Change) {
	var set, removed []string
	for _, name := range node.PendingTagNames() {
		if text := tag.Find(r.Tags(node.ID), name); text != "" {
			set = append(set, text)
		} else {
			removed = append(removed, name)
		}
	}

	for names := range slices.Chunk(removed, tag.MaxCount) {
		changes = append(changes, tag.Change{Remove: names, Recorded: true})
	}
	if len(set) > 0 {
		changes = append(changes, tag.Change{Set: set, Recorded: true})
	}
	return changes
}
