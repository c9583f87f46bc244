package gossipsub

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// Protocol is the row of the protocol gossipsub.
var Protocol = gossip.ProtocolInfo{
	Name:    "gossipsub",
	Summary: "forward to a mesh of a few peers and announce to others, as libp2p and Ethereum do",
	Doc: `
For each topic, a node forwards new messages to its mesh: about d of the peers that subscribe to the topic.
At each heartbeat it grafts or prunes peers to keep the mesh between d_low and d_high, and announces recent
messages to some other peers (IHAVE), which request those that they lack (IWANT). A node that receives a
large message asks its mesh not to send it (IDONTWANT). With scoring, nodes prune the peers that deliver too
little. A node that misses a message and all its announcements never gets it. The parameters have the names
of the specification, in any case: D_low is d_low.`[1:],
	Source:  "the libp2p specification of GossipSub v1.2; Vyzovitis et al., arXiv 2007.02754",
	Goal:    gossip.BestEffort,
	Style:   gossip.Reactive,
	Packets: []*gossip.PacketKind{Topics, Graft, Prune, IHave, IWant, IDontWant},
	Params:  params(),
	Metrics: []gossip.Metric{
		{Name: meshMetric, Unit: "peers", Doc: "size of a node's mesh"},
		{Name: byzantinePeersMetric, Unit: "peers", Doc: "Byzantine peers in a node's mesh"},
		{Name: byzantineMetric, Unit: "fraction", Ratio: [2]string{byzantinePeersMetric, meshMetric},
			Doc: "fraction of the places in the meshes that Byzantine nodes hold"},
		{Name: announcedMetric, Unit: "IDs", Doc: "IDs that a node announced, for each message that it had"},
		{Name: requestedMetric, Unit: "IDs", Doc: "IDs that a node requested, for each message that it had"},
	},
	UsualDegree:    20,
	Overlay:        "mesh",
	KeepsFirstText: true,
	Prepare:        prepare,
}

// The sources of the defaults.
const (
	library = "go-libp2p-pubsub"
	ours    = "our choice, tried with go-libp2p-pubsub; the specification leaves it to the application"
)

func params() []param.Param {
	major := []string{"d", "d_low", "d_high", "heartbeat_interval", "flood_publish", "idontwant", "scoring"}
	all := slices.Concat(meshParams(), messageParams(), scoreParams())
	for i := range all {
		all[i].Minor = !slices.Contains(major, all[i].Name)
	}
	return all
}

func meshParams() []param.Param {
	peers := func(name, preset, doc string) param.Param {
		p := param.NewInteger(name, preset, 0, 10_000, doc, library)
		p.Unit = "peers"
		return p
	}
	outbound := peers("d_out", "2", "outbound peers that a mesh should have").AtMost("d_low")
	outbound.Adapt = func(v param.Values, isGiven bool) (int64, string) {
		if isGiven {
			return int64(v.Int("d_out")), ""
		}
		return int64(min(v.Int("d_out"), max(mostOutbound(v.Int("d"), v.Int("d_low")), 0))), outboundRule
	}
	return []param.Param{
		peers("d", "6", "size to which a heartbeat fills or reduces a mesh"),
		peers("d_low", "5", "size below which a heartbeat fills a mesh").AtMost("d"),
		peers("d_high", "12", "size at which a mesh refuses inbound peers, and a heartbeat reduces it").
			AtLeast("d"),
		peers("d_score", "4", "peers that stay for their score when a mesh is reduced").AtMost("d"),
		outbound,
		param.NewDuration("heartbeat_interval", "1s", "time between two heartbeats of a node", library),
		param.NewDuration("prune_backoff", "1m", "time after a prune in which neither end may graft the other",
			library),
		param.NewDuration("unsubscribe_backoff", "10s", "prune_backoff for a node that unsubscribes", library),
		param.NewDuration("fanout_ttl", "1m",
			"time for which a node keeps the d peers to which it published a topic without subscribing", library),
		off(param.NewBoolean("flood_publish", "the origin sends a message to all peers that subscribe",
			library+"; the specification recommends true")),
	}
}

func messageParams() []param.Param {
	count := func(name, preset, unit string, least, most int64, doc string) param.Param {
		p := param.NewInteger(name, preset, least, most, doc, library)
		p.Unit = unit
		return p
	}
	return []param.Param{
		count("d_lazy", "6", "peers", 0, 10_000, "minimum number of peers that get IHAVE at a heartbeat"),
		param.NewFraction("gossip_factor", "0.25",
			"fraction of the subscribers outside the mesh that get IHAVE, if that is more than d_lazy", library),
		count("mcache_len", "5", "heartbeats", 1, 1000, "time for which a node answers IWANT for a message"),
		count("mcache_gossip", "3", "heartbeats", 1, 1000, "time for which a node announces a message").
			OrOff().AtMost("mcache_len"),
		count("gossip_retransmission", "3", "copies", 1, 100, "how often a peer can request one message"),
		count("max_ihave_length", "5000", "IDs", 1, 20_000,
			"limit for one IHAVE, and for what a node requests from one peer between two heartbeats"),
		param.NewBoolean("idontwant", "send IDONTWANT for large messages, as in v1.2", library),
		count("idontwant_message_threshold", "1024", "bytes", 1, 1<<30,
			"size of the text from which a message counts as large"),
	}
}

func scoreParams() []param.Param {
	messages := func(name, preset, doc string) param.Param {
		p := param.NewInteger(name, preset, 1, 1_000_000, "scoring: "+doc, ours)
		p.Unit = "messages"
		return p
	}
	decay := func(name, preset, of string) param.Param {
		return param.NewFraction(name, preset, "scoring: factor for "+of+" at each decay_interval", ours)
	}
	window := param.NewDuration("mesh_message_deliveries_window", "500ms",
		"scoring: time after the first copy of a message in which other copies are timely",
		"our choice: with the 1 to 5 ms of the specification, honest nodes prune each other")
	window.Min = int64(time.Millisecond)
	return []param.Param{
		off(param.NewBoolean("scoring",
			"rate peers by P2, P3 and P3b of the specification, and prune those with a negative score; on a "+
				"topic with few messages, honest nodes then prune each other", library)),
		param.NewDuration("decay_interval", "1s", "scoring: time between two decays of the counters", library),
		messages("first_message_deliveries_cap", "10", "limit for the count of a peer's first deliveries (P2)"),
		decay("first_message_deliveries_decay", "0.9", "the count of first deliveries"),
		messages("mesh_message_deliveries_cap", "10", "limit for the count of a mesh peer's timely copies"),
		messages("mesh_message_deliveries_threshold", "1",
			"count of timely copies below which the square of the deficit is a penalty (P3)").
			AtMost("mesh_message_deliveries_cap"),
		decay("mesh_message_deliveries_decay", "0.9", "the count of timely copies"),
		window,
		param.NewDuration("mesh_message_deliveries_activation", "10s",
			"scoring: time after a graft from which P3 applies", ours),
		decay("mesh_failure_penalty_decay", "0.99", "the penalty that a peer keeps after a prune (P3b)"),
	}
}

func off(p param.Param) param.Param {
	p.Default = "false"
	return p
}

// config holds the parameters; all nodes of an Arena share it.
type config struct {
	d, dLow, dHigh, dScore, dOut, dLazy int

	heartbeat, pruneBackoff, unsubscribeBackoff, fanoutTTL time.Duration

	floodPublish    bool
	gossipFactor    float64
	cacheLen        int // heartbeats
	cacheGossip     int // heartbeats
	retransmissions int
	maxIHave        int
	largeFrom       int          // bytes of a text from which it causes IDONTWANT; 0: never
	score           *scoreConfig // nil without scoring

	candidates []gossip.NodeID // scratch space of router.candidates
}

// settleHeartbeats is the warm-up: each node fills its mesh at the first heartbeat, and corrects it at the
// next ones.
const settleHeartbeats = 3

func prepare(v param.Values) (gossip.ProtocolSetup, error) {
	cfg := &config{
		d: v.Int("d"), dLow: v.Int("d_low"), dHigh: v.Int("d_high"), dScore: v.Int("d_score"),
		dOut: v.Int("d_out"), dLazy: v.Int("d_lazy"),
		heartbeat: v.Duration("heartbeat_interval"), pruneBackoff: v.Duration("prune_backoff"),
		unsubscribeBackoff: v.Duration("unsubscribe_backoff"), fanoutTTL: v.Duration("fanout_ttl"),
		floodPublish: v.Bool("flood_publish"), gossipFactor: v.Fraction("gossip_factor"),
		cacheLen: v.Int("mcache_len"), cacheGossip: v.Int("mcache_gossip"),
		retransmissions: v.Int("gossip_retransmission"), maxIHave: v.Int("max_ihave_length"),
	}
	if v.Bool("idontwant") {
		cfg.largeFrom = v.Int("idontwant_message_threshold")
	}
	if v.Bool("scoring") {
		cfg.score = newScoreConfig(v)
	}
	return gossip.ProtocolSetup{
		New:       func() gossip.Behavior { return newRouter(cfg) },
		Interval:  cfg.heartbeat,
		Settle:    settleHeartbeats * cfg.heartbeat,
		ParamNote: cfg.paramNote(),
		Notes:     cfg.notes,
	}, nil
}

func newScoreConfig(v param.Values) *scoreConfig {
	return &scoreConfig{
		decayInterval: v.Duration("decay_interval"),
		firstCap:      float64(v.Int("first_message_deliveries_cap")),
		firstDecay:    v.Fraction("first_message_deliveries_decay"),
		timelyCap:     float64(v.Int("mesh_message_deliveries_cap")),
		timelyDecay:   v.Fraction("mesh_message_deliveries_decay"),
		threshold:     float64(v.Int("mesh_message_deliveries_threshold")),
		window:        v.Duration("mesh_message_deliveries_window"),
		activation:    v.Duration("mesh_message_deliveries_activation"),
		failureDecay:  v.Fraction("mesh_failure_penalty_decay"),
	}
}
