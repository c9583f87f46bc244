package tag

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/core/crdt"
)

// Owner is a node that writes its own tags. Its methods take the node's replica of the shared state, which may be nil.
type Owner struct {
	Node  int
	Start []string // the start tags, which are on the node's command line; ascending
}

// Change sets or removes tags. Their names must be valid and distinct.
type Change struct {
	Set    []string      // the tags to set, as NAME=VALUE
	TTL    time.Duration // the time after which the tags in Set expire; 0 means never
	Remove []string      // the names of the tags to remove

	// Recorded says that the change also applies to the command line of the node's next start, and so to its start
	// tags. A tag with a TTL does not become a start tag, but it removes the start tag of the same name.
	Recorded bool
}

// Names returns the names of the tags that change.
func (c Change) Names() []string {
	names := slices.Clone(c.Remove)
	for _, tag := range c.Set {
		names = append(names, Name(tag))
	}
	return names
}

// StartTags applies a recorded change to the tags of a command line, and returns the new start tags.
func (c Change) StartTags(before []string) ([]string, error) {
	rest := Remove(before, c.Names()...)
	if c.TTL != 0 {
		return rest, nil
	}
	return Add(rest, c.Set...)
}

// CheckCount fails if the change would leave a node, which has the given tags, with more than MaxCount tags. A node
// that is already above the limit may make a change that does not add to its number of tags.
func (c Change) CheckCount(node int, tags []string) error {
	unchanged := Remove(tags, c.Names()...)
	count := len(unchanged) + len(c.Set)
	if count > max(MaxCount, len(tags)) {
		return fmt.Errorf("node %d would have %d tags, but the limit is %d; remove some first", node, count, MaxCount)
	}
	return nil
}

// Tags returns the tags that the node has at a time, ascending.
func (o Owner) Tags(state *crdt.Replica, now time.Duration) []Tag {
	current := slices.DeleteFunc(overrides(state, o.Node), o.isOutdated)
	return apply(o.Start, current, now)
}

// Announce returns the writes that make other nodes see what Tags returns. The writes delete outdated overrides, and
// update the list (see listUpdate). A node needs them after it starts, and whenever it receives registers that it wrote
// before a restart.
func (o Owner) Announce(state *crdt.Replica) (writes []crdt.Write) {
	all := overrides(state, o.Node)
	for _, old := range all {
		if o.isOutdated(old) {
			writes = append(writes, o.deletion(old.name))
		}
	}

	current := slices.DeleteFunc(all, o.isOutdated)
	return append(writes, o.listUpdate(state, current)...)
}

// Prepare returns the writes that make a change at the time now, and the Owner as it is after these writes.
// isComplete says that the state has all earlier writes of the node. Otherwise the node may have overrides that the
// state does not show yet.
func (o Owner) Prepare(state *crdt.Replica, now time.Duration, c Change, isComplete bool) (
	next Owner, writes []crdt.Write, err error) {
	tags := Texts(o.Tags(state, now))
	if err = c.CheckCount(o.Node, tags); err != nil {
		return o, nil, err
	}

	next = o
	if c.Recorded {
		if next.Start, err = c.StartTags(o.Start); err != nil {
			return o, nil, err
		}
	}

	// The overrides of other names stay, unless they have become useless.
	names := c.Names()
	before := overrides(state, o.Node)
	var after []override
	for _, old := range before {
		if slices.Contains(names, old.name) {
			continue
		}
		// An override that is not in force has removed its tag, or has expired. It is still needed if it hides a start
		// tag. It also stays if the state is incomplete, because a write that has not arrived may have renewed it.
		hasNoEffect := isComplete && old.Over == "" && !old.isInForce(now)
		if hasNoEffect || next.isOutdated(old) {
			writes = append(writes, o.deletion(old.name))
		} else {
			after = append(after, old)
		}
	}

	// A changed name needs an override, unless its start tag already has the new value. So each name gets either an
	// assignment or a deletion. That write is left out only if a complete state shows that it would change nothing.
	for _, name := range names {
		changed := override{name: name, Tag: Find(c.Set, name), Over: Find(next.Start, name)}
		if changed.Tag != "" && c.TTL != 0 {
			changed.Expires = now + c.TTL
		}

		needsOverride := changed.Tag != changed.Over || changed.Expires != 0
		if needsOverride {
			after = append(after, changed)
			if !isComplete || !slices.Contains(before, changed) {
				writes = append(writes, o.assignment(changed))
			}
		} else if !isComplete || hasOverride(before, name) {
			writes = append(writes, o.deletion(name))
		}
	}
	return next, append(writes, next.listUpdate(state, after)...), nil
}

// isOutdated reports whether the start tag of the override's name has changed since the override was made.
func (o Owner) isOutdated(old override) bool { return old.Over != Find(o.Start, old.name) }

// assignment returns the write that stores an override.
func (o Owner) assignment(changed override) crdt.Write {
	value, _ := json.Marshal(changed) // cannot fail: an override has only strings and a number
	return crdt.Write{Op: crdt.Set, Key: overrideKey(o.Node, changed.name), Value: string(value)}
}

// deletion returns the write that deletes the override of a name.
func (o Owner) deletion(name string) crdt.Write {
	return crdt.Write{Op: crdt.Delete, Key: overrideKey(o.Node, name)}
}

// listUpdate returns the write that updates the list, which is the register with the tags that do not expire. It
// returns nil if the list is up to date.
func (o Owner) listUpdate(state *crdt.Replica, overrides []override) []crdt.Write {
	const anyTime = 0 // the time matters only for tags that expire, which are left out
	tags := apply(o.Start, overrides, anyTime)
	permanent := slices.DeleteFunc(tags, func(t Tag) bool { return t.Expires != 0 })
	texts := Texts(permanent)

	switch {
	case slices.Equal(texts, announced(state, o.Node)):
		return nil
	case len(texts) == 0:
		return []crdt.Write{{Op: crdt.Delete, Key: listKey(o.Node)}}
	}
	return []crdt.Write{{Op: crdt.Set, Key: listKey(o.Node), Value: strings.Join(texts, " ")}}
}
