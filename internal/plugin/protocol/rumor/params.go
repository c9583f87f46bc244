package rumor

import (
	"slices"
	"time"

	"gossip/protocol"
)

// config holds the parameters. All nodes share it.
type config struct {
	push, pull bool // which way messages move between a node and the peer that it contacts
	fanout     int
	feedback   bool // the parameter feedback; see usesFeedback for whether Feedback packets are sent
	stop       stopRule
	k          uint32 // the threshold of the stop rule
	backoff    uint32 // the cycles without feedback after which a node backs off; 0 means never

	// echoWindow is the time after a push in which a Request of the same peer belongs to the same contact. The answer
	// omits what that peer has pushed, because the useless copy would count for the stop rule. The window is 0 unless
	// the mode is pushpull.
	echoWindow time.Duration
}

// usesFeedback reports whether the receiver of a message tells the sender if it needed the message. Only the
// rules counter and coin depend on that answer.
func (c *config) usesFeedback() bool {
	return c.feedback && (c.stop == stopCounter || c.stop == stopCoin)
}

// stopRule says when a node loses interest.
type stopRule uint8

const (
	stopCounter stopRule = iota // after k consecutive useless cycles
	stopCoin                    // with probability 1/k after a useless contact
	stopHeard                   // after the node has received the message k times
	stopNever
)

var stopRules = map[string]stopRule{
	"counter": stopCounter,
	"coin":    stopCoin,
	"heard":   stopHeard,
	"never":   stopNever,
}

const demersTable1 = "Demers et al. 1987, table 1"

// Protocol declares rumor.
var Protocol = protocol.Protocol{
	Name:    "rumor",
	Summary: "rumor mongering: nodes tell random peers a message until they lose interest",
	Doc: `
A node that receives a message becomes infective. In each cycle it contacts random peers to push its hot
rumors, pull theirs, or both, until it loses interest. Delivery is probabilistic: a message may die out
before it reaches every node, and nothing repairs that. The protocol hybrid adds that repair.

Differences from the paper: the cycles vary in length (jitter=0 or --synchronous turns this off). Where
packets can wait in queues, a node sends a message less often while feedback is missing (backoff=0). A
contact that brings no feedback, because of a lost packet or a dead peer, does not count toward stopping
(feedback=false needs none). With mode=pushpull, a node never answers with what the caller has just pushed.`[1:],
	Source:   "Demers et al. 1987, section 1.4",
	Periodic: true,
	Params:   params(),
	Kinds:    []*protocol.Kind{Request, Feedback},
	Prepare:  prepare,
}

// LaterParams names the parameters that the first release of the protocol did not have.
var LaterParams = []string{"backoff"}

func prepare(v protocol.Values) (protocol.Setup, error) {
	mode := v.Choice("mode")
	cfg := &config{
		push:     mode != "pull",
		pull:     mode != "push",
		fanout:   v.Int("fanout"),
		feedback: v.Bool("feedback"),
		stop:     stopRules[v.Choice("stop")],
		k:        uint32(v.Int("k")),
		backoff:  uint32(v.Int("backoff")),
	}
	if cfg.push && cfg.pull {
		cfg.echoWindow = v.Duration("interval") / 2 // the peer's next contact follows about one interval later
	}

	cycle := cycles.New(v)
	return protocol.Setup{
		New: func() protocol.Behavior { return &rumor{cfg: cfg, cycleTimer: cycle} },
		// With stop=heard, the last nodes to receive a message never receive it often enough to stop.
		Endless: cfg.stop == stopNever || cfg.stop == stopHeard,
		Pushes:  cfg.push,
	}, nil
}

var cycles = protocol.Cycles{
	Activity: "rumor",
	Idle:     "a node learns nothing new",
	Interval: 50 * time.Millisecond,
	Source:   "our choice: about 1,000 round trips on one machine",
}

func params() []protocol.Param {
	own := []protocol.Param{
		{
			Name: "fanout", Unit: "peers", Min: 1, Max: 1024, Default: 1,
			Doc: "number of distinct peers that a node contacts per cycle", Source: demersTable1,
		}, {
			Name: "mode", Choices: []string{"push", "pull", "pushpull"}, Default: "push",
			Doc: "direction of an exchange: push (nodes send the rumors that they spread), pull (every node " +
				"asks for rumors) or pushpull (both)",
			Source: demersTable1,
		}, {
			Name: "feedback", Default: true,
			Doc: "if true, only contacts with peers that already had the message make a node lose " +
				"interest; if false (blind), every contact does",
			Source: demersTable1,
		}, {
			Name: "stop", Choices: []string{"counter", "coin", "heard", "never"},
			Default: "counter",
			Doc: "when a node stops spreading a message: counter (after k consecutive cycles without a " +
				"useful contact), coin (with probability 1/k after each useless contact), heard (after " +
				"receiving it k times, which the last nodes never do) or never",
			Source: demersTable1,
		}, {
			Name: "k", Label: "Stop threshold (k)", Min: 1, Max: 1_000_000, Default: 5,
			Doc: "threshold of the stop rule: k cycles for counter, probability 1/k for " +
				"coin, k copies for heard",
			Source: demersTable1 + ", where k=5 misses 0.1% of the nodes",
		},
		protocol.ContactParam(),
	}
	backoff := protocol.Param{
		Name: "backoff", Unit: "cycles", Min: 1, Max: 1000, Default: 4, ZeroIsOff: true, Minor: true,
		ZeroWithoutQueues: true,
		Doc: "after this many cycles without feedback, a node doubles its wait between the copies of a message, up to " +
			"this many cycles for each KiB of such messages; 0 disables this, as in the paper, and is the default " +
			"of simulate, run and compare, unless copies can wait longer than a cycle",
		Source: "our choice: without it, copies pile up behind a slow upload",
	}
	return slices.Concat(own, cycles.Params(), []protocol.Param{backoff})
}
