// Flood is a broadcast node that sends each new value once to its neighbors. It loses values if the network
// drops a message. doc/guides/own-node.md explains it.
//
//	go build -o mynode flood/main.go
//	gossip judge -- ./mynode
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

// body has the fields of all messages that the node receives. The comments name the message types that use a field.
type body struct {
	Type     string              `json:"type"`
	MsgID    int                 `json:"msg_id"`
	NodeID   string              `json:"node_id"`  // init
	Topology map[string][]string `json:"topology"` // topology
	Message  int                 `json:"message"`  // broadcast
	Value    int                 `json:"value"`    // gossip
}

// object is a JSON object that the node sends.
type object map[string]any

type node struct {
	id        string
	neighbors []string
	values    map[int]bool // the set of values that the node has learned
}

func main() {
	n := &node{values: map[int]bool{}}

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

		n.handle(message.Src, message.Body)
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
		reply(object{})
	case "broadcast":
		n.learn(b.Message, src)
		reply(object{})
	case "read":
		reply(object{"messages": list(n.values)})
	case "gossip":
		n.learn(b.Value, src)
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
			n.send(neighbor, object{"type": "gossip", "value": value})
		}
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
