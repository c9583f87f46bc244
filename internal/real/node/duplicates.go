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

// Nodes that are run by hand can share an ID by mistake. A node that hears of a known ID from another address
// asks the old address who is there. If nobody with that ID is, the node has moved. Otherwise the process
// that started first keeps the ID, so all nodes decide alike, and the other ends when a link is refused.

const (
	// inquiryTimeout bounds how long a node that has moved waits for a host that is gone.
	inquiryTimeout = 2 * time.Second
	// After an inquiry, a node ignores the datagrams of a duplicate for inquiryPause without asking again.
	inquiryPause = 5 * time.Second
	// warningPause is the least time between two warnings about one ID.
	warningPause = time.Minute
)

// DuplicateError says that two live nodes have the same ID. Node.Run returns it at the later one.
type DuplicateError struct {
	ID           int
	First, Later string // the addresses of the two processes
}

func (e *DuplicateError) Error() string {
	return fmt.Sprintf("duplicate node ID %d: the node at %s had it before the node at %s",
		e.ID, e.First, e.Later)
}

// process is one process that has a node ID.
type process struct {
	addr      string
	startedNS int64
}

// idClaims is what a node remembers about the processes that have the ID of another node.
type idClaims struct {
	holder      process       // the process admitted last, if it came from an unexpected address
	nextInquiry time.Duration // the earliest time at which a datagram may cause another inquiry
	nextWarning time.Duration
}

// claimsOf must get only IDs that the network can have.
func (d *driver) claimsOf(id gossip.NodeID) *idClaims {
	if d.claims == nil {
		d.claims = make(map[gossip.NodeID]*idClaims)
	}
	if d.claims[id] == nil {
		d.claims[id] = new(idClaims)
	}
	return d.claims[id]
}

// mayDial reports whether an address that a peer gives as its own leads to that peer.
func (c Config) mayDial(addr string) bool {
	host, _, _ := net.SplitHostPort(addr)
	return CheckAddr(addr) == nil && !net.ParseIP(host).IsUnspecified() &&
		(!c.asksKernel() || IsLoopback(host))
}

// otherAddrOf returns the address of another process that may have the ID of a claimant, or "".
func (d *driver) otherAddrOf(id gossip.NodeID, claimant process) (addr string) {
	var holder process
	if c := d.claims[id]; c != nil {
		holder = c.holder
	}
	switch {
	case d.overlay != nil:
		addr = d.overlay.directory.addr(id)
		if addr == "" && int(id) <= d.cfg.largestID() && int(id) != d.cfg.ID && d.cfg.mayDial(claimant.addr) {
			d.overlay.directory.set(id, claimant.addr) // before a second claimant comes
		}
	case d.peer(id) == nil:
	case d.cfg.mayDial(holder.addr):
		addr = holder.addr
	default:
		addr = d.peer(id).Addr
	}
	if addr == claimant.addr || holder == claimant && !d.cfg.mayDial(claimant.addr) {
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
	other.startedNS = status.StartedNS
	n.do(func(d *driver) {
		if lives && other.startedNS < claimant.startedNS {
			refusal = d.noteDuplicate(id, other, claimant)
			return
		}
		if lives && other.startedNS > claimant.startedNS { // equal times mean one process
			d.endLinksTo(id, d.noteDuplicate(id, claimant, other))
		}
		d.claimsOf(id).holder = claimant
		if d.overlay != nil && d.cfg.mayDial(claimant.addr) {
			d.overlay.directory.set(id, claimant.addr)
		}
	})
	return refusal
}

// endLinksTo makes the later of two processes open a new link, which is refused. Without a membership, the
// link of the first one replaces its link anyway.
func (d *driver) endLinksTo(id gossip.NodeID, why error) {
	if d.overlay != nil && len(d.overlay.linksTo(id)) > 0 {
		d.endLink(d.overlay.linksTo(id)[0], why)
	}
}

func (d *driver) noteDuplicate(id gossip.NodeID, first, later process) *DuplicateError {
	if c := d.claimsOf(id); d.clock.now >= c.nextWarning {
		c.nextWarning = d.clock.now + warningPause
		d.cfg.Log.Warn("duplicate node ID: two live nodes have it; give the later one another --id",
			"id", id, "first_addr", first.addr, "later_addr", later.addr)
	}
	return &DuplicateError{ID: int(id), First: first.addr, Later: later.addr}
}

// hasMoved reports whether a member gives another address than it had.
func (d *driver) hasMoved(id gossip.NodeID, addr string) bool {
	known := d.overlay.directory.addr(id)
	return known != "" && known != addr && d.cfg.mayDial(addr)
}

// holdDatagram handles a datagram once the new address of its sender is admitted. Others that come from there
// meanwhile are lost.
func (n *Node) holdDatagram(d *driver, from gossip.NodeID, addr string, body []byte) {
	c := d.claimsOf(from)
	if d.clock.now < c.nextInquiry || n.ctx.Err() != nil {
		return
	}
	c.nextInquiry = d.clock.now + inquiryPause
	n.tasks.Go(func() {
		status, lives := n.inquire(int(from), addr)
		if !lives {
			status.StartedNS = math.MaxInt64 // it may move, but not displace a live node
		}
		if n.admitProcess(from, process{addr, status.StartedNS}) == nil {
			n.do(func(d *driver) {
				c.nextInquiry = 0
				_ = d.receiveSigned(from, body) // an invalid one counts as lost
			})
		}
	})
}

// inquire asks an address for its status, and reports whether a node of this network with the given ID runs
// there and is not stopping.
func (n *Node) inquire(id int, addr string) (status wire.Status, lives bool) {
	ctx, cancel := context.WithTimeout(n.ctx, inquiryTimeout)
	defer cancel()
	conn, err := n.cfg.TLS.Dial(ctx, addr)
	if err != nil {
		return status, false
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })()
	in := wire.NewReader(conn, n.cfg.lineLimit(), nil)
	defer in.Release()
	_, _ = io.WriteString(conn, wire.VerbOpen+":{}\n"+wire.VerbStatus+":\n") // or else reading fails
	if _, err := in.Line(); err != nil || n.callerOf(conn) != peercred.Owner {
		return status, false
	}
	line, err := in.Line()
	return status, err == nil && json.Unmarshal(line, &status) == nil && !status.Draining &&
		status.Node == id && status.Network == n.cfg.Network && status.StartID == n.cfg.StartID
}

// giveUpID ends Run, because an older process has the ID of this node.
func (n *Node) giveUpID(firstAddr string) {
	select {
	case n.displaced <- &DuplicateError{ID: n.cfg.ID, First: firstAddr, Later: n.cfg.Addr}:
	default: // another peer has refused it already
	}
}

// awaitDialers is for a node without a membership. Peers with lower IDs open its links, so they would never
// hear of a duplicate. The node asks each of them whom it dials, until it has had a link from it.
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

// checkDialer reports whether there is nothing left to ask of a peer.
func (n *Node) checkDialer(dialer wire.Peer) (isDone bool) {
	n.do(func(d *driver) {
		p := d.peer(gossip.NodeID(dialer.ID))
		isDone = p == nil || p.link != nil || dialer.ID > d.cfg.ID
	})
	if isDone {
		return true
	}
	status, lives := n.inquire(dialer.ID, dialer.Addr)
	i := slices.IndexFunc(status.Peers, func(p wire.PeerStatus) bool { return p.ID == n.cfg.ID })
	if !lives || i < 0 || status.Peers[i].Addr == n.cfg.Addr || !n.cfg.mayDial(status.Peers[i].Addr) {
		return false
	}
	self, other := process{n.cfg.Addr, n.started.UnixNano()}, process{addr: status.Peers[i].Addr}
	switch status, lives = n.inquire(n.cfg.ID, other.addr); {
	case lives && status.StartedNS < self.startedNS:
		n.giveUpID(other.addr)
	case lives && status.StartedNS > self.startedNS:
		n.do(func(d *driver) { _ = d.noteDuplicate(d.core.ID(), self, other) })
	}
	return false
}
