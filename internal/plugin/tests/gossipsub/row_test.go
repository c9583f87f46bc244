package gossipsub_test

import (
	"gossip/internal/plugin/protocol/gossipsub"
	"gossip/internal/test/gossiptest"
)

var (
	row = gossiptest.Row(gossipsub.Protocol)

	Topics    = gossiptest.KindOf(row, gossipsub.Topics)
	Graft     = gossiptest.KindOf(row, gossipsub.Graft)
	Prune     = gossiptest.KindOf(row, gossipsub.Prune)
	IHave     = gossiptest.KindOf(row, gossipsub.IHave)
	IWant     = gossiptest.KindOf(row, gossipsub.IWant)
	IDontWant = gossiptest.KindOf(row, gossipsub.IDontWant)
)

const timerHeartbeat = 0
