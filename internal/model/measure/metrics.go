package measure

import (
	"slices"

	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// Metric is a number that describes a run.
type Metric struct {
	Name   string `json:"name"`
	Unit   string `json:"unit"` // "time" means rounds in the synchronous model, otherwise seconds
	Axis   string `json:"axis"` // the label of an axis in figures; for a time, figures put the unit before it
	Source string `json:"source"`
	scope  *scope // nil if a protocol or a membership defines the metric
	Doc    string `json:"doc"`
}

// Metrics returns all metrics, except the statistics that follow from the values of nodes. The metrics of how messages
// spread are computed by package spread.
func Metrics() []Metric {
	own := slices.DeleteFunc(slices.Clone(metrics[:]), func(m Metric) bool { return IsUsersMetric(m.Name) })
	return append(own, pluginMetrics()...)
}

// LookupMetric returns the metric with exactly this name, which may be a statistic such as estimate_min.
func LookupMetric(name string) (Metric, bool) {
	if m, found := listedMetric(name); found {
		return m, true
	}
	return statisticMetric(name)
}

// listedMetric returns the element of Metrics with this name.
func listedMetric(name string) (Metric, bool) {
	if i, isOwn := positions[name]; isOwn && !IsUsersMetric(name) {
		return metrics[i], true
	}

	ofPlugins := pluginMetrics()
	if i := slices.IndexFunc(ofPlugins, func(m Metric) bool { return m.Name == name }); i >= 0 {
		return ofPlugins[i], true
	}
	return Metric{}, false
}

// isListedMetric reports whether Metrics has a metric with this name. It is much faster than listedMetric.
func isListedMetric(name string) bool {
	_, isOwn := positions[name]
	return isOwn || catalog.HasMetric(name) || isObserved(name)
}

// positions has the position of each element of the variable metrics, by its name.
var positions = func() map[string]int {
	byName := make(map[string]int, len(metrics))
	for i, m := range metrics {
		byName[m.Name] = i
	}
	return byName
}()

// The values of Metric.Source.
const (
	demers     = "Demers et al. 1987, section 1.4"
	leitao     = "Leitão et al. 2007 (Plumtree), section 4"
	common     = "common"
	jelasity   = "Jelasity et al. 2005, section 3"
	ormandi    = "Ormándi et al. 2013"
	views      = "Jelasity et al. 2007, section 4"
	swimPapers = "Das et al. 2002; Dadgar et al. 2018"
)

// metrics has the metrics that the simulator defines. The columns are Name, Unit, Axis, Source, scope and Doc.
var metrics = [...]Metric{
	{"coverage", "fraction", "coverage", common, spreading,
		"fraction of the live nodes that have the message at the end of the run; like the times, hops and " +
			"duplicates, it leaves out Byzantine nodes and those that do not subscribe"},
	{"residue", "fraction", "residue", demers, spreading,
		"fraction of the live nodes that do not have the message at the end of the run: 1 - coverage " +
			"(s in Demers et al.)"},
	{"traffic", "updates/node", "copies sent per node", demers, spreading,
		"copies of a message that honest nodes sent, divided by their number; includes duplicates and " +
			"excludes requests (m in Demers et al.). A part of a message counts as a fraction of a copy"},
	{"t_avg", "time", "to delivery, on average", demers, spreading,
		"mean time from publishing a message to its delivery, over the live nodes that received it " +
			"from a peer"},
	{"t_urgent", "time", "to delivery of urgent messages", common, spreading.with(settings.Urgent),
		"with --urgent: t_avg of the urgent messages"},
	{"t_ordinary", "time", "to delivery of ordinary messages", common, spreading.with(settings.Urgent),
		"with --urgent: t_avg of the messages that are not urgent"},
	{"t_last", "time", "to the last delivery", demers, spreading,
		"time from publishing a message to its last delivery at a live node, even if coverage stays " +
			"below 100%; like t_avg, it leaves out a message that no node received from a peer"},
	{"t_50", "time", "to 50% coverage", common, spreading,
		"time from publishing a message until 50% of the live nodes have it"},
	{"t_90", "time", "to 90% coverage", common, spreading,
		"time from publishing a message until 90% of the live nodes have it"},
	{"t_99", "time", "to 99% coverage", common, spreading,
		"time from publishing a message until 99% of the live nodes have it"},
	{"t_100", "time", "to full coverage", common, spreading,
		"time from publishing a message until every live node has it"},
	{"t", "time", "delivery time", common, spreading,
		"time from publishing a message to its delivery at a node; 0 at the origin"},
	{"hop", "hops", "hop count", common, spreading,
		"number of links over which a message came to a node at its delivery; 0 at the origin"},
	{"end_time", "time", "until the run ends", common, always,
		"time from the start of the run to its end"},
	{"messages", "packets", "packets sent", common, always,
		"total payload and control packets sent, excluding membership packets (see member_messages)"},
	{"payload_messages", "packets", "payload packets sent", common, always,
		"total packets sent that carry a message (payload packets)"},
	{"control_messages", "packets", "control packets sent", common, always,
		"total packets sent that carry no message (control packets), such as requests, replies, " +
			"announcements and fingerprints; excludes membership packets"},
	{"batches", "batches", "batches of packets sent", common, spreading.simulated(),
		"total payload and control packets sent, where packets that the linger parameter sends " +
			"together on one link count as one"},
	{"payload_bytes", "bytes", "payload bytes sent", common, always,
		"total size of the packets sent that carry a message, as encoded in the wire protocol of real " +
			"nodes"},
	{"control_bytes", "bytes", "control bytes sent", common, bytesCounted,
		"total size of the packets sent that carry no message, excluding membership packets; not " +
			"counted for aggregation with more than 10,000 nodes"},
	{"between_messages", "packets", "packets sent between zones", common, always.with(settings.Zones).simulated(),
		"with zones: total packets sent from one zone to another, including membership packets " +
			"(see between_membership)"},
	{"between_bytes", "bytes", "bytes sent between zones", common, bytesCounted.with(settings.Zones).simulated(),
		"with zones: total size of the packets sent from one zone to another; not counted for " +
			"aggregation with more than 10,000 nodes"},
	{"duplicates", "copies/node", "duplicates per node", common, spreading,
		"copies of a message that a live node received after the first, per node; for a restarted " +
			"node, only copies since the restart count"},
	{"rmr", "ratio", "duplicates per delivery", leitao, spreading,
		"relative message redundancy: copies received per delivery from a peer, minus 1; 0 for a " +
			"spanning tree, and never negative. It compares protocols only at equal coverage"},
	{"ldh", "hops", "last delivery hop", leitao, spreading,
		"last delivery hop: the maximum hop count of any delivery at a live node"},
	{"mean_hop", "hops", "mean hop count", common, spreading,
		"mean hop count of the deliveries at live nodes, including the origin with 0 hops"},
	{"changed_delivered", "fraction", "deliveries with a changed text", common, spreading.with(settings.Corruption),
		"with a corrupt fault: fraction of the deliveries at live honest nodes in which the text was not that " +
			"of the origin"},
	{"changed_held", "fraction", "stored messages with a changed text", common, spreading.with(settings.Corruption),
		"with a corrupt fault: fraction of the messages at live honest nodes that have a changed text at the " +
			"end of the run; with most protocols, a shorter text replaces the original after its delivery"},
	{"max_load", "packets", "packets at the busiest node", common, always.simulated(),
		"maximum number of packets that one node sent and received, including membership packets"},
	{"load", "packets", "packets per node", common, always.simulated(),
		"packets that a node sent and received, including membership packets"},
	{"sent_bytes", "bytes", "bytes sent per node", common, bytesCounted,
		"size of all packets that a node sent, including membership packets"},
	{"lost", "packets", "packets lost", common, always.simulated(),
		"total packets dropped by packet loss or by a fault"},
	{"accepted", "texts", "messages accepted", common, spreading,
		"number of messages that their origin accepted from a client; a crashed origin accepts none"},
	{"rejected", "copies", "copies rejected", common, spreading.with(settings.Signatures),
		"with --signed: total copies that honest nodes rejected because they had no valid signature, with " +
			"forged parts as fractions; they count as neither deliveries nor duplicates"},
	{"estimate", "value", "estimate", jelasity, aggregation,
		"aggregation: a node's estimate of true_value"},
	{"true_value", "value", "true value", jelasity, aggregation,
		"aggregation: the true mean, sum or median of the values with which the nodes start or join; a median, " +
			"and a mean with liars, is that of the honest nodes' values"},
	{"variance_factor", "ratio", "variance factor per round", jelasity, aggregation.simulated(),
		"aggregation: factor by which the variance of the estimates is multiplied in each round, as a " +
			"geometric mean over the rounds since the start or the last join; lower is faster"},
	{"relative_error", "ratio", "maximum relative error", "Kempe et al. 2003", aggregation,
		"aggregation: maximum difference between a live node's final estimate and the true mean or median, " +
			"divided by that, or by the largest absolute value if that is near 0; a median, and a mean with " +
			"liars, is that of the honest nodes' values; a node without an estimate has the error 1"},
	{"mass_error", "ratio", "fraction of the mass lost or added", "Kempe et al. 2003",
		aggregation.with(ofMean).simulated(),
		"aggregation: fraction of the initial mass that was lost or added on balance: the change in the total " +
			"of the values or of the weights, whichever is larger, over the live nodes and the packets in " +
			"flight; the change in the values is relative to the sum of their absolute initial values"},
	{"rounds", "rounds", "rounds until the run ends", "Kempe et al. 2003", countingRounds,
		"aggregation: number of rounds, or protocol cycles in continuous time, until the run ends"},
	{"rank_error", "fraction", "error in rank", "Doerr et al. 2011", aggregation.with(ofMedian),
		"aggregation: for a median, the fraction of the honest nodes' values by which a live node's final " +
			"estimate misses the median in rank, averaged over the nodes; 0.01 is the 49th or 51st percentile"},
	{"liar_pull", "fraction", "fraction of the way to the lie", common, aggregation.with(settings.Liars),
		"aggregation: with a lie fault, how far the mean of the honest nodes' final estimates has moved from " +
			"the true result (0) to the mean of the values that the liars claim (1)"},
	{"test_error", "fraction", "test error", ormandi, training,
		"learning: fraction of the test rows that a node's model classifies wrongly at the end of the run, " +
			"averaged over the live honest nodes"},
	{"test_error_10", "fraction", "test error after 10 cycles", common, training,
		"learning: test_error after 10 cycles, which shows how fast the nodes learn"},
	{"test_error_max", "fraction", "test error of the worst node", common, training,
		"learning: the largest test error of a live honest node at the end of the run"},
	{"detect_first", "time", "until a crash is first detected", swimPapers, crashes,
		"membership: time from a crash until the first node suspects the crashed node or declares it " +
			"dead, averaged over the detected crashes"},
	{"detect_dead", "time", "until a crashed node is declared dead", swimPapers, crashes,
		"membership: time from a crash until the first node declares the crashed node dead, averaged " +
			"over the crashed nodes that were declared dead"},
	{"detect_mean", "time", "until the average node learns of a crash", common, crashes,
		"membership: time from a crash until a node declares the crashed node dead, averaged over the nodes " +
			"that do so before it restarts or the run ends, and then over the crashed nodes that were declared dead"},
	{"detect_last", "time", "until the last node learns of a crash", swimPapers, crashes,
		"membership: time from a crash until the last node declares the crashed node dead, among the " +
			"nodes that do so before it restarts or the run ends; averaged over the crashed nodes that were " +
			"declared dead"},
	{"false_suspicions", "events", "false suspicions", swimPapers, verdicts,
		"membership: number of times that a node suspected a node that had not crashed; suspicions " +
			"learned from other nodes do not count"},
	{"false_positives", "events", "live nodes declared dead", swimPapers, verdicts,
		"membership: number of times that a node declared a node dead that had not crashed, including " +
			"paused and partitioned nodes; declarations learned from other nodes do not count"},
	{"false_positive_rate", "1/node/h", "false positives per node and hour", swimPapers, verdicts,
		"membership: false_positives per live node and hour"},
	{"false_alarms", "events", "false alarms", common, verdicts,
		"membership: where nodes know all members, the number of times that a live node came to be listed as " +
			"dead, by any number of nodes. An alarm ends when no node has listed the node as dead for 10 s. " +
			"Late news of a real crash is not an alarm. This is what operators call flapping"},
	{"false_alarm_rate", "1/node/h", "false alarms per node and hour", common, verdicts,
		"membership: false_alarms per live node and hour"},
	{"pool_deaths", "events", "live members declared dead by the pool", common, verdicts,
		"membership: where nodes know all members, the number of times that more than half of the other running " +
			"nodes came to list a live member as dead. Deaths of one member less than 10 s apart count as one"},
	{"private_deaths", "events", "deaths that only a minority believed", common, verdicts,
		"membership: the false_alarms that did not become pool_deaths, because at most half of the other running " +
			"nodes believed them"},
	{"still_dead", "nodes", "live members listed as dead", common, verdicts,
		"membership: where nodes know all members, the number of live members that at least one live node lists " +
			"as dead or as left at the end of the run"},
	{"t_recover", "time", "from the last fault to recovery", common, verdicts,
		"membership: time from the end of the last fault until still_dead is 0 for the rest of the run; a crash " +
			"without a restart does not count as a fault here"},
	{"failed_probes", "events", "failed probes", common, membership.with(probing).simulated(),
		"membership: number of probes that got no answer, neither directly, indirectly nor over TCP. Unlike " +
			"false_suspicions, it includes probes of members that are suspects already, or have crashed"},
	{"node_hours", "node-hours", "observed node-hours", common, verdicts,
		"membership: the hours for which the nodes were live, summed over all nodes; the divisor of " +
			"false_positive_rate and false_alarm_rate"},
	{"member_load", "packets", "membership packets per node and period", swimPapers, membership.simulated(),
		"membership: number of membership packets sent per live node and membership period, averaged over " +
			"the run, including the reaction to faults"},
	{"member_bytes", "bytes", "membership bytes per node and period", swimPapers, membership.simulated(),
		"membership: size of the membership packets sent per live node and membership period, " +
			"averaged over the run; excludes IP, UDP and TCP headers, and the addresses and signatures that " +
			"real nodes add"},
	{"member_bandwidth", "B/node/s", "membership bytes per node and second", common, membership.simulated(),
		"membership: bytes sent per live node and second, including IP, UDP and TCP headers, averaged over " +
			"the run; for a membership that models a real system, in the encoding of that system"},
	{"member_idle_load", "packets", "idle membership packets per node and period", common, membership.simulated(),
		"membership: member_load in the second half of the warm-up (--settle), or with phi and many nodes in " +
			"its last 12 periods; so without faults, and independent of the length of the run"},
	{"member_idle_bytes", "bytes", "idle membership bytes per node and period", common, membership.simulated(),
		"membership: member_bytes in the same time as member_idle_load"},
	{"member_idle_bandwidth", "B/node/s", "idle membership bytes per node and second", common,
		membership.simulated(),
		"membership: member_bandwidth in the same time as member_idle_load"},
	{"member_messages", "packets", "membership packets sent", common, membership.simulated(),
		"membership: total membership packets sent"},
	{"between_membership", "packets", "membership packets sent between zones", common,
		membership.with(settings.Zones).simulated(),
		"membership: with zones, the membership packets among between_messages"},
	{"view_accuracy", "fraction", "accuracy of the view", common, membership,
		"membership: where nodes know all members, the nodes that a node rightly lists as live, as a fraction of " +
			"those that it lists as live or that are live; otherwise the fraction of its peers that are live"},
	{"degree", "nodes", "degree", common, ofGraph,
		"graph: number of live nodes that a node has as peers, even if a cut or a partition blocks the link"},
	{"in_degree", "nodes", "in-degree", views, ofGraph,
		"graph: number of live nodes that have a node as a peer, even if a cut or a partition blocks the link"},
	{"in_degree_sd", "nodes", "standard deviation of the in-degree", views, ofGraph,
		"graph: standard deviation of the in-degree of the live nodes"},
	{"clustering", "ratio", "clustering coefficient", views, ofGraph,
		"graph: mean local clustering coefficient of the live nodes, where two nodes are linked if either has " +
			"the other as a peer; estimated from a sample in a dense graph with thousands of nodes"},
	{"components", "parts", "connected components", views, ofGraph,
		"graph: number of connected components of the live nodes, where two nodes are linked if either has the " +
			"other as a peer, and no cut or partition blocks either direction; 1 means that the graph is connected"},
	{"largest_component", "fraction", "largest component", common, ofGraph,
		"graph: fraction of the live nodes that are in the largest of the components"},
	{"path_length", "hops", "mean path length", views, ofGraph,
		"graph: mean number of links on a shortest path between two nodes of the largest of the components; in a " +
			"large graph, estimated from the paths of 96 nodes, as in describe-topology"},
	{"dead_links", "links", "links to crashed nodes", views, ofOverlay,
		"membership: total links from live nodes to crashed peers at the end of the run"},
	{"one_sided", "links", "asymmetric links", common, ofOverlay,
		"membership: total asymmetric links at the end of the run: a live node has a live peer that " +
			"does not have it as a peer"},
	{"passive_view", "nodes", "size of the passive view", common, verdicts.simulated(),
		"membership: mean number of members in a live node's partial view that are not its peers, at " +
			"the end of the run"},
	{"agreement", "fraction", "nodes that have the same state", common, sharedState,
		"shared state: largest fraction of the live nodes that have identical state at the end of the " +
			"run; needs --write"},
	{"t_agree", "time", "from the last write to convergence", common, sharedState,
		"shared state: time from the last write until all live nodes have identical state; needs " +
			"--write"},
	{"events", "steps", "events processed", common, always.simulated(),
		"total events that the nodes processed, such as received packets and expired timers"},
}
