package node

import (
	"bufio"
	"context"
	"fmt"

	"gossip/internal/core/gossip"
)

// A peer's copy may be dropped in silence, because the protocol has other ways to spread its message. A client's /RELAY
// has no reply unless it fails, so the client gets an error unless the node holds the message afterwards.

func handleRelay(_ context.Context, n *Node, payload []byte, _ *bufio.Writer) (err error) {
	n.do(func(d *driver) {
		var packet gossip.Packet
		packet, err = d.parseClientRelay(payload)
		if err == nil {
			err = d.receiveClientRelay(packet)
		}
	})
	return err
}

// parseClientRelay parses a /RELAY that a client has sent, rather than a peer over its link. The last node of the path
// counts as the sender, and must be a peer. In a signed network, the message must have a valid signature.
func (d *driver) parseClientRelay(payload []byte) (gossip.Packet, error) {
	packet, err := d.parser.Relay(payload)
	if err != nil {
		return packet, invalid(err)
	}
	if from := packet.Path.Last(); !d.isPeer(from) {
		return packet, invalid(fmt.Errorf("the path ends at node %d, which is not a peer of node %d", from, d.cfg.ID))
	}
	return packet, d.checkAuthentic(packet)
}

// receiveClientRelay passes the packet of a client to the core, and fails unless the node then holds its message.
func (d *driver) receiveClientRelay(packet gossip.Packet) error {
	if err := d.checkTakesMessages(); err != nil {
		return err
	}
	m := packet.Message
	if d.core.Conflicts(m) { // one of the two messages would be lost
		return d.errConflict(m)
	}
	if err := d.receivePacket(packet.Path.Last(), packet); err != nil {
		return err
	}

	store := d.core.Store()
	_, isStored := store.Find(m.Key)
	switch {
	case isStored:
		return nil
	case !d.core.Subscribes(m.Topic):
		return fmt.Errorf("node %d does not subscribe to topic %q; send /SUBSCRIBE first, or choose another node",
			d.cfg.ID, m.Topic)
	case !store.Retains(m.Key):
		return fmt.Errorf("node %d keeps only the messages of the last %v, and the number after the _ is the time "+
			"of a message; use the current Unix time in ns, such as %d", d.cfg.ID, d.cfg.Retain, d.clock.now)
	}
	return d.errStoreFull()
}

func (d *driver) errConflict(m *gossip.Message) error {
	return fmt.Errorf("node %d has another message from node %d whose ID ends in _%d; use another number after the _",
		d.cfg.ID, m.Origin, m.Time)
}
