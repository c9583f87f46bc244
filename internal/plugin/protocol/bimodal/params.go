package bimodal

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// config holds the parameters; all nodes share it.
type config struct {
	timing                     gossip.CycleConfig
	newChooser                 func() gossip.Chooser
	fanout                     int
	window                     time.Duration
	maxIDs, maxRetransmissions int
}

// maxIDsPerPacket keeps a list of tallies with the longest topics below 1 MiB.
const maxIDsPerPacket = 4096

// noticeCycles is how many cycles it may take until a node hears of a message that it has missed. Without loss,
// it hears from no peer for so long with a chance of about e^-32.
const noticeCycles = 32

// The names of the metrics.
const (
	missedMetric          = "bimodal_missed"
	flushesMetric         = "bimodal_flushes"
	retransmissionsMetric = "bimodal_retransmissions"
)

var cycles = gossip.CycleParams{
	Activity: "digest", Idle: "a node has no recent message", Interval: "100ms", MaxInterval: "0",
	Source: "our choice, as for the other protocols with cycles",
}

// Protocol is the row of the protocol bimodal.
var Protocol = gossip.ProtocolInfo{
	Name:    "bimodal",
	Summary: "send one copy to each peer, then repair losses with digests of recent IDs",
	Doc: `
The origin sends one copy of a message to each of its peers, and nobody forwards it. In each cycle a node
sends a random peer a digest of its recent IDs, and that peer requests what it lacks. A node offers a
message only for the time of the parameter window, so a node that is cut off for longer misses it for good.
The node finds that out from its peers, and counts a flush: a cache that has missed a purge must be
emptied.`[1:],
	Source:         "Birman et al. 1999 (Bimodal Multicast)",
	Goal:           gossip.BestEffort,
	Style:          gossip.Periodic,
	Multicasts:     true,
	KeepsFirstText: true,
	Packets:        []*gossip.PacketKind{Recent, Solicit, Expired},
	Params: slices.Concat(cycles.Params(), []param.Param{
		param.NewInteger("fanout", "1", 1, 1000, "number of peers that get a digest in each cycle",
			"our choice: the formula for the stale fraction assumes it"),
		param.NewDuration("window", "10s", "time after its delivery for which a node lists a message in its "+
			"digests and retransmits it", "our choice").AtLeast("interval"),
		param.NewInteger("max_ids", "256", 1, maxIDsPerPacket, "most IDs in one digest; if a node has more, it "+
			"lists the newest in one half and a random part of the others in the other half", "our choice"),
		param.NewInteger("max_retransmissions", "256", 1, 1<<20, "most copies that a node sends on request in "+
			"one cycle, newest first", "our choice"),
		gossip.PeersParam(),
	}),
	Metrics: []gossip.Metric{
		{Name: missedMetric, Unit: "messages",
			Doc: "messages that a node knows it lacks, and that its peers have stopped offering"},
		{Name: flushesMetric, Unit: "flushes",
			Doc: "times that a node had to empty its whole cache, because it found that it had missed messages"},
		{Name: retransmissionsMetric, Unit: "copies", Doc: "copies that a node has sent on request"},
	},
	Prepare: prepare,
}

func prepare(v param.Values) (gossip.ProtocolSetup, error) {
	timing, err := cycles.Config(v)
	cfg := &config{
		timing: timing, newChooser: gossip.ChooserFor(v), fanout: v.Int("fanout"), window: v.Duration("window"),
		maxIDs: v.Int("max_ids"), maxRetransmissions: v.Int("max_retransmissions"),
	}
	return gossip.ProtocolSetup{
		New:      func() gossip.Behavior { return &bimodal{cfg: cfg, chooser: cfg.newChooser()} },
		Interval: timing.Interval, MaxInterval: timing.MaxInterval, Endless: true,
		GivesUpAfter: cfg.window + noticeCycles*max(timing.Interval, timing.MaxInterval),
	}, err
}
