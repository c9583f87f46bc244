package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/crdt"
	"gossip/internal/gossip"
	"gossip/internal/param"
	"gossip/internal/wire"
)

// tagsPrefix and the id of a node are the key of a register with its tags. Only that node writes it.
const tagsPrefix = "@tags/"

func tagsKey(id int) string { return tagsPrefix + strconv.Itoa(id) }

// awaitPeer waits for something that needs a peer, unless none can be reached. It reports false if the time
// was over first.
func (n *Node) awaitPeer(ctx context.Context, until func(*driver) bool) bool {
	ctx, cancel := context.WithTimeout(ctx, maxConfirmRounds*n.cfg.StallTime)
	defer cancel()
	return n.await(ctx, func(d *driver) bool {
		return until(d) || !slices.ContainsFunc(d.peers, (*peer).isReachable)
	})
}

func (d *driver) read(key string) crdt.Value {
	if d.core.State() == nil {
		return crdt.Value{Key: key}
	}
	return d.core.State().Read(key)
}

// writeState makes writes until one is refused. It replies when they are safe, like acknowledge.
func writeState(ctx context.Context, n *Node, payload json.RawMessage) (_ any, err error) {
	var query wire.WriteRequest
	if err := wire.ParseWrites(payload, &query); err != nil {
		return nil, err
	}
	incomplete := n.fetchState(ctx)
	var version uint64
	applied := 0
	n.do(func(d *driver) {
		for ; applied < len(query.Writes); applied++ {
			if err = d.writeForClient(&query.Writes[applied]); err != nil {
				err = &wire.RefusedWrite{Reason: err, Applied: applied}
				return
			}
			version = d.core.State().Self().Version
		}
	})
	if applied == 0 {
		return nil, err
	}
	result := wire.WriteReply{Node: n.cfg.ID, Writes: len(query.Writes), Holders: 1, Incomplete: incomplete}
	n.awaitPeer(ctx, func(d *driver) bool {
		if d.core.Confirmed(version) {
			result.Holders = 2
		}
		canConfirm := func(p *peer) bool { return p.isReachable() && !p.isVolatile }
		return result.Holders == 2 || !slices.ContainsFunc(d.peers, canConfirm)
	})
	if disk := n.driver.journal; disk != nil { // it never changes, and has locks of its own
		if err := disk.Sync(); err != nil {
			return nil, fmt.Errorf("%w; the write may still spread", errDisk(n.cfg.ID, err))
		}
	}
	return result, err // the writes before a refused one are as safe as any
}

func (d *driver) writeForClient(w *crdt.Write) error {
	switch {
	case strings.HasPrefix(w.Key, tagsPrefix):
		return fmt.Errorf("keys that begin with %s are reserved for node tags; set tags with --tag", tagsPrefix)
	case d.draining:
		return errStopping(d.cfg.ID)
	case d.diskErr != nil:
		return errDisk(d.cfg.ID, d.diskErr)
	}
	_, err := d.step(gossip.Event{Kind: gossip.Write, Write: w})
	if err == gossip.ErrFull {
		return d.errStateFull()
	}
	return err
}

// errStateFull says what would make room. A deleted key keeps a tombstone, so deleting helps at once only if
// the values are large.
func (d *driver) errStateFull() error {
	usage, grace := d.stateUsage(), param.FormatDuration(cmp.Or(d.cfg.Grace, gossip.DefaultGrace))
	text := fmt.Sprintf("node %d is full: its keys have reached the limit of %d bytes",
		d.cfg.ID, d.cfg.StoreLimit)
	if usage.Tombstones > 0 {
		text += fmt.Sprintf(", and %d bytes are tombstones of deleted keys and elements", usage.Tombstones)
	}
	return fmt.Errorf("%s; deleting a key frees its value at once, but its tombstone of over 256 bytes only "+
		"after --grace (%s); for more room, start a network with a larger --store-limit", text, grace)
}

func (d *driver) stateUsage() crdt.Usage {
	if d.core.State() == nil {
		return crdt.Usage{}
	}
	return d.core.State().Usage()
}

// noteStateSize calls Config.OnLargeState when the shared state, or the messages, have grown to take most of
// the memory.
func (d *driver) noteStateSize() {
	const large = 4 << 20
	state, messages := d.stateUsage().Total+d.core.PulledBytes(), d.core.Store().Bytes()
	if isLarge := state > messages; max(state, messages) > large && isLarge != d.stateIsLarge {
		if d.stateIsLarge = isLarge; d.cfg.OnLargeState != nil {
			d.cfg.OnLargeState(isLarge)
		}
	}
}

// noteStatePacket is called after the core has had an Offer or a Delta.
func (d *driver) noteStatePacket(from gossip.NodeID, packet *gossip.StatePacket) {
	if p := d.peer(from); p != nil {
		p.isVolatile = packet.Volatile
	}
	d.noteStateSize()
	before := d.stateOverflows
	if d.stateOverflows = d.core.StateOverflows(); d.stateOverflows && !before {
		d.cfg.Log.Warn("no room for the shared state of a peer: delete keys, or raise --store-limit",
			"peer", from, "state_bytes", d.stateUsage().Total, "limit_bytes", d.cfg.StoreLimit)
	}
}

// noteState tells the journal and the watchers of a change.
func (d *driver) noteState(a *gossip.Action) {
	news := a.Packet.Control.State
	if d.journal != nil {
		for record := range stateRecords(news.Delta) {
			d.journal.Append(record)
		}
	}
	d.limitReaders()
	d.noteStateSize()
	wants := func(q wire.WatchRequest) bool { return q.State }
	if !slices.ContainsFunc(d.watchers, func(w *watcher) bool { return wants(w.query) }) {
		return
	}
	for _, key := range news.Changed {
		e := wire.Event{Event: wire.StateEvent, From: int(a.Peer), Key: key}
		e.Kind, e.Value = d.core.State().Excerpt(key)
		d.report(e, wants)
	}
}

// announceTags replaces the tags of an earlier life of this node.
func (d *driver) announceTags() {
	w := crdt.Write{Op: crdt.Set, Key: tagsKey(d.cfg.ID), Value: strings.Join(d.cfg.Tags, " ")}
	if w.Value == "" {
		w.Op = crdt.Delete
	}
	if !d.draining && !slices.Equal(d.tagsOf(d.cfg.ID), d.cfg.Tags) {
		d.step(gossip.Event{Kind: gossip.Write, Write: &w})
	}
}

func (d *driver) tagsOf(id int) []string {
	text, _ := d.read(tagsKey(id)).Value.(string)
	return strings.Fields(text)
}

// setInput changes the value that the node brings to an aggregation.
func setInput(_ context.Context, n *Node, query wire.InputRequest) (any, error) {
	if query.Input == nil || math.Abs(*query.Input) > gossip.MaxValue {
		return nil, errors.New("input must be a number from -1e290 to 1e290")
	}
	return n.change(func(d *driver) (bool, error) {
		amount := *query.Input - d.cfg.value()
		_, err := d.step(gossip.Event{Kind: gossip.AddInput, Amount: amount})
		if err == nil {
			d.cfg.Value = query.Input
		}
		return amount != 0, err
	})
}
