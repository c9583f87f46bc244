package partstest

import (
	"time"

	"gossip/protocol"
)

// Stem is the kind of packet in which Dandelion passes a whole message along its stem. The body is the number of hops
// that the stem has left.
var Stem = &protocol.Kind{Name: "stem", Part: true, Body: uint8(0)}

// Dandelion sends a message along a random walk, the stem, and then floods it. The nodes of the stem flood the message
// themselves if it has not come back after an embargo, which makes the protocol Reliable.
var Dandelion = protocol.Protocol{
	Name: "stemmed", Summary: "a random walk, and then flooding", Reliable: true,
	Params: []protocol.Param{{Name: "stem", Default: 3, Min: 1, Max: 255, Doc: "hops of the stem"}},
	Kinds:  []*protocol.Kind{Stem},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		hops := uint8(v.Int("stem"))
		return protocol.Setup{New: func() protocol.Behavior {
			return &dandelionNode{hops: hops, isWithheld: map[int]bool{}}
		}}, nil
	},
}

const embargo = time.Second

type dandelionNode struct {
	protocol.Base
	hops uint8

	isWithheld map[int]bool // the positions of the messages that the node has yet to flood
	embargoed  []int        // a position for each timer that is set, in the order in which the timers fire
}

func (n *dandelionNode) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		n.walk(e, from, i, n.hops)
	} else {
		e.Flood(from, i)
	}
}

func (n *dandelionNode) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	i, isNew := e.Deliver(p.Part)
	if isNew {
		n.walk(e, from, i, p.Body.(uint8))
	} else {
		n.release(e, i)
	}
}

func (n *dandelionNode) Duplicate(e protocol.Env, _ protocol.NodeID, i int) { n.release(e, i) }

func (n *dandelionNode) TimerFired(e protocol.Env, _ protocol.Timer) {
	n.release(e, n.embargoed[0])
	n.embargoed = n.embargoed[1:]
}

// walk extends the stem of a new message by one hop, or floods the message if the stem ends here.
func (n *dandelionNode) walk(e protocol.Env, from protocol.NodeID, i int, hopsLeft uint8) {
	for _, next := range e.Contacts(2) {
		if next != from && hopsLeft > 0 {
			e.Send(next, protocol.Packet{Kind: Stem, Part: e.Cut(i, 0, 1), Body: hopsLeft - 1})
			n.isWithheld[i] = true
			n.embargoed = append(n.embargoed, i)
			e.SetTimer(0, e.Now()+embargo)
			return
		}
	}
	e.Flood(0, i)
}

// release floods a message that the node has passed only along the stem.
func (n *dandelionNode) release(e protocol.Env, i int) {
	if n.isWithheld[i] && e.Has(i) {
		e.Flood(0, i)
	}
	delete(n.isWithheld, i)
}
