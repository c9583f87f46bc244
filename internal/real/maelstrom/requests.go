package maelstrom

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
)

// request has the fields of all bodies that a node can get.
type request struct {
	Type     string              `json:"type"`
	ID       json.RawMessage     `json:"msg_id"`
	NodeID   string              `json:"node_id"`
	NodeIDs  []string            `json:"node_ids"`
	Topology map[string][]string `json:"topology"`
	Message  json.RawMessage     `json:"message"`
	Element  json.RawMessage     `json:"element"`
	Delta    json.RawMessage     `json:"delta"` // of the workloads with counters
	batch
}

// reply is the answer to a request. Maelstrom refuses one with a field that it does not expect.
type reply struct {
	Type      string            `json:"type"`
	InReplyTo json.RawMessage   `json:"in_reply_to"`
	Messages  []json.RawMessage `json:"messages,omitzero"`
	Value     any               `json:"value,omitzero"`
	Code      int               `json:"code,omitzero"`
	Text      string            `json:"text,omitzero"`
}

var (
	errNoRequest   = errors.New("a request needs a src and a body with a msg_id")
	errUnsupported = errors.New("unsupported request type; " +
		"the workloads are broadcast, g-set, g-counter and pn-counter")
	errNoInit  = errors.New("the node is not initialized; send init first")
	errNoPeers = errors.New("the node is waiting for a topology, which only the broadcast workload " +
		"sends; for other workloads, choose a TOPOLOGY other than given")
)

// codeOf returns Maelstrom's code for an error. Each says that the request had no effect.
func codeOf(err error) int {
	switch err {
	case errUnsupported:
		return 10 // not-supported
	case errNoInit, errNoPeers:
		return 11 // temporarily-unavailable
	}
	return 12 // malformed-request
}

// serve carries out a request, and adds its result to the answer.
func (n *node) serve(r request, answer *reply) error {
	switch {
	case r.Type == "init":
		return n.init(r.NodeID, r.NodeIDs)
	case n.name == "":
		return errNoInit
	case r.Type == "topology":
		return n.takeTopology(r.Topology)
	case n.driver == nil:
		return errNoPeers
	case r.Type == "broadcast":
		return n.publish("message", r.Message)
	case r.Type == "add" && r.Delta == nil:
		return n.publish("element", r.Element)
	case r.Type == "add":
		return n.add(r.Delta)
	case r.Type == "read" && (n.cfg.Counter || n.count() != nil):
		answer.Value = cmp.Or(n.count(), any(0))
	case r.Type == "read" && n.isBroadcast:
		answer.Messages = n.read()
	case r.Type == "read":
		answer.Value = n.read()
	default:
		return errUnsupported
	}
	return nil
}

// init numbers the nodes in the order of node_ids, which is the same at all of them.
func (n *node) init(name string, names []string) error {
	switch {
	case n.name != "":
		return fmt.Errorf("the node is already initialized as %s", n.name)
	case name == "" || !slices.Contains(names, name):
		return fmt.Errorf("node_id %q is not among the node_ids", name)
	case len(slices.Compact(slices.Sorted(slices.Values(names)))) < len(names):
		return errors.New("node_ids contains a duplicate")
	}
	n.name, n.names = name, names
	if n.cfg.Peers == nil {
		return nil
	}
	ids, err := n.cfg.Peers(int(n.id(name)), len(names))
	if err != nil {
		n.err = err // the test cannot go on
		return err
	}
	var peers gossip.PeerList
	for _, id := range ids {
		peers = append(peers, gossip.NodeID(id))
	}
	return n.start(peers)
}

// takeTopology starts the core, unless it runs: the node has its own topology, or another client has sent
// this one.
func (n *node) takeTopology(topology map[string][]string) error {
	n.isBroadcast = true
	if n.driver != nil {
		return nil
	}
	neighbors, isListed := topology[n.name]
	if !isListed {
		return fmt.Errorf("node %s is missing from the topology", n.name)
	}
	var peers gossip.PeerList
	for _, name := range neighbors {
		id := n.id(name)
		if id == 0 || name == n.name || slices.Contains(peers, id) {
			return fmt.Errorf("neighbor %q of node %s is unknown, the node itself, or a duplicate",
				name, n.name)
		}
		peers = append(peers, id)
	}
	return n.start(peers)
}

// dialedPeers implements gossip.Dialer.
type dialedPeers struct {
	gossip.PeerList
	self   int
	dialer func(a, b int) int // see Config.Dialer
}

func (p *dialedPeers) Dialed(peer gossip.NodeID) (dialed, known bool) {
	if p.dialer == nil {
		return false, false
	}
	dialer := p.dialer(p.self, int(peer))
	return dialer == p.self, dialer != 0
}

func (n *node) start(peers gossip.PeerList) (err error) {
	n.driver, err = newDriver(gossip.Config{
		ID: n.id(n.name), Peers: &dialedPeers{peers, int(n.id(n.name)), n.cfg.Dialer},
		MaxNodes: len(n.names), Protocol: n.cfg.Protocol,
	})
	return err
}

// publish makes a message of the value of a field. Its text is that value as JSON.
func (n *node) publish(field string, value json.RawMessage) error {
	var text bytes.Buffer
	if json.Compact(&text, value) != nil {
		return fmt.Errorf("the field %s is missing", field)
	}
	return n.driver.step(gossip.Event{Kind: gossip.Publish, Text: text.String(), Relays: 1})
}

// counterKey is the one key of the shared state that the workloads with counters use.
const counterKey = "counter"

func (n *node) add(delta json.RawMessage) error {
	w, err := crdt.ParseWrite([]string{string(crdt.Add), counterKey, string(delta)})
	if err != nil {
		return err
	}
	return n.driver.step(gossip.Event{Kind: gossip.Write, Write: &w})
}

// count returns nil until an addition has reached the node.
func (n *node) count() any {
	if state := n.driver.core.State(); state != nil {
		return state.Read(counterKey).Value
	}
	return nil
}

// read returns the values of all messages, each once.
func (n *node) read() []json.RawMessage {
	values, seen := []json.RawMessage{}, make(map[string]bool)
	for _, record := range n.driver.core.Store().From(0) {
		if text := record.Message.Text; !seen[text] && json.Valid([]byte(text)) {
			seen[text] = true
			values = append(values, json.RawMessage(text))
		}
	}
	return values
}
