package partstest

import (
	"maps"
	"time"

	"gossip/protocol"
)

// Shard is the only kind of packet of Coded.
var Shard = &protocol.Kind{Name: "shard", Part: true}

// Coded is an erasure-coded protocol. The origin deals the parts out to its peers, and each node passes each new part
// on to its other peers.
var Coded = protocol.Protocol{
	Name: "shards", Summary: "erasure-coded parts, forwarded at once",
	Params: []protocol.Param{
		{Name: "needed", Default: 2, Min: 1, Max: 256, Doc: "parts that rebuild a message"},
		{Name: "shards", Default: 4, Min: 1, Max: 256, AtLeast: "needed", Doc: "parts that the origin sends"},
		{Name: "decoding", Default: time.Duration(0), Min: time.Duration(0), Max: time.Second, Doc: "time to rebuild"},
	},
	Kinds: []*protocol.Kind{Shard},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		initial := codedNode{needed: v.Int("needed"), shards: v.Int("shards"), decoding: v.Duration("decoding")}
		return protocol.Setup{New: func() protocol.Behavior {
			n := initial
			n.collections = map[protocol.Key]*collection{}
			return &n
		}}, nil
	},
}

type codedNode struct {
	protocol.Base
	needed, shards int
	decoding       time.Duration

	collections map[protocol.Key]*collection
	waiting     []*collection // one for each timer that is set, in the order in which the timers fire
}

// collection is what a node knows of the parts of one message.
type collection struct {
	isSeen [256]bool       // whether a part has arrived, for each index
	parts  []protocol.Part // nil once the node has the message
}

func (n *codedNode) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
	peers := e.Peers()
	if peers.Len() == 0 {
		return
	}
	for index := range n.shards {
		e.Send(peers.At(index%peers.Len()), protocol.Packet{Kind: Shard, Part: e.Cut(i, index, n.needed)})
	}
}

func (n *codedNode) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	key := p.Part.Key()
	if n.collections[key] == nil {
		n.collections[key] = new(collection)
	}
	c := n.collections[key]
	if c.isSeen[p.Part.Index()] {
		return
	}
	c.isSeen[p.Part.Index()] = true
	c.parts = append(c.parts, p.Part)

	if n.decoding > 0 && len(c.parts) >= n.needed {
		n.waiting = append(n.waiting, c)
		e.SetTimer(0, e.Now()+n.decoding)
	} else {
		c.deliver(e)
	}

	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != from && peer != key.Origin {
			e.Send(peer, p)
		}
	}
}

func (n *codedNode) TimerFired(e protocol.Env, _ protocol.Timer) {
	n.waiting[0].deliver(e)
	n.waiting = n.waiting[1:]
}

func (n *codedNode) Forgot(e protocol.Env) {
	maps.DeleteFunc(n.collections, func(key protocol.Key, _ *collection) bool { return e.Declines(key) })
}

func (c *collection) deliver(e protocol.Env) {
	i, _ := e.Deliver(c.parts...)
	if i >= 0 {
		c.parts = nil
	}
}
