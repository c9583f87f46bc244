package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// awaitPeer waits for a condition that depends on a peer. It also stops waiting when no peer is reachable. It reports
// false if the wait timed out.
func (n *Node) awaitPeer(ctx context.Context, until func(*driver) bool) bool {
	ctx, cancel := context.WithTimeout(ctx, maxConfirmRounds*n.cfg.StallTime)
	defer cancel()
	return n.await(ctx, func(d *driver) bool {
		return until(d) || !slices.ContainsFunc(d.peers, (*peer).isReachable)
	})
}

// writeState applies the writes of a request, and stops at the first one that is refused. Like acknowledge, it replies
// only when a peer and the journal hold the writes.
func writeState(ctx context.Context, n *Node, payload json.RawMessage) (any, error) {
	var query wire.WriteRequest
	if err := wire.ParseWrites(payload, &query); err != nil {
		return nil, invalid(err)
	}

	incomplete := n.fetchState(ctx)
	var version uint64 // the version of the last applied write
	var refusal error  // why a write was refused; nil if all were applied
	applied := 0
	n.do(func(d *driver) {
		for ; applied < len(query.Writes); applied++ {
			if err := d.writeForClient(&query.Writes[applied]); err != nil {
				refusal = &wire.RefusedWrite{Reason: err, Applied: applied}
				return
			}
			version = d.core.State().Self().Version
		}
	})
	if applied == 0 {
		return nil, refusal
	}

	holders, diskErr := n.awaitHolders(ctx, version)
	if diskErr != nil {
		return nil, diskErr
	}
	result := wire.WriteReply{Node: n.cfg.ID, Writes: len(query.Writes), Holders: holders, Incomplete: incomplete}
	return result, refusal // the client learns of a refusal only after the writes before it are replicated
}

// awaitHolders waits until the writes of this node up to a version are held by a peer, unless no peer can confirm
// them. A durable node also waits until they are on disk. It returns how many nodes are known to hold the writes.
func (n *Node) awaitHolders(ctx context.Context, version uint64) (int, error) {
	holders := 1 // this node
	n.awaitPeer(ctx, func(d *driver) bool {
		if d.core.Confirmed(version) {
			holders = 2
			return true
		}
		canConfirm := func(p *peer) bool { return p.isReachable() && !p.isVolatile }
		return !slices.ContainsFunc(d.peers, canConfirm)
	})

	// Node.mu is not needed here: driver.journal never changes, and the journal has its own locks.
	if disk := n.driver.journal; disk != nil {
		if err := disk.Sync(); err != nil {
			return holders, fmt.Errorf("%w; the write may still spread", errDisk(n.cfg.ID, err))
		}
	}
	return holders, nil
}

// checkWritable returns the reason why the node accepts no writes from clients, or nil if it accepts them.
func (d *driver) checkWritable() error {
	switch {
	case d.draining:
		return errStopping(d.cfg.ID)
	case d.diskErr != nil:
		return errDisk(d.cfg.ID, d.diskErr)
	}
	return nil
}

func (d *driver) writeForClient(w *crdt.Write) error {
	if strings.HasPrefix(w.Key, tag.Prefix) {
		return fmt.Errorf("keys that begin with %s are reserved for node tags; change tags with set-tag or %s",
			tag.Prefix, wire.VerbTag)
	}
	if err := d.checkWritable(); err != nil {
		return err
	}

	_, err := d.step(gossip.Event{Kind: gossip.Write, Write: w})
	if err == gossip.ErrFull {
		return d.errStateFull()
	}
	return err
}

// errStateFull returns the error for a write that does not fit, with advice on how to make room. A deleted key leaves
// a tombstone, so deleting helps at once only if the values are large.
func (d *driver) errStateFull() error {
	usage := d.stateUsage()
	grace := param.FormatDuration(cmp.Or(d.cfg.Grace, gossip.DefaultGrace))

	text := fmt.Sprintf("node %d is full: its keys have reached the limit of %d bytes",
		d.cfg.ID, d.cfg.StoreLimit)
	if usage.Tombstones > 0 {
		text += fmt.Sprintf(", and %d bytes are tombstones of deleted keys and elements", usage.Tombstones)
	}
	return fmt.Errorf("%s; deleting a key frees its value at once, but its tombstone of over 256 bytes only "+
		"after --grace (%s); for more room, %s", text, grace, d.cfg.largerStoreAdvice())
}

// largerStoreAdvice says how to get a larger store. For a durable node, it names the way that keeps the data.
func (c Config) largerStoreAdvice() string {
	switch {
	case c.DurableDir == "":
		return "start a network with a larger --store-limit"
	case c.StartID == "": // the node is run by hand
		return "restart the node with a larger --store-limit"
	}
	return "stop the network, and resume it with a larger --store-limit"
}

func (d *driver) stateUsage() crdt.Usage {
	if d.core.State() == nil {
		return crdt.Usage{}
	}
	return d.core.State().Usage()
}

// noteStateSize calls Config.OnLargeState when the shared state becomes larger than the stored messages, and when it
// stops being larger. It makes no call while both are small.
func (d *driver) noteStateSize() {
	const smallBytes = 4 << 20
	stateBytes := d.stateUsage().Total + d.core.PulledBytes()
	messageBytes := d.core.Store().Bytes()
	isLarge := stateBytes > messageBytes
	if max(stateBytes, messageBytes) <= smallBytes || isLarge == d.stateIsLarge {
		return
	}

	d.stateIsLarge = isLarge
	if d.cfg.OnLargeState != nil {
		d.cfg.OnLargeState(isLarge)
	}
}

// noteStatePacket is called after the core has handled an Offer or a Delta.
func (d *driver) noteStatePacket(from gossip.NodeID, packet *gossip.StatePacket) {
	if p := d.peer(from); p != nil {
		p.isVolatile = packet.Volatile
	}

	d.noteStateSize()
	overflowedBefore := d.stateOverflows
	d.stateOverflows = d.core.StateOverflows()
	if d.stateOverflows && !overflowedBefore {
		d.cfg.Log.Warn("no room for the shared state of a peer: delete keys, or raise --store-limit",
			"peer", from, "state_bytes", d.stateUsage().Total, "limit_bytes", d.cfg.StoreLimit)
	}
}

// noteState passes a change of the shared state to the journal and the watchers.
func (d *driver) noteState(a *gossip.Action) {
	news := a.Packet.Control.State
	if d.journal != nil {
		for record := range stateRecords(news.Delta) {
			d.journal.Append(record)
		}
	}
	d.limitReaders()
	d.noteStateSize()
	d.tagWatch.noteKeys(news.Changed)

	wants := func(q wire.WatchRequest) bool { return q.State }
	if !slices.ContainsFunc(d.watchers, func(w *watcher) bool { return wants(w.query) }) {
		return
	}

	for _, key := range news.Changed {
		if _, isOverride := tag.NodeOf(key); isOverride {
			continue // this key changes with each renewal of a tag, so watchers get tag events instead
		}
		e := wire.Event{Event: wire.StateEvent, From: int(a.Peer), Key: key}
		e.Kind, e.Value = d.core.State().Excerpt(key)
		d.report(e, wants)
	}
}

// setInput changes the node's input to an aggregation.
func setInput(_ context.Context, n *Node, query wire.InputRequest) (any, error) {
	if query.Input == nil || math.Abs(*query.Input) > gossip.MaxValue {
		return nil, invalid(errors.New("input must be a number from -1e290 to 1e290"))
	}

	return n.change(func(d *driver) (bool, error) {
		if d.lies.claim != "" {
			return false, errors.New("a lie fault sets the value of this node; heal that fault first")
		}

		amount := *query.Input - d.cfg.value()
		_, err := d.step(gossip.Event{Kind: gossip.AddInput, Amount: amount})
		if err == nil {
			d.cfg.Value = query.Input
		}
		if conduct := d.core.Conduct(); conduct.IsLying() {
			d.setConduct(conduct) // a liar without an explicit claim reports its input, which has changed
		}
		return amount != 0, err
	})
}
