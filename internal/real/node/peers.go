package node

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	linkmodel "gossip/internal/model/link"
)

// peer is a node that this node sends to.
type peer struct {
	wire.Peer
	id          gossip.NodeID      // Peer.ID, converted to the core's type
	latency     linkmodel.Sampler  // Peer.Latency, parsed
	processing  linkmodel.Sampler  // Peer.Processing, parsed
	link        *link              // nil while the link is down
	stopDialing context.CancelFunc // ends the dialer; nil if this node does not dial the peer
	since       time.Duration      // when the link last came up or went down

	isVolatile bool // the peer's last Offer or Delta said that the peer cannot write its journal

	// removalRequests counts the /REMOVE requests for this peer that came from unidentified callers. These requests
	// wait until the peer is dead.
	removalRequests int64
}

// isReachable reports whether packets to the peer can arrive. p may be nil.
func (p *peer) isReachable() bool { return p != nil && p.link != nil && p.Loss < 1 }

// peerList implements gossip.Peers, gossip.Weights and gossip.Dialer.
type peerList []*peer

func (l *peerList) Len() int { return len(*l) }

func (l *peerList) At(i int) gossip.NodeID { return (*l)[i].id }

// Weight returns the weight of a peer in millionths.
func (l *peerList) Weight(i int) uint64 {
	weight := cmp.Or((*l)[i].Weight, 1)                // a weight of 0 means that none is set
	return uint64(math.Round(weight / wire.MinWeight)) // MinWeight is one millionth
}

func (l *peerList) Dialed(id gossip.NodeID) (dialed, known bool) {
	i, found := l.find(id)
	if !found {
		return false, false
	}
	direction := (*l)[i].Direction
	return direction == wire.Outbound, direction != ""
}

// find returns the position of a peer, or the position at which to insert it, and whether the peer is in the list.
func (l *peerList) find(id gossip.NodeID) (int, bool) {
	return slices.BinarySearchFunc(*l, id, func(p *peer, id gossip.NodeID) int {
		return cmp.Compare(p.id, id)
	})
}

// Up to fewPeers, a linear search is faster than a binary one.
const fewPeers = 8

// peer returns the peer with the given ID, or nil if there is none.
func (d *driver) peer(id gossip.NodeID) *peer {
	if len(d.peers) <= fewPeers {
		for _, p := range d.peers {
			if p.id == id {
				return p
			}
		}
		return nil
	}
	if i, known := d.peers.find(id); known {
		return d.peers[i]
	}
	return nil
}

// isCurrentLink reports whether the node sends to the link's peer on this link, and not on another one.
func (d *driver) isCurrentLink(l *link) bool {
	p := d.peer(l.peer)
	return p != nil && p.link == l
}

// linksDown returns the IDs of the peers without a link, ascending. It leaves out separated peers, which need no link.
func (d *driver) linksDown() []int {
	down := []int{}
	for _, p := range d.peers {
		if p.link == nil && !p.Separated {
			down = append(down, int(p.id))
		}
	}
	return down
}

// isReady reports whether the node has all its links or, with a membership, whether it has joined the network.
func (d *driver) isReady() bool {
	if d.overlay != nil {
		return d.core.Joined()
	}
	return len(d.linksDown()) == 0
}

// attach makes l the link to its peer, and sends the greeting. The greeting is the reply to the peer's /OPEN, or nil if
// this node has dialed. The new link replaces an older one, because the peer would not open a second link if the first
// still worked.
func (d *driver) attach(l *link, greeting []byte) error {
	if d.overlay != nil {
		return d.attachToOverlay(l, greeting)
	}

	p := d.peer(l.peer)
	if p == nil {
		return errNoPeer(l.peer, d.cfg.ID)
	}
	if p.Separated {
		return errSeparated(d.cfg.ID, l.peer)
	}

	if old := p.link; old != nil {
		old.closeWhenSent(d.cfg.StopTimeout)
		d.detach(old)
	}
	p.link = l
	p.since = d.clock.now
	if len(greeting) > 0 {
		d.write(l, greeting)
	}

	d.step(gossip.Event{Kind: gossip.LinkUp, Peer: p.id, AreEmpty: l.beganEmpty})
	if l.beganEmpty && !d.isEmpty() {
		// A message came during the handshake, and was not sent to this peer. Report it as a dropped packet.
		d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: p.id})
	}
	d.catchUp(p.id)
	d.cfg.Log.Debug("link up", "peer", p.id)
	d.reportLink(p.id, wire.LinkUp)
	return nil
}

// isEmpty reports whether the node has static peers and has never had a message. Two such nodes say so in their
// handshake, and need not reconcile.
func (n *Node) isEmpty() (isEmpty bool) {
	n.do(func(d *driver) { isEmpty = d.isEmpty() })
	return isEmpty
}

func (d *driver) isEmpty() bool { return d.overlay == nil && d.core.Store().End() == 0 }

func errNoPeer(other gossip.NodeID, node int) error {
	return fmt.Errorf("node %d is not a peer of node %d", other, node)
}

func errSeparated(node int, peer gossip.NodeID) error {
	return fmt.Errorf("node %d is separated from node %d by an active fault", node, peer)
}

// catchUp makes a durable node fetch from a peer the messages that its journal may lack. A protocol that guarantees
// delivery fetches them anyway.
func (d *driver) catchUp(from gossip.NodeID) {
	if d.journal != nil && !d.protocol.Reliable {
		d.step(gossip.Event{Kind: gossip.CatchUp, Peer: from})
	}
}

// detach removes a link from its peer, unless another link has already replaced it.
func (d *driver) detach(l *link) {
	if d.overlay != nil {
		d.endLink(l, l.ended)
		return
	}
	p := d.peer(l.peer)
	if p == nil || p.link != l {
		return
	}

	p.link = nil
	p.since = d.clock.now
	l.isForgotten = true
	d.stopUpload(l)
	d.refuseKeeps(l)

	d.step(gossip.Event{Kind: gossip.LinkDown, Peer: p.id})
	if l.ended != io.EOF {
		d.cfg.Log.Warn("link lost", "peer", p.id, "err", l.ended)
	}
	d.reportLink(p.id, wire.LinkDown)
}

// addPeer adds or changes a peer. Like dropPeer and setPeers, it reports whether anything changed.
//
// A link that a fault cuts stays up, with a loss of 1. When the cut ends, the link is closed and opened again, so that
// both ends reconcile.
func (n *Node) addPeer(d *driver, added wire.Peer) bool {
	id := gossip.NodeID(added.ID)
	i, known := d.peers.find(id)
	if known {
		existing := d.peers[i]
		d.shortenDelays(id, existing.Conditions, added.Conditions)

		beginsCut := existing.Loss < 1 && added.Loss == 1
		endsCut := existing.Loss == 1 && added.Loss < 1
		changesSeparation := added.Separated != existing.Separated
		if beginsCut || endsCut || changesSeparation {
			d.cfg.Log.Warn("a fault changes the link", "peer", id,
				"cut", added.Loss == 1, "separated", added.Separated)
			if existing.link != nil {
				d.stopUpload(existing.link)
				existing.link.out.loseHeld()
			}
		}

		needsNewLink := added.Addr != existing.Addr || changesSeparation || endsCut
		if !needsNewLink {
			changed := added != existing.Peer
			existing.set(added)
			return changed
		}
		n.dropPeer(d, id) // the peer is added again below, at the same position i
	}

	p := &peer{id: id, since: d.clock.now}
	p.set(added)
	d.peers = slices.Insert(d.peers, i, p)
	if d.started {
		n.expectLink(d, p)
	}
	return true
}

// set changes the weight and the conditions of a peer. It does not affect packets that are already held; see
// shortenDelays.
func (p *peer) set(to wire.Peer) {
	p.Peer = to
	if to.Latency != "" {
		latency, _ := linkmodel.ParseLatency(to.Latency) // checkPeers accepted it
		p.latency = latency.Sampler()
	}
	if to.Processing != "" {
		processing, _ := linkmodel.ParseLatency(to.Processing)
		p.processing = processing.Sampler()
	}
}

// expectLink tells the core that the link to a peer is down. It starts to dial the peer if the peer has the higher ID
// and is not separated.
func (n *Node) expectLink(d *driver, p *peer) {
	d.step(gossip.Event{Kind: gossip.LinkDown, Peer: p.id})
	if int(p.id) > d.cfg.ID && !p.Separated {
		ctx, cancel := context.WithCancel(n.ctx)
		p.stopDialing = cancel
		addr := p.Addr // copied here, because the goroutine does not hold the lock
		n.tasks.Go(func() { n.dial(ctx, p.id, addr) })
	}
}

func (n *Node) dropPeer(d *driver, id gossip.NodeID) bool {
	i, known := d.peers.find(id)
	if !known {
		return false
	}

	p := d.peers[i]
	if p.stopDialing != nil {
		p.stopDialing()
	}
	if l := p.link; l != nil {
		l.closeWhenSent(d.cfg.StopTimeout) // the waiting packets are still sent
		d.detach(l)
	}
	d.peers = slices.Delete(d.peers, i, i+1)
	return true
}

func (n *Node) setPeers(d *driver, peers map[gossip.NodeID]wire.Peer) bool {
	changed := false
	for _, p := range slices.Clone(d.peers) { // a copy, because dropPeer changes the list
		if _, stays := peers[p.id]; stays {
			continue
		}
		if isDropped := n.dropPeer(d, p.id); isDropped {
			changed = true
		}
	}

	for _, p := range peers {
		if isChanged := n.addPeer(d, p); isChanged {
			changed = true
		}
	}
	return changed
}

// hasOnlyConditions reports whether a list has entries, and none of them asks for a peer.
func hasOnlyConditions(list []wire.Peer) bool {
	return len(list) > 0 && !slices.ContainsFunc(list, func(p wire.Peer) bool { return !p.OnlyConditions })
}

// setPeerConditions changes the conditions of the listed peers. It skips an entry that is not a peer.
func (n *Node) setPeerConditions(d *driver, list []wire.Peer) (changed bool) {
	for _, entry := range list {
		known := d.peer(gossip.NodeID(entry.ID))
		if known == nil {
			continue
		}

		updated := known.Peer
		updated.Conditions = entry.Conditions
		if isChanged := n.addPeer(d, updated); isChanged {
			changed = true
		}
	}
	return changed
}
