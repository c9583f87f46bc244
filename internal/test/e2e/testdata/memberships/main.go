// This is a user's program with memberships. The test copies package overlays into its module.
package main

import (
	"example.com/lab/overlays"
	"gossip/cmd/gossip/cli"
	"gossip/protocol"
)

func main() {
	cli.Program{Memberships: []protocol.Protocol{overlays.Cyclon, overlays.Mutual, fragile}}.Main()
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
