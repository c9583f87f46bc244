package settings

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
)

// latencyRows returns the settings for how long a packet travels on a link.
func latencyRows() []Row {
	const distributions = "one-way packet `delay`, like 10ms, or 5ms..20ms for a random delay in that range\n" +
		"a range is uniform, exp:10ms is exponential, and normal:10ms,2ms is normal"
	const world = "; world places the nodes in cities around the world"

	return []Row{
		{
			Name: "latency",
			Help: distributions + world + "; with a topology file, edges uses the number on each edge, and geo uses " +
				"the distance between the nodes; with a latency matrix, this flag sets the delay within a region",
			Domain:   latenciesOrSources(),
			Neutral:  "0s",
			Example:  "7ms",
			For:      AllDrivers | Fault | Advise,
			Everyday: AllDrivers | Fault,
			Needs:    []*Need{ContinuousTime},
			In: []Override{
				{For: Sweeps | Advise, Default: "5ms..20ms"},
				{
					For: Advise,
					Help: distributions + world + "; with zones or a latency matrix, this flag sets the " +
						"delay within a region",
				},
				{For: Fault, Help: distributions},
			},
			Set: func(n *Network, v Value) { n.Links.Latency = v.latency() },
			Get: func(n *Network) string { return n.Links.Latency.TextOrEmpty() },
		},
		{
			Name: "latency-between",
			Help: "one-way packet `delay` between zones, like 40ms\n" +
				"if it is 0s or not set, --latency applies there too",
			Label:   "latency between zones",
			Domain:  latencies(),
			Neutral: "0s",
			Example: "40ms",
			For:     AllDrivers | Fault | Advise,
			Needs:   []*Need{ContinuousTime, zonesForLatency},
			Set:     func(n *Network, v Value) { n.Links.Between = v.latency() },
			Get:     func(n *Network) string { return n.Links.Between.TextOrEmpty() },
		},
		{
			Name: "latency-per",
			Help: "`scope` of a random latency: message draws a new delay for each packet, and link draws one " +
				"for each direction of a link (default message)",
			Domain:  Words("message or link", "message", "link"),
			Neutral: "message",
			Example: "link",
			For:     Simulate | Advise,
			WhyNot:  []Reason{{realNetworks, "real nodes draw a latency for each packet"}},
			Needs:   []*Need{ContinuousTime},
			Wants:   []*Need{randomLatency},
			Set:     func(n *Network, v Value) { n.Links.PerLink = v.Text == "link" },
		},
		{
			Name: "latency-jitter",
			Help: "random `delay` to add to each packet, like 0ms..5ms or exp:2ms\n" +
				"it applies to a latency matrix, and to --latency world, geo or edges",
			Domain:  latencies(),
			Neutral: "0s",
			Example: "exp:2ms",
			For:     AllDrivers | Advise,
			Needs:   []*Need{ContinuousTime},
			In: []Override{
				{
					For: Advise,
					Help: "random `delay` to add to each packet, like 0ms..5ms or exp:2ms\n" +
						"it applies to a latency matrix, and to --latency world",
				},
			},
			Set: func(n *Network, v Value) { n.Links.Jitter = v.latency() },
			Get: func(n *Network) string { return n.Links.Jitter.TextOrEmpty() },
		},
	}
}

// nodeDelayRows returns the settings for how long a packet waits at its receiver and at its sender.
func nodeDelayRows() []Row {
	return []Row{
		{
			Name: "processing-delay",
			Help: "`time` that a node takes to process a message before it delivers and forwards it, like 5ms or " +
				"1ms..10ms",
			Domain:  delayDomain(latencies()),
			Neutral: "0s",
			Example: "5ms",
			For:     Starting | Fault,
			Needs:   []*Need{ContinuousTime},
			Wants:   []*Need{workToProcess},
			Set:     func(n *Network, v Value) { n.Links.Processing = v.latency() },
			Get:     func(n *Network) string { return n.Links.Processing.TextOrEmpty() },
		},
		{
			Name: "upload",
			Help: "upload `rate` of each node per second, like 10MB or 50Mbit (default: unlimited)\n" +
				"the busy links of a node share it evenly; to give nodes different rates, write " +
				"20%=1Gbit,80%=50Mbit or 1..4=1Gbit,rest=50Mbit",
			Domain:  Domain{parseOwn: parseUploads, hasOwnCommas: HasClasses},
			Example: "1Mbit",
			For:     AllDrivers | Fault,
			Needs:   []*Need{ContinuousTime},
			Set:     func(n *Network, v Value) { n.Upload, _ = ParseUpload(v.Text) },
			Get:     func(n *Network) string { return n.Links.Texts().Upload },
		},
	}
}

// packetRows returns the settings for what a link does to packets besides the latency.
func packetRows() []Row {
	return []Row{
		{
			Name:     "loss",
			Help:     "`probability` that a packet is lost, like 2% or 0.02",
			Label:    "packet loss",
			Domain:   fraction(),
			Neutral:  "0",
			Example:  "20%",
			For:      AllDrivers | Fault | Advise,
			Everyday: AllDrivers | Fault | Advise,
			In:       []Override{{For: Advise, Domain: new(Between(Share, "0", "0.9"))}},
			Set:      func(n *Network, v Value) { n.Links.Loss = v.Number },
			Get:      func(n *Network) string { return unlessZero(n.Links.Loss, percentText) },
		},
		{
			Name:    "duplicate",
			Help:    "`probability` that a packet arrives twice, like 1% or 0.01",
			Label:   "packet duplication",
			Domain:  fraction(),
			Neutral: "0",
			Example: "20%",
			For:     AllDrivers | Fault,
			Set:     func(n *Network, v Value) { n.Links.Duplicate = v.Number },
			Get:     func(n *Network) string { return unlessZero(n.Links.Duplicate, percentText) },
		},
		{
			Name: "bandwidth",
			Help: "`rate` per second in each direction of a link, like 1MiB or 50Mbit (default: unlimited)\n" +
				"--upload limits all links of a node together",
			Label:   "bandwidth per second",
			Domain:  Domain{parseOwn: parseBandwidths},
			Example: "1Mbit",
			For:     Simulate,
			WhyNot:  []Reason{{realNetworks, "a real node limits only its total rate, which --upload sets"}},
			Needs:   []*Need{ContinuousTime},
			Set:     func(n *Network, v Value) { n.Links.Bandwidth = int64(v.Number) },
		},
		{
			Name:    "datagrams",
			Help:    "allow packets on a link to arrive out of order, as with UDP",
			Form:    Single,
			Domain:  DomainOf(BoolValue),
			Neutral: "false",
			Example: "true",
			For:     Simulate,
			WhyNot:  []Reason{{realNetworks, "real links use TCP, which keeps packets in order"}},
			Needs:   []*Need{ContinuousTime},
			Wants:   []*Need{varyingLatency},
			Set:     func(n *Network, v Value) { n.Links.Datagrams = v.isTrue() },
		},
	}
}

// roundRows returns the settings of the synchronous model.
func roundRows() []Row {
	return []Row{
		{
			Name:    "synchronous",
			Help:    "simulate synchronous rounds, as most papers do, instead of continuous time with latencies",
			Form:    Single,
			Domain:  DomainOf(BoolValue),
			Neutral: "false",
			Example: "true",
			For:     Simulate,
			WhyNot:  noRounds,
			Set:     func(n *Network, v Value) { n.Rounds.Synchronous = v.isTrue() },
		},
		{
			Name: "connection-limit",
			Help: "maximum `number` of contacts that a node accepts per round; needs --synchronous " +
				"(default: 0, unlimited)",
			Domain:  Integers(0, 1_000_000),
			Example: "1",
			For:     Simulate,
			WhyNot:  noRounds,
			Needs:   []*Need{rounds, contacts},
			Set:     func(n *Network, v Value) { n.Rounds.ConnectionLimit = v.Int() },
		},
		{
			Name: "hunt",
			Help: "`number` of other peers that a node tries in the same round after a peer at its " +
				"--connection-limit rejects it (default 0)",
			Domain:  Integers(0, 1_000_000),
			Example: "2",
			For:     Simulate,
			WhyNot:  noRounds,
			Needs:   []*Need{rounds, contacts, limitToHunt},
			Set:     func(n *Network, v Value) { n.Rounds.Hunt = v.Int() },
		},
	}
}

// The needs of the time model and of the links.
var (
	ContinuousTime = newNeed("%s cannot be used with --synchronous",
		"synchronous rounds do not model delays; omit one of the two flags",
		func(n *Network) bool { return !n.Rounds.Synchronous })

	rounds = newNeed("%s applies only to synchronous rounds", "add --synchronous",
		func(n *Network) bool { return n.Rounds.Synchronous }, "--synchronous")

	limitToHunt = newNeed("%s needs a connection limit: without one, no contact is rejected",
		"add --connection-limit 1, or omit --hunt",
		func(n *Network) bool { return n.Rounds.Hunt == 0 || n.Rounds.ConnectionLimit > 0 },
		"--connection-limit", "1")

	randomLatency = newNeed("%s has no effect, because no latency is random", "",
		func(n *Network) bool { return !n.Links.HasFixedLatency() })

	varyingLatency = newNeed("%s has no effect, because all packets on a link take the same time", "",
		func(n *Network) bool {
			hasDelayFault := n.Faults.MayHaveEffect(fault.DelaysPackets)
			return n.Links.CanReorder() || hasDelayFault || slices.ContainsFunc(n.Faults, fault.Fault.IsOnUDP)
		})

	workToProcess = newNeed("%s has no effect, because the run has no messages or writes to process", "",
		func(n *Network) bool {
			mayHaveOtherWork := n.Protocol == nil || !Spreading.Holds(n) || n.Protocol.HasUsersCode()
			return mayHaveOtherWork || MessagesOrWrites.Holds(n)
		})

	queues = newNeed("%s: without --upload or --bandwidth, no packets wait on links for urgent messages to overtake",
		"",
		func(n *Network) bool { return n.Upload.String() != "" || n.Links.Bandwidth > 0 })

	Zones = &Need{Holds: func(n *Network) bool { return n.HasZones }, Error: noZonesError}

	// zonesForLatency is like Zones, but also holds for --latency-between 0s, which means the same as no value.
	zonesForLatency = &Need{
		Holds: func(n *Network) bool { return n.HasZones || n.Links.Between.Longest() == 0 },
		Error: noZonesError,
	}
)

func noZonesError(subject string, n *Network) error {
	return problem.Usagef("topology %s has no zones, so %s does not apply", n.TopologyKind, subject).
		WithHint("omit it, choose a topology with zones, such as zones 4, or add --zone-sizes")
}
