package gossiptest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/scenario"
	"gossip/internal/test/partstest"
	"gossip/protocol"
)

// receiveFunc is the method Receive of a collector.
type receiveFunc func(c *collector, e protocol.Env, from protocol.NodeID, p protocol.Packet)

// collector sends the parts 0 to 3 of each message to all its peers. A test supplies its method Receive.
type collector struct {
	protocol.Base
	needed  int
	receive receiveFunc
	parts   map[protocol.Key][]protocol.Part
}

func (c *collector) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
	for index := range 4 {
		sendToPeers(e, 0, protocol.Packet{Kind: partstest.Shard, Part: e.Cut(i, index, c.needed)})
	}
}

func (c *collector) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	c.receive(c, e, from, p)
}

// collect keeps a part, and returns the result of Env.Deliver for all parts of its message.
func (c *collector) collect(e protocol.Env, part protocol.Part) (i int, isNew bool) {
	c.parts[part.Key()] = append(c.parts[part.Key()], part)
	return e.Deliver(c.parts[part.Key()]...)
}

func onlyCollect(c *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
	c.collect(e, p.Part)
}

func sendToPeers(e protocol.Env, except protocol.NodeID, p protocol.Packet) {
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != except {
			e.Send(peer, p)
		}
	}
}

// failuresOfCollector returns what a check reports. With an interval, the protocol claims to have cycles.
func failuresOfCollector(t *testing.T, checkName string, initial collector, interval time.Duration) string {
	t.Helper()
	create := func() protocol.Behavior {
		c := initial
		c.parts = map[protocol.Key][]protocol.Part{}
		return &c
	}
	row, err := scenario.DeclareProtocol(protocol.Protocol{
		Name: "collector", Kinds: []*protocol.Kind{partstest.Shard},
		Prepare: func(protocol.Values) (protocol.Setup, error) {
			return protocol.Setup{New: create, Interval: interval}, nil
		},
	})
	require.NoError(t, err)
	return failuresOf(t, protocolSuite(row, nil), checkName)
}

func TestMistakesWithPartsAreNoticed(t *testing.T) {
	for name, c := range map[string]struct {
		check, want string
		needed      int
		receive     receiveFunc
	}{
		"an array is too short": {"bad input", "part 255 (256 needed) of a message that the node has never", 2,
			func(c *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
				var byIndex [4]protocol.Part
				byIndex[p.Part.Index()] = p.Part
				c.collect(e, p.Part)
			}},
		"enough parts are taken for a delivery": {"bad input", "Env.Deliver may return -1", 1,
			func(_ *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
				i, _ := e.Deliver(p.Part)
				e.Message(i)
			}},
		"a part of an own message is unexpected": {"bad input", "of a message that the node has published before", 2,
			func(c *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
				_, isStored := e.Find(p.Part.Key())
				if p.Part.Key().Origin == e.ID() && !isStored {
					panic("the origin must have its message")
				}
				c.collect(e, p.Part)
			}},
		"too few parts are sent": {"no faults", "at least as many different parts", 5, onlyCollect},
		"only the last part is delivered": {"no faults", "must pass all parts", 2,
			func(_ *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) { e.Deliver(p.Part) }},
		"each part is forwarded": {"endless", "seem to forward it for ever", 2,
			func(c *collector, e protocol.Env, from protocol.NodeID, p protocol.Packet) {
				c.collect(e, p.Part)
				sendToPeers(e, from, p)
			}},
		"parts are forwarded until the delivery": {"bad input", "seem to forward it for ever", 2,
			func(c *collector, e protocol.Env, from protocol.NodeID, p protocol.Packet) {
				i, _ := e.Deliver(p.Part)
				if i < 0 && p.Part.Index() == 255 {
					e.Send(from, p)
				}
			}},
		"all parts are kept": {"kept parts", "keeps parts of", 2, onlyCollect},
		"the parts of incomplete messages are kept": {"kept parts", "keeps parts of", 2,
			func(c *collector, e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
				if i, _ := c.collect(e, p.Part); i >= 0 {
					delete(c.parts, p.Part.Key())
				}
			}},
	} {
		t.Run(name, func(t *testing.T) {
			failures := failuresOfCollector(t, c.check, collector{needed: c.needed, receive: c.receive}, 0)
			assert.Contains(t, failures, c.want)
		})
	}
}

// A protocol with cycles may keep sending control packets, but no parts.
func TestPartsThatAreCutForEverAreNoticed(t *testing.T) {
	answer := func(_ *collector, e protocol.Env, from protocol.NodeID, p protocol.Packet) {
		i, _ := e.Deliver(p.Part)
		if p.Part.Index() == 0 && from+e.ID() == 3 { // only between nodes 1 and 2, which keeps the test short
			e.Send(from, protocol.Packet{Kind: p.Kind, Part: e.Cut(i, 0, 1)})
		}
	}
	failures := failuresOfCollector(t, "endless", collector{needed: 1, receive: answer}, time.Second)
	assert.Contains(t, failures, "nodes still offer a message")
}
