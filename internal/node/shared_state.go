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
	return n.await(ctx, func(s *driver) bool {
		return until(s) || !slices.ContainsFunc(s.peers, (*peer).isReachable)
	})
}

func (s *driver) read(key string) crdt.Value {
	if s.core.State() == nil {
		return crdt.Value{Key: key}
	}
	return s.core.State().Read(key)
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
	n.do(func(s *driver) {
		for ; applied < len(query.Writes); applied++ {
			if err = s.writeForClient(&query.Writes[applied]); err != nil {
				err = &wire.RefusedWrite{Reason: err, Applied: applied}
				return
			}
			version = s.core.State().Self().Version
		}
	})
	if applied == 0 {
		return nil, err
	}
	result := wire.WriteReply{Node: n.cfg.ID, Writes: len(query.Writes), Holders: 1, Incomplete: incomplete}
	n.awaitPeer(ctx, func(s *driver) bool {
		if s.core.Confirmed(version) {
			result.Holders = 2
		}
		canConfirm := func(p *peer) bool { return p.isReachable() && !p.isVolatile }
		return result.Holders == 2 || !slices.ContainsFunc(s.peers, canConfirm)
	})
	if disk := n.driver.journal; disk != nil { // it never changes, and has locks of its own
		if err := disk.Sync(); err != nil {
			return nil, fmt.Errorf("%w; the write may still spread", errDisk(n.cfg.ID, err))
		}
	}
	return result, err // the writes before a refused one are as safe as any
}

func (s *driver) writeForClient(w *crdt.Write) error {
	switch {
	case strings.HasPrefix(w.Key, tagsPrefix):
		return fmt.Errorf("keys that begin with %s are reserved for node tags; set tags with --tag", tagsPrefix)
	case s.draining:
		return errStopping(s.cfg.ID)
	case s.diskErr != nil:
		return errDisk(s.cfg.ID, s.diskErr)
	}
	_, err := s.step(gossip.Event{Kind: gossip.Write, Write: w})
	if err == gossip.ErrFull {
		return s.errStateFull()
	}
	return err
}

// errStateFull says what would make room. A deleted key keeps a tombstone, so deleting helps at once only if
// the values are large.
func (s *driver) errStateFull() error {
	usage, grace := s.stateUsage(), param.FormatDuration(cmp.Or(s.cfg.Grace, gossip.DefaultGrace))
	text := fmt.Sprintf("node %d is full: its keys have reached the limit of %d bytes",
		s.cfg.ID, s.cfg.StoreLimit)
	if usage.Tombstones > 0 {
		text += fmt.Sprintf(", and %d bytes are tombstones of deleted keys and elements", usage.Tombstones)
	}
	return fmt.Errorf("%s; deleting a key frees its value at once, but its tombstone of over 256 bytes only "+
		"after --grace (%s); for more room, start a network with a larger --store-limit", text, grace)
}

func (s *driver) stateUsage() crdt.Usage {
	if s.core.State() == nil {
		return crdt.Usage{}
	}
	return s.core.State().Usage()
}

// noteStateSize calls Config.OnLargeState when the shared state, or the messages, have grown to take most of
// the memory.
func (s *driver) noteStateSize() {
	const large = 4 << 20
	state, messages := s.stateUsage().Total+s.core.PulledBytes(), s.core.Store().Bytes()
	if isLarge := state > messages; max(state, messages) > large && isLarge != s.stateIsLarge {
		if s.stateIsLarge = isLarge; s.cfg.OnLargeState != nil {
			s.cfg.OnLargeState(isLarge)
		}
	}
}

// noteStatePacket is called after the core has had an Offer or a Delta.
func (s *driver) noteStatePacket(from gossip.NodeID, packet *gossip.StatePacket) {
	if p := s.peer(from); p != nil {
		p.isVolatile = packet.Volatile
	}
	s.noteStateSize()
	before := s.stateOverflows
	if s.stateOverflows = s.core.StateOverflows(); s.stateOverflows && !before {
		s.cfg.Log.Warn("no room for the shared state of a peer: delete keys, or raise --store-limit",
			"peer", from, "state_bytes", s.stateUsage().Total, "limit_bytes", s.cfg.StoreLimit)
	}
}

// noteState tells the journal and the watchers of a change.
func (s *driver) noteState(a *gossip.Action) {
	news := a.Packet.Control.State
	if s.journal != nil {
		for record := range stateRecords(news.Delta) {
			s.journal.Append(record)
		}
	}
	s.limitReaders()
	s.noteStateSize()
	wants := func(q wire.WatchRequest) bool { return q.State }
	if !slices.ContainsFunc(s.watchers, func(w *watcher) bool { return wants(w.query) }) {
		return
	}
	for _, key := range news.Changed {
		e := wire.Event{Event: wire.StateEvent, From: int(a.Peer), Key: key}
		e.Kind, e.Value = s.core.State().Excerpt(key)
		s.report(e, wants)
	}
}

// announceTags replaces the tags of an earlier life of this node.
func (s *driver) announceTags() {
	w := crdt.Write{Op: crdt.Set, Key: tagsKey(s.cfg.ID), Value: strings.Join(s.cfg.Tags, " ")}
	if w.Value == "" {
		w.Op = crdt.Delete
	}
	if !s.draining && !slices.Equal(s.tagsOf(s.cfg.ID), s.cfg.Tags) {
		s.step(gossip.Event{Kind: gossip.Write, Write: &w})
	}
}

func (s *driver) tagsOf(id int) []string {
	text, _ := s.read(tagsKey(id)).Value.(string)
	return strings.Fields(text)
}

// setInput changes the value that the node brings to an aggregation.
func setInput(_ context.Context, n *Node, query wire.InputRequest) (any, error) {
	if query.Input == nil || math.Abs(*query.Input) > gossip.MaxValue {
		return nil, errors.New("input must be a number from -1e290 to 1e290")
	}
	return n.change(func(s *driver) (bool, error) {
		amount := *query.Input - s.cfg.value()
		_, err := s.step(gossip.Event{Kind: gossip.AddInput, Amount: amount})
		if err == nil {
			s.cfg.Value = query.Input
		}
		return amount != 0, err
	})
}
