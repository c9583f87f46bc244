package bimodal_test

import (
	"gossip/internal/plugin/protocol/bimodal"
	"gossip/internal/test/gossiptest"
)

var (
	row = gossiptest.Row(bimodal.Protocol)

	Recent  = gossiptest.KindOf(row, bimodal.Recent)
	Solicit = gossiptest.KindOf(row, bimodal.Solicit)
	Expired = gossiptest.KindOf(row, bimodal.Expired)
)

// These repeat constants of the protocol.
const (
	missedMetric          = "bimodal_missed"
	flushesMetric         = "bimodal_flushes"
	retransmissionsMetric = "bimodal_retransmissions"
)
