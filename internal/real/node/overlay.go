package node

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// overlay holds the links of a node with a membership. The core chooses the peers, and may send to any node: the
// first packet to a node opens a link. So with an overlay, driver.peers lists the nodes to which there is a link,
// rather than the peers of the core. If two nodes dial each other at once, each sends on its own link and reads both.
type overlay struct {
	contacts   gossip.PeerList // the nodes through which to join; the core has a pointer to this list
	directory  directory
	conditions map[gossip.NodeID]wire.Conditions // the conditions of the links, by node; zero values are left out

	links    []*link                    // all links, including those that are being opened or closed
	standing []int                      // the peers of the core, if the membership keeps a standing link to each peer
	dial     func(l *link, addr string) // opens and serves a link in the background

	createdAt time.Duration // when this process started; older datagrams were not meant for it
	nextSweep time.Duration
}

const (
	// idleTime is how long an unused link stays open. It has to outlast a request and its answer.
	idleTime = 2 * time.Second
	// maxLinksToOne bounds the links to one node. It allows one link in each direction, and two that are being closed.
	maxLinksToOne = 4
	// sweepTimer is the driver's own timer. The core does not use this number.
	sweepTimer gossip.Timer = math.MaxUint8
)

var errOwnPeers = errors.New("cannot change peers: this node's membership protocol chooses them")

// join gives the core its contacts, and lets it enter the network.
func (d *driver) join(peers []wire.Peer) {
	o := d.overlay
	for _, p := range peers {
		if !p.OnlyConditions {
			o.contacts = append(o.contacts, gossip.NodeID(p.ID))
			o.directory.set(gossip.NodeID(p.ID), p.Addr)
		}
	}
	slices.Sort(o.contacts)

	d.setConditions(peers)
	d.step(gossip.Event{Kind: gossip.Join, IsLate: d.cfg.JoinsLate})
	if d.hasAddedMembership {
		d.setSweepTimer()
	}

	// A durable node fetches what its journal may lack. With standing links, followPeers does that for each new peer.
	if d.journal != nil && !d.cfg.Protocol.StandingLinks() {
		for _, p := range d.keepers() {
			d.catchUp(p.id)
		}
	}
}

// setConditions replaces the conditions of the links to all nodes, and reports whether they changed. A link that a
// fault cuts stays up, with a loss of 1. When the cut ends, the link is closed so that a new one is opened.
func (d *driver) setConditions(peers []wire.Peer) (changed bool) {
	o := d.overlay
	before := o.conditions
	o.conditions = make(map[gossip.NodeID]wire.Conditions)
	for _, p := range peers {
		if p.Conditions != (wire.Conditions{}) {
			o.conditions[gossip.NodeID(p.ID)] = p.Conditions
		}
	}

	for id, old := range before {
		d.shortenDelays(id, old, o.conditions[id])
	}
	for _, p := range d.peers {
		p.set(wire.Peer{ID: p.ID, Conditions: o.conditions[p.id]})
	}

	for _, l := range slices.Clone(o.links) { // a copy, because endLink changes the list
		after := o.conditions[l.peer]
		endsCut := before[l.peer].Loss == 1 && after.Loss < 1
		if after.Separated || endsCut {
			d.endLink(l, errors.New("closed by an injected fault"))
		}
	}
	return !maps.Equal(before, o.conditions)
}

// reach returns the peer with an ID, and starts to open a link to it if there is none. If the link cannot be opened,
// the core learns that later.
func (d *driver) reach(id gossip.NodeID) *peer {
	if p := d.peer(id); p != nil {
		return p
	}

	l := newLink(id, nil, nil)
	addr := d.overlay.directory.addr(id)
	if d.checkNewLink(id) != nil {
		addr = "" // makes the dial fail
	}
	d.addLink(l)
	d.overlay.dial(l, addr)
	return d.peer(id)
}

// dialOnce implements overlay.dial. It makes a single attempt, which fails if addr is empty.
func (n *Node) dialOnce(l *link, addr string) {
	if n.ctx.Err() != nil {
		return
	}

	n.tasks.Go(func() {
		opened, err := n.handshake(n.ctx, l.peer, addr)
		if err != nil {
			n.do(func(d *driver) { d.endLink(l, err) })
			return
		}

		n.do(func(*driver) {
			l.conn = opened.conn
			l.in = opened.in
			l.compresses = opened.compresses
		})
		_ = n.runLink(n.ctx, l, nil, func() {}) // endLink handles the error
	})
}

func (d *driver) checkNewLink(id gossip.NodeID) error {
	switch {
	case int(id) == d.cfg.ID || int(id) > d.cfg.largestID():
		return fmt.Errorf("node %d is not a valid peer ID in this network", id)
	case d.overlay.conditions[id].Separated:
		return errSeparated(d.cfg.ID, id)
	case len(d.overlay.linksTo(id)) >= maxLinksToOne || len(d.overlay.links) >= socketLimit()-minConnections:
		return fmt.Errorf("node %d has too many links", d.cfg.ID)
	}
	return nil
}

func (o *overlay) linksTo(id gossip.NodeID) []*link {
	return slices.DeleteFunc(slices.Clone(o.links), func(l *link) bool { return l.peer != id })
}

// attachToOverlay implements attach for a node with a membership. It accepts a link from any node of the network.
func (d *driver) attachToOverlay(l *link, greeting []byte) error {
	if hasDialed := greeting == nil; hasDialed {
		// This node dialed, so reach has already added the link. l.ended is nil unless the link ended meanwhile.
		return l.ended
	}
	if err := d.checkNewLink(l.peer); err != nil {
		return err
	}
	d.write(l, greeting)
	d.addLink(l)
	return nil
}

// addLink adds a link to the overlay. Packets to its node use the link, unless they already use another one.
func (d *driver) addLink(l *link) {
	l.heardAt = d.clock.now
	d.overlay.links = append(d.overlay.links, l)
	if i, known := d.peers.find(l.peer); !known {
		p := &peer{id: l.peer, link: l}
		p.set(wire.Peer{ID: int(l.peer), Conditions: d.overlay.conditions[l.peer]})
		d.peers = slices.Insert(d.peers, i, p)
	}
}

// stopSending removes the peer that uses the link, so that the next packet to that node opens a new link.
func (d *driver) stopSending(l *link) {
	d.peers = slices.DeleteFunc(d.peers, func(p *peer) bool { return p.link == l })
}

// endLink removes a link that has ended. why is io.EOF if the link was closed on purpose. After any other error, all
// links to the same node end too, so that both ends learn of the failure and no older packet arrives afterward.
func (d *driver) endLink(l *link, why error) {
	if l.isForgotten {
		return
	}

	if why == io.EOF {
		d.removeLink(l)
		d.step(gossip.Event{Kind: gossip.LinkClosed, Peer: l.peer})
		if d.isStandingPeer(l.peer) && !d.draining {
			// The other node closed the link because it did not yet count this node as a peer. It may have missed
			// packets, so open a new link, and tell the core that packets were dropped.
			d.reach(l.peer)
			d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
		}
		return
	}

	for _, each := range d.overlay.linksTo(l.peer) {
		d.removeLink(each)
		each.ended = cmp.Or(each.ended, why)
		if each.conn != nil {
			each.abort()
		}
	}
	wasOpen := l.conn != nil
	if d.isStandingPeer(l.peer) && wasOpen && !d.draining {
		d.cfg.Log.Warn("link lost", "peer", l.peer, "err", why)
	}
	d.step(gossip.Event{Kind: gossip.LinkDown, Peer: l.peer})
}

// isStandingPeer reports whether the link to a node must stay open even while it is idle.
func (d *driver) isStandingPeer(id gossip.NodeID) bool {
	return slices.Contains(d.overlay.standing, int(id))
}

func (d *driver) removeLink(l *link) {
	l.isForgotten = true
	d.overlay.links = slices.DeleteFunc(d.overlay.links, func(other *link) bool { return other == l })
	d.stopSending(l)
	d.stopUpload(l)
	d.refuseKeeps(l)
}

// followPeers reports the core's new peers to the watchers, and opens standing links to them. It is called after a
// step in which the core has changed its peers.
func (d *driver) followPeers() {
	before := d.overlay.standing
	after := gossip.PeerIDs(d.core.Peers())
	d.report(wire.Event{Event: wire.ViewEvent, Peers: after}, func(q wire.WatchRequest) bool { return q.Views })
	if !d.cfg.Protocol.StandingLinks() {
		return
	}

	d.overlay.standing = after
	for _, id := range before {
		if !slices.Contains(after, id) {
			d.reportLink(gossip.NodeID(id), wire.LinkDown)
		}
	}
	for _, id := range after {
		if !slices.Contains(before, id) {
			d.reportLink(gossip.NodeID(id), wire.LinkUp)
			p := d.reach(gossip.NodeID(id))
			d.catchUp(p.id)
		}
	}
}

// setSweepTimer schedules a sweep. Any timer causes one, but a user's membership and its protocol may set no timers.
func (d *driver) setSweepTimer() {
	d.timers.Set(d.clock.now+idleTime, sweepTimer)
	d.setAlarm()
}

// sweep closes idle links, and forgets the addresses that are not needed.
func (d *driver) sweep() {
	o := d.overlay
	if d.clock.now < o.nextSweep {
		return
	}
	o.nextSweep = d.clock.now + idleTime/2

	for _, l := range o.links {
		wasUsedRecently := d.clock.now-max(l.heardAt, l.sentAt) < idleTime
		hasPackets := !l.out.isEmpty() || !l.out.priority.isEmpty() || l.unprocessed > 0
		isOpen := l.conn != nil && l.ended == nil
		if isOpen && !wasUsedRecently && !hasPackets && !d.isStandingPeer(l.peer) {
			d.stopSending(l)
			l.closeWhenSent(d.cfg.StopTimeout)
		}
	}

	o.directory.sweep(func(id gossip.NodeID) bool {
		_, isMember := d.core.Member(id)
		_, isContact := slices.BinarySearch(o.contacts, id)
		return isMember || isContact || d.core.InReserve(id) || d.peer(id) != nil || d.isLiar(id)
	})
}

// keepers returns the peers that may be asked to hold a message. Usually these are all peers. But if the membership has
// no standing links, each keeper needs a new link, so keepers returns only a few random honest peers.
func (d *driver) keepers() (keepers []*peer) {
	const few = 3
	if d.overlay == nil {
		return d.peers
	}

	peers := d.core.Peers()
	order := d.streams.generator(forKeepers, 0).Perm(peers.Len())
	for _, i := range order {
		id := peers.At(i)
		isWanted := len(keepers) < few && !d.isByzantine(id)
		if isWanted || d.cfg.Protocol.StandingLinks() {
			keepers = append(keepers, d.reach(id))
		}
	}
	return keepers
}
