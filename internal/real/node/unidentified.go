package node

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"time"

	"golang.org/x/time/rate"

	"gossip/internal/core/wire"
)

// The client of the Python program sends /NEW, /RELAY or /REMOVE and hangs up. On kernels before 6.17, or if
// the node is slow to accept, the caller can then no longer be identified: it may be the owner or any other user. Such
// a caller may fill up to an eighth of the store with messages, and may remove a peer that is dead.
const (
	// maxUnidentifiedInput bounds the total size of the incomplete lines of all unidentified callers, in bytes.
	maxUnidentifiedInput = 8 << 20
	// messageOverhead is roughly how many bytes a stored message uses, apart from its text and its additional paths.
	messageOverhead = 256
	// maxRepairAge says how old a message may be at the node's start, and still reach the node later.
	maxRepairAge = 24 * time.Hour
	// deathProbeInterval is the initial pause between attempts to connect to a peer that is expected to die.
	deathProbeInterval = 20 * time.Millisecond
)

// unidentifiedBurst returns the limiter for the bytes that the node accepts from unidentified callers at once. With
// this limiter, all nodes together accept half a store. The quota of an eighth of the store would not be enough: each
// node could accept its whole quota before it hears of the other nodes' messages, so eight nodes would fill every
// store.
func (c Config) unidentifiedBurst() *rate.Limiter {
	shareOfNode := c.StoreLimit / 2 / int64(c.Nodes)
	burst := max(shareOfNode, 16*messageOverhead) // at least about 16 short messages
	const refillSeconds = 16
	return rate.NewLimiter(rate.Limit(burst/refillSeconds), int(burst))
}

// needsOwnerError is the error for a request that is refused only because the caller may not be the node's owner.
type needsOwnerError struct{ error }

var errUnidentified = errors.New("permission denied: the kernel cannot identify this caller, as for a " +
	"Windows program that calls into WSL 2; start the network with --open or GOSSIP_OPEN=1 to serve it")

// serveUnidentified handles the request of an unidentified caller. It reports a refusal in up to three ways:
//
//   - It counts the refusal for /STATUS, if the node would have served its owner, or if a relay conflicts.
//   - It sends the error, because a foreign caller (see peercred.Foreign) may be waiting for the reply, even after
//     closing its half of the connection.
//   - It logs the refusal, because most unidentified callers have hung up and cannot see the error.
func (n *Node) serveUnidentified(c *connection) {
	defer c.Close()
	defer n.conns.remove(c)
	stop := context.AfterFunc(n.ctx, c.evict)
	defer stop()
	in := wire.NewReader(c, n.cfg.lineLimit(), n.unidentifiedInput)
	defer in.Release()

	line, err := n.nextLine(c, in, n.cfg.RequestTimeout)
	switch {
	case err == nil || err == wire.ErrUnterminated:
		err = n.handleUnidentified(c, line, in)
	case err == wire.ErrBusy || c.evicted.Load():
		err = needsOwnerError{err}
	}
	if err == nil && hasFurtherLines(c, in) {
		err = errFurtherLines
	}
	if err == nil || err == errDisconnected {
		return
	}

	reply := err
	if _, needsOwner := errors.AsType[needsOwnerError](err); needsOwner {
		n.refused.unidentified.Add(1)
		reply = errUnidentified
	}
	// The write does not block, because the short line fits into the socket's buffer.
	_, _ = c.Write(wire.AppendReply(nil, wire.ErrorReply{Error: reply.Error()}))

	if c.foreign {
		n.cfg.Log.Warn("refused a caller that the kernel cannot identify", "remote_addr", c.RemoteAddr(),
			"err", reply)
	} else {
		n.cfg.Log.Warn("refused a caller that had hung up", "err", err)
	}
}

func (n *Node) handleUnidentified(c *connection, line []byte, rest *wire.Reader) error {
	verb, payload, err := wire.ParseRequest(line)
	if err != nil {
		return err
	}

	switch verb {
	case wire.VerbNew:
		n.do(func(d *driver) { err = n.publishUnidentified(d, payload) })
	case wire.VerbRelay:
		n.do(func(d *driver) { err = n.relayUnidentified(d, payload) })
	case wire.VerbRemove:
		n.do(func(d *driver) { err = n.removeUnidentified(d, payload) })
	default:
		if verb == wire.VerbOpen && !c.foreign && hasGivenUp(payload, rest) {
			return nil
		}
		err = needsOwnerError{fmt.Errorf("%.40q requires the caller to wait for the reply", verb)}
	}
	return err
}

// hasGivenUp reports whether the node can ignore an /OPEN whose caller has hung up, instead of refusing it. It can if
// the caller is a peer, or a client that has sent no request after the /OPEN. Such callers hang up if a stalled node
// does not reply, and no request of theirs is lost.
func hasGivenUp(payload []byte, rest *wire.Reader) bool {
	var open wire.OpenRequest
	if err := wire.ParseJSON(payload, &open); err == nil && open.Peer != 0 {
		return true
	}
	hasNoRequest := rest.Wait() != nil // Wait fails at the end of the input
	return hasNoRequest
}

func (n *Node) publishUnidentified(d *driver, payload []byte) error {
	relays, text, err := wire.ParseNew(payload)
	if err != nil {
		return err
	}
	if err := n.reserveUnidentified(d, len(text)); err != nil {
		return err
	}
	_, err = d.publish(wire.PostRequest{Text: text, Relays: int(relays)})
	return err
}

func (n *Node) relayUnidentified(d *driver, payload []byte) error {
	packet, err := d.parseClientRelay(payload)
	if err != nil {
		return err
	}
	from := packet.Path.Last()
	if err := d.core.Check(from, packet); err != nil {
		return err
	}

	// Make sure that the relay cannot replace the text of a genuine message that is stored or may still arrive.
	sinceNS := n.started.Add(-maxRepairAge).UnixNano()
	claimed := packet.Message
	if packet, err = d.core.Unverified(packet, sinceNS); err != nil {
		n.refused.unidentified.Add(1)
		return d.errConflict(claimed)
	}

	const pathElementBytes = 24
	size := len(packet.Message.Text) + len(packet.Message.Topic) + packet.Path.Len()*pathElementBytes
	if err := n.reserveUnidentified(d, size); err != nil {
		return err
	}
	return d.receiveClientRelay(packet)
}

// reserveUnidentified fails unless unidentified callers may add a message of this size.
func (n *Node) reserveUnidentified(d *driver, size int) error {
	size += messageOverhead

	// The quota does not count the additional paths of a message. With a high relay limit, the paths of a few hundred
	// messages could use it up, and the node would then refuse messages that the owner sent. A second, larger bound
	// counts the paths too.
	store := d.core.Store()
	quota := d.cfg.StoreLimit / 8
	exceedsQuota := store.BytesWithoutRepeats()+int64(size) > quota
	exceedsBoundWithPaths := store.Bytes()+int64(size) > 3*quota
	if exceedsQuota || exceedsBoundWithPaths {
		return needsOwnerError{errors.New("store quota exceeded for callers that do not wait for the reply")}
	}

	if !n.unidentifiedBurst.AllowN(time.Now(), size) {
		return needsOwnerError{errors.New("rate limit exceeded for callers that do not wait for the reply")}
	}
	return nil
}

// removeUnidentified removes a peer as soon as it is found dead. The Python program signals a node and immediately
// asks the node's peers to remove it, so the request may arrive a moment before that node dies. The request counts as
// refused until the peer is removed. The wait keeps no connection open, and uses one goroutine per peer.
func (n *Node) removeUnidentified(d *driver, payload []byte) error {
	id, err := wire.ParseNodeID(payload)
	if err != nil {
		return err
	}
	if n.cfg.hasMembership() {
		return errOwnPeers
	}
	p := d.peer(id)
	if p == nil {
		return errNoPeer(id, n.cfg.ID)
	}

	n.refused.unidentified.Add(1)
	p.removalRequests++
	if p.removalRequests == 1 { // for later requests, the goroutine is already running
		addr := p.Addr
		n.tasks.Go(func() { n.removeWhenDead(p, addr) })
	}
	return nil
}

// removeWhenDead serves the removal requests for a peer. Requests that arrive during a wait cause one more wait.
func (n *Node) removeWhenDead(p *peer, addr string) {
	waiting := int64(1) // the number of requests that the current wait serves
	for waiting > 0 {
		isDead := n.awaitDeath(p, addr)
		n.do(func(d *driver) {
			if isDead && p.link == nil && d.peer(p.id) == p {
				n.dropPeer(d, p.id)
			}
			if d.peer(p.id) != p { // the peer was removed, either just now or by the owner
				n.refused.unidentified.Add(-p.removalRequests) // so these requests were not refused after all
				waiting = 0
				return
			}

			n.cfg.Log.Warn("refused to remove a living peer for a caller that had hung up", "peer", p.id)
			p.removalRequests -= waiting
			waiting = p.removalRequests
		})
	}
	_ = n.saveLists() // it logs a failure, and the caller has hung up
}

// awaitDeath reports whether the link to a peer ends, and its port refuses connections, within the time that
// a node takes to stop. A peer that is paused or separated still accepts connections.
func (n *Node) awaitDeath(p *peer, addr string) bool {
	ctx, cancel := context.WithTimeout(n.ctx, 2*n.cfg.StopTimeout+n.cfg.StallTime)
	defer cancel()

	pause := deathProbeInterval
	for n.await(ctx, func(*driver) bool { return p.link == nil }) {
		conn, err := n.cfg.connect(ctx, addr, nil) // a probe of the port needs no TLS
		if errors.Is(err, syscall.ECONNREFUSED) {
			return true
		}
		if err == nil {
			_ = conn.Close()
		}

		select {
		case <-ctx.Done():
			return false
		case <-time.After(pause):
		}
		pause = min(2*pause, n.cfg.StallTime)
	}
	return false
}
