package node

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

func (d *driver) tagOwner() tag.Owner { return tag.Owner{Node: d.cfg.ID, Start: d.cfg.Tags} }

// tagsOf returns the current tags of a node, which may be this node.
func (d *driver) tagsOf(id int) []tag.Tag {
	if id == d.cfg.ID {
		return d.tagOwner().Tags(d.core.State(), d.clock.now)
	}
	return tag.Of(d.core.State(), id, d.clock.now)
}

func (d *driver) describeTags(id int) wire.NodeTags {
	return wire.NewNodeTags(d.tagsOf(id), d.clock.now)
}

// announceTags writes the node's start tags to the shared state, where they replace those of an earlier process.
func (d *driver) announceTags() {
	if d.draining {
		return
	}
	for _, w := range d.tagOwner().Announce(d.core.State()) {
		d.step(gossip.Event{Kind: gossip.Write, Write: &w})
	}
}

// changesTags returns the handler for a verb that changes tags. Like writeState, the handler replies only when a peer
// and the journal hold the change.
func changesTags(parse func([]byte) (tag.Change, error)) run {
	return inJSON(func(ctx context.Context, n *Node, payload json.RawMessage) (any, error) {
		change, err := parse(payload)
		if err != nil {
			return nil, invalid(err)
		}

		// A tag that expires is renewed by its client. Bound the wait, so that a silent peer does not delay a renewal.
		if change.TTL != 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, max(change.TTL/4, n.cfg.StallTime))
			defer cancel()
		}

		result := wire.TagsReply{ChangeReply: wire.ChangeReply{Node: n.cfg.ID}}
		result.Incomplete = n.fetchState(ctx)
		var version uint64 // the version of this node's last write; 0 if there is none
		n.do(func(d *driver) {
			before := d.tagsOf(d.cfg.ID)
			err = d.changeTags(change, !result.Incomplete)
			result.Changed = !slices.EqualFunc(before, d.tagsOf(d.cfg.ID), isSameTagIgnoringRenewal)
			result.NodeTags = d.describeTags(d.cfg.ID)
			if d.core.State() != nil {
				version = d.core.State().Self().Version
			}
		})

		result.Holders = 1 // this node
		if err == nil && version > 0 {
			result.Holders, err = n.awaitHolders(ctx, version)
		}
		return result, err
	})
}

// isSameTagIgnoringRenewal reports whether two tags are equal, apart from a renewal that has moved the expiry time.
func isSameTagIgnoringRenewal(a, b tag.Tag) bool {
	aExpires, bExpires := a.Expires != 0, b.Expires != 0
	return a.Text == b.Text && aExpires == bExpires
}

// changeTags applies a change completely or not at all. isComplete says that the shared state has all earlier writes of
// this node.
func (d *driver) changeTags(c tag.Change, isComplete bool) error {
	if err := d.checkWritable(); err != nil {
		return err
	}

	next, writes, err := d.tagOwner().Prepare(d.core.State(), d.clock.now, c, isComplete)
	if err != nil {
		return err
	}
	if len(writes) > 0 && d.stateUsage().Total+crdt.MaxGrowth(writes) >= d.cfg.StoreLimit {
		return fmt.Errorf("cannot change the tags: %w", d.errStateFull())
	}

	d.cfg.Tags = next.Start
	for i := range writes {
		if _, err := d.step(gossip.Event{Kind: gossip.Write, Write: &writes[i]}); err != nil {
			return err
		}
	}
	return nil
}
