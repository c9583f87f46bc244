package cli

import (
	"fmt"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/protocol"
)

// addProtocols adds a user's protocols to the catalog. It returns the names of the built-in protocols that they
// replace.
func addProtocols(protocols []protocol.Protocol) (replaced []string, _ error) {
	for _, p := range protocols {
		row, err := scenario.DeclareProtocol(p)
		if err != nil {
			return nil, err
		}

		existing, err := catalog.LookupProtocol(p.Name)
		if existing.IsAdded { // an earlier element of protocols has this name
			return nil, fmt.Errorf("protocol %s is passed to cli.Main twice; give each one its own Name", p.Name)
		}
		if err == nil { // a built-in protocol has this name
			replaced = append(replaced, p.Name)
		}
		catalog.Add(row)
	}
	return replaced, nil
}

// warnOfPanic warns if a node has ended because a user's protocol has panicked. It does nothing unless the command has
// opened the network.
func (c *cli) warnOfPanic() {
	if !c.hasOpened.Load() || !catalog.HasAdded() {
		return
	}
	network, err := c.open()
	if err != nil {
		return
	}

	if err := network.ProtocolPanic(); err != nil {
		place, _, _ := strings.Cut(problem.HintOf(err), "\n") // the hint begins with the place of the panic
		c.noteUnlessJSON("warning: %s\n  %s", text.Printable(err.Error()), text.Printable(place))
	}
}
