package measure

import "gossip/internal/model/settings"

// metricsOfMessages has the metrics of messages and packets.
var metricsOfMessages = [...]Metric{{
	Name: "coverage", Family: Coverage, Unit: "fraction", Axis: "coverage", Source: common,
	Definition: "fraction of the live nodes that have the message at the end of the run; like the times, hops and " +
		"duplicates, it leaves out Byzantine nodes and those that do not subscribe",
	rows:  ofNodes | ofMessages,
	Scale: Linear,
}, {
	Name: "residue", Family: Coverage, Unit: "fraction", Axis: "residue", Source: demers,
	Definition: "fraction of the live nodes that do not have the message at the end of the run: 1 - coverage (s in " +
		"Demers et al.)",
	rows:  ofMessages,
	Scale: Decaying,
}, {
	Name: "delivery_ratio", Family: Reach, Unit: "fraction", Axis: "delivery ratio", Source: common,
	Definition: "fraction of the nodes that were live when a message was published and that got it, even if they " +
		"crashed later; it equals coverage unless nodes crash, restart or join after the publication",
	rows:         ofMessages,
	Scale:        Linear,
	Comparison:   NotCompared, // a comparison has no crashes, so it would repeat coverage
	IsAddedLater: true,
	IsLastInCSV:  true,
}, {
	Name: "reliability", Family: Reach, Unit: "fraction", Axis: "reliability", Source: common,
	Definition: "fraction of the messages that reached all live nodes, as in gossip advise; a message need not reach " +
		"a node that was down when it was published",
	rows:         ofMessages,
	Scale:        Linear,
	Comparison:   NotCompared,
	IsAddedLater: true,
	IsLastInCSV:  true,
}, {
	Name: "traffic", Family: Copies, Unit: TrafficUnit, Axis: "copies sent per node", Source: demers,
	Definition: "number of copies of each message that a live honest node sent (m in Demers et al.). It includes " +
		"duplicates, lost copies and those sent after the last delivery, but no requests. A part of a message " +
		"counts as a fraction of a copy. For bytes, see sent_bytes",
	rows:         ofNodes | ofMessages,
	OverTime:     TotalPerNode,
	Real:         FromCounters,
	needsDetails: true,
}, {
	Name: "t_avg", Family: DeliveryTimes, Unit: "time", Axis: "to delivery, on average", Source: demers,
	Definition: "mean time from publishing a message to its first delivery at a node, over the nodes that received " +
		"it from a peer, even if they crashed later",
	Label: "mean delivery time",
	rows:  ofMessages,
}, {
	Name: "t_urgent", Family: DeliveryTimes, Unit: "time", Axis: "to delivery of urgent messages", Source: common,
	Definition: "with --urgent: t_avg of the urgent messages",
	scope:      spreading.with(settings.Urgent),
	WhyMissing: "no urgent message reached another node",
}, {
	Name: "t_ordinary", Family: DeliveryTimes, Unit: "time", Axis: "to delivery of ordinary messages", Source: common,
	Definition: "with --urgent: t_avg of the messages that are not urgent",
	scope:      spreading.with(settings.Urgent),
	WhyMissing: "no ordinary message reached another node",
}, {
	Name: "t_last", Family: DeliveryTimes, Unit: "time", Axis: "to the last delivery", Source: demers,
	Definition: "time from publishing a message until the last node first received it, even if coverage stays " +
		"below 100%; like t_avg, it leaves out a message that no node received from a peer",
	Label: "time to last delivery",
	rows:  ofMessages,
}, {
	Name: "t_50", Family: Milestones, Unit: "time", Axis: "to 50% coverage", Source: common,
	Definition: "time from publishing a message until 50% of the nodes have received it; a node that never does " +
		"counts only if it is live at the end",
	rows: ofMessages,
}, {
	Name: "t_90", Family: Milestones, Unit: "time", Axis: "to 90% coverage", Source: common,
	Definition: "time from publishing a message until 90% of the nodes have received it; see t_50",
	rows:       ofMessages,
}, {
	Name: "t_99", Family: Milestones, Unit: "time", Axis: "to 99% coverage", Source: common,
	Definition: "time from publishing a message until 99% of the nodes have received it; see t_50",
	rows:       ofMessages,
}, {
	Name: "t_100", Family: Milestones, Unit: "time", Axis: "to full coverage", Source: common,
	Definition: "time from publishing a message until all nodes have received it; see t_50",
	rows:       ofMessages,
}, {
	Name: "t", Family: DeliveryTimes, Unit: "time", Axis: "delivery time", Source: common,
	Definition: "time from publishing a message to its first delivery at a node; 0 at the origin",
	Label:      "delivery time",
	rows:       ofDeliveries,
	Measured:   OnRequest,
}, {
	Name: "hop", Family: Hops, Unit: "hops", Axis: "hop count", Source: common,
	Definition: "number of links over which a message came to a node at its first delivery; 0 at the origin",
	rows:       ofDeliveries,
	Measured:   OnRequest,
}, {
	Name: "end_time", Family: Effort, Unit: "time", Axis: "until the run ends", Source: common,
	Definition: "time from the start of the run to its end, without the further time in which it only observes " +
		"its membership",
	Label:      "run duration",
	Real:       AtEnd,
	Final:      NeverFinal,
	RevealedBy: "relative_error",
}, {
	Name: "messages", Family: Packets, Unit: "packets", Axis: "packets sent", Source: common,
	Definition: "total packets that all nodes sent: payload_messages plus control_messages, without membership " +
		"packets (see member_messages). This is not the number of published messages, which --messages sets",
}, {
	Name: "payload_messages", Family: Packets, Unit: "packets", Axis: "copies sent", Source: common,
	Definition: "total copies of messages sent; each part of a message counts as one packet",
	rows:       ofMessages,
}, {
	Name: "control_messages", Family: Packets, Unit: "packets", Axis: "control packets sent", Source: common,
	Definition: "total packets sent that carry no message (control packets), such as requests, replies, " +
		"announcements and fingerprints; excludes membership packets",
}, {
	Name: "batches", Family: Packets, Unit: "batches", Axis: "batches of packets sent", Source: common,
	Definition: "total copies and control packets sent, where packets that the linger parameter sends together on " +
		"one link count as one",
	scope: spreading,
	Real:  NotReal,
}, {
	Name: "payload_bytes", Family: Packets, Unit: "bytes", Axis: "bytes of copies sent", Source: common,
	Definition: "total size of the copies sent, as encoded in the wire protocol of real nodes",
}, {
	Name: "control_bytes", Family: Packets, Unit: "bytes", Axis: "control bytes sent", Source: common,
	Definition: "total size of the packets sent that carry no message, excluding membership packets; not counted " +
		"for aggregation with more than 10,000 nodes",
	scope: bytesCounted,
}, {
	Name: "between_messages", Family: Packets, Unit: "packets", Axis: "packets sent between zones", Source: common,
	Definition: "with zones: total packets sent from one zone to another, including membership packets (see " +
		"between_membership)",
	scope: always.with(settings.Zones),
	Real:  NotReal,
}, {
	Name: "between_bytes", Family: Packets, Unit: "bytes", Axis: "bytes sent between zones", Source: common,
	Definition: "with zones: total size of the packets sent from one zone to another; not counted for aggregation " +
		"with more than 10,000 nodes",
	scope: bytesCounted.with(settings.Zones),
	Real:  NotReal,
}, {
	Name: "duplicates", Family: Copies, Unit: "copies/node", Axis: "duplicates per node", Source: common,
	Definition:   "copies of a message that a live node received while it already had the message",
	rows:         ofNodes | ofMessages,
	needsDetails: true,
}, {
	Name: "rmr", Family: Copies, Unit: "ratio", Axis: "duplicates per delivery", Source: leitao,
	Definition: "relative message redundancy: copies received per delivery from a peer, minus 1; 0 for a spanning " +
		"tree, and never negative. It compares protocols only at equal coverage",
	rows:       ofMessages,
	IsPooled:   true,
	WhyMissing: NotSpreadReason,
}, {
	Name: "ldh", Family: Hops, Unit: "hops", Axis: "last delivery hop", Source: leitao,
	Definition: "last delivery hop: the maximum hop count of any first delivery",
	rows:       ofMessages,
	IsPooled:   true,
}, {
	Name: "mean_hop", Family: Hops, Unit: "hops", Axis: "mean hop count", Source: common,
	Definition: "mean hop count of the first deliveries, including the origin with 0 hops",
	rows:       ofMessages,
	IsPooled:   true,
}, {
	Name: "changed_delivered", Family: Copies, Unit: "fraction", Axis: "deliveries with a changed text", Source: common,
	Definition: "with a corrupt fault: fraction of the deliveries at live honest nodes in which the text was not " +
		"that of the origin",
	scope:      spreading.with(settings.Corruption),
	Final:      WhenCovered,
	WhyMissing: "no live honest node has a message",
}, {
	Name: "changed_held", Family: Copies, Unit: "fraction", Axis: "stored messages with a changed text", Source: common,
	Definition: "with a corrupt fault: fraction of the messages at live honest nodes that have a changed text at " +
		"the end of the run; with most protocols, a shorter text replaces the original after its delivery",
	scope:      spreading.with(settings.Corruption),
	WhyMissing: "no live honest node has a message",
}, {
	Name: "max_load", Family: Effort, Unit: "packets", Axis: "packets at the busiest node", Source: common,
	Definition: "maximum number of packets that one node sent and received, including membership packets",
}, {
	Name: "load", Family: Effort, Unit: "packets", Axis: "packets per node", Source: common,
	Definition: "packets that a node sent and received, including membership packets",
	rows:       ofNodes,
	Measured:   OnRequest,
	WhyMissing: noLiveNodeReason,
}, {
	Name: "sent_bytes", Family: Packets, Unit: "bytes", Axis: "bytes sent per node", Source: common,
	Definition:        "size of all packets that a node sent, including membership packets",
	scope:             bytesCounted,
	rows:              ofNodes,
	OverTime:          TotalPerNode,
	Measured:          OnRequest,
	needsDetails:      true,
	followsMembership: true,
	WhyMissing:        noLiveNodeReason,
}, {
	Name: "lost", Family: Packets, Unit: "packets", Axis: "packets lost", Source: common,
	Definition: "total packets dropped by packet loss or by a fault",
	Real:       NotReal,
}, {
	Name: "accepted", Family: Copies, Unit: "texts", Axis: "messages accepted", Source: common,
	Definition: "number of messages that their origin accepted from a client; a crashed origin accepts none",
	Final:      AlwaysFinal, // a scenario refuses messages that are due after its time limit
	Comparison: Guaranteed,
}, {
	Name: "rejected", Family: Copies, Unit: "copies", Axis: "copies rejected", Source: common,
	Definition: "with --signed: total copies that honest nodes rejected because they had no valid signature, with " +
		"forged parts as fractions; they count as neither deliveries nor duplicates",
	scope:    spreading.with(settings.Signatures),
	OverTime: Total,
}}
