package gossip

import (
	"gossip/protocol"
)

// These types of package protocol are also those of drivers and memberships.
type (
	NodeID = protocol.NodeID
	Key    = protocol.Key
	Notice = protocol.Notice
	Peers  = protocol.Peers // a driver may change them between two Steps
	Timer  = protocol.Timer
	Alarm  = protocol.Alarm
)
