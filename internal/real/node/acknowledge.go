package node

import (
	"bufio"
	"context"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// A node replies to a client's message only when a peer has confirmed that it holds the message too. The node sends
// the peer a /KEEP line for each message and then keptRequest, which the peer answers with keptAll or keptNotAll.
// These lines are not packets: the protocol does not see them, and the latency and loss of a fault do not apply to
// them. So a message spreads as it does in the simulator.
const (
	keptRequest = "/KEPT:"
	keptAll     = `{"kept":true}`
	keptNotAll  = `{"kept":false}`
)

// The lines for urgent messages overtake ordinary lines, so they have their own request and answers.
const (
	urgentKeptRequest = "/KEPT:urgent"
	urgentKeptAll     = `{"kept":true,"urgent":true}`
	urgentKeptNotAll  = `{"kept":false,"urgent":true}`
)

// keeps is the state of the /KEPT requests on a link for one class of messages, ordinary or urgent.
type keeps struct {
	// keepRequests has the unanswered requests, oldest first. A nil element is a probe: a request without /KEEP lines
	// that only measures how far the peer lags (see probe.go).
	keepRequests []*confirmation
	refusedKeep  bool // whether this node has refused a /KEEP since the peer's last request
}

func (l *link) keepsOf(isUrgent bool) *keeps {
	if isUrgent {
		return &l.urgentKeeps
	}
	return &l.keeps
}

// keepGroup identifies the messages that share one request. Messages are grouped by topic because only a subscriber
// of the topic can confirm them.
type keepGroup struct {
	topic    string
	isUrgent bool
}

func groupOf(m *gossip.Message) keepGroup { return keepGroup{m.Topic, m.IsUrgent} }

// maxConfirmRounds bounds the wait for a peer that keeps sending lines but does not answer a request. Its unit is
// Config.StallTime.
const maxConfirmRounds = 10

// confirmation tracks the search for a peer that will hold a copy of a group of messages.
type confirmation struct {
	asked   []*link // the links on which the request was sent
	waiting []*link // the links on which an answer is still expected
	holders int     // the number of nodes that hold the messages, including this node

	isUrgent bool
}

// isSettled reports whether the search is over: a peer has confirmed, or no further answer is expected. The unused
// parameter makes it a condition for Node.await.
func (c *confirmation) isSettled(*driver) bool { return c.holders > 1 || len(c.waiting) == 0 }

// acknowledge replies to the messages that a client has published since the last call. These messages share one
// round trip to a peer and one fsync.
func (n *Node) acknowledge(c *connection, out *bufio.Writer) {
	holders, diskErr := n.replicate(c.accepted)
	n.replyAccepted(c, out, holders, diskErr)
}

// replicate waits until a peer holds the messages, unless no peer is able to. A durable node also waits until the
// messages are on disk. replicate returns the number of holders of each group.
func (n *Node) replicate(accepted []gossip.Packet) (holders map[keepGroup]int, diskErr error) {
	if len(accepted) == 0 {
		return nil, nil
	}

	holders = make(map[keepGroup]int, 1)
	for i, p := range accepted {
		group := groupOf(p.Message)
		if _, isDone := holders[group]; isDone {
			continue
		}

		if n.cfg.NoSpares {
			holders[group] = 1 // only this node
		} else {
			request := n.keepLines(accepted[i:], group)
			holders[group] = n.findHolders(request, group.isUrgent)
		}
	}

	// Node.mu is not needed here: the field never changes, and the journal has its own locks.
	if disk := n.driver.journal; disk != nil {
		diskErr = disk.Sync()
	}
	return holders, diskErr
}

// keepLines returns the lines that ask a peer to hold the messages of one group.
func (n *Node) keepLines(accepted []gossip.Packet, group keepGroup) (request []byte) {
	const usualOverhead = 64 // the typical size of a line without its text, in bytes
	size := 0
	for _, p := range accepted {
		if groupOf(p.Message) == group {
			size += len(p.Message.Text) + usualOverhead
		}
	}

	request = make([]byte, 0, size)
	here := gossip.NewPath([]gossip.NodeID{gossip.NodeID(n.cfg.ID)})
	for _, p := range accepted {
		if groupOf(p.Message) == group {
			p.Path = here
			request = wire.AppendKeep(request, p)
		}
	}

	if group.isUrgent {
		return append(request, urgentKeptRequest+"\n"...)
	}
	return append(request, keptRequest+"\n"...)
}

// maxReusedAccepted is the largest capacity at which a connection keeps its slice of accepted messages for reuse.
const maxReusedAccepted = 128

// replyAccepted writes a reply for each accepted message of a connection. holders and diskErr come from replicate.
func (n *Node) replyAccepted(c *connection, out *bufio.Writer, holders map[keepGroup]int, diskErr error) {
	for _, p := range c.accepted {
		if diskErr != nil {
			replyError(out, fmt.Errorf("%w; the message may still spread", errDisk(n.cfg.ID, diskErr)))
			continue
		}
		r := wire.PostReply{ID: p.Message.ID(), Node: n.cfg.ID, Holders: holders[groupOf(p.Message)]}
		_, _ = out.Write(wire.AppendPostReply(out.AvailableBuffer(), r)) // Flush returns the error
	}

	clear(c.accepted) // so that an idle connection keeps no message in memory
	c.accepted = c.accepted[:0]
	if cap(c.accepted) > maxReusedAccepted {
		c.accepted = nil
	}
}

// findHolders sends the request to the peer that confirmed most recently. If that peer refuses or is slow,
// findHolders asks all other peers. It returns the number of holders, including this node.
func (n *Node) findHolders(request []byte, isUrgent bool) (holders int) {
	c := &confirmation{holders: 1, isUrgent: isUrgent}
	n.do(func(d *driver) {
		if isAsked := d.askToKeep(d.peer(d.keeper), c, request); !isAsked {
			d.askAllToKeep(c, request)
		}
	})

	for round := 1; ; round++ {
		ctx, cancel := context.WithTimeout(n.ctx, n.cfg.StallTime)
		n.await(ctx, c.isSettled)
		cancel()

		isLastRound := round >= maxConfirmRounds
		var isSettled bool
		n.do(func(d *driver) {
			if c.holders == 1 { // no peer has confirmed yet
				d.giveUpSilent(c, isLastRound)
				d.askAllToKeep(c, request)
			}
			holders = c.holders
			isSettled = c.isSettled(d)
		})
		if isSettled || isLastRound {
			return holders
		}
	}
}

func (d *driver) askAllToKeep(c *confirmation, request []byte) {
	for _, p := range d.keepers() {
		d.askToKeep(p, c, request)
	}
}

// askToKeep sends the request to a peer, and reports whether it did so. It does not ask a peer twice, nor a peer from
// which no answer can be expected. p may be nil.
func (d *driver) askToKeep(p *peer, c *confirmation, request []byte) bool {
	if !p.isReachable() {
		return false
	}

	l := p.link
	k := l.keepsOf(c.isUrgent)
	isUnsupported := l.isOld || (c.isUrgent && l.lacksPriority)
	unanswered := len(k.keepRequests)
	if !c.isUrgent {
		unanswered -= len(l.probes.sentAt) // probes share the list, but do not count toward the limit below
	}
	isUnresponsive := l.givenUp || unanswered >= d.cfg.MaxConnections
	if isUnsupported || isUnresponsive || slices.Contains(c.asked, l) {
		return false
	}

	out := l.out.ofClass(c.isUrgent)
	if isQueued := out.overtake(request, d.cfg.OutboxLimit); !isQueued {
		return false
	}

	k.keepRequests = append(k.keepRequests, c)
	c.asked = append(c.asked, l)
	c.waiting = append(c.waiting, l)
	return true
}

// giveUpSilent stops waiting for the peers that have sent nothing for StallTime. If all is true, it stops waiting for
// every peer.
func (d *driver) giveUpSilent(c *confirmation, all bool) {
	for _, l := range c.waiting {
		isSilent := d.clock.now-l.heardAt >= d.cfg.StallTime
		l.givenUp = all || isSilent
	}
	c.waiting = slices.DeleteFunc(c.waiting, func(l *link) bool { return l.givenUp })
}

// receiveKept handles a peer's answer to the oldest unanswered request of a class.
func (d *driver) receiveKept(l *link, isUrgent, kept bool) {
	k := l.keepsOf(isUrgent)
	if len(k.keepRequests) == 0 {
		return
	}

	c := k.keepRequests[0]
	k.keepRequests = slices.Delete(k.keepRequests, 0, 1)
	l.givenUp = false
	if c == nil { // the request was a probe
		lag := l.probes.answered(d.clock.now)
		if lag > backlogLag {
			d.noteBacklog(l)
		}
		return
	}

	c.waiting = slices.DeleteFunc(c.waiting, func(other *link) bool { return other == l })
	if kept {
		c.holders++
		d.keeper = l.peer
	}
}

// refuseKeeps treats all unanswered requests as refused. It is called for a link that has ended.
func (d *driver) refuseKeeps(l *link) {
	d.refuseKeepsOf(l, false) // ordinary
	d.refuseKeepsOf(l, true)  // urgent
}

func (d *driver) refuseKeepsOf(l *link, isUrgent bool) {
	for len(l.keepsOf(isUrgent).keepRequests) > 0 {
		d.receiveKept(l, isUrgent, false)
	}
}

// keep handles the payload of a /KEEP line: it tries to hold a spare copy of the peer's message. The peer learns the
// outcome later, from replyKept.
func (d *driver) keep(l *link, payload []byte) error {
	l.backlog.hasKeepLines = true
	p, err := d.parser.Relay(payload)
	if err == nil {
		err = d.core.Check(l.peer, p)
	}
	if err != nil {
		l.noteRefusedKeep(p.Message)
		return err
	}

	// A node that is stopping or misbehaving refuses, because it would not pass the message on.
	kept, isNew := false, false
	if !d.draining && d.core.Conduct() == gossip.Honest {
		kept, isNew = d.core.KeepSpare(p)
	}

	if !kept {
		if !d.core.IsAuthentic(p.Message) {
			d.noteRejected(l.peer, p.Message)
		}
		l.noteRefusedKeep(p.Message)
	}
	if isNew {
		p.Path = p.Path.Append(d.core.ID())
		d.persist(p)
	}
	return nil
}

// noteRefusedKeep makes the next answer for the class of a message a refusal. m is nil if the /KEEP line was malformed.
// Its class is then unknown, so both classes get a refusal.
func (l *link) noteRefusedKeep(m *gossip.Message) {
	if m == nil {
		l.keeps.refusedKeep = true
		l.urgentKeeps.refusedKeep = true
		return
	}
	l.keepsOf(m.IsUrgent).refusedKeep = true
}

// replyKept answers a peer's /KEPT request of one class. The answer says whether this node has kept the messages of
// all /KEEP lines since the previous request of that class.
func (d *driver) replyKept(l *link, isUrgent bool) {
	d.sendFeedback() // the request may be a probe, whose answer must follow this node's replies to all earlier lines
	if !isUrgent {
		l.backlog.noteRequest(d.clock.now)
	}

	k := l.keepsOf(isUrgent)
	hasKeptAll := false
	if !k.refusedKeep {
		hasKeptAll = d.tryFlushJournal() // a durable node confirms only what is in its journal
	}
	k.refusedKeep = false
	answer := keptAnswer(isUrgent, hasKeptAll)

	// The answer may fill the outbox further than any packet may, so it still fits if packets have filled the outbox.
	out := l.out.ofClass(isUrgent)
	limit := 2*d.cfg.OutboxLimit + 2*d.cfg.lineLimit()
	isQueued := out.overtake([]byte(answer+"\n"), limit)
	if !isQueued && !out.closed {
		// The peer keeps asking but does not read. If one answer were dropped, the peer would match all later
		// answers to the wrong requests.
		l.abort()
	}
}

func keptAnswer(isUrgent, hasKeptAll bool) string {
	switch {
	case isUrgent && hasKeptAll:
		return urgentKeptAll
	case isUrgent:
		return urgentKeptNotAll
	case hasKeptAll:
		return keptAll
	default:
		return keptNotAll
	}
}
