package node

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// A handler describes a verb that clients can send, and carries it out.
type handler struct {
	verb string
	// example is a payload that works. $PEER and $ADDR stand for the ID and the address of a peer, and $RUN for
	// the run token, which is Config.StartID.
	example string
	summary string // what the example does

	run       run
	waits     bool      // run may block for a long time, until ctx ends
	parseText parseText // replaces run if the verb publishes
}

// run carries out a request. It writes the reply, or returns what was wrong with the request.
type run func(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error

// verbs lists all verbs that clients can send, in the order of /HELP. The first five are the main verbs.
var verbs = []handler{
	{verb: wire.VerbNew, parseText: withoutTopic(wire.ParseNew),
		example: "hello", summary: "publish a message"},
	{verb: wire.VerbGet, run: handleGet,
		example: "unread", summary: "list messages and their paths"},
	{verb: wire.VerbPeers, run: handlePeers,
		summary: "list the peers"},
	{verb: wire.VerbRemove, run: handleRemove,
		example: "$PEER", summary: "remove a peer"},
	{verb: wire.VerbRelay, run: handleRelay,
		example: `["hello_1", [$PEER]]`, summary: "pass on a message as if from a peer"},

	{verb: wire.VerbHelp, // Node.handle replies
		summary: "show this list"},
	{verb: wire.VerbStatus, run: handleStatus,
		summary: "show the settings and counters"},
	{verb: wire.VerbMessages, run: handleMessages,
		example: "unread", summary: "list messages with all details"},
	{verb: wire.VerbPost, parseText: withoutTopic(wire.ParsePost),
		example: `{"text":"two\nlines"}`, summary: "publish any text"},
	{verb: wire.VerbUrgent, parseText: wire.ParseUrgent,
		example: `{"text":"alarm"}`, summary: "publish ahead of other messages"},
	{verb: wire.VerbPublish, parseText: wire.ParsePublish,
		example: `{"topic":"news","text":"hello"}`, summary: "publish to a topic"},
	{verb: wire.VerbSubscribe, run: inJSON(subscribeTopics),
		example: `{"topics":["news"]}`, summary: "subscribe to topics"},
	{verb: wire.VerbUnsubscribe, run: inJSON(unsubscribeTopics),
		example: `{"topics":["news"]}`, summary: "end subscriptions"},
	{verb: wire.VerbOpen, run: misplaced(wire.VerbOpen + " must be the first line of a connection, " +
		"and this connection is already open"),
		summary: "keep the connection open"},
	{verb: wire.VerbWatch, run: misplaced(wire.VerbWatch + " requires a persistent connection: " +
		"send " + wire.VerbOpen + " first"),
		example: `{"deliveries":true}`, summary: "stream events, after /OPEN"},
	{verb: wire.VerbAwait, run: inJSON(await), waits: true,
		example: `{"messages":1,"timeout_ms":1000}`, summary: "wait for messages"},
	{verb: wire.VerbTrace, run: handleTrace,
		example: `{"text":"hello"}`, summary: "list each arrival of a message"},
	{verb: wire.VerbDeliveries, run: handleDeliveries,
		example: `{"from":0}`, summary: "list the times of deliveries"},

	{verb: wire.VerbMembers, run: handleMembers,
		summary: "list the known members"},
	{verb: wire.VerbSample, run: handleSample, waits: true,
		example: `{"count":2}`, summary: "choose random members"},
	{verb: wire.VerbTag, run: changesTags(wire.ParseTag), waits: true,
		example: `{"tags":["role=cache"]}`, summary: "set tags of this node"},
	{verb: wire.VerbUntag, run: changesTags(wire.ParseUntag), waits: true,
		example: `{"names":["role"]}`, summary: "remove tags of this node"},
	{verb: wire.VerbWrite, run: inJSON(writeState), waits: true,
		example: `{"writes":[{"op":"set","key":"color","value":"red"}]}`, summary: "change the shared state"},
	{verb: wire.VerbRead, run: handleRead, waits: true,
		example: `{"key":"color"}`, summary: "read the shared state"},
	{verb: wire.VerbInput, run: inJSON(setInput),
		example: `{"input":36.6}`, summary: "set the input (pushsum, averaging)"},
	{verb: wire.VerbLocate, run: handleLocate,
		example: `{"keys":["cart:17"]}`, summary: "find the nodes of keys (with a ring)"},
	{verb: wire.VerbRing, run: inJSON(describeRing),
		summary: "list the nodes with tokens (with a ring)"},
	{verb: wire.VerbEvict, run: inJSON(evictMember),
		example: `{"id":$PEER}`, summary: "release a node's tokens (with a ring)"},

	{verb: wire.VerbConnect, run: inJSON(connectPeer),
		example: `{"id":$PEER,"addr":"$ADDR"}`, summary: "add a peer; tell both nodes"},
	{verb: wire.VerbReplace, run: inJSON(replacePeers),
		example: `[{"id":$PEER,"addr":"$ADDR"}]`, summary: "replace all peers"},
	{verb: wire.VerbReady, run: inJSON(ready), waits: true,
		example: `{"timeout_ms":1000}`, summary: "wait until all links are up"},
	{verb: wire.VerbStop, run: handleStop,
		example: `{"run":$RUN}`, summary: "stop this node"},
}

func handlerOf(verb string) (h handler, isKnown bool) {
	i := slices.IndexFunc(verbs, func(h handler) bool { return h.verb == verb })
	if i < 0 {
		return handler{}, false
	}
	return verbs[i], true
}

// A request is a client's line that begins with a known verb.
type request struct {
	handler
	payload []byte // the payload in its full form, see wire.ParseRequest; valid until the next line is read
}

// parseRequest finds the handler for a line. If there is none, the error includes an example of a valid request.
func (n *Node) parseRequest(line []byte) (request, error) {
	verb, payload, err := wire.ParseRequest(line)
	if err != nil {
		return request{}, n.notARequest(line, err)
	}

	h, isKnown := handlerOf(verb)
	if !isKnown {
		return request{}, n.notARequest(line, errUnknownVerb(line))
	}
	return request{h, payload}, nil
}

// inJSON returns the run function for a verb whose payload and reply are JSON.
func inJSON[Q any](handle func(ctx context.Context, n *Node, query Q) (any, error)) run {
	return func(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error {
		var query Q
		if err := wire.ParseJSON(payload, &query); err != nil {
			return invalid(err)
		}
		result, err := handle(ctx, n, query)
		if err != nil {
			return err
		}
		return reply(out, result)
	}
}

// misplaced returns a run function that always refuses, for a verb that is allowed only elsewhere in a connection.
func misplaced(why string) run {
	return func(context.Context, *Node, []byte, *bufio.Writer) error { return errors.New(why) }
}

// reply writes v as a line of JSON. It always returns nil: if the write fails, the later Flush of out reports that.
func reply(out *bufio.Writer, v any) error {
	_, _ = out.Write(wire.AppendReply(nil, v))
	return nil
}

func replyError(out *bufio.Writer, err error) {
	r := wire.NewErrorReply(err)
	if duplicate, isDuplicate := errors.AsType[*DuplicateError](err); isDuplicate {
		r.FirstAddr = duplicate.First
	}
	_ = reply(out, r)
}

func handlePeers(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var peers []wire.PeerStatus
	n.do(func(d *driver) { peers = d.status().Peers })
	_, _ = out.Write(wire.AppendPeers(nil, peers, nameOf))
	return nil
}

func handleRemove(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	if n.cfg.hasMembership() {
		return errOwnPeers
	}
	id, err := wire.ParseNodeID(payload)
	if err != nil {
		return invalid(err)
	}

	result, err := n.change(func(d *driver) (bool, error) {
		if !n.dropPeer(d, id) {
			return false, invalid(errNoPeer(id, n.cfg.ID))
		}
		return true, nil
	})
	if err != nil {
		return err
	}
	return reply(out, result)
}

func connectPeer(_ context.Context, n *Node, p wire.Peer) (any, error) {
	if n.cfg.hasMembership() {
		return nil, errOwnPeers
	}
	if _, err := n.cfg.checkPeers([]wire.Peer{p}); err != nil {
		return nil, invalid(err)
	}

	return n.change(func(d *driver) (bool, error) {
		if known := d.peer(gossip.NodeID(p.ID)); known != nil {
			p.Weight = cmp.Or(p.Weight, known.Weight)
			p.Direction = cmp.Or(p.Direction, known.Direction)
		} else if err := d.cfg.checkDegree(len(d.peers) + 1); err != nil {
			return false, err
		}
		return n.addPeer(d, p), nil
	})
}

func replacePeers(_ context.Context, n *Node, payload json.RawMessage) (any, error) {
	var list []wire.Peer
	if err := wire.ParseLists(payload, &list); err != nil {
		return nil, invalid(err)
	}
	peers, err := n.cfg.checkPeers(list)
	if err != nil {
		return nil, invalid(err)
	}

	return n.change(func(d *driver) (bool, error) {
		d.followUploadRate(list)
		d.followConduct(list)
		if n.cfg.hasMembership() {
			return d.setConditions(list), nil
		}
		if hasOnlyConditions(list) {
			return n.setPeerConditions(d, list), nil
		}
		return n.setPeers(d, peers), nil
	})
}

// change calls apply under the lock, unless the node is stopping, and returns the wire.ChangeReply for the client. A
// durable node first saves its peers.
func (n *Node) change(apply func(*driver) (changed bool, err error)) (_ any, err error) {
	result := wire.ChangeReply{Node: n.cfg.ID}
	n.do(func(d *driver) {
		if d.draining {
			err = errStopping(n.cfg.ID)
			return
		}
		result.Changed, err = apply(d)
		if result.Changed {
			d.cfg.HiddenNodes = false // the flag is valid only for the peers and conditions that the node started with
		}
	})
	if err != nil {
		return nil, err
	}
	return result, n.saveLists()
}

func handleStatus(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	var status wire.Status
	n.do(func(d *driver) { status = d.status() })
	status.Identity = n.identity
	status.StartedNS = n.started.UnixNano()
	status.Refused = n.refused.status()
	return reply(out, status)
}

func ready(ctx context.Context, n *Node, wait wire.ReadyRequest) (any, error) {
	ctx, cancel, err := waitContext(ctx, wait.TimeoutMS)
	if err != nil {
		return nil, err
	}
	defer cancel()

	n.Ready(ctx) // the result is ignored, so that Ready and Down are read under one lock below
	var r wire.ReadyReply
	n.do(func(d *driver) {
		r.Ready = d.isReady()
		r.Down = d.linksDown()
	})
	return r, nil
}

func handleStop(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	var stop wire.StopRequest
	if err := wire.ParseJSON(payload, &stop); err != nil {
		return invalid(err)
	}
	if stop.StartID != n.cfg.StartID {
		return errOtherRun(n.cfg)
	}

	why := departure{wholeNetwork: stop.WholeNetwork, mayReturn: stop.Restarts}
	if stop.Progress {
		why.report = func(sent int) {
			_ = reply(out, wire.StopProgress{HandingOver: true, Sent: sent})
			_ = out.Flush() // the handover goes on without the client
		}
	}

	err := reply(out, n.drain(why))
	_ = out.Flush()
	n.stopOnce.Do(func() { close(n.stopped) })
	return err
}

func await(ctx context.Context, n *Node, wanted wire.AwaitRequest) (any, error) {
	w, err := newStoreWaiter(wanted)
	if err != nil {
		return nil, invalid(err)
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
		Addr:          d.cfg.Addr,
		Messages:      store.Len(),
		Unread:        d.marks.countUnread(store),
		Topics:        d.core.Topics(),
		TopicMessages: d.byTopic.count(store),
		StoredBytes:   store.Bytes(),
		Forgotten:     store.End() - store.Len(),
		Full:          store.Full(),
		StateBytes:    d.stateUsage().Total,
		StateFull:     d.core.StateFull() || d.core.StateOverflows(),
		Damage:        d.damage,
		Conduct:       d.core.Conduct(),
		Peers:         make([]wire.PeerStatus, len(d.peers)),
		Draining:      d.draining,
		Dropped:       d.dropped,
		Uploading:     d.uplink.relays,
		Pending:       d.protocol.Waits && d.core.Active(),
		Spreading:     d.core.HasUnfinishedMessages() || (d.protocol.IsBestEffort() && d.core.Active()),
		Grafting:      d.core.IsGrafting(),
		CatchingUp:    d.core.IsCatchingUp(),
		FetchedBytes:  d.core.PulledBytes(),
		Timers:        d.timers.OfProtocol(),
		Protocol:      d.protocol.Name,
		Params:        d.params,
		Signed:        d.cfg.Signer != nil,
		Compress:      d.cfg.Compress,
		Traffic:       d.traffic,
		Counts:        new(d.counts),
		Metrics:       d.core.Measurements(),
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
		status.Settled = d.core.Settled()
	}
	if testError, ok := d.core.TestError(); ok {
		status.TestError = &testError
	}
	return status
}
