package sim

import (
	"errors"
	"fmt"
	"time"

	"gossip/internal/core/gossip"
)

// This file has the parts of a run that concern a membership with a token ring: evictions.

// Eviction is a client's request that a node release the tokens of a member; see gossip.Evict.
type Eviction struct {
	At           time.Duration // since the start of the run
	Node, Member int
}

func (c Config) validateEvictions() error {
	n := c.Graph.Len()
	if len(c.Evictions) > 0 && !c.Protocol.Membership().KeepsTokens() {
		return errors.New("evictions need a membership with tokens")
	}
	for i, e := range c.Evictions {
		if e.At < 0 || min(e.Node, e.Member) < 1 || max(e.Node, e.Member) > n {
			return fmt.Errorf("eviction %d needs a time that is not negative, and node IDs from 1 to %d", i+1, n)
		}
	}
	return nil
}

func (s *simulation) evict(i uint32, e Eviction) {
	if !s.faults.silent(i) {
		s.step(i, gossip.Event{Kind: gossip.Evict, Peer: gossip.NodeID(e.Member)})
	}
}
