package inv_test

import (
	"gossip/internal/plugin/protocol/inv"
	"gossip/internal/test/gossiptest"
)

var (
	row = gossiptest.Row(inv.Protocol)

	Inv     = gossiptest.KindOf(row, inv.Inv)
	GetData = gossiptest.KindOf(row, inv.GetData)
)

// These repeat constants of the protocol.
const (
	timerAnnounce        = 0
	transaction   uint32 = 1
	block         uint32 = 2
	maxAnnouncers        = 1 << 17
)
