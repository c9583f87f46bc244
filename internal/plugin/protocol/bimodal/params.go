package bimodal

import (
	"slices"
	"time"

	"gossip/protocol"
)

// config holds the parameters; all nodes share it.
type config struct {
	timing                     protocol.Cycle
	fanout                     int
	window                     time.Duration
	maxIDs, maxRetransmissions int
}

// maxIDsPerPacket bounds the notices or tallies in one packet. Even with the longest topics, this many tallies take
// less than 1 MiB.
const maxIDsPerPacket = 4096

// detectionCycles is the number of cycles within which a node is assumed to hear of a message that it has missed.
// Without packet loss, the probability that no peer contacts a node for this many cycles is about e^-32.
const detectionCycles = 32

// The names of the metrics.
const (
	missedMetric          = "missed"
	flushesMetric         = "flushes"
	retransmissionsMetric = "retransmissions"
)

var cycles = protocol.Cycles{
	Activity: "digest",
	Idle:     "a node has no recent message",
	Interval: 100 * time.Millisecond,
	Source:   "our choice, as for the other protocols with cycles",
}

// Protocol declares bimodal.
var Protocol = protocol.Protocol{
	Name:    "bimodal",
	Summary: "send one copy to each peer, then repair losses with digests of recent IDs",
	Doc: `
The origin sends one copy of a message to each of its peers, and nobody forwards it. In each cycle a node
sends a random peer a digest of its recent IDs, and that peer requests what it lacks. A node offers a
message only for the time of the parameter window, so a node that is cut off for longer misses it for good.
The node finds that out from its peers, and counts a flush: a cache that has missed a purge must be
emptied.

Differences from the paper: the origin sends to its peers directly, without a multicast tree, and the cycles
vary in length (jitter=0 turns this off). A node delivers messages as they arrive, and not in the order of
each origin, and the paper's optimizations 1, 3 and 7 are missing.`[1:],
	Source:         "Birman et al. 1999 (Bimodal Multicast)",
	Periodic:       true,
	Multicasts:     true,
	KeepsFirstText: true,
	Kinds:          []*protocol.Kind{Recent, Solicit, Expired},
	Params: slices.Concat(cycles.Params(), []protocol.Param{
		{
			Name: "fanout", Default: 1, Min: 1, Max: 1000, Doc: "number of peers that get a digest in each cycle",
			Source: "our choice: the formula for the stale fraction assumes it",
		}, {
			Name: "window", Default: 10 * time.Second, Min: 10 * time.Millisecond, AtLeast: "interval",
			Doc:    "time after its delivery for which a node lists a message in its digests and retransmits it",
			Source: "our choice",
		}, {
			Name: "max_ids", Default: 256, Min: 1, Max: maxIDsPerPacket, Source: "our choice",
			Doc: "most IDs in one digest; if a node has more, it lists the newest in one half and a random part of " +
				"the others in the other half",
		}, {
			Name: "max_retransmissions", Default: 256, Min: 1, Max: 1 << 20, Source: "our choice",
			Doc: "most copies that a node sends on request in one cycle, newest first",
		},
		protocol.ContactParam(),
	}),
	Metrics: []protocol.Metric{
		{Name: missedMetric, Unit: "messages",
			Doc: "messages that a node knows it lacks, and that its peers have stopped offering"},
		{Name: flushesMetric, Unit: "flushes",
			Doc: "times that a node had to empty its whole cache, because it found that it had missed messages"},
		{Name: retransmissionsMetric, Unit: "copies", Doc: "copies that a node has sent on request"},
	},
	Prepare: prepare,
}

func prepare(v protocol.Values) (protocol.Setup, error) {
	cfg := &config{
		timing:             cycles.New(v),
		fanout:             v.Int("fanout"),
		window:             v.Duration("window"),
		maxIDs:             v.Int("max_ids"),
		maxRetransmissions: v.Int("max_retransmissions"),
	}

	longestInterval := max(v.Duration("interval"), v.Duration("max_interval"))
	return protocol.Setup{
		New:          func() protocol.Behavior { return &bimodal{cfg: cfg, cycleTimer: cfg.timing} },
		Endless:      true,
		GivesUpAfter: cfg.window + detectionCycles*longestInterval,
	}, nil
}
