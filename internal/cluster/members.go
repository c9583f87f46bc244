package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"gossip/internal/gossip"
	"gossip/internal/parallel"
	"gossip/internal/problem"
	"gossip/internal/secure"
	"gossip/internal/wire"
)

// HasMembership reports whether the nodes find their peers themselves. The recorded peers of a node are then
// only its first contacts.
func (s State) HasMembership() bool { return s.Membership != "" && s.Membership != gossip.Static }

// hasDatagrams reports whether the nodes use UDP. With TLS they do not: datagrams are not encrypted.
func (s *State) hasDatagrams() bool { return s.HasMembership() && s.KeyFile == "" }

// checkStatic refuses to change the edges of a network with a membership.
func (s *State) checkStatic() error {
	if !s.HasMembership() {
		return nil
	}
	return problem.Usagef("the nodes of network %q choose their own peers, with the membership %s", s.Network,
		s.Membership).
		WithHint(
			"use gossip fault to break links; to set links manually, start a network without --membership")
}

// peersToSend returns what a node is told of others. With a membership that is its contacts, and the faults
// on the way to any node. A node that comes back gets all as contacts, since its own may be dead.
func (s *State) peersToSend(id int, comesBack bool) (peers []wire.Peer) {
	if !s.HasMembership() {
		return s.Peers(id)
	}
	membership, _ := gossip.LookupMembership(s.Membership)
	knowsAll, contacts := comesBack || s.Resumed || membership.FullView && id <= s.StartNodes, s.PeerIDs(id)
	for _, other := range s.Nodes {
		_, isContact := slices.BinarySearch(contacts, other.ID)
		p := wire.Peer{ID: other.ID, Addr: other.Addr, Conditions: s.conditions(id, other.ID),
			OnlyConditions: !isContact && !knowsAll}
		if p.ID != id && (!p.OnlyConditions || p.Conditions != wire.Conditions{}) {
			peers = append(peers, p)
		}
	}
	return peers
}

// contactsFile returns a file without a name that has what a new node is told. That can be too much for a
// command line.
func (l *localLaunch) contactsFile(id int) (*os.File, error) {
	file, err := os.CreateTemp(l.dir.networkDir(l.next.Network), "contacts")
	if err != nil {
		return nil, err
	}
	_, err = file.WriteAt(wire.AppendJSON(nil, l.next.peersToSend(id, false)), 0)
	if err = errors.Join(err, os.Remove(file.Name())); err != nil {
		file.Close()
	}
	return file, err
}

// awaitJoined waits until nodes have found their peers. Faults can prevent that, and the nodes keep trying:
// so it is no error if they have not.
func (s *State) awaitJoined(ctx context.Context, ids ...int) error {
	waiting, cancel := context.WithTimeout(ctx, readyTimeout(len(ids), 0))
	defer cancel()
	parallel.Each(ids, func(id int) error {
		node, _ := s.node(id)
		c, err := s.dial(waiting, node)
		if err != nil {
			return err
		}
		defer c.Close()
		_, err = c.Ready(waiting)
		return err
	})
	return context.Cause(ctx)
}

// keyName is the file with the key that this package makes for a network: for TLS, or to sign datagrams.
const keyName = "key"

func (n *Network) keyPath() string { return filepath.Join(n.dir.networkDir(n.state.Network), keyName) }

// makeKey makes a new key if the network needs one, and does not have that of its slices.
func (n *Network) makeKey() error {
	if n.state.hasDatagrams() || n.state.KeyFile == n.keyPath() {
		if err := replaceFile(n.keyPath(), secure.NewSecret()); err != nil {
			return stateFailed(err, "write the key of the network")
		}
	}
	return n.state.readKey()
}
