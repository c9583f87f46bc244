package maelstrom

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
)

// request is the union of the fields of all message bodies that a node can receive.
type request struct {
	Type     string              `json:"type"`
	ID       json.RawMessage     `json:"msg_id"`
	NodeID   string              `json:"node_id"`
	NodeIDs  []string            `json:"node_ids"`
	Topology map[string][]string `json:"topology"`
	Message  json.RawMessage     `json:"message"`
	Element  json.RawMessage     `json:"element"`
	Delta    json.RawMessage     `json:"delta"` // the amount to add, in the workloads with counters
	batch
}

// reply is the answer to a request. Maelstrom refuses a reply that has an unexpected field.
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

// codeOf returns Maelstrom's code for an error. All these codes mean that the request had no effect.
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
	case r.Type == "add" && r.Delta == nil: // g-set
		return n.publish("element", r.Element)
	case r.Type == "add": // g-counter or pn-counter
		return n.add(r.Delta)
	case r.Type == "read":
		n.answerRead(answer)
		return nil
	default:
		return errUnsupported
	}
}

// answerRead adds the result of a read to the answer, in the form that the workload expects.
func (n *node) answerRead(answer *reply) {
	count := n.count()
	switch {
	case count != nil:
		answer.Value = count
	case n.cfg.Counter:
		answer.Value = 0
	case n.isBroadcast:
		answer.Messages = n.read()
	default:
		answer.Value = n.read()
	}
}

// init numbers the nodes in the order of node_ids, which is the same at all nodes.
func (n *node) init(name string, names []string) error {
	switch {
	case n.name != "":
		return fmt.Errorf("the node is already initialized as %s", n.name)
	case name == "" || !slices.Contains(names, name):
		return fmt.Errorf("node_id %q is not among the node_ids", name)
	case hasDuplicate(names):
		return errors.New("node_ids contains a duplicate")
	}

	n.name = name
	n.names = names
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

func hasDuplicate(names []string) bool {
	sorted := slices.Sorted(slices.Values(names))
	return len(slices.Compact(sorted)) < len(names)
}

// takeTopology starts the core with the peers from Maelstrom's topology. It ignores the topology if the core is already
// running, either because Config.Peers has chosen the peers, or because another client has sent the topology first.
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
	id := n.id(n.name)
	n.driver, err = newDriver(gossip.Config{
		ID:       id,
		Peers:    &dialedPeers{PeerList: peers, self: int(id), dialer: n.cfg.Dialer},
		MaxNodes: len(n.names),
		Protocol: n.cfg.Protocol,
	})
	return err
}

// publish publishes the value of a request's field as a message. The text of the message is the value as JSON.
func (n *node) publish(field string, value json.RawMessage) error {
	var text bytes.Buffer
	if err := json.Compact(&text, value); err != nil {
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

// count returns the value of the counter, or nil until an addition has reached the node.
func (n *node) count() any {
	if state := n.driver.core.State(); state != nil {
		return state.Read(counterKey).Value
	}
	return nil
}

// read returns the values of all messages, each once.
func (n *node) read() []json.RawMessage {
	values := []json.RawMessage{}
	seen := make(map[string]bool)
	for _, record := range n.driver.core.Store().From(0) {
		text := record.Message.Text
		if !seen[text] && json.Valid([]byte(text)) {
			seen[text] = true
			values = append(values, json.RawMessage(text))
		}
	}
	return values
}
