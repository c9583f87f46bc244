package node

import (
	"bufio"
	"context"
	"errors"
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
)

func errNoTokens() error {
	return fmt.Errorf("this node has no ring: start it with a membership that has tokens, such as %s",
		catalog.MembershipsWithTokens()[0])
}

// ringMembers returns the nodes whose tokens this node knows. It leaves sorting the tokens to the caller, so that the
// lock is not held for that.
func (n *Node) ringMembers() (members []ring.Member, err error) {
	n.do(func(d *driver) {
		if d.core.KeepsTokens() {
			members = ring.MembersOf(d.core)
		} else {
			err = errNoTokens()
		}
	})
	return members, err
}

func handleLocate(_ context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	query, err := wire.ParseLocate(payload)
	if err != nil {
		return invalid(err)
	}
	members, err := n.ringMembers()
	if err != nil {
		return err
	}

	r := ring.New(members)
	result := wire.LocateReply{Node: n.cfg.ID}
	for _, key := range query.Keys {
		result.Placements = append(result.Placements, wire.NewPlacement(r, key, query.Replicas))
	}
	return reply(out, result)
}

func describeRing(_ context.Context, n *Node, query wire.RingRequest) (any, error) {
	members, err := n.ringMembers()
	return wire.NewRingReply(n.cfg.ID, members, query.Tokens), err
}

func evictMember(_ context.Context, n *Node, query wire.EvictRequest) (_ any, err error) {
	switch {
	case query.ID < 1 || query.ID > n.cfg.largestID():
		return nil, invalid(fmt.Errorf(`"id" must be the ID of a node, from 1 to %d`, n.cfg.largestID()))
	case query.ID == n.cfg.ID:
		return nil, errors.New("a node cannot evict itself; " + wire.VerbStop + " makes it leave")
	}

	id := gossip.NodeID(query.ID)
	result := wire.ChangeReply{Node: n.cfg.ID}
	n.do(func(d *driver) {
		switch {
		case !d.core.KeepsTokens():
			err = errNoTokens()
		case d.draining:
			err = errStopping(n.cfg.ID)
		default:
			result.Changed = len(d.core.Tokens(id)) > 0
			d.step(gossip.Event{Kind: gossip.Evict, Peer: id})
		}
	})
	return result, err
}
