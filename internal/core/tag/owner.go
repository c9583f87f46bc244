package tag

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/core/crdt"
)

// Owner is a node that writes its own tags. Its methods take its shared state, which may be nil.
type Owner struct {
	Node  int
	Start []string // the tags of its command line, ascending
}

// Change sets or removes some tags. Their names are valid and distinct.
type Change struct {
	Set    []string      // NAME=VALUE
	TTL    time.Duration // after which the tags of Set expire; 0 means never
	Remove []string      // names

	// Recorded says that the command line of the node's next start has the change, too. For a tag with a TTL
	// that means that the command line has no tag of its name.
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

// StartTags returns what a recorded change makes of the tags of a command line.
func (c Change) StartTags(before []string) ([]string, error) {
	rest := Remove(before, c.Names()...)
	if c.TTL != 0 {
		return rest, nil
	}
	return Add(rest, c.Set...)
}

// CheckCount fails if the change gives a node, which has some tags, more than MaxCount.
func (c Change) CheckCount(node int, tags []string) error {
	if count := len(Remove(tags, c.Names()...)) + len(c.Set); count > max(MaxCount, len(tags)) {
		return fmt.Errorf("node %d would have %d tags, but the limit is %d; remove some first", node, count, MaxCount)
	}
	return nil
}

// Tags returns the tags that the node has at a time, ascending.
func (o Owner) Tags(state *crdt.Replica, now time.Duration) []Tag {
	return apply(o.Start, slices.DeleteFunc(overrides(state, o.Node), o.isOutdated), now)
}

// Announce returns the writes that make other nodes see what Tags returns. They are needed after a start, and
// when registers of an earlier process of the node have arrived.
func (o Owner) Announce(state *crdt.Replica) (writes []crdt.Write) {
	all := overrides(state, o.Node)
	for _, old := range all {
		if o.isOutdated(old) {
			writes = append(writes, o.deletion(old.name))
		}
	}
	return append(writes, o.list(state, slices.DeleteFunc(all, o.isOutdated))...)
}

// Prepare returns the writes that make a change at a time, and the owner after them. isComplete says that the
// state has all earlier writes of the node.
func (o Owner) Prepare(state *crdt.Replica, now time.Duration, c Change, isComplete bool) (
	next Owner, writes []crdt.Write, err error) {
	if err = c.CheckCount(o.Node, Texts(o.Tags(state, now))); err != nil {
		return o, nil, err
	}
	if next = o; c.Recorded {
		if next.Start, err = c.StartTags(o.Start); err != nil {
			return o, nil, err
		}
	}
	names, before := c.Names(), overrides(state, o.Node)
	var after []override
	for _, old := range before {
		switch {
		case slices.Contains(names, old.name):
		// An expired override is still needed if it hides a start tag, and an incomplete state may lack its renewal.
		case next.isOutdated(old), isComplete && old.Over == "" && !old.isInForce(now):
			writes = append(writes, o.deletion(old.name))
		default:
			after = append(after, old)
		}
	}
	for _, name := range names {
		changed := override{name: name, Tag: Find(c.Set, name), Over: Find(next.Start, name)}
		if changed.Tag != "" && c.TTL != 0 {
			changed.Expires = now + c.TTL
		}
		exists := slices.ContainsFunc(before, func(old override) bool { return old.name == name })
		if changed.Tag != changed.Over || changed.Expires != 0 {
			if after = append(after, changed); !isComplete || !slices.Contains(before, changed) {
				value, _ := json.Marshal(changed) // cannot fail: it has only texts and a number
				writes = append(writes, crdt.Write{Op: crdt.Set, Key: overrideKey(o.Node, name), Value: string(value)})
			}
		} else if exists || !isComplete {
			writes = append(writes, o.deletion(name))
		}
	}
	return next, append(writes, next.list(state, after)...), nil
}

func (o Owner) isOutdated(old override) bool { return old.Over != Find(o.Start, old.name) }

func (o Owner) deletion(name string) crdt.Write {
	return crdt.Write{Op: crdt.Delete, Key: overrideKey(o.Node, name)}
}

// list returns the write of the register with the tags that do not expire, unless it is right already.
func (o Owner) list(state *crdt.Replica, overrides []override) []crdt.Write {
	texts := Texts(slices.DeleteFunc(apply(o.Start, overrides, 0), func(t Tag) bool { return t.Expires != 0 }))
	switch {
	case slices.Equal(texts, announced(state, o.Node)):
		return nil
	case len(texts) == 0:
		return []crdt.Write{{Op: crdt.Delete, Key: listKey(o.Node)}}
	}
	return []crdt.Write{{Op: crdt.Set, Key: listKey(o.Node), Value: strings.Join(texts, " ")}}
}
