package measure

import "gossip/internal/model/settings"

// metricsOfMembers has the metrics of memberships.
var metricsOfMembers = [...]Metric{{
	Name: "detect_first", Family: DetectionTimes, Unit: "time", Axis: "until a crash is first detected",
	Source: swimPapers,
	Definition: "time from a crash until the first node suspects the crashed node or declares it dead, averaged " +
		"over the detected crashes",
	Label: "time to first detection",
}, {
	Name: "detect_dead", Family: DetectionTimes, Unit: "time", Axis: "until a crashed node is declared dead",
	Source: swimPapers,
	Definition: "time from a crash until the first node declares the crashed node dead, averaged over the crashed " +
		"nodes that were declared dead",
	Label: "time until declared dead",
}, {
	Name: "detect_mean", Family: DetectionTimes, Unit: "time", Axis: "until the average node learns of a crash",
	Source: common,
	Definition: "time from a crash until a node declares the crashed node dead, averaged over the nodes that do so " +
		"before it restarts or the run ends, and then over the crashed nodes that were declared dead",
}, {
	Name: "detect_last", Family: DetectionTimes, Unit: "time", Axis: "until the last node learns of a crash",
	Source: swimPapers,
	Definition: "time from a crash until the last node declares the crashed node dead, among the nodes that do so " +
		"before it restarts or the run ends; averaged over the crashed nodes that were declared dead",
	Label: "time until all nodes know",
}, {
	Name: "false_suspicions", Family: Suspicions, Unit: "events", Axis: "false suspicions", Source: swimPapers,
	Definition: "number of times that a node suspected a node that had not crashed; suspicions learned from other " +
		"nodes do not count",
}, {
	Name: "false_positives", Family: FalseDeaths, Unit: "events", Axis: "live nodes declared dead", Source: swimPapers,
	Definition: "number of times that a node declared a node dead that had not crashed, including paused and " +
		"partitioned nodes; declarations learned from other nodes do not count",
}, {
	Name: "false_positive_rate", Family: FalseDeaths, Unit: "1/node/h", Axis: "false positives per node and hour",
	Source:     swimPapers,
	Definition: "false_positives per live node and hour",
}, {
	Name: "false_alarms", Family: FalseDeaths, Unit: "events", Axis: "false alarms", Source: common,
	Definition: "where nodes know all members, the number of times that a live node came to be listed as dead, by " +
		"any number of nodes. An alarm ends when no node has listed the node as dead for 10 s. Late news of a real " +
		"crash is not an alarm. This is what operators call flapping",
	WhyMissing: PartialViewReason,
}, {
	Name: "false_alarm_rate", Family: FalseDeaths, Unit: "1/node/h", Axis: "false alarms per node and hour",
	Source:     common,
	Definition: "false_alarms per live node and hour",
	WhyMissing: PartialViewReason,
}, {
	Name: "pool_deaths", Family: Incidents, Unit: "events", Axis: "live members declared dead by the pool",
	Source: common,
	Definition: "where nodes know all members, the number of times that more than half of the other running nodes " +
		"came to list a live member as dead. Deaths of one member less than 10 s apart count as one",
	RevealedBy: Listings,
	WhyMissing: PartialViewReason,
}, {
	Name: "private_deaths", Family: Incidents, Unit: "events", Axis: "deaths that only a minority believed",
	Source: common,
	Definition: "the false_alarms that did not become pool_deaths, because at most half of the other running nodes " +
		"believed them",
	RevealedBy: Listings,
	WhyMissing: PartialViewReason,
}, {
	Name: "still_dead", Family: Incidents, Unit: "nodes", Axis: "live members listed as dead", Source: common,
	Definition: "where nodes know all members, the number of live members that at least one live node lists as dead " +
		"or as left at the end of the run",
	RevealedBy: Listings,
	WhyMissing: PartialViewReason,
}, {
	Name: "t_recover", Family: Incidents, Unit: "time", Axis: "from the last fault to recovery", Source: common,
	Definition: "time from the end of the last fault until still_dead is 0 for the rest of the run; a crash without " +
		"a restart does not count as a fault here",
	OverTime:   NoCurve,
	RevealedBy: Listings,
	WhyMissing: "live members were still listed as dead at the end",
}, {
	Name: "failed_probes", Family: Incidents, Unit: "events", Axis: "failed probes", Source: common,
	Definition: "number of probes that got no answer, neither directly, indirectly nor over TCP. Unlike " +
		"false_suspicions, it includes probes of members that are suspects already, or have crashed",
	scope: membership.with(probing),
	Real:  NotReal,
}, {
	Name: "node_hours", Family: Members, Unit: "node-hours", Axis: "observed node-hours", Source: common,
	Definition: "the hours for which the nodes were live, summed over all nodes; the divisor of false_positive_rate " +
		"and false_alarm_rate",
	Comparison:     NotCompared,
	isObservedTime: true,
}, {
	Name: "member_load", Family: MemberCosts, Unit: "packets", Axis: "membership packets per node and period",
	Source: swimPapers,
	Definition: "number of membership packets sent per live node and membership period, averaged over the run, " +
		"including the reaction to faults",
	OverTime:    MeanRate,
	IdleVariant: "member_idle_load",
}, {
	Name: "member_bytes", Family: MemberCosts, Unit: "bytes", Axis: "membership bytes per node and period",
	Source: swimPapers,
	Definition: "size of the membership packets sent per live node and membership period, averaged over the run; " +
		"excludes IP, UDP and TCP headers, and the addresses and signatures that real nodes add",
	OverTime:    MeanRate,
	IdleVariant: "member_idle_bytes",
}, {
	Name: "member_bandwidth", Family: MemberCosts, Unit: "B/node/s", Axis: "membership bytes per node and second",
	Source: common,
	Definition: "bytes sent per live node and second, including IP, UDP and TCP headers, averaged over the run; for " +
		"a membership that models a real system, in the encoding of that system",
	OverTime:    MeanRate,
	IdleVariant: "member_idle_bandwidth",
}, {
	Name: "member_idle_load", Family: MemberCosts, Unit: "packets", Axis: "idle membership packets per node and period",
	Source: common,
	Definition: "member_load in the second half of the warm-up (--settle), or with phi and many nodes in its last " +
		"12 periods; so without faults, and independent of the length of the run",
	OverTime:   NoCurve,
	WhyMissing: shortWarmUpReason,
}, {
	Name: "member_idle_bytes", Family: MemberCosts, Unit: "bytes", Axis: "idle membership bytes per node and period",
	Source:     common,
	Definition: "member_bytes in the same time as member_idle_load",
	OverTime:   NoCurve,
	WhyMissing: shortWarmUpReason,
}, {
	Name: "member_idle_bandwidth", Family: MemberCosts, Unit: "B/node/s",
	Axis: "idle membership bytes per node and second", Source: common,
	Definition: "member_bandwidth in the same time as member_idle_load",
	OverTime:   NoCurve,
	WhyMissing: shortWarmUpReason,
}, {
	Name: "member_messages", Family: MemberCosts, Unit: "packets", Axis: "membership packets sent", Source: common,
	Definition: "total membership packets sent",
	OverTime:   Total,
}, {
	Name: "between_membership", Family: MemberCosts, Unit: "packets", Axis: "membership packets sent between zones",
	Source:     common,
	Definition: "with zones, the membership packets among between_messages",
	scope:      membership.with(settings.Zones),
	OverTime:   Total,
}, {
	Name: "view_accuracy", Family: Members, Unit: "fraction", Axis: "accuracy of the view", Source: common,
	Definition: "where nodes know all members, the nodes that a node rightly lists as live, as a fraction of those " +
		"that it lists as live or that are live; otherwise the fraction of its peers that are live",
	scope:        membership,
	rows:         ofNodes,
	Real:         FromStatus,
	Measured:     OnRequest,
	WhyMissing:   "no live node has another node in its view",
	WhyNodeLacks: "their views are empty",
}}
