package protocol_test

import (
	"gossip/cmd/gossip/cli"
	"gossip/protocol"
)

var (
	have = &protocol.Kind{Name: "have", Notices: true, Role: protocol.Announcement}
	want = &protocol.Kind{Name: "want", Notices: true, Role: protocol.Request}
)

var lazyPush = protocol.Protocol{
	Name: "lazy", Reliable: true, Kinds: []*protocol.Kind{have, want},
	New: func() protocol.Behavior { return lazy{} },
}

// lazy announces each new message, and sends it to the peers that request it.
type lazy struct{ protocol.Base }

func (lazy) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != from {
			e.SendNotice(peer, have, protocol.Notice{Key: e.Message(i).Key})
		}
	}
}

func (lazy) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	for _, notice := range p.Notices {
		switch i, found := e.Find(notice.Key); {
		case p.Kind == have && !found && !e.Declines(notice.Key):
			e.SendNotice(from, want, notice)
		case p.Kind == want && found:
			e.Relay(from, i)
		}
	}
}

// This is the function main of a program with a protocol that has packets of its own. Try it with
//
//	go run . simulate --protocol lazy,dedup
func Example() {
	cli.Main(lazyPush)
}
