package node

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"gossip/internal/gossip"
	"gossip/internal/wire"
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
	{verb: wire.VerbNew, parseText: wire.ParseNew},
	{verb: wire.VerbPost, parseText: wire.ParsePost},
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
	{verb: wire.VerbSample, run: handleSample},
	{verb: wire.VerbWrite, run: inJSON(writeState), waits: true},
	{verb: wire.VerbRead, run: handleRead, waits: true},
	{verb: wire.VerbInput, run: inJSON(setInput)},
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
	n.do(func(s *driver) {
		var packet gossip.Packet
		if packet, err = s.parseOneShotRelay(payload); err == nil {
			err = s.receivePacket(packet.Path.Last(), packet)
		}
	})
	return err
}

func handlePeers(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var peers []wire.PeerStatus
	n.do(func(s *driver) { peers = s.status().Peers })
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
	n.do(func(s *driver) { changed = n.dropPeer(s, id) })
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
	return n.change(func(s *driver) (bool, error) {
		if known := s.peer(gossip.NodeID(p.ID)); known != nil {
			p.Weight = cmp.Or(p.Weight, known.Weight)
		} else if err := s.cfg.checkDegree(len(s.peers) + 1); err != nil {
			return false, err
		}
		return n.addPeer(s, p), nil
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
	if n.cfg.hasMembership() {
		return n.change(func(s *driver) (bool, error) { return s.setConditions(list), nil })
	}
	return n.change(func(s *driver) (bool, error) { return n.setPeers(s, peers), nil })
}

func (n *Node) change(apply func(*driver) (changed bool, err error)) (_ any, err error) {
	result := wire.ChangeReply{Node: n.cfg.ID}
	n.do(func(s *driver) {
		if s.draining {
			err = errStopping(n.cfg.ID)
			return
		}
		result.Changed, err = apply(s)
		s.cfg.HiddenNodes = s.cfg.HiddenNodes && !result.Changed
	})
	return result, err
}

func handleStatus(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var status wire.Status
	n.do(func(s *driver) { status = s.status() })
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
	n.do(func(s *driver) { r.Ready, r.Down = s.isReady(), s.linksDown() })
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
	unsent, handedOn := n.drain(stop.WholeNetwork)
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

func (s *driver) status() wire.Status {
	store := s.core.Store()
	status := wire.Status{
		Addr:        s.cfg.Addr,
		Messages:    store.Len(),
		Unread:      store.LenFrom(s.firstUnread),
		StoredBytes: store.Bytes(),
		Forgotten:   store.End() - store.Len(),
		Full:        store.Full(),
		StateBytes:  s.stateUsage().Total,
		StateFull:   s.core.StateFull() || s.core.StateOverflows(),
		Damage:      s.damage,
		Peers:       make([]wire.PeerStatus, len(s.peers)),
		Draining:    s.draining,
		Dropped:     s.dropped,
		Protocol:    s.protocol.Name,
		Params:      s.params,
		Traffic:     s.traffic,
		Counts:      new(s.counts),
		Metrics:     s.core.Measurements(),
	}
	for i, p := range s.peers {
		status.Peers[i] = wire.PeerStatus{Peer: p.Peer, Link: wire.LinkDown}
		if p.link != nil {
			status.Peers[i].Link = wire.LinkUp
		}
	}
	if s.overlay != nil {
		s.describeMembers(&status)
	}
	if estimate, ok := s.core.Estimate(); ok {
		status.Estimate = &estimate
	}
	return status
}
