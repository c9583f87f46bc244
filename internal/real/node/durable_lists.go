package node

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"gossip/internal/core/wire"
	"gossip/internal/real/saved"
)

// savedLists is what a durable node has saved of its peers and subscriptions; see package saved.
type savedLists struct {
	mu   sync.Mutex // guards file, and is held during a write; lock it before Node.mu
	file saved.File
}

// lists returns the peers and topics of the configuration. The contacts of a membership are not peers.
func (c Config) lists() saved.Lists {
	if c.hasMembership() {
		return saved.NewLists(nil, c.Topics)
	}
	return saved.NewLists(c.Peers, c.Topics)
}

// withSavedLists returns the configuration with the peers and topics that the node's previous process has saved, if
// RestoresLists asks for that. A list stays as it is if the previous process was given another one.
func (c Config) withSavedLists() Config {
	if !c.RestoresLists || c.DurableDir == "" {
		return c
	}

	file, err := saved.Read(c.DurableDir, c.ID)
	if errors.Is(err, fs.ErrNotExist) {
		return c
	}

	restored := c
	if err == nil {
		given := c.lists()
		if slices.Equal(given.Peers, file.Given.Peers) && !c.hasMembership() {
			restored.Peers = file.Current.Peers
		}
		if slices.Equal(given.Topics, file.Given.Topics) {
			restored.Topics = file.Current.Topics
		}
		err = restored.Validate()
	}

	if err != nil {
		c.Log.Warn("ignored the saved peers and subscriptions", "file", saved.Path(c.DurableDir, c.ID), "err", err)
		return c
	}
	return restored
}

// saveFirstLists saves the peers and topics with which a durable node starts. The node also starts if that fails, so
// that its messages can be read from a full disk.
func (n *Node) saveFirstLists(given saved.Lists) {
	if n.cfg.DurableDir == "" {
		return
	}

	n.saved.file = saved.File{StartID: n.identity.StartID, PID: n.identity.PID, Given: given, Current: n.cfg.lists()}
	if err := saved.Write(n.cfg.DurableDir, n.cfg.ID, n.saved.file); err != nil {
		n.logUnsavedLists(err)
	}
}

// saveLists returns when the peers and topics of a durable node are on the disk. The caller must not hold Node.mu.
func (n *Node) saveLists() error {
	if n.cfg.DurableDir == "" {
		return nil
	}
	n.saved.mu.Lock()
	defer n.saved.mu.Unlock()

	next := n.saved.file
	n.do(func(d *driver) { next.Current = d.lists() })
	if next.Current.Equal(n.saved.file.Current) {
		return nil
	}

	if err := saved.Write(n.cfg.DurableDir, n.cfg.ID, next); err != nil {
		n.logUnsavedLists(err)
		return fmt.Errorf("%w; the change applies, but is not saved", errDisk(n.cfg.ID, err))
	}
	n.saved.file = next
	return nil
}

func (n *Node) logUnsavedLists(err error) {
	n.cfg.Log.Error("cannot save the peers and subscriptions", "err", err)
}

// lists returns the current peers and topics. The peers that a membership has chosen are left out.
func (d *driver) lists() saved.Lists {
	var peers []wire.Peer
	if d.overlay == nil {
		for _, p := range d.peers {
			peers = append(peers, p.Peer)
		}
	}
	return saved.NewLists(peers, d.core.Topics())
}
