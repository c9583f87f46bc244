package plumtree

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// config holds the parameters; all nodes share it.
type config struct {
	graftTimeout, graftRetry time.Duration
	graftJitter              int64 // percent of graftTimeout
	announceDelay            time.Duration
	threshold                int
	rootTimeout              time.Duration
}

// defaultsSource is the common beginning of Param.Source for the durations.
const defaultsSource = "our choice: longer than scheduling delays on a busy machine; ports of the paper's " +
	"code for fast networks use "

// The bounds of the parameters that are durations.
const shortest, longest = int64(time.Millisecond), int64(time.Minute)

// Protocol is the row of the protocol plumtree.
var Protocol = gossip.ProtocolInfo{
	Name:    "plumtree",
	Summary: "push messages along a self-repairing spanning tree; announce them on other links",
	Doc: `
Nodes push messages along the links of a spanning tree (eager push) and only announce them on the other
links (lazy push). A duplicate prunes its link from the tree, unless that is a node's last tree link. If
an announced message does not arrive in time, the node requests it, which grafts that link onto the
tree. Once the tree has formed, each node receives each message once. If several nodes publish at the
same time, only the messages of one of them, the root, prune links.`[1:],
	Source:  "Leitão, Pereira, Rodrigues, SRDS 2007",
	Goal:    gossip.Reliable,
	Style:   gossip.Reactive,
	Packets: []*gossip.PacketKind{IHave, Graft, Prune},
	Params: []param.Param{{
		Name: "graft_timeout", Type: param.Duration, Min: shortest, Max: longest,
		Default: "200ms",
		Doc: "minimum time that a node waits for an announced message before requesting it; the wait " +
			"grows while messages arrive slowly",
		Source: defaultsSource + "80ms",
	}, {
		Name: "graft_jitter", Type: param.Integer, Unit: "percent", Max: 1000, Default: "100",
		Doc: "maximum random extension of graft_timeout, in percent; the paper uses 0",
		Source: "our choice: the first node to request a message forwards it before its " +
			"peers request it too",
	}, {
		Name: "graft_retry", Type: param.Duration, Min: shortest, Max: longest,
		Default: "100ms",
		Doc: "time that a node waits for a requested message before asking the next " +
			"peer that announced it", Source: defaultsSource + "40ms",
	}, {
		Name: "announce_delay", Type: param.Duration, Min: shortest, Max: longest,
		Default: "5ms", Optional: true,
		Doc:    "time for which announcements are held to be sent in one batch; 0 sends each immediately",
		Source: defaultsSource + "5ms",
	}, {
		Name: "threshold", Type: param.Integer, Unit: "hops", Min: 1, Max: 1_000_000,
		Default: "0", Optional: true,
		Doc: "number of hops that an announced path must save to replace the path in the tree; 0 " +
			"disables this optimization",
		Source: "our choice: with several origins, shortening the paths from one lengthens those from " +
			"another; Leitão et al. 2007, section 4.2, use 7 with a single origin",
	}, {
		Name: "root_timeout", Type: param.Duration, Min: shortest, Max: longest,
		Default: "2s", Optional: true,
		Doc: "time for which the root, the one origin whose messages prune links, keeps this role after its " +
			"last message; with 0 the messages of all origins prune, as in the paper",
		Source: "our choice: longer than a message takes to reach all nodes, and short enough to replace " +
			"a silent root soon",
	}},
	WarmupNote: "messages are flooded as with dedup until the first one has built the tree",
	Overlay:    "tree",
	FormsTree:  true,
	Prepare:    prepare,
}

func prepare(v param.Values) (gossip.ProtocolSetup, error) {
	cfg := &config{
		graftTimeout: v.Duration("graft_timeout"), graftRetry: v.Duration("graft_retry"),
		graftJitter: int64(v.Int("graft_jitter")), announceDelay: v.Duration("announce_delay"),
		threshold: v.Int("threshold"), rootTimeout: v.Duration("root_timeout"),
	}
	return gossip.ProtocolSetup{New: func() gossip.Behavior { return &plumtree{cfg: cfg} }}, nil
}
