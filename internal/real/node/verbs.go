package node

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

type handler struct {
	verb      string
	run       run
	waits     bool      // run may wait for long, until ctx ends
	parseText parseText // instead of run, if the verb publishes
}

// run carries out a request. It writes the reply, or returns what was wrong with the request.
type run func(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error

var verbs = []handler{
	{verb: wire.VerbNew, parseText: withoutTopic(wire.ParseNew)},
	{verb: wire.VerbPost, parseText: withoutTopic(wire.ParsePost)},
	{verb: wire.VerbPublish, parseText: wire.ParsePublish},
	{verb: wire.VerbUrgent, parseText: wire.ParseUrgent},
	{verb: wire.VerbOpen, run: misplaced(wire.VerbOpen + " must be the first line of a connection, " +
		"and this connection is already open")},
	{verb: wire.VerbWatch, run: misplaced(wire.VerbWatch + " requires a persistent connection: " +
		"send " + wire.VerbOpen + ":{} first")},
	{verb: wire.VerbRelay, run: handleRelay},
	{verb: wire.VerbGet, run: handleGet},
	{verb: wire.VerbPeers, run: handlePeers},
	{verb: wire.VerbRemove, run: handleRemove},
	{verb: wire.VerbStatus, run: handleStatus},
	{verb: wire.VerbMessages, run: handleMessages},
	{verb: wire.VerbConnect, run: inJSON(connectPeer)},
	{verb: wire.VerbReplace, run: inJSON(replacePeers)},
	{verb: wire.VerbReady, run: inJSON(ready), waits: true},
	{verb: wire.VerbAwait, run: inJSON(await), waits: true},
	{verb: wire.VerbTrace, run: handleTrace},
	{verb: wire.VerbDeliveries, run: handleDeliveries},
	{verb: wire.VerbMembers, run: handleMembers},
	{verb: wire.VerbSample, run: handleSample, waits: true},
	{verb: wire.VerbWrite, run: inJSON(writeState), waits: true},
	{verb: wire.VerbRead, run: handleRead, waits: true},
	{verb: wire.VerbInput, run: inJSON(setInput)},
	{verb: wire.VerbSubscribe, run: inJSON(subscribeTopics)},
	{verb: wire.VerbUnsubscribe, run: inJSON(unsubscribeTopics)},
	{verb: wire.VerbTag, run: changesTags(wire.ParseTag), waits: true},
	{verb: wire.VerbUntag, run: changesTags(wire.ParseUntag), waits: true},
	{verb: wire.VerbLocate, run: handleLocate},
	{verb: wire.VerbRing, run: handleRing},
	{verb: wire.VerbEvict, run: inJSON(evictMember)},
	{verb: wire.VerbStop, run: handleStop},
}

// inJSON handles a verb whose payload and reply are JSON.
func inJSON[Q any](handle func(ctx context.Context, n *Node, query Q) (any, error)) run {
	return func(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error {
		var query Q
		if err := wire.ParseJSON(payload, &query); err != nil {
			return err
		}
		result, err := handle(ctx, n, query)
		if err != nil {
			return err
		}
		return reply(out, result)
	}
}

func unknownVerb(verb string) error {
	names := make([]string, len(verbs))
	for i, h := range verbs {
		names[i] = h.verb
	}
	return fmt.Errorf("unknown verb %.40q; the verbs are %s", verb, strings.Join(names, " "))
}

// misplaced refuses a verb that is allowed only elsewhere in a connection.
func misplaced(why string) run {
	return func(context.Context, *Node, []byte, *bufio.Writer) error { return errors.New(why) }
}

// reply writes v as a line of JSON. It always returns nil: Flush returns the error.
func reply(out *bufio.Writer, v any) error {
	_, _ = out.Write(wire.AppendJSON(nil, v))
	return nil
}

func replyError(out *bufio.Writer, err error) {
	r := wire.NewErrorReply(err)
	if duplicate := (*DuplicateError)(nil); errors.As(err, &duplicate) {
		r.FirstAddr = duplicate.First
	}
	_ = reply(out, r)
}

func handleRelay(_ context.Context, n *Node, payload []byte, _ *bufio.Writer) (err error) {
	n.do(func(d *driver) {
		var packet gossip.Packet
		if packet, err = d.parseOneShotRelay(payload); err == nil {
			err = d.receivePacket(packet.Path.Last(), packet)
		}
	})
	return err
}

func handlePeers(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var peers []wire.PeerStatus
	n.do(func(d *driver) { peers = d.status().Peers })
	_, _ = out.Write(wire.AppendPeers(nil, peers, nameOf))
	return nil
}

func handleRemove(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	id, err := wire.ParseNodeID(payload)
	if err != nil {
		return err
	}
	if n.cfg.hasMembership() {
		return errOwnPeers
	}
	changed := false
	n.do(func(d *driver) { changed = n.dropPeer(d, id) })
	if !changed {
		return errNoPeer(id, n.cfg.ID)
	}
	return reply(out, wire.ChangeReply{Node: n.cfg.ID, Changed: true})
}

func connectPeer(_ context.Context, n *Node, p wire.Peer) (any, error) {
	if n.cfg.hasMembership() {
		return nil, errOwnPeers
	}
	if _, err := n.cfg.checkPeers([]wire.Peer{p}); err != nil {
		return nil, err
	}
	return n.change(func(d *driver) (bool, error) {
		if known := d.peer(gossip.NodeID(p.ID)); known != nil {
			p.Weight, p.Direction = cmp.Or(p.Weight, known.Weight), cmp.Or(p.Direction, known.Direction)
		} else if err := d.cfg.checkDegree(len(d.peers) + 1); err != nil {
			return false, err
		}
		return n.addPeer(d, p), nil
	})
}

func replacePeers(_ context.Context, n *Node, payload json.RawMessage) (any, error) {
	var list []wire.Peer
	if err := wire.ParseLists(payload, &list); err != nil {
		return nil, err
	}
	peers, err := n.cfg.checkPeers(list)
	if err != nil {
		return nil, err
	}
	return n.change(func(d *driver) (bool, error) {
		d.followUploadRate(list)
		d.followConduct(list)
		if n.cfg.hasMembership() {
			return d.setConditions(list), nil
		}
		return n.setPeers(d, peers), nil
	})
}

func (n *Node) change(apply func(*driver) (changed bool, err error)) (_ any, err error) {
	result := wire.ChangeReply{Node: n.cfg.ID}
	n.do(func(d *driver) {
		if d.draining {
			err = errStopping(n.cfg.ID)
			return
		}
		result.Changed, err = apply(d)
		d.cfg.HiddenNodes = d.cfg.HiddenNodes && !result.Changed
	})
	return result, err
}

func handleStatus(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var status wire.Status
	n.do(func(d *driver) { status = d.status() })
	status.Identity, status.StartedNS, status.Refused = n.identity, n.started.UnixNano(), n.refused.status()
	return reply(out, status)
}

func ready(ctx context.Context, n *Node, wait wire.ReadyRequest) (any, error) {
	ctx, cancel, err := waitContext(ctx, wait.TimeoutMS)
	if err != nil {
		return nil, err
	}
	defer cancel()
	var r wire.ReadyReply
	n.Ready(ctx)
	n.do(func(d *driver) { r.Ready, r.Down = d.isReady(), d.linksDown() })
	return r, nil
}

func handleStop(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	var stop wire.StopRequest
	if err := wire.ParseJSON(payload, &stop); err != nil {
		return err
	}
	if stop.StartID != n.cfg.StartID {
		return errOtherRun(n.cfg)
	}
	unsent, handedOn := n.drain(departure{whole: stop.WholeNetwork, mayReturn: stop.Restarts})
	err := reply(out, wire.StopReply{Node: n.cfg.ID, Unsent: unsent, HandedOn: handedOn})
	_ = out.Flush()
	n.stop.Do(func() { close(n.stopped) })
	return err
}

func await(ctx context.Context, n *Node, wanted wire.AwaitRequest) (any, error) {
	w, err := newStoreWaiter(wanted)
	if err != nil {
		return nil, err
	}
	ctx, cancel, err := waitContext(ctx, wanted.TimeoutMS)
	if err != nil {
		return nil, err
	}
	defer cancel()
	return n.awaitMessages(ctx, w), nil
}

func (d *driver) status() wire.Status {
	store := d.core.Store()
	status := wire.Status{
		Addr:        d.cfg.Addr,
		Messages:    store.Len(),
		Unread:      d.marks.countUnread(store),
		Topics:      d.core.Topics(),
		StoredBytes: store.Bytes(),
		Forgotten:   store.End() - store.Len(),
		Full:        store.Full(),
		StateBytes:  d.stateUsage().Total,
		StateFull:   d.core.StateFull() || d.core.StateOverflows(),
		Damage:      d.damage,
		Conduct:     d.core.Conduct(),
		Peers:       make([]wire.PeerStatus, len(d.peers)),
		Draining:    d.draining,
		Dropped:     d.dropped,
		Uploading:   d.uplink.relays,
		Pending:     d.protocol.Waits && d.core.Active(),
		Spreading:   d.protocol.IsBestEffort() && d.core.Active(),
		Grafting:    d.core.IsGrafting(),
		Timers:      d.timers.OfProtocol(),
		Protocol:    d.protocol.Name,
		Params:      d.params,
		Signed:      d.cfg.Signer != nil,
		Compress:    d.cfg.Compress,
		Traffic:     d.traffic,
		Counts:      new(d.counts),
		Metrics:     d.core.Measurements(),
	}
	for i, p := range d.peers {
		status.Peers[i] = wire.PeerStatus{Peer: p.Peer, Link: wire.LinkDown}
		if p.link != nil {
			status.Peers[i].Link = wire.LinkUp
		}
	}
	if d.overlay != nil {
		d.describeMembers(&status)
	}
	if estimate, ok := d.core.Estimate(); ok {
		status.Estimate = &estimate
	}
	if testError, ok := d.core.TestError(); ok {
		status.TestError = &testError
	}
	return status
}
