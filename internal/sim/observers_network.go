package sim

import (
	"iter"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"gossip/internal/base/private"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// This file has what an observer sees of a run.

// observedNetwork implements protocol.Network for one call of an observer.
type observedNetwork struct {
	private.Seal
	sim      *simulation
	observer string      // the name of the observer
	isOver   atomic.Bool // the call has returned, or was abandoned
}

// misuse is the value of the panic with which a network refuses a call of an observer. It is the text of the error.
type misuse string

// current returns the simulation, and panics if the observer may no longer read it.
func (n *observedNetwork) current() *simulation {
	if n.isOver.Load() {
		const mistake = " keeps a Network or an Oracle, which is valid only during one Measure"
		panic(misuse("observer " + n.observer + mistake))
	}
	return n.sim
}

func (n *observedNetwork) Nodes() iter.Seq2[protocol.Oracle, protocol.Behavior] {
	return func(yield func(protocol.Oracle, protocol.Behavior) bool) {
		for i := range uint32(n.current().n) {
			s := n.current()
			if s.faults.down(i) {
				continue
			}
			if !yield(&observedNode{network: n, index: i}, s.nodes[i].Behavior()) {
				return
			}
		}
	}
}

func (n *observedNetwork) Messages() (keys []protocol.Key) {
	s := n.current()
	for _, m := range s.tally.messages[s.cfg.Warmup:] {
		if m.original != nil {
			keys = append(keys, m.original.Key)
		}
	}
	return keys
}

// observedNode implements protocol.Oracle for an observer. It does not embed the node's Env, so that the compiler
// demands a choice for each new method of protocol.Env: pass it on if it only reads, and otherwise refuse it.
type observedNode struct {
	private.Seal
	network *observedNetwork
	index   uint32
	random  *rand.Rand // nil until the first call of Rand
}

func (o *observedNode) env() *gossip.Env { return (*gossip.Env)(&o.network.current().nodes[o.index]) }

func (o *observedNode) ID() protocol.NodeID               { return o.env().ID() }
func (o *observedNode) Peers() protocol.Peers             { return o.env().Peers() }
func (o *observedNode) Dialed(peer protocol.NodeID) bool  { return o.env().Dialed(peer) }
func (o *observedNode) Topics() []string                  { return o.env().Topics() }
func (o *observedNode) Stored() (first, end int)          { return o.env().Stored() }
func (o *observedNode) Has(i int) bool                    { return o.env().Has(i) }
func (o *observedNode) Find(key protocol.Key) (int, bool) { return o.env().Find(key) }
func (o *observedNode) Message(i int) protocol.Message    { return o.env().Message(i) }
func (o *observedNode) DeliveredAt(i int) time.Duration   { return o.env().DeliveredAt(i) }
func (o *observedNode) Sender(i int) protocol.NodeID      { return o.env().Sender(i) }
func (o *observedNode) Hops(i int) int                    { return o.env().Hops(i) }
func (o *observedNode) Declines(key protocol.Key) bool    { return o.env().Declines(key) }

// Now returns the time of the measurement. The node's Env has the time of the last event.
func (o *observedNode) Now() time.Duration { return o.network.current().clock() }

// IsByzantine accepts any ID, because the Sender of a message is 0 at its origin.
func (o *observedNode) IsByzantine(id protocol.NodeID) bool {
	s := o.network.current()
	return id >= 1 && int(id) <= s.n && !s.audience.isHonest(uint32(id-1))
}

func (o *observedNode) Rand() *rand.Rand {
	seed := o.network.current().cfg.Seed
	if o.random == nil {
		ofRun := gossip.Scramble(seed + streamObservers)
		o.random = rand.New(rand.NewPCG(ofRun, gossip.Scramble(ofRun+uint64(o.index))))
	}
	return o.random
}

func (o *observedNode) Contacts(int) []protocol.NodeID        { panic(o.refusal("Contacts")) }
func (o *observedNode) Relay(protocol.NodeID, int)            { panic(o.refusal("Relay")) }
func (o *observedNode) Flood(protocol.NodeID, int)            { panic(o.refusal("Flood")) }
func (o *observedNode) Send(protocol.NodeID, protocol.Packet) { panic(o.refusal("Send")) }
func (o *observedNode) PullFrom(protocol.NodeID)              { panic(o.refusal("PullFrom")) }
func (o *observedNode) DropTimer(protocol.Timer)              { panic(o.refusal("DropTimer")) }

func (o *observedNode) SetTimer(protocol.Timer, time.Duration) { panic(o.refusal("SetTimer")) }
func (o *observedNode) Cut(int, int, int) protocol.Part        { panic(o.refusal("Cut")) }
func (o *observedNode) Deliver(...protocol.Part) (int, bool)   { panic(o.refusal("Deliver")) }

func (o *observedNode) SendNotice(protocol.NodeID, *protocol.Kind, protocol.Notice) {
	panic(o.refusal("SendNotice"))
}

func (o *observedNode) refusal(method string) misuse {
	return misuse("observer " + o.network.observer + " calls " + method + ", but it may only read the run")
}
