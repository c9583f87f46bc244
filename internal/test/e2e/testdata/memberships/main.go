// This is a user's program with memberships. The test copies the packages overlays and partstest into its module.
package main

import (
	"strings"
	"time"

	"example.com/lab/overlays"
	"example.com/lab/partstest"
	"gossip/cmd/gossip/cli"
	"gossip/protocol"
)

func main() {
	cli.Program{
		Protocols:   []protocol.Protocol{partstest.Coded},
		Memberships: []protocol.Protocol{overlays.Cyclon, overlays.Mutual, fragile, bulky},
	}.Main()
}

var fragile = protocol.Protocol{Name: "fragile", New: func() protocol.Behavior { return new(fragileNode) }}

// fragileNode keeps its first contacts, and panics at the start of node 3.
type fragileNode struct {
	protocol.Base
	view []protocol.NodeID
}

func (n *fragileNode) View() []protocol.NodeID { return n.view }

func (n *fragileNode) Start(e protocol.Env) {
	if e.ID() == 3 {
		panic("no luck")
	}
	n.view = append(n.view, e.Contacts(e.Peers().Len())...)
}

var bulky = protocol.Protocol{
	Name:     "bulky",
	Periodic: true,
	Params:   []protocol.Param{{Name: "bytes", Default: 5000, Max: 1 << 21, Doc: "length of the text in a packet"}},
	Kinds:    []*protocol.Kind{bulk},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		create := func() protocol.Behavior { return &bulkyNode{text: strings.Repeat("x", v.Int("bytes"))} }
		return protocol.Setup{New: create, Interval: bulkyInterval}, nil
	},
}

var bulk = &protocol.Kind{Name: "bulk", Body: ""}

const bulkyInterval = 200 * time.Millisecond

// bulkyNode sends a long text to a contact in each cycle. Its view is the last node from which it got that text.
type bulkyNode struct {
	protocol.Base
	text string
	view []protocol.NodeID
}

func (n *bulkyNode) View() []protocol.NodeID { return n.view }
func (n *bulkyNode) Start(e protocol.Env)    { n.TimerFired(e, 0) }

func (n *bulkyNode) TimerFired(e protocol.Env, t protocol.Timer) {
	e.SetTimer(t, e.Now()+bulkyInterval)
	for _, id := range e.Contacts(1) {
		e.Send(id, protocol.Packet{Kind: bulk, Body: n.text})
	}
}

func (n *bulkyNode) Receive(_ protocol.Env, from protocol.NodeID, p protocol.Packet) {
	if p.Body == n.text {
		n.view = []protocol.NodeID{from}
	}
}
