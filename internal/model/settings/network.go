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

	Protocol        *gossip.Protocol // the protocol with its membership and parameters; nil if the command has none
	NamesMembership bool             // --membership is given, even if it is static
	Node            Node
	Links           link.Settings
	Upload          UploadClasses // the value of --upload; its Assign method makes Links.Uploads
	Rounds          Rounds

	Load      Load
	HasWrites bool
	Faults    fault.Plan
	Error     float64        // the tolerance at which an aggregation has converged; see runspec.Config
	Until     time.Duration  // the time at which the run ends; see runspec.Config
	Settle    *time.Duration // the warm-up time before the run starts; see runspec.Config
}

// Node has the settings that all nodes of a network share. node.Config describes them.
type Node struct {
	Signed, Compress, NoSpares bool
	StoreLimit                 int64 // 0 means the default
	Retain, Grace              time.Duration
}

// Rounds has the settings of the synchronous model, which most papers use.
type Rounds struct {
	Synchronous bool
	// ConnectionLimit is how many contacts a node accepts in a round; 0 means unlimited.
	ConnectionLimit int
	// Hunt is how many other peers a rejected node tries in the same round (Demers et al. 1987, section 1.4).
	Hunt int
}
