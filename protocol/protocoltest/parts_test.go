package protocoltest_test

import (
	"testing"

	"gossip/internal/test/partstest"
	"gossip/internal/test/testenv"
	"gossip/protocol"
	"gossip/protocol/protocoltest"
)

func TestProtocolsWithPartsConform(t *testing.T) {
	protocoltest.Check(t, partstest.Coded)
	protocoltest.Check(t, partstest.Dandelion)
}

func TestLongManyPartsConform(t *testing.T) {
	testenv.Long(t)
	protocoltest.Check(t, partstest.Coded, "needed=32 shards=64", "decoding=5ms")
	protocoltest.Check(t, protocol.Protocol{
		Name: "recut", Kinds: []*protocol.Kind{partstest.Shard}, Reliable: true,
		New: func() protocol.Behavior { return &recutter{parts: map[protocol.Key][]protocol.Part{}} },
	})
}

// recutter is a Reliable protocol with many parts. A node that has a new message sends each peer enough parts to
// rebuild it, the last of which is parity.
type recutter struct {
	protocol.Base
	parts map[protocol.Key][]protocol.Part // of the messages that the node lacks
}

func (r *recutter) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	const needed = 24
	for k := range e.Peers().Len() {
		peer := e.Peers().At(k)
		if peer == from {
			continue
		}
		for index := 1; index <= needed; index++ {
			e.Send(peer, protocol.Packet{Kind: partstest.Shard, Part: e.Cut(i, index, needed)})
		}
	}
}

func (r *recutter) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	key := p.Part.Key()
	r.parts[key] = append(r.parts[key], p.Part)
	i, isNew := e.Deliver(r.parts[key]...)
	if i >= 0 {
		delete(r.parts, key)
	}
	if isNew {
		r.Delivered(e, from, i)
	}
}

func (r *recutter) Forgot(e protocol.Env) {
	for key := range r.parts {
		if e.Declines(key) {
			delete(r.parts, key)
		}
	}
}
