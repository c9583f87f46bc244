package node

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/wire"
)

// overlay is the links of a node with a membership. The core chooses the peers, and may send to any node:
// the first packet opens a link. So driver.peers holds not the peers of the core, but the nodes to which there
// is a link. If two nodes dial each other at once, each sends on its own link and reads both.
type overlay struct {
	contacts   gossip.PeerList // the core has a pointer to it
	directory  directory
	conditions map[gossip.NodeID]wire.Conditions // has only the conditions that affect a link
	links      []*link                           // includes links that are being opened or closed
	standing   []int                             // the peers of the core, if it has standing links
	dial       func(l *link, addr string)        // opens and serves a link in the background
	createdAt  time.Duration                     // older datagrams were not for this process
	nextSweep  time.Duration
}

const (
	// idleTime is how long a link stays that is not needed. It has to outlast a request and its answer.
	idleTime = 2 * time.Second
	// maxLinksToOne allows for one in each direction, and for as many that are being closed.
	maxLinksToOne = 4
)

var errOwnPeers = errors.New("cannot change peers: this node's membership protocol chooses them")

// join gives the core its contacts, and lets it enter the network.
func (s *driver) join(peers []wire.Peer) {
	o := s.overlay
	for _, p := range peers {
		if !p.OnlyConditions {
			o.contacts = append(o.contacts, gossip.NodeID(p.ID))
			o.directory.set(gossip.NodeID(p.ID), p.Addr)
		}
	}
	slices.Sort(o.contacts)
	s.setConditions(peers)
	s.step(gossip.Event{Kind: gossip.Join, IsLate: s.cfg.JoinsLate})
	if s.journal != nil && !s.cfg.Protocol.StandingLinks() { // else followPeers does it
		for _, p := range s.keepers() {
			s.catchUp(p.id)
		}
	}
}

// setConditions sets the conditions on the way to all nodes. A link is made anew after a cut, as in addPeer.
func (s *driver) setConditions(peers []wire.Peer) (changed bool) {
	o := s.overlay
	before := o.conditions
	o.conditions = make(map[gossip.NodeID]wire.Conditions)
	for _, p := range peers {
		if p.Conditions != (wire.Conditions{}) {
			o.conditions[gossip.NodeID(p.ID)] = p.Conditions
		}
	}
	for _, p := range s.peers {
		p.set(wire.Peer{ID: p.ID, Conditions: o.conditions[p.id]})
	}
	for _, l := range slices.Clone(o.links) {
		if now := o.conditions[l.peer]; now.Separated || before[l.peer].Loss == 1 && now.Loss < 1 {
			s.endLink(l, errors.New("closed by an injected fault"))
		}
	}
	return !maps.Equal(before, o.conditions)
}

// reach returns a node with a link to it. If the link cannot be opened, the core learns that later.
func (s *driver) reach(id gossip.NodeID) *peer {
	if p := s.peer(id); p != nil {
		return p
	}
	l, addr := newLink(id, nil, nil), s.overlay.directory.addr(id)
	if s.checkNewLink(id) != nil {
		addr = ""
	}
	s.addLink(l)
	s.overlay.dial(l, addr)
	return s.peer(id)
}

// dialOnce is overlay.dial. Without an address it fails.
func (n *Node) dialOnce(l *link, addr string) {
	if n.ctx.Err() != nil {
		return
	}
	n.tasks.Go(func() {
		conn, in, err := n.handshake(n.ctx, l.peer, addr)
		if err != nil {
			n.do(func(s *driver) { s.endLink(l, err) })
			return
		}
		n.do(func(*driver) { l.conn, l.in = conn, in })
		_ = n.runLink(n.ctx, l, nil, func() {}) // it ends with endLink
	})
}

func (s *driver) checkNewLink(id gossip.NodeID) error {
	switch {
	case int(id) == s.cfg.ID || int(id) > s.cfg.largestID():
		return fmt.Errorf("node %d is not a valid peer ID in this network", id)
	case s.overlay.conditions[id].Separated:
		return errSeparated(s.cfg.ID, id)
	case len(s.overlay.linksTo(id)) >= maxLinksToOne || len(s.overlay.links) >= socketLimit()-minConnections:
		return fmt.Errorf("node %d has too many links", s.cfg.ID)
	}
	return nil
}

func (o *overlay) linksTo(id gossip.NodeID) []*link {
	return slices.DeleteFunc(slices.Clone(o.links), func(l *link) bool { return l.peer != id })
}

// attachToOverlay is attach for a node with a membership. It takes a link from any node of the network.
func (s *driver) attachToOverlay(l *link, greeting []byte) error {
	if greeting == nil { // this node has dialed, and may have given up since
		return l.ended
	}
	if err := s.checkNewLink(l.peer); err != nil {
		return err
	}
	s.write(l, greeting)
	s.addLink(l)
	return nil
}

func (s *driver) addLink(l *link) {
	l.heardAt = s.clock.now
	s.overlay.links = append(s.overlay.links, l)
	if i, known := s.find(l.peer); !known {
		p := &peer{id: l.peer, link: l}
		p.set(wire.Peer{ID: int(l.peer), Conditions: s.overlay.conditions[l.peer]})
		s.peers = slices.Insert(s.peers, i, p)
	}
}

// stopSending makes the next packet open a new link.
func (s *driver) stopSending(l *link) {
	s.peers = slices.DeleteFunc(s.peers, func(p *peer) bool { return p.link == l })
}

// endLink is called when a link has ended: with io.EOF on purpose. Else it takes all links to that node with
// it, so that both ends learn of the failure, and nothing older arrives after it.
func (s *driver) endLink(l *link, why error) {
	if l.isForgotten {
		return
	}
	if why == io.EOF {
		s.removeLink(l)
		s.step(gossip.Event{Kind: gossip.LinkClosed, Peer: l.peer})
		if slices.Contains(s.overlay.standing, int(l.peer)) && !s.draining {
			// The other end did not know yet that it is a peer, and may have missed packets.
			s.reach(l.peer)
			s.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
		}
		return
	}
	for _, l := range s.overlay.linksTo(l.peer) {
		s.removeLink(l)
		l.ended = cmp.Or(l.ended, why)
		if l.conn != nil {
			l.abort()
		}
	}
	if slices.Contains(s.overlay.standing, int(l.peer)) && l.conn != nil && !s.draining {
		s.cfg.Log.Warn("link lost", "peer", l.peer, "err", why)
	}
	s.step(gossip.Event{Kind: gossip.LinkDown, Peer: l.peer})
}

func (s *driver) removeLink(l *link) {
	l.isForgotten = true
	s.overlay.links = slices.DeleteFunc(s.overlay.links, func(other *link) bool { return other == l })
	s.stopSending(l)
	s.refuseKeeps(l)
}

// followPeers is called after a step in which the core has changed its peers.
func (s *driver) followPeers() {
	before, now := s.overlay.standing, gossip.PeerIDs(s.core.Peers())
	s.report(wire.Event{Event: wire.ViewEvent, Peers: now}, func(q wire.WatchRequest) bool { return q.Views })
	if !s.cfg.Protocol.StandingLinks() {
		return
	}
	s.overlay.standing = now
	for _, id := range before {
		if !slices.Contains(now, id) {
			s.reportLink(gossip.NodeID(id), wire.LinkDown)
		}
	}
	for _, id := range now {
		if !slices.Contains(before, id) {
			s.reportLink(gossip.NodeID(id), wire.LinkUp)
			s.catchUp(s.reach(gossip.NodeID(id)).id)
		}
	}
}

// sweep closes the links that are not needed, and forgets such addresses.
func (s *driver) sweep() {
	o := s.overlay
	if s.clock.now < o.nextSweep {
		return
	}
	o.nextSweep = s.clock.now + idleTime/2
	for _, l := range o.links {
		isBusy := s.clock.now-max(l.heardAt, l.sentAt) < idleTime || l.out.backlog()+len(l.out.held) > 0
		if !isBusy && l.conn != nil && l.ended == nil && !slices.Contains(o.standing, int(l.peer)) {
			s.stopSending(l)
			l.closeWhenSent(s.cfg.StopTimeout)
		}
	}
	o.directory.sweep(func(id gossip.NodeID) bool {
		_, isMember := s.core.Member(id)
		_, isContact := slices.BinarySearch(o.contacts, id)
		return isMember || isContact || s.core.InReserve(id) || s.peer(id) != nil
	})
}

// keepers returns the peers that may be asked to hold a message. Without standing links they are a few random
// ones, since each takes a new link.
func (s *driver) keepers() (keepers []*peer) {
	const few = 3
	if s.overlay == nil {
		return s.peers
	}
	peers := s.core.Peers()
	for _, i := range rand.Perm(peers.Len()) {
		if len(keepers) < few || s.cfg.Protocol.StandingLinks() {
			keepers = append(keepers, s.reach(peers.At(i)))
		}
	}
	return keepers
}
