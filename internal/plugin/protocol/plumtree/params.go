package plumtree

import (
	"time"

	"gossip/protocol"
)

// config holds the parameters; all nodes share it.
type config struct {
	graftTimeout, graftRetry time.Duration
	graftJitter              int64 // in percent of the timeout
	announceDelay            time.Duration
	threshold                int
	rootTimeout              time.Duration
}

// defaultsSource is the common beginning of Param.Source for the durations.
const defaultsSource = "our choice: longer than scheduling delays on a busy machine; ports of the paper's " +
	"code for fast networks use "

// maxDuration bounds the parameters that are durations.
const maxDuration = time.Minute

// Protocol declares plumtree.
var Protocol = protocol.Protocol{
	Name:    "plumtree",
	Summary: "push messages along a self-repairing spanning tree; announce them on other links",
	Doc: `
Nodes push messages along the links of a spanning tree (eager push) and only announce them on the other
links (lazy push). A duplicate prunes its link from the tree. If
an announced message does not arrive in time, the node requests it, which grafts that link onto the
tree. Once the tree has formed, each node receives each message once.

Differences from the paper: if several nodes publish at the same time, only the messages of one of them, the
root, prune links (root_timeout=0 turns this off), and the wait before a request is randomized
(graft_jitter=0). Three rules are always on: a node keeps its last tree link, waits up to 8 times longer while
messages are late, and fetches the messages that it has missed when a link comes up. A note says if the
coverage depends on the last rule.`[1:],
	Source:   "Leitão, Pereira, Rodrigues, SRDS 2007",
	Reliable: true,
	Kinds:    []*protocol.Kind{IHave, Graft, Prune},
	Params: []protocol.Param{{
		Name: "graft_timeout", Max: maxDuration, Default: 200 * time.Millisecond,
		Doc: "minimum time that a node waits for an announced message before requesting it; the wait " +
			"grows while messages arrive slowly",
		Source: defaultsSource + "80ms",
	}, {
		Name: "graft_jitter", Unit: "percent", Max: 1000, Default: 100,
		Doc: "maximum random extension of graft_timeout, in percent; the paper uses 0",
		Source: "our choice: the first node to request a message forwards it before its " +
			"peers request it too",
	}, {
		Name: "graft_retry", Max: maxDuration, Default: 100 * time.Millisecond,
		Doc: "time that a node waits for a requested message before asking the next " +
			"peer that announced it",
		Source: defaultsSource + "40ms",
	}, {
		Name: "announce_delay", Max: maxDuration, Default: 5 * time.Millisecond, ZeroIsOff: true,
		Doc:    "time for which announcements are held to be sent in one batch; 0 sends each immediately",
		Source: defaultsSource + "5ms",
	}, {
		Name: "threshold", Unit: "hops", Min: 1, Max: 1_000_000, Default: 0, ZeroIsOff: true,
		Doc: "number of hops that an announced path must save to replace the path in the tree; 0 " +
			"disables this optimization",
		Source: "our choice: with several origins, shortening the paths from one lengthens those from " +
			"another; section 4.1 of the authors' report TR-07-14 uses 3 for one origin, and 7 for several",
	}, {
		Name: "root_timeout", Max: maxDuration, Default: 2 * time.Second, ZeroIsOff: true,
		Doc: "time for which the root, the one origin whose messages prune links, keeps this role after its " +
			"last message; with 0 the messages of all origins prune, as in the paper",
		Source: "our choice: longer than a message takes to reach all nodes, and short enough to replace " +
			"a silent root soon",
	}},
	FormsTree: true,
	Prepare:   prepare,
}

func prepare(v protocol.Values) (protocol.Setup, error) {
	cfg := &config{
		graftTimeout:  v.Duration("graft_timeout"),
		graftRetry:    v.Duration("graft_retry"),
		graftJitter:   int64(v.Int("graft_jitter")),
		announceDelay: v.Duration("announce_delay"),
		threshold:     v.Int("threshold"),
		rootTimeout:   v.Duration("root_timeout"),
	}
	return protocol.Setup{New: func() protocol.Behavior { return &plumtree{cfg: cfg} }}, nil
}
