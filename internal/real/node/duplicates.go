package node

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/peercred"
)

// Nodes that are started by hand can share an ID by mistake. When a node sees a known ID at a new address, it sends
// an inquiry, a /STATUS request, to the old address. If no node with that ID runs there, the node has moved. Otherwise
// the process that started first keeps the ID, so that all nodes decide alike. The later process exits when a peer
// refuses its link.

const (
	// inquiryTimeout bounds an inquiry. A node that has moved waits this long if its old host does not respond.
	inquiryTimeout = 2 * time.Second
	// After an inquiry, a node ignores the datagrams of a duplicate for inquiryPause without asking again.
	inquiryPause = 5 * time.Second
	// warningPause is the shortest interval between two warnings about one ID.
	warningPause = time.Minute
)

// DuplicateError says that two live nodes have the same ID. Node.Run returns it in the process that started later.
type DuplicateError struct {
	ID           int
	First, Later string // the addresses of the two processes
}

func (e *DuplicateError) Error() string {
	return fmt.Sprintf("duplicate node ID %d: the node at %s had it before the node at %s",
		e.ID, e.First, e.Later)
}

// process identifies a process that uses a node ID.
type process struct {
	addr      string
	startedNS int64
}

// unknownStart is the start time of a sender that does not answer an inquiry. It counts as the latest, so the sender
// can take over an ID from a dead process, but not from a live one.
const unknownStart = math.MaxInt64

// idClaims is what a node remembers about the processes that claim one node ID.
type idClaims struct {
	holder      process       // the process admitted last, if it came from an unexpected address
	nextInquiry time.Duration // the earliest time at which a datagram may cause another inquiry
	nextWarning time.Duration // the earliest time for another warning about a duplicate
}

// claimsOf returns the claims to an ID, and creates the entry if needed. The ID must be valid in this network.
func (d *driver) claimsOf(id gossip.NodeID) *idClaims {
	if d.claims == nil {
		d.claims = make(map[gossip.NodeID]*idClaims)
	}
	if d.claims[id] == nil {
		d.claims[id] = new(idClaims)
	}
	return d.claims[id]
}

// mayDial reports whether the address that a peer advertises can be used to reach that peer.
func (c Config) mayDial(addr string) bool {
	if CheckAddr(addr) != nil {
		return false
	}
	host, _, _ := net.SplitHostPort(addr)
	if net.ParseIP(host).IsUnspecified() {
		return false
	}
	return !c.asksKernel() || IsLoopback(host)
}

// otherAddrOf returns the address of another process that may hold the ID that the claimant uses. It returns "" if
// there is no such address. With a membership, it also records the claimant's address if the ID has none yet.
func (d *driver) otherAddrOf(id gossip.NodeID, claimant process) (addr string) {
	var holder process
	if c := d.claims[id]; c != nil {
		holder = c.holder
	}

	switch {
	case d.overlay != nil:
		addr = d.overlay.directory.addr(id)
		isValidID := int(id) <= d.cfg.largestID() && int(id) != d.cfg.ID
		if addr == "" && isValidID && d.cfg.mayDial(claimant.addr) {
			d.overlay.directory.set(id, claimant.addr) // record it now, so that a second claimant is noticed
		}
	case d.peer(id) == nil: // the ID is not that of a static peer, so no address is known
	case d.cfg.mayDial(holder.addr):
		addr = holder.addr
	default:
		addr = d.peer(id).Addr
	}

	// If the claimant was admitted before but cannot be dialed, addr is still the address from before that admission.
	// It then differs from the claimant's address, but is no sign of another process.
	isUndialableHolder := holder == claimant && !d.cfg.mayDial(claimant.addr)
	if addr == claimant.addr || isUndialableHolder {
		return ""
	}
	return addr
}

// admitProcess decides whether a process may use an ID. It can take as long as inquiryTimeout.
func (n *Node) admitProcess(id gossip.NodeID, claimant process) (refusal error) {
	var other process
	n.do(func(d *driver) { other.addr = d.otherAddrOf(id, claimant) })
	if other.addr == "" {
		return nil
	}

	status, lives := n.inquire(int(id), other.addr)
	if lives && claimant.startedNS == unknownStart {
		// This is no duplicate: the last datagram of a process can be handled after its successor has been admitted.
		return fmt.Errorf("node %d runs at %s, and nothing answers at %s", id, other.addr, claimant.addr)
	}

	other.startedNS = status.StartedNS
	n.do(func(d *driver) {
		if lives && other.startedNS < claimant.startedNS {
			refusal = d.noteDuplicate(id, other, claimant)
			return
		}
		if lives && other.startedNS > claimant.startedNS { // equal times mean that both are the same process
			duplicate := d.noteDuplicate(id, claimant, other)
			d.endLinksTo(id, duplicate)
		}

		d.claimsOf(id).holder = claimant
		if d.overlay != nil && d.cfg.mayDial(claimant.addr) {
			d.overlay.directory.set(id, claimant.addr)
		}
	})
	return refusal
}

// endLinksTo ends the links to a process that has turned out to be the later of two with the same ID. That process
// then opens a new link, which is refused. Without a membership there is nothing to do: a peer has only one link, so
// the link that the older process is opening replaces the link of the later process.
func (d *driver) endLinksTo(id gossip.NodeID, why error) {
	if d.overlay == nil {
		return
	}
	if links := d.overlay.linksTo(id); len(links) > 0 {
		d.endLink(links[0], why) // this ends the other links to the node too
	}
}

// noteDuplicate logs a duplicate ID, at most once per warningPause, and returns the error that describes it.
func (d *driver) noteDuplicate(id gossip.NodeID, first, later process) *DuplicateError {
	if c := d.claimsOf(id); d.clock.now >= c.nextWarning {
		c.nextWarning = d.clock.now + warningPause
		d.cfg.Log.Warn("duplicate node ID: two live nodes have it; give the later one another --id",
			"id", id, "first_addr", first.addr, "later_addr", later.addr)
	}
	return &DuplicateError{ID: int(id), First: first.addr, Later: later.addr}
}

// hasMoved reports whether a member advertises a usable address that differs from its known address.
func (d *driver) hasMoved(id gossip.NodeID, addr string) bool {
	known := d.overlay.directory.addr(id)
	return known != "" && known != addr && d.cfg.mayDial(addr)
}

// holdDatagram holds a datagram from a new address of its sender, and handles it once that address is admitted.
// Further datagrams from the new address are dropped in the meantime.
func (n *Node) holdDatagram(d *driver, from gossip.NodeID, addr string, body []byte) {
	c := d.claimsOf(from)
	if d.clock.now < c.nextInquiry || n.ctx.Err() != nil {
		return
	}

	c.nextInquiry = d.clock.now + inquiryPause
	n.tasks.Go(func() {
		status, lives := n.inquire(int(from), addr)
		if !lives {
			status.StartedNS = unknownStart
		}
		if err := n.admitProcess(from, process{addr, status.StartedNS}); err != nil {
			return
		}
		n.do(func(d *driver) {
			c.nextInquiry = 0
			_ = d.receiveDatagramBody(from, body) // an invalid datagram counts as lost
		})
	})
}

// inquire asks an address for its status, and reports whether a node of this network with the given ID runs
// there and is not stopping.
func (n *Node) inquire(id int, addr string) (status wire.Status, lives bool) {
	ctx, cancel := context.WithTimeout(n.ctx, inquiryTimeout)
	defer cancel()
	conn, err := n.cfg.connect(ctx, addr, n.cfg.TLS)
	if err != nil {
		return status, false
	}
	defer conn.Close()
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(longAgo) })
	defer stop()

	in := wire.NewReader(conn, n.cfg.lineLimit(), nil)
	defer in.Release()
	_, _ = io.WriteString(conn, wire.VerbOpen+":{}\n"+wire.VerbStatus+":\n") // if this fails, the next read fails too

	if _, err := in.Line(); err != nil { // skip the reply to /OPEN
		return status, false
	}
	// This check follows the first reply, because the kernel can identify only a process that has answered.
	if n.callerOf(conn) != peercred.Owner {
		return status, false
	}

	line, err := in.Line()
	if err != nil {
		return status, false
	}
	if err := json.Unmarshal(line, &status); err != nil {
		return status, false
	}

	isSameNode := status.Node == id && status.Network == n.cfg.Network && status.StartID == n.cfg.StartID
	return status, isSameNode && !status.Draining
}

// giveUpID ends Run, because an older process has the ID of this node.
func (n *Node) giveUpID(firstAddr string) {
	select {
	case n.displaced <- &DuplicateError{ID: n.cfg.ID, First: firstAddr, Later: n.cfg.Addr}:
	default: // another peer has already reported the duplicate
	}
}

// awaitDialers detects whether this node is a duplicate, if it has no membership. A peer with a lower ID dials the one
// address that it knows for this node's ID. If this node is a duplicate at another address, that peer never meets it.
// The node therefore asks each such peer which address it dials, and repeats the question until that peer has opened a
// link.
func (n *Node) awaitDialers(dialers []wire.Peer) {
	tick := time.NewTicker(n.cfg.RedialMax)
	defer tick.Stop()
	for len(dialers) > 0 {
		dialers = slices.DeleteFunc(dialers, n.checkDialer)
		select {
		case <-n.ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// checkDialer asks a peer which address it dials for this node's ID. If an older process with that ID runs there, this
// node gives up the ID. checkDialer reports true if the peer need not be asked again.
func (n *Node) checkDialer(dialer wire.Peer) (isDone bool) {
	n.do(func(d *driver) {
		p := d.peer(gossip.NodeID(dialer.ID))
		isLinkedOrGone := p == nil || p.link != nil
		isDialedByUs := dialer.ID > d.cfg.ID // the node with the lower ID dials
		isDone = isLinkedOrGone || isDialedByUs
	})
	if isDone {
		return true
	}

	status, lives := n.inquire(dialer.ID, dialer.Addr)
	i := slices.IndexFunc(status.Peers, func(p wire.PeerStatus) bool { return p.ID == n.cfg.ID })
	if !lives || i < 0 {
		return false
	}
	dialedAddr := status.Peers[i].Addr
	if dialedAddr == n.cfg.Addr || !n.cfg.mayDial(dialedAddr) {
		return false
	}

	self := process{addr: n.cfg.Addr, startedNS: n.started.UnixNano()}
	other := process{addr: dialedAddr}
	otherStatus, otherLives := n.inquire(n.cfg.ID, other.addr)
	switch {
	case otherLives && otherStatus.StartedNS < self.startedNS:
		n.giveUpID(other.addr)
	case otherLives && otherStatus.StartedNS > self.startedNS:
		n.do(func(d *driver) { _ = d.noteDuplicate(d.core.ID(), self, other) })
	}
	return false
}
