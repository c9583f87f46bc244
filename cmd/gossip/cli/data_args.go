package cli

import (
	"cmp"

	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/files/datafile"
	"gossip/internal/study/scenario"
)

// dataArgs are --data and --label of the commands that start one network.
type dataArgs struct {
	datafile.Flags
	file datafile.File // zero unless the protocol learns
}

// read returns the data, or nil for a protocol that does not learn.
func (a *dataArgs) read(protocol gossip.ProtocolInfo) (_ *dataset.Set, err error) {
	if !protocol.Learns() {
		return nil, a.CheckProtocol(protocol)
	}
	a.file, err = a.Read()
	return a.file.Set, err
}

// printNotes says how the data was understood.
func (a *dataArgs) printNotes(c *cli, nodes int) {
	if a.file.Set == nil {
		return
	}
	c.note("note: %s has %s", text.Printable(cmp.Or(a.Path, "the synthetic data")), a.file.Summary())
	if note := scenario.DataNote(a.file.Size(), nodes); note != "" {
		c.note("note: %s", note)
	}
}
