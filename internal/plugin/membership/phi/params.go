package phi

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// config holds the parameters, and the memory that all nodes share.
type config struct {
	interval, maxGap, initialGap, maxPause time.Duration
	timeout                                time.Duration // unless 0, it replaces phi and its threshold
	fanout, seeds, tokens                  int
	window, initialGaps                    uint32
	tokenSeed                              uint64
	threshold                              float64
	gapsPerPhi                             float64 // the silence, in mean gaps, that raises phi by 1
	echo, datagrams                        bool
	likeChitchat                           bool

	lastIDs     []gossip.NodeID           // the slice of IDs that nodes share; see setIDs
	usualTokens map[gossip.NodeID]*tokens // the cache of usualTokensOf
	workspace   workspace
	samplingEnd time.Duration // when the nodes stop sampling; see warmup.go
	risen       versionList   // scratch memory of takeHeartbeats
}

// The systems whose heartbeat rules, transport and packet sizes the membership can model.
const (
	cassandra = "cassandra"
	chitchat  = "chitchat"
)

// maxTokens is the maximum number of tokens of a node. It is Cassandra's limit for num_tokens.
const maxTokens = 1536

// Membership is the row of the membership phi.
var Membership = gossip.MembershipInfo{
	Name:    "phi",
	Summary: "every node gossips heartbeats and judges all members by phi accrual",
	Doc: `
In each cycle a node raises its heartbeat, and exchanges the heartbeats of all members with a random one
(SYN, ACK, ACK2). It declares a member dead when phi exceeds a threshold. Phi is the time since the member's
heartbeat last rose, divided by the mean of these gaps and by ln 10. Nodes do not pass that verdict on. The
same gossip spreads each node's tokens on a ring of keys. The initial nodes of a network all know each
other, regardless of the topology. All live members are peers.

With phi_timeout, a member is instead dead once its heartbeat has not risen for that long, as in the
gossip-style failure detector of van Renesse, Minsky and Hayden (1998). The rest remains Cassandra's:
heartbeats travel in both directions, over TCP (UDP with phi_system=chitchat), and phi_seeds,
phi_max_pause and phi_echo still apply.

Differences from Cassandra: the mean gap is a running mean, which equals Cassandra's until phi_window
gaps have passed. A joining node contacts its seed nodes without waiting for its cycles. Both rules
are always on. As in Cassandra, phi ignores the variance of the gaps, whereas Hayashibara et al. assume a
normal distribution, and so detect a crash far sooner if the gaps are regular.`[1:],
	Source:   "Apache Cassandra, Gossiper.java and FailureDetector.java; Hayashibara et al., SRDS 2004",
	FullView: true,
	Params:   params(),
	Packets:  []*gossip.PacketKind{Syn, Ack, Ack2, Echo, Echoed},
	Metrics: []gossip.Metric{{
		Name: "phi_mean_gap",
		Unit: "s",
		Doc:  "mean gap between two arrivals of a live member's heartbeat, as the detector estimates it",
	}},
	LaterParams: []string{"timeout"},
	OtherNames:  otherNames(),
	Prepare:     prepare,
}

// warmupCycles returns the number of cycles after which the initial gap hardly changes the mean gap. That number grows
// with the length and the weight of the initial gap.
func warmupCycles(v param.Values) int {
	const (
		perInitialCycle = 50 // Cassandra's initial gap then changes the mean gap by less than 1 %
		fewest          = 100
		most            = 600 // bounds the cost; chitchat's initial gap then changes the mean gap by about 4 %
	)
	initialCycles := v.Int("initial_gap") * v.Int("initial_gaps")
	return min(max(perInitialCycle*initialCycles, fewest), most)
}

func prepare(v param.Values) (gossip.MembershipSetup, error) {
	// The measured cost of a simulation, for each ordered pair of nodes. The last two costs arise in each cycle, once
	// for each member that a node contacts (its partners).
	const (
		pairBytes       = 140
		bytesPerPartner = 60
		timePerPartner  = 80 * time.Nanosecond
	)

	cfg := newConfig(v)
	setup := gossip.MembershipSetup{
		New:              func(contacts gossip.Peers) gossip.Membership { return &phi{cfg: cfg, contacts: contacts} },
		Period:           cfg.interval,
		SystemSize:       cassandraSize,
		LongestDetection: cfg.longestDetection,
		PairBytes:        pairBytes,
		PairBytesSent:    bytesPerPartner * cfg.fanout,
		PairTime:         timePerPartner * time.Duration(cfg.fanout),
		ListExchanges:    cfg.fanout,
	}

	if cfg.timeout == 0 { // a fixed timeout has no phi to show, and no statistics that need a long warm-up
		setup.Detector.Threshold = cfg.threshold
		setup.SettlePeriods = warmupCycles(v)
		setup.SampledFrom = sampledFrom
	}

	if cfg.likeChitchat {
		setup.SystemSize = chitchatSize
	} else if cfg.threshold < 5 || cfg.threshold > 16 {
		setup.ParamNote = "Cassandra refuses to start with a phi_convict_threshold outside 5 to 16"
	}
	return setup, nil
}

func params() []param.Param {
	const source = "Cassandra"
	cycles := func(p param.Param) param.Param {
		p.Unit = "cycles"
		return p
	}

	return []param.Param{
		param.NewDuration("interval", "1s", "time between a node's cycles", source),
		param.NewInteger("fanout", "1", 1, 64, "number of live members that a node contacts in each cycle", source),
		param.NewInteger("seeds", "3", 0, 64,
			"number of seed nodes, which are contacted in addition; they are the contacts with the lowest IDs",
			"our choice: the operator lists them"),
		param.NewNumber("threshold", "8", 0.1, 1000, "phi above which a member is declared dead",
			"Cassandra's phi_convict_threshold"),
		param.NewBoolean("ln10", "divide phi by ln 10, so that it is -log10 of the probability of the silence "+
			"if gaps are exponential", source),
		param.NewInteger("window", "1000", 1, 1_000_000, "number of recent gaps that the mean gap covers", source),
		cycles(param.NewInteger("max_gap", "2", 1, 1000, "longest gap that counts for the mean, in cycles", source)),
		cycles(param.NewInteger("initial_gap", "2", 1, 1000, "mean gap of a new member, in cycles", source)),
		param.NewInteger("initial_gaps", "1", 1, 1000, "weight of phi_initial_gap in the mean, as a number of gaps",
			source).CappedBy("window"),
		param.NewDuration("max_pause", "5s",
			"a node that was paused for longer declares no member dead for the same time", source).OrOff(),
		param.NewBoolean("echo", "a dead member needs to answer an echo request, besides a higher heartbeat, "+
			"to be alive again", source),
		param.NewChoice("system", []string{cassandra, chitchat},
			"whose heartbeat rules, transport and packet sizes apply: cassandra (TCP) or chitchat (UDP)", source),
		param.NewInteger("tokens", "16", 1, maxTokens, "number of tokens that a node has on the ring of keys",
			"num_tokens in the cassandra.yaml of Cassandra 4"),
		param.NewInteger("token_seed", "0", 0, math.MaxInt32,
			"random seed from which, together with its ID, a node draws its tokens",
			"our choice: a node needs no stored state to keep its tokens"),
		param.NewDuration("timeout", "0", "fixed timeout in place of phi: a member is declared dead in the first "+
			"cycle in which its heartbeat has not risen for this long; phi_threshold, phi_ln10 and the mean gap "+
			"then have no effect", "Cassandra has none; it is T_fail of van Renesse, Minsky, Hayden 1998").OrOff(),
	}
}

func newConfig(v param.Values) *config {
	interval := v.Duration("interval")
	isChitchat := v.Choice("system") == chitchat
	cfg := &config{
		interval:     interval,
		timeout:      v.Duration("timeout"),
		maxPause:     v.Duration("max_pause"),
		maxGap:       interval * time.Duration(v.Int("max_gap")),
		initialGap:   interval * time.Duration(v.Int("initial_gap")),
		fanout:       v.Int("fanout"),
		seeds:        v.Int("seeds"),
		tokens:       v.Int("tokens"),
		tokenSeed:    uint64(v.Int("token_seed")),
		window:       uint32(v.Int("window")),
		initialGaps:  uint32(v.Int("initial_gaps")),
		threshold:    v.Float("threshold"),
		gapsPerPhi:   1,
		echo:         v.Bool("echo"),
		datagrams:    isChitchat,
		likeChitchat: isChitchat,
		usualTokens:  make(map[gossip.NodeID]*tokens),
	}
	if v.Bool("ln10") {
		cfg.gapsPerPhi = math.Ln10
	}
	return cfg
}
