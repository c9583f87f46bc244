package tag

import (
	"encoding/json"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/core/crdt"
)

// Prefix is the prefix of the keys in the shared state that hold tags.
const Prefix = "@tags/"

// Tag is a tag that a node has.
type Tag struct {
	Text    string        // NAME=VALUE
	Expires time.Duration // since the Unix epoch, by the clock of its owner; 0 means never
}

// HasExpired reports whether the tag has expired at the time now, which is measured since the Unix epoch.
func (t Tag) HasExpired(now time.Duration) bool { return t.Expires != 0 && t.Expires <= now }

// Texts returns NAME=VALUE of each tag.
func Texts(tags []Tag) (texts []string) {
	for _, t := range tags {
		texts = append(texts, t.Text)
	}
	return texts
}

// Of returns the tags that a node has at a time, ascending. The state may be nil.
func Of(state *crdt.Replica, node int, now time.Duration) []Tag {
	return apply(announced(state, node), overrides(state, node), now)
}

// NodeOf returns the node whose tags are stored under a key of the shared state, and whether the key is an override.
// The node is 0 if the key holds no tags.
func NodeOf(key string) (node int, isOverride bool) {
	rest, isTags := strings.CutPrefix(key, Prefix)
	digits, _, isOverride := strings.Cut(rest, "/")
	node, err := strconv.Atoi(digits)
	if !isTags || err != nil || node <= 0 {
		return 0, false
	}
	return node, isOverride
}

// Nodes returns the nodes that may have tags, ascending.
func Nodes(state *crdt.Replica) (nodes []int) {
	for key := range registers(state, Prefix) {
		if node, _ := NodeOf(key); node != 0 {
			nodes = append(nodes, node)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// override is a change of one tag at run time. Its JSON is the value of a register.
type override struct {
	name string

	Tag     string        `json:"tag,omitempty"`        // the new NAME=VALUE; "" if the tag is removed
	Expires time.Duration `json:"expires_ns,omitempty"` // see Tag.Expires

	// Over is the start tag with this name that the node had when the change was made, or "" if it had none. If the
	// node later starts with a different start tag, the override is outdated.
	Over string `json:"over,omitempty"`
}

// isInForce reports whether the override sets a tag that has not expired.
func (o override) isInForce(now time.Duration) bool {
	return o.Tag != "" && !Tag{o.Tag, o.Expires}.HasExpired(now)
}

func hasOverride(overrides []override, name string) bool {
	return slices.ContainsFunc(overrides, func(o override) bool { return o.name == name })
}

// listKey returns the key of the register that lists a node's tags that do not expire.
func listKey(node int) string { return Prefix + strconv.Itoa(node) }

func overrideKey(node int, name string) string { return listKey(node) + "/" + name }

// announced returns the tags in a node's list; see listKey.
func announced(state *crdt.Replica, node int) []string {
	if state == nil {
		return nil
	}
	text, _ := state.Read(listKey(node)).Value.(string)
	return strings.Fields(text)
}

// overrides returns the overrides of a node. It skips malformed registers, which no Owner would write.
func overrides(state *crdt.Replica, node int) (all []override) {
	prefix := overrideKey(node, "")
	for key, value := range registers(state, prefix) {
		o := override{name: key[len(prefix):]}
		if err := json.Unmarshal([]byte(value), &o); err != nil {
			continue
		}
		isRemoval := o.Tag == ""
		if isRemoval || strings.HasPrefix(o.Tag, o.name+"=") {
			all = append(all, o)
		}
	}
	return all
}

// registers yields the key and value of each register whose key begins with prefix. It yields nothing for a nil state.
func registers(state *crdt.Replica, prefix string) iter.Seq2[string, string] {
	if state == nil {
		return func(func(string, string) bool) {}
	}
	return state.Registers(prefix)
}

// apply applies overrides to the tags in texts, and returns the tags that result at the time now, ascending.
func apply(texts []string, overrides []override, now time.Duration) (tags []Tag) {
	for _, text := range texts {
		if !hasOverride(overrides, Name(text)) {
			tags = append(tags, Tag{Text: text})
		}
	}
	for _, o := range overrides {
		if o.isInForce(now) {
			tags = append(tags, Tag{o.Tag, o.Expires})
		}
	}

	slices.SortFunc(tags, func(a, b Tag) int { return strings.Compare(a.Text, b.Text) })
	return tags
}
