package protocol_test

import (
	"time"

	"gossip/cmd/gossip/cli"
	"gossip/protocol"
)

var cycles = protocol.Cycles{Interval: 100 * time.Millisecond}

var batches = protocol.Protocol{
	Name: "batches", Periodic: true,
	Params: append(cycles.Params(), protocol.Param{Name: "fanout", Default: 4, Min: 1}),
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		fanout, cycle := v.Int("fanout"), cycles.New(v)
		return protocol.Setup{New: func() protocol.Behavior { return &batcher{fanout: fanout, cycle: cycle} }}, nil
	},
}

// batcher sends the messages of the last cycle to some random peers.
type batcher struct {
	protocol.Base
	fanout int
	cycle  protocol.Cycle
	fresh  []int
}

func (b *batcher) Start(e protocol.Env)                               { b.cycle.Start(e) }
func (b *batcher) Delivered(_ protocol.Env, _ protocol.NodeID, i int) { b.fresh = append(b.fresh, i) }
func (b *batcher) Active(protocol.Env) bool                           { return len(b.fresh) > 0 }

func (b *batcher) TimerFired(e protocol.Env, t protocol.Timer) {
	if !b.cycle.Due(e, t) {
		return
	}
	for _, peer := range e.Contacts(b.fanout) {
		for _, i := range b.fresh {
			if e.Has(i) {
				e.Relay(peer, i)
			}
		}
	}
	b.fresh = nil
	b.cycle.Next(e, false)
}

// This is the function main of a program with a periodic protocol. Try it with
//
//	go run . simulate full --protocol batches --param fanout=2..6
func ExampleCycles() { cli.Main(batches) }
