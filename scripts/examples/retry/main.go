// Retry is a broadcast node that repeats each value until the neighbor acknowledges it. It survives
// partitions, but needs many messages. doc/guides/own-node.md explains it.
//
//	go build -o mynode retry/main.go
//	gossip judge -- ./mynode
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// interval is the time between retries.
const interval = time.Second

// body has the fields of all messages that the node receives. The comments name the message types that use a field.
type body struct {
	Type     string              `json:"type"`
	MsgID    int                 `json:"msg_id"`
	NodeID   string              `json:"node_id"`  // init
	Topology map[string][]string `json:"topology"` // topology
	Message  int                 `json:"message"`  // broadcast
	Value    int                 `json:"value"`    // gossip, ack
}

// object is a JSON object that the node sends.
type object map[string]any

type node struct {
	mu        sync.Mutex // held while a goroutine uses the node or prints
	id        string
	neighbors []string
	values    map[int]bool            // the set of values that the node has learned
	unacked   map[string]map[int]bool // the values that each neighbor has not yet acknowledged
}

func main() {
	n := &node{values: map[int]bool{}, unacked: map[string]map[int]bool{}}
	go n.runTimer()

	input := json.NewDecoder(os.Stdin)
	for {
		var message struct {
			Src  string `json:"src"`
			Body body   `json:"body"`
		}
		err := input.Decode(&message)
		if err == io.EOF {
			return
		}
		if err != nil {
			log.Fatalf("read a message: %v", err)
		}

		n.mu.Lock()
		n.handle(message.Src, message.Body)
		n.mu.Unlock()
	}
}

// send writes one message as one line.
func (n *node) send(dest string, fields object) {
	message := object{"src": n.id, "dest": dest, "body": fields}
	if err := json.NewEncoder(os.Stdout).Encode(message); err != nil {
		log.Fatalf("send a message: %v", err)
	}
}

// handle reacts to one message from a client or another node.
func (n *node) handle(src string, b body) {
	reply := func(fields object) {
		fields["type"] = b.Type + "_ok"
		fields["in_reply_to"] = b.MsgID
		n.send(src, fields)
	}

	switch b.Type {
	case "init":
		n.id = b.NodeID
		reply(object{})
	case "topology":
		n.neighbors = b.Topology[n.id]
		for _, neighbor := range n.neighbors {
			n.unacked[neighbor] = map[int]bool{}
		}
		reply(object{})
	case "broadcast":
		n.learn(b.Message, src)
		reply(object{})
	case "read":
		reply(object{"messages": list(n.values)})
	case "gossip":
		n.learn(b.Value, src)
		n.send(src, object{"type": "ack", "value": b.Value})
	case "ack":
		delete(n.unacked[src], b.Value)
	default:
		log.Fatalf("unknown message type %q from %s", b.Type, src)
	}
}

// learn keeps a new value, and forwards it to every neighbor except its sender.
func (n *node) learn(value int, src string) {
	if n.values[value] {
		return
	}

	n.values[value] = true
	for _, neighbor := range n.neighbors {
		if neighbor != src {
			n.unacked[neighbor][value] = true
			n.send(neighbor, object{"type": "gossip", "value": value})
		}
	}
}

// sendUnacked sends each unacknowledged value again.
func (n *node) sendUnacked() {
	for neighbor, values := range n.unacked {
		for value := range values {
			n.send(neighbor, object{"type": "gossip", "value": value})
		}
	}
}

// runTimer calls sendUnacked at every interval.
func (n *node) runTimer() {
	for range time.Tick(interval) {
		n.mu.Lock()
		n.sendUnacked()
		n.mu.Unlock()
	}
}

// list returns the values of a set. The result is never nil, because JSON would encode nil as null.
func list(set map[int]bool) []int {
	values := make([]int, 0, len(set))
	for value := range set {
		values = append(values, value)
	}
	return values
}
