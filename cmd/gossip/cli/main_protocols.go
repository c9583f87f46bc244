package cli

import (
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/plugin/catalog"
)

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
