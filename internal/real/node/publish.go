package node

import (
	"bufio"
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// parseText parses the payload of a verb by which clients publish.
type parseText func(payload []byte) (wire.PostRequest, error)

// withoutTopic returns the parseText of a verb that has no topic.
func withoutTopic(parse func([]byte) (relays uint8, text string, err error)) parseText {
	return func(payload []byte) (wire.PostRequest, error) {
		relays, text, err := parse(payload)
		return wire.PostRequest{Text: text, Relays: int(relays)}, err
	}
}

// publish accepts a text from a client, and blocks while the node is overloaded. Node.acknowledge sends the reply
// later.
func (n *Node) publish(c *connection, parse parseText, payload []byte, out *bufio.Writer) error {
	post, err := parse(payload)
	if err != nil {
		return invalid(err)
	}
	if err := gossip.CheckPublished(post.Text, uint8(post.Relays)); err != nil {
		return invalid(err)
	}

	var m *gossip.Message
	var refusal error
	accept := func(d *driver) { m, refusal = d.publish(post) }
	isAdmitted := n.doIfAdmitted(post.IsUrgent, accept)
	if !isAdmitted {
		n.acknowledge(c, out) // send the replies to earlier requests first, so that they do not wait too
		_ = out.Flush()
		n.doWhenAdmitted(post.IsUrgent, accept)
	}
	if refusal != nil {
		return refusal
	}

	c.hasPublished = true
	c.accepted = append(c.accepted, gossip.Packet{Message: m, Relays: uint8(post.Relays)})
	return nil
}

func (d *driver) publish(post wire.PostRequest) (*gossip.Message, error) {
	if len(post.Text) > d.cfg.TextLimit {
		return nil, fmt.Errorf("the text has %d bytes, but the limit is %d", len(post.Text), d.cfg.TextLimit)
	}
	if err := d.checkTakesMessages(); err != nil {
		return nil, err
	}

	m, err := d.step(gossip.Event{
		Kind:     gossip.Publish,
		Text:     post.Text,
		Topic:    post.Topic,
		Relays:   uint8(post.Relays),
		IsUrgent: post.IsUrgent,
	})
	if err == gossip.ErrFull {
		return nil, d.errStoreFull()
	}
	if err == nil {
		d.paceOf(post.IsUrgent).charge(len(post.Text))
	}
	return m, err
}

// checkTakesMessages fails if the node can take no message from a client now.
func (d *driver) checkTakesMessages() error {
	switch {
	case d.draining:
		return errStopping(d.cfg.ID)
	case !d.protocol.SpreadsMessages():
		return fmt.Errorf("protocol %s does not spread messages; /STATUS returns its %s",
			d.protocol.Name, d.protocol.Task.Progress)
	case d.diskErr != nil:
		return errDisk(d.cfg.ID, d.diskErr)
	}
	return nil
}

// errStoreFull returns the error for a message that does not fit into the store.
func (d *driver) errStoreFull() error {
	why := "is full"
	if !d.core.Store().Full() {
		why = "has no room for a text of this size"
	}
	return fmt.Errorf("node %d %s: its messages use %d bytes, and the limit is %d; %s or a short --retain",
		d.cfg.ID, why, d.core.Store().Bytes(), d.cfg.StoreLimit, d.cfg.largerStoreAdvice())
}

func errDisk(id int, err error) error {
	return fmt.Errorf("node %d cannot write to disk: %w", id, err)
}
