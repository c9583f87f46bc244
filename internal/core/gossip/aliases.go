package gossip

import (
	"gossip/protocol"
)

// Drivers and memberships use these types of package protocol too.
type (
	NodeID = protocol.NodeID
	Key    = protocol.Key
	Notice = protocol.Notice
	Peers  = protocol.Peers // a driver may change the list between two Steps
	Timer  = protocol.Timer
	Alarm  = protocol.Alarm
)

// noNode is the ID that no node has. Pass it for a parameter named except to exclude no peer.
const noNode NodeID = 0
