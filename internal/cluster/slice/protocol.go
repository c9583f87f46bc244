package slice

import (
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

const (
	// Timeout is how long a slice may be silent before its host counts as unreachable.
	Timeout = 4 * time.Second
	// heartbeat is how often a slice sends an empty reply, to show that it still works on a request.
	heartbeat = 500 * time.Millisecond
)

// protocolVersion is the version of an ordinary request. It is raised when requests or replies change. The higher
// versions below are only for the requests that need them, so that older slices can still serve all other requests.
const protocolVersion = 1

// topicsVersion is the version of a request whose record has subscriptions. A slice that knows only protocolVersion
// would start the nodes without their subscriptions, so it must refuse the request.
const topicsVersion = 2

// conditionsVersion is the version of a request whose record has wire.RecentConditions, which older slices would
// ignore.
const conditionsVersion = 3

// version returns the lowest version of the protocol that a slice needs for the request.
func (q request) version() int {
	if q.Record != nil && q.Record.Format >= record.ConditionsFormat {
		return conditionsVersion
	}
	if q.Record != nil && q.Record.Format >= record.TopicsFormat {
		return topicsVersion
	}
	return protocolVersion
}

// A request is what a command asks of a slice, as JSON. The slice replies until one reply is Done.
type request struct {
	Protocol         int
	Verb             string
	Network, StartID string

	IDs        []int                     `json:",omitempty"` // the IDs of nodes
	Record     *record.Network           `json:"State,omitempty"`
	Spawn      host.SpawnOptions         `json:",omitzero"`
	Signal     string                    `json:",omitempty"` // a name, because the numbers differ between systems
	WithMemory bool                      `json:",omitempty"`
	CreatedNS  int64                     `json:",omitempty"` // identifies the journals of a network
	Copied     map[string]host.FileStamp `json:",omitempty"` // the logs that the command has already, by file name
	Addrs      []string                  `json:",omitempty"` // the addresses of other slices
}

// A reply is a heartbeat, a part of a result or, if Done is set, the final reply to a request.
type reply struct {
	Done  bool           `json:",omitempty"`
	Error *problem.Error `json:",omitempty"`

	Processes  map[int]proc.Status    `json:",omitempty"`
	Usage      map[int]host.Usage     `json:",omitempty"`
	Bound      host.Bound             `json:",omitzero"`
	Ready      int                    `json:",omitempty"` // the number of new nodes that are ready so far
	Nodes      []record.Node          `json:",omitempty"`
	HandedOver int                    `json:",omitempty"` // the argument of a host.Progress
	Data       record.DataStatus      `json:",omitempty"`
	Saved      statedir.Saved         `json:",omitzero"`
	Log        *host.LogCopy          `json:",omitempty"`
	NowNS      int64                  `json:",omitempty"`
	Offsets    map[string]ClockOffset `json:",omitempty"` // the clock offsets, by slice address

	host.Loss
}

// handoverReplies returns a function that passes the partial replies of a handover to progress, which may be nil.
func handoverReplies(progress host.Progress) func(reply) {
	return func(partial reply) {
		if progress != nil && partial.HandedOver > 0 {
			progress(partial.HandedOver)
		}
	}
}

// The verbs of requests. Most correspond to methods of host.Host and host.Launch.
const (
	verbProcesses      = "processes"
	verbUsage          = "usage"
	verbSignal         = "signal"
	verbEnd            = "end"
	verbKeepOnly       = "keep-only"
	verbSyncJournals   = "sync-journals"
	verbRemove         = "remove"
	verbRemoveJournals = "remove-journals"
	verbDataStatus     = "data-status"
	verbSaved          = "saved"
	verbLogs           = "logs"
	verbClock          = "clock"
	verbOffsets        = "offsets"

	// The steps of a launch, on one connection.
	verbBind     = "bind"
	verbSpawn    = "spawn"
	verbOpenGate = "open-gate"
	verbCommit   = "commit"
	verbAbort    = "abort"
)
