package settings

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
)

// Network describes a network and its workload, without the graph and the contents of input files.
type Network struct {
	Nodes        int
	TopologyKind string
	HasZones     bool

	Protocol        *gossip.Protocol // with its membership and parameters; nil if the command chooses none
	NamesMembership bool             // --membership is given, if only as static
	Node            Node
	Links           link.Settings
	Upload          UploadClasses // a seed makes Links.Uploads from them
	Rounds          Rounds

	Load      Load
	HasWrites bool
	Faults    fault.Plan
	Error     float64        // see sim.Config
	Until     time.Duration  // see sim.Config
	Settle    *time.Duration // see sim.Config
}

// Node has the settings that all nodes of a network share. node.Config describes them.
type Node struct {
	Signed, Compress, NoSpares bool
	StoreLimit                 int64 // 0 means the default
	Retain, Grace              time.Duration
}

// Rounds is the synchronous model of the papers.
type Rounds struct {
	Synchronous bool
	// ConnectionLimit is how many contacts a node accepts in a round; 0: unlimited. A rejected node tries
	// up to Hunt other peers in the same round (Demers et al. 1987, section 1.4).
	ConnectionLimit int
	Hunt            int
}
