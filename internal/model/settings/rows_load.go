package settings

import (
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/filler"
)

// MaxMessages limits the messages of a run.
const MaxMessages = 1_000_000

// countRows returns the settings for how many messages are published, and how many of them are measured.
func countRows() []Row {
	spreading := []*Need{Spreading}

	return []Row{
		{
			Name: "messages",
			Help: "`number` of messages to publish per run (default 1)\n" +
				"use 0 to measure only the membership protocol; the metric named messages is different: it counts " +
				"the packets that nodes send",
			Domain:   Integers(0, MaxMessages),
			Example:  "3",
			For:      Measuring | Bench,
			Everyday: Measuring | Bench,
			Needs:    spreading,
			In: []Override{
				{
					For:     Compare,
					Default: "5",
					Domain:  new(Integers(0, 1000)),
					Help: "`number` of messages to publish\n" +
						"the first comes from node 1, the second from node 2, and so on; use 0 to compare only the " +
						"membership protocol",
				},
				{
					For:    Bench,
					Domain: new(Integers(1, 10_000_000)),
					Help:   "send `N` messages in total (default: up to 10,000)",
				},
			},
			Set: func(n *Network, v Value) { n.Load.Count = v.Int() },
		},
		{
			Name: "warmup",
			Help: "`number` of initial messages to exclude from the metrics, for example while plumtree builds " +
				"its tree\n" +
				"to wait for some time before the first message, use --settle",
			Domain:  Integers(0, MaxMessages-1),
			Neutral: "0",
			Example: "1",
			For:     Simulate,
			WhyNot:  []Reason{{Run | Compare, "a real node counts its packets only for all messages together"}},
			Needs:   spreading,
			Set:     func(n *Network, v Value) { n.Load.Warmup = v.Int() },
		},
	}
}

// scheduleRows returns the settings for where and when messages are published.
func scheduleRows() []Row {
	spreading := []*Need{Spreading}

	return []Row{
		{
			Name: "from",
			Help: "`origin` of the messages: a node ID or name, random, all or hubs (default 1)\n" +
				"all takes every node in turn, across messages and runs; hubs is the node with the most peers; if a " +
				"fault attacks hubs, the default is random",
			Domain:  Domain{parseOwn: parseOrigins},
			Example: "2",
			For:     Sweeps,
			WhyNot:  ownSchedule,
			Needs:   spreading,
			Wants:   []*Need{Messages},
			Set: func(n *Network, v Value) {
				n.Load.From = v.Text
				n.Load.Node, _ = text.ParseNode(v.Text)
			},
		},
		{
			Name: "rate",
			Help: "`number` of messages published per second, or per round with --synchronous " +
				"(default: all at once)",
			Domain:   Between(Decimal, "0.001", "1000000000"),
			Example:  "2",
			For:      Sweeps | Bench,
			WhyNot:   ownSchedule,
			Everyday: Bench,
			Needs:    spreading,
			Wants:    []*Need{Messages, severalMessages},
			In: []Override{
				{For: Run, Help: "`number` of messages published per second (default: all at once)"},
				{
					For:    Bench,
					Domain: new(Between(Decimal, "0.01", "1000000")),
					Help:   "send at a fixed total rate of `R` messages per second",
				},
			},
			Set: func(n *Network, v Value) { n.Load.Rate = v.Number },
		},
		{
			Name: "arrivals",
			Help: "`spacing` of the messages of --rate: regular for equal gaps, or poisson for random, " +
				"exponential gaps (default regular)",
			Domain:  Words("regular or poisson", "regular", "poisson"),
			Neutral: "regular",
			Example: "poisson",
			For:     Sweeps,
			WhyNot:  ownSchedule,
			Needs:   []*Need{Spreading, rateForPoisson},
			Wants:   []*Need{Messages, severalMessages},
			Set:     func(n *Network, v Value) { n.Load.IsPoisson = v.Text == "poisson" },
		},
	}
}

// urgencyRows returns the settings of urgent messages.
func urgencyRows() []Row {
	messages := []*Need{Spreading, Messages}
	urgent := []*Need{ContinuousTime, Spreading, Urgent}

	return []Row{
		{
			Name: "urgent",
			Help: "`fraction` of the messages that are urgent, like 10%; they overtake others that wait for --upload " +
				"or --bandwidth",
			Label:   "urgent messages",
			Domain:  fraction(),
			Example: "50%",
			For:     Sweeps,
			WhyNot:  nothingToOvertake,
			Needs:   []*Need{ContinuousTime, Spreading},
			Wants:   []*Need{Messages, queues},
			Set:     func(n *Network, v Value) { n.Load.Urgent = &v.Number },
		},
		{
			Name:    "urgent-size",
			Help:    "`size` of the text of each urgent message (default: --size)",
			Label:   "size of urgent messages",
			Domain:  textSizes(),
			Example: "100",
			For:     Sweeps,
			WhyNot:  nothingToOvertake,
			Needs:   urgent,
			Wants:   messages,
			Set:     func(n *Network, v Value) { n.Load.UrgentSize = v.Int() },
		},
		{
			Name: "priority",
			Help: "let urgent messages overtake the others (default true)\n" +
				"with false, all messages wait in one queue; --priority=false,true compares both",
			Domain:  DomainOf(BoolValue),
			Example: "false",
			For:     Sweeps,
			WhyNot:  nothingToOvertake,
			Needs:   urgent,
			Wants:   messages,
			Set:     func(n *Network, v Value) { n.Load.NoPriority = !v.isTrue() },
		},
	}
}

// textRows returns the settings for the text of a message.
func textRows() []Row {
	messages := []*Need{Spreading, Messages}

	return []Row{
		{
			Name:     "size",
			Help:     "`size` of the text of each message, like 1KiB (default: a few bytes)",
			Label:    "message size",
			Domain:   textSizes(),
			Example:  "1KB",
			For:      Measuring | Bench,
			Everyday: Bench,
			Needs:    []*Need{Spreading},
			Wants:    messages,
			In: []Override{
				{For: Compare, Needs: []*Need{noLearning}},
				{For: Bench, Default: "64", Help: "`size` of the text of each message, like 1KiB"},
			},
			Set: func(n *Network, v Value) { n.Load.Size = v.Int() },
		},
		{
			Name: "entropy",
			Help: "how random the texts of --size are for --compress, in whole `bits` per byte from 0 to 6 " +
				"(default 6, random base64)\n" +
				"a text uses 2^bits different characters, so fewer bits compress better",
			Label:   "entropy in bits per byte",
			Domain:  Integers(0, filler.MaxEntropy),
			Example: "2",
			For:     Measuring | Bench,
			Needs:   []*Need{Spreading, compressedTexts},
			Wants:   messages,
			In:      []Override{{For: Bench, Needs: []*Need{compressingNetwork}}},
			Set:     func(n *Network, v Value) { n.Load.Entropy = new(v.Int()) },
		},
	}
}

// textSizes returns the domain of the sizes of message texts.
func textSizes() Domain { return Between(Size, "1", strconv.Itoa(gossip.DefaultTextLimit)) }

// reachRows returns the settings for how often a message is relayed, and which nodes it is for.
func reachRows() []Row {
	spreading := []*Need{Spreading}
	messages := []*Need{Spreading, Messages}

	return []Row{
		{
			Name:  "relays",
			Short: "r",
			Help: "relay `limit` of protocol flood: how many times a node may forward a message to each peer " +
				"(default 1)",
			Domain:  Integers(1, gossip.MaxRelays),
			Neutral: "1",
			Example: "2",
			For:     Sweeps,
			WhyNot:  []Reason{{Compare, "its messages always have the relay limit 1"}},
			Needs:   spreading,
			Wants:   []*Need{Messages, relayLimit},
			Set:     func(n *Network, v Value) { n.Load.Relays = v.Int() },
		},
		{
			Name: "subscribers",
			Help: "`fraction` of the nodes that subscribe to the topic of the messages, like 10% (default: " +
				"all)\n" +
				"messages start at subscribers, and the metrics count only subscribers",
			Domain:  Between(Share, "0.000001", "1"),
			Example: "50%",
			For:     Measuring,
			WhyNot:  []Reason{{StartNetwork, "its nodes subscribe to named topics, with --subscribe"}},
			Needs:   spreading,
			Wants:   messages,
			Set: func(n *Network, v Value) {
				n.Load.Subscribers = v.Number
				n.Load.Topic = DefaultTopic // --topic comes later in the table, and replaces it
			},
		},
		{
			Name:    "topic",
			Help:    "`name` of the topic of the messages (default: none, or " + DefaultTopic + " with --subscribers)",
			Domain:  Domain{noun: "a topic", canonical: canonicalTopic},
			Example: "blocks",
			For:     Sweeps,
			WhyNot:  []Reason{{Compare, "it names the topic of --subscribers itself"}},
			Needs:   spreading,
			Wants:   messages,
			Set:     func(n *Network, v Value) { n.Load.Topic = v.Text },
		},
	}
}

// otherWorkRows returns the settings of writes, aggregation and learning.
func otherWorkRows() []Row {
	return []Row{
		{
			Name: "write",
			Help: "apply a `write` to the shared state, like 'set color green on 3 at 20ms' (node 3, after 20ms); " +
				"can be repeated",
			Form:    Repeated,
			Example: "set color green",
			For:     Simulate,
			WhyNot: []Reason{
				{Run | Compare, "only the simulator measures how writes spread"},
				{StartNetwork, "it only starts the nodes; gossip set writes to their shared state"},
			},
		},
		{
			Name: "values",
			Help: "`source` of the values that aggregation protocols average: ids (the node IDs), uniform (0 to 1), " +
				"uniform:LOW..HIGH, a number for all nodes, or a file with one number per line",
			Form:    Single,
			Domain:  File("ids, uniform, a number, or the name of a file", "ids", "uniform", "uniform:", anyNumber),
			Default: "ids",
			Neutral: "ids",
			Example: "uniform",
			For:     Simulate | StartNetwork,
			WhyNot:  []Reason{{Run | Compare, "its nodes always aggregate their IDs"}},
			Needs:   []*Need{Aggregation},
		},
		{
			Name: "error",
			Help: "relative `tolerance` for aggregation: a run has converged when every estimate is this close to " +
				"the true mean or median (default 1e-6)",
			Domain:  fraction(),
			Example: "1%",
			For:     Sweeps,
			WhyNot: []Reason{
				{Compare, "both of its sides use the default tolerance"},
				{StartNetwork, "it does not wait for the estimates to converge"},
			},
			Needs: []*Need{Aggregation},
			Set:   func(n *Network, v Value) { n.Error = v.Number },
		},
		{
			Name: "data",
			Help: "CSV or TSV `file` with training data for --protocol learning; each row has numbers and one " +
				"of two class labels (default: synthetic data)",
			Form:    Single,
			Domain:  File("the name of a CSV or TSV file"),
			Example: "data.csv",
			For:     Starting | NodeProcess,
			Needs:   []*Need{Learning},
		},
		{
			Name:    "label",
			Help:    "`column` of --data that has the class labels, by name or by number from 1 (default: the last)",
			Form:    Single,
			Domain:  Text("the name or the number of a column"),
			Example: "1",
			For:     Starting | NodeProcess,
			Needs:   []*Need{Learning},
		},
	}
}

// faultRows returns the setting that injects faults.
func faultRows() []Row {
	return []Row{
		{
			Name: "fault",
			Help: "inject a `fault`, like 'crash 30% at 2s'; can be repeated; see gossip help faults\n" +
				"a number in it can be a list or a range, as in 'crash 0..50%:10%'",
			Form:     Repeated,
			Example:  "crash 2",
			For:      Measuring | Judge | Advise,
			WhyNot:   []Reason{{StartNetwork, "it only starts the nodes; gossip fault then injects faults"}},
			Everyday: Sweeps | Judge | Advise,
			In: []Override{
				{
					For: Advise,
					Help: "a `fault` that the cluster must tolerate, like 'pause 7 for 12s'; can be repeated\n" +
						"the command looks for settings with which no live member is declared dead",
				},
				{For: Run | Compare, Needs: []*Need{noAggregation}},
				{
					For:  Compare,
					Help: "a drop, corrupt or lie `fault` for the whole run, like 'drop 30%'; can be repeated",
				},
				{For: Judge, Help: "inject a `fault`, like 'partition 50% from 5s to 15s'; can be repeated"},
			},
		},
	}
}
