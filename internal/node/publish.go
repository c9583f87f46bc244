package node

import (
	"fmt"

	"gossip/internal/gossip"
)

// parseText parses the payload of a verb by which clients publish.
type parseText func(payload []byte) (relays uint8, text string, err error)

// publish accepts a text from a client, who waits while links are congested. Node.acknowledge answers later.
func (n *Node) publish(c *connection, parse parseText, payload []byte) error {
	relays, text, err := parse(payload)
	if err != nil {
		return err
	}
	n.waitForRoom(n.ctx)
	var m *gossip.Message
	n.do(func(s *driver) { m, err = s.publish(text, relays) })
	if err == nil {
		c.accepted = append(c.accepted, gossip.Packet{Message: m, Relays: relays})
	}
	return err
}

func (s *driver) publish(text string, relays uint8) (*gossip.Message, error) {
	switch {
	case len(text) > s.cfg.TextLimit:
		return nil, fmt.Errorf("the text has %d bytes, but the limit is %d", len(text), s.cfg.TextLimit)
	case s.draining:
		return nil, errStopping(s.cfg.ID)
	case s.protocol.Aggregates():
		return nil, fmt.Errorf("protocol %s does not spread messages; /STATUS returns its estimate",
			s.protocol.Name)
	case s.diskErr != nil:
		return nil, errDisk(s.cfg.ID, s.diskErr)
	}
	m, err := s.step(gossip.Event{Kind: gossip.Publish, Text: text, Relays: relays})
	if err != gossip.ErrFull {
		return m, err
	}
	why := "is full"
	if !s.core.Store().Full() {
		why = "has no room for a text of this size"
	}
	return nil, fmt.Errorf("node %d %s: its messages use %d bytes, and the limit is %d; "+
		"start a network with a larger --store-limit or a short --retain",
		s.cfg.ID, why, s.core.Store().Bytes(), s.cfg.StoreLimit)
}

func errDisk(id int, err error) error {
	return fmt.Errorf("node %d cannot write to disk: %w", id, err)
}
