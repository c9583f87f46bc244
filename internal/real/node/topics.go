package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func subscribeTopics(_ context.Context, n *Node, payload json.RawMessage) (any, error) {
	request, err := parseTopics(payload)
	if err != nil {
		return nil, invalid(err)
	}
	return n.changeTopics(func(topics []string) []string {
		if request.Only {
			return request.Topics
		}
		return slices.Concat(topics, request.Topics)
	})
}

func unsubscribeTopics(_ context.Context, n *Node, payload json.RawMessage) (any, error) {
	request, err := parseTopics(payload)
	if err != nil {
		return nil, invalid(err)
	}
	if request.Only {
		return nil, invalid(fmt.Errorf(`"only" is for %s`, wire.VerbSubscribe))
	}
	return n.changeTopics(func(topics []string) []string { return without(topics, request.Topics) })
}

// parseTopics parses a request, validates its topics, and sorts them.
func parseTopics(payload []byte) (request wire.TopicsRequest, _ error) {
	if err := wire.ParseLists(payload, &request); err != nil {
		return request, err
	}
	if request.Topics == nil {
		return request, errors.New(`the request has no "topics"`)
	}

	for _, topic := range request.Topics {
		if err := gossip.CheckTopic(topic); err != nil {
			return request, err
		}
	}
	slices.Sort(request.Topics)
	return request, nil
}

// without returns the topics that are not in others, which must be sorted.
func without(topics, others []string) []string {
	return slices.DeleteFunc(slices.Clone(topics), func(topic string) bool {
		_, found := slices.BinarySearch(others, topic)
		return found
	})
}

// changeTopics replaces the node's subscriptions with the result of change, and saves them if it is durable.
func (n *Node) changeTopics(change func(topics []string) []string) (_ any, err error) {
	result := wire.TopicsReply{ChangeReply: wire.ChangeReply{Node: n.cfg.ID}, Topics: []string{}}
	n.do(func(d *driver) {
		before := d.core.Topics()
		result.Topics = append(result.Topics, change(before)...)
		slices.Sort(result.Topics)
		result.Topics = slices.Compact(result.Topics)

		result.Changed = !slices.Equal(before, result.Topics)
		if result.Changed {
			err = d.setTopics(result.Topics)
		}
	})
	if err != nil {
		return nil, err
	}
	return result, n.saveLists()
}

// setTopics subscribes the node to exactly the given topics, which must be valid and sorted.
func (d *driver) setTopics(topics []string) error {
	switch {
	case d.draining:
		return errStopping(d.cfg.ID)
	case !d.protocol.SpreadsMessages():
		return errNoTopics(d.protocol.Name)
	case len(topics) > gossip.MaxTopics:
		return fmt.Errorf("node %d would have %d topics, but the limit is %d", d.cfg.ID, len(topics),
			gossip.MaxTopics)
	}

	before := d.core.Topics()
	if removed := without(before, topics); len(removed) > 0 {
		d.step(gossip.Event{Kind: gossip.Unsubscribe, Topic: strings.Join(removed, " ")})
	}
	if added := without(topics, before); len(added) > 0 {
		d.step(gossip.Event{Kind: gossip.Subscribe, Topic: strings.Join(added, " ")})
	}
	return nil
}

func errNoTopics(protocol string) error {
	return fmt.Errorf("protocol %s does not spread messages, so it has no topics", protocol)
}
