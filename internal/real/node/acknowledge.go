package node

import (
	"bufio"
	"context"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// A node answers a client only when a peer has confirmed that it holds the message, too. It sends the peer a
// /KEEP line for each message, and then this request. These lines are no packets: the protocol does not see
// them, and the latency and loss of a fault do not apply. So a message spreads as it does in the simulator.
const (
	keptRequest = "/KEPT:"
	keptAll     = `{"kept":true}`
	keptNotAll  = `{"kept":false}`
)

// The lines for urgent messages overtake the others, so they have requests and answers of their own.
const (
	urgentKeptRequest = "/KEPT:urgent"
	urgentKeptAll     = `{"kept":true,"urgent":true}`
	urgentKeptNotAll  = `{"kept":false,"urgent":true}`
)

// keeps is the state of the requests for one class of messages on a link.
type keeps struct {
	keepRequests []*confirmation // the requests that the peer has not answered, oldest first; nil for a probe
	refusedKeep  bool            // this node has refused a /KEEP since the peer's last request
}

func (l *link) keepsOf(isUrgent bool) *keeps {
	if isUrgent {
		return &l.urgentKeeps
	}
	return &l.keeps
}

// keepGroup names the messages that share a request. Only the subscribers of a topic can confirm it.
type keepGroup struct {
	topic    string
	isUrgent bool
}

func groupOf(m *gossip.Message) keepGroup { return keepGroup{m.Topic, m.IsUrgent} }

// maxConfirmRounds bounds the wait for a peer that talks but does not answer, in units of Config.StallTime.
const maxConfirmRounds = 10

// confirmation is the search for a second holder of some messages.
type confirmation struct {
	asked   []*link
	waiting []*link // the asked links that can still answer
	holders int     // counts this node and the peers that have confirmed

	isUrgent bool
}

func (c *confirmation) isSettled(*driver) bool { return c.holders > 1 || len(c.waiting) == 0 }

// acknowledge answers the messages that a client has published since the last call. They share one round trip
// to a peer, and one fsync.
func (n *Node) acknowledge(c *connection, out *bufio.Writer) {
	holders, diskErr := n.replicate(c.accepted)
	n.replyAccepted(c, out, holders, diskErr)
}

// replicate waits until a peer holds the messages, if one can, and until they are on the disk of a durable
// node. It returns the number of holders by group.
func (n *Node) replicate(accepted []gossip.Packet) (holders map[keepGroup]int, diskErr error) {
	if len(accepted) == 0 {
		return nil, nil
	}
	holders = make(map[keepGroup]int, 1)
	for i, p := range accepted {
		group := groupOf(p.Message)
		if holders[group] > 0 {
			continue
		}
		if holders[group] = 1; !n.cfg.NoSpares {
			holders[group] = n.findHolders(n.keepRequest(accepted[i:], group), group.isUrgent)
		}
	}
	if disk := n.driver.journal; disk != nil { // it never changes, and has locks of its own
		diskErr = disk.Sync()
	}
	return holders, diskErr
}

// keepRequest returns the lines that ask a peer to hold the messages of one group.
func (n *Node) keepRequest(accepted []gossip.Packet, group keepGroup) (request []byte) {
	const usualOverhead = 64 // bytes of a line without its text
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

// maxKeptAccepted is the capacity up to which a connection reuses its list of accepted messages.
const maxKeptAccepted = 128

// replyAccepted writes the replies to the messages of a connection, with the results of replicate.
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
	if cap(c.accepted) > maxKeptAccepted {
		c.accepted = nil
	}
}

// findHolders asks the peer that has confirmed last. If that one refuses or is slow, it asks all others.
func (n *Node) findHolders(request []byte, isUrgent bool) (holders int) {
	c := &confirmation{holders: 1, isUrgent: isUrgent}
	n.do(func(d *driver) {
		if !d.askToKeep(d.peer(d.keeper), c, request) {
			d.askAllToKeep(c, request)
		}
	})
	for round, settled := 1, false; !settled; round++ {
		ctx, cancel := context.WithTimeout(n.ctx, n.cfg.StallTime)
		n.await(ctx, c.isSettled)
		cancel()
		n.do(func(d *driver) {
			if c.holders == 1 {
				d.giveUpSilent(c, round >= maxConfirmRounds)
				d.askAllToKeep(c, request)
			}
			holders, settled = c.holders, c.isSettled(d) || round >= maxConfirmRounds
		})
	}
	return holders
}

func (d *driver) askAllToKeep(c *confirmation, request []byte) {
	for _, p := range d.keepers() {
		d.askToKeep(p, c, request)
	}
}

// askToKeep sends the request to a peer, and reports false if no answer can be expected. p may be nil.
func (d *driver) askToKeep(p *peer, c *confirmation, request []byte) bool {
	if !p.isReachable() {
		return false
	}
	l, k := p.link, p.link.keepsOf(c.isUrgent)
	isOld := l.isOld || c.isUrgent && l.lacksPriority
	waiting := len(k.keepRequests)
	if !c.isUrgent {
		waiting -= len(l.probes.sentAt)
	}
	if l.givenUp || isOld || waiting >= d.cfg.MaxConnections || slices.Contains(c.asked, l) {
		return false
	}
	if !l.out.ofClass(c.isUrgent).overtake(request, d.cfg.OutboxLimit) {
		return false
	}
	k.keepRequests = append(k.keepRequests, c)
	c.asked, c.waiting = append(c.asked, l), append(c.waiting, l)
	return true
}

// giveUpSilent ends the wait for the peers from which nothing has come for StallTime, or for all.
func (d *driver) giveUpSilent(c *confirmation, all bool) {
	c.waiting = slices.DeleteFunc(c.waiting, func(l *link) bool {
		l.givenUp = all || d.clock.now-l.heardAt >= d.cfg.StallTime
		return l.givenUp
	})
}

// receiveKept handles a peer's answer to its oldest request of a class.
func (d *driver) receiveKept(l *link, isUrgent, kept bool) {
	k := l.keepsOf(isUrgent)
	if len(k.keepRequests) == 0 {
		return
	}
	c := k.keepRequests[0]
	k.keepRequests, l.givenUp = slices.Delete(k.keepRequests, 0, 1), false
	if c == nil {
		if l.probes.answered(d.clock.now) > backlogLag {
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

// refuseKeeps answers the open requests of a link that has ended.
func (d *driver) refuseKeeps(l *link) {
	d.refuseKeepsOf(l, false)
	d.refuseKeepsOf(l, true)
}

func (d *driver) refuseKeepsOf(l *link, isUrgent bool) {
	for len(l.keepsOf(isUrgent).keepRequests) > 0 {
		d.receiveKept(l, isUrgent, false)
	}
}

// keep handles the payload of a /KEEP line.
func (d *driver) keep(l *link, payload []byte) error {
	l.backlog.hasKeepLines = true
	p, err := d.parser.Relay(payload)
	if err == nil {
		err = d.core.Check(l.peer, p)
	}
	kept, isNew := false, false
	if err == nil && !d.draining && d.core.Conduct() == gossip.Honest { // else it would not pass the message on
		kept, isNew = d.core.KeepSpare(p)
	}
	if err == nil && !kept && !d.core.IsAuthentic(p.Message) {
		d.noteRejected(l.peer, p.Message)
	}
	if isNew {
		p.Path = p.Path.Append(d.core.ID())
		d.persist(p)
	}
	if !kept && (p.Message == nil || p.Message.IsUrgent) { // a malformed line may be of either class
		l.urgentKeeps.refusedKeep = true
	}
	if !kept && (p.Message == nil || !p.Message.IsUrgent) {
		l.refusedKeep = true
	}
	return err
}

// replyKept tells a peer whether this node has kept all that it was asked to since its last request of
// that class.
func (d *driver) replyKept(l *link, isUrgent bool) {
	d.sendFeedback() // the answer to a probe follows the replies to earlier lines
	k, answer, refusal := l.keepsOf(isUrgent), keptAll, keptNotAll
	if isUrgent {
		answer, refusal = urgentKeptAll, urgentKeptNotAll
	} else {
		l.backlog.noteRequest(d.clock.now)
	}
	if k.refusedKeep || d.journal != nil && d.journal.Flush() != nil {
		answer = refusal
	}
	k.refusedKeep = false
	out := l.out.ofClass(isUrgent)
	if !out.overtake([]byte(answer+"\n"), 2*d.cfg.OutboxLimit+2*d.cfg.lineLimit()) && !out.closed {
		l.abort() // the peer asks and does not read; after a dropped answer it would mistake all others
	}
}
