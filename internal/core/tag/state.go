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

// Prefix begins the keys of the shared state that hold tags.
const Prefix = "@tags/"

// Tag is a tag that a node has.
type Tag struct {
	Text    string        // NAME=VALUE
	Expires time.Duration // since the Unix epoch, by the clock of its owner; 0 means never
}

// HasExpired reports whether the tag has ended at a time since the Unix epoch.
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

// NodeOf returns the node whose tags a key of the shared state holds, or 0, and whether the key is an override.
func NodeOf(key string) (node int, isOverride bool) {
	rest, isTags := strings.CutPrefix(key, Prefix)
	digits, _, isOverride := strings.Cut(rest, "/")
	if node, err := strconv.Atoi(digits); isTags && err == nil && node > 0 {
		return node, isOverride
	}
	return 0, false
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

	Tag     string        `json:"tag,omitempty"` // "" if the tag is removed
	Expires time.Duration `json:"expires_ns,omitempty"`
	// Over is the start tag of this name at the time of the change. A start with another one ends the override.
	Over string `json:"over,omitempty"`
}

func (o override) isInForce(now time.Duration) bool {
	return o.Tag != "" && !Tag{o.Tag, o.Expires}.HasExpired(now)
}

func listKey(node int) string { return Prefix + strconv.Itoa(node) }

func overrideKey(node int, name string) string { return listKey(node) + "/" + name }

func announced(state *crdt.Replica, node int) []string {
	if state == nil {
		return nil
	}
	text, _ := state.Read(listKey(node)).Value.(string)
	return strings.Fields(text)
}

// overrides leaves out registers that no owner would write.
func overrides(state *crdt.Replica, node int) (all []override) {
	prefix := overrideKey(node, "")
	for key, value := range registers(state, prefix) {
		o := override{name: key[len(prefix):]}
		if json.Unmarshal([]byte(value), &o) == nil && (o.Tag == "" || strings.HasPrefix(o.Tag, o.name+"=")) {
			all = append(all, o)
		}
	}
	return all
}

func registers(state *crdt.Replica, prefix string) iter.Seq2[string, string] {
	if state == nil {
		return func(func(string, string) bool) {}
	}
	return state.Registers(prefix)
}

// apply returns what overrides make of some tags at a time, ascending.
func apply(texts []string, overrides []override, now time.Duration) (tags []Tag) {
	for _, text := range texts {
		if !slices.ContainsFunc(overrides, func(o override) bool { return o.name == Name(text) }) {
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
