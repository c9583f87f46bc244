package sim

import (
	"math"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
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

// Metrics returns all metrics. The metrics of how messages spread are computed by package spread.
func Metrics() []Metric { return append(slices.Clip(metrics[:]), pluginMetrics()...) }

// LookupMetric returns the metric with exactly this name.
func LookupMetric(name string) (Metric, bool) {
	for _, list := range [][]Metric{metrics[:], pluginMetrics()} {
		for i := range list {
			if list[i].Name == name {
				return list[i], true
			}
		}
	}
	return Metric{}, false
}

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
		"copies of a message sent, divided by the number of nodes; includes duplicates and excludes " +
			"requests (m in Demers et al.)"},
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
	{"lost", "packets", "packets lost", common, always.simulated(),
		"total packets dropped by packet loss or by a fault"},
	{"accepted", "texts", "messages accepted", common, spreading,
		"number of messages that their origin accepted from a client; a crashed origin accepts none"},
	{"rejected", "copies", "copies rejected", common, spreading.with(settings.Signatures),
		"with --signed: total copies that honest nodes rejected because they had no valid signature; they " +
			"count as neither deliveries nor duplicates"},
	{"variance_factor", "ratio", "variance factor per round", jelasity, aggregation.simulated(),
		"aggregation: factor by which the variance of the estimates is multiplied in each round, as a " +
			"geometric mean over the rounds; lower is faster"},
	{"relative_error", "ratio", "maximum relative error", "Kempe et al. 2003", aggregation,
		"aggregation: maximum difference between a live node's final estimate and the true mean or median, " +
			"divided by that, or by the largest absolute value if that is near 0; a median, and a mean with " +
			"liars, is that of the honest nodes' values; a node without an estimate has the error 1"},
	{"mass_error", "ratio", "fraction of the mass lost or added", "Kempe et al. 2003",
		aggregation.with(ofMean).simulated(),
		"aggregation: fraction of the initial mass that was lost or added on balance: the change in the total " +
			"of the values or of the weights, whichever is larger, over the live nodes and the packets in " +
			"flight; the change in the values is relative to the sum of their absolute initial values"},
	{"rounds", "rounds", "rounds until the run ends", "Kempe et al. 2003", aggregation.simulated(),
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
	{"false_suspicions", "events", "false suspicions", swimPapers, membership,
		"membership: number of times that a node suspected a node that had not crashed; suspicions " +
			"learned from other nodes do not count"},
	{"false_positives", "events", "live nodes declared dead", swimPapers, membership,
		"membership: number of times that a node declared a node dead that had not crashed, including " +
			"paused and partitioned nodes; declarations learned from other nodes do not count"},
	{"false_positive_rate", "1/node/h", "false positives per node and hour", swimPapers, membership,
		"membership: false_positives per live node and hour"},
	{"false_alarms", "events", "false alarms", common, membership,
		"membership: where nodes know all members, the number of times that a live node came to be listed as " +
			"dead, by any number of nodes. An alarm ends when no node has listed the node as dead for 10 s. " +
			"Late news of a real crash is not an alarm. This is what operators call flapping"},
	{"false_alarm_rate", "1/node/h", "false alarms per node and hour", common, membership,
		"membership: false_alarms per live node and hour"},
	{"node_hours", "node-hours", "observed node-hours", common, membership,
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
		"membership: member_load in the second half of the warm-up (--settle), so without faults and " +
			"independent of the length of the run"},
	{"member_idle_bytes", "bytes", "idle membership bytes per node and period", common, membership.simulated(),
		"membership: member_bytes in the second half of the warm-up (--settle)"},
	{"member_idle_bandwidth", "B/node/s", "idle membership bytes per node and second", common,
		membership.simulated(),
		"membership: member_bandwidth in the second half of the warm-up (--settle)"},
	{"member_messages", "packets", "membership packets sent", common, membership.simulated(),
		"membership: total membership packets sent"},
	{"between_membership", "packets", "membership packets sent between zones", common,
		membership.with(settings.Zones).simulated(),
		"membership: with zones, the membership packets among between_messages"},
	{"in_degree", "nodes", "mean in-degree", views, membership,
		"membership: mean in-degree at the end of the run: the number of live nodes that have a given " +
			"live node as a peer"},
	{"in_degree_sd", "nodes", "standard deviation of the in-degree", views, membership,
		"membership: standard deviation of the in-degree of the live nodes at the end of the run"},
	{"clustering", "ratio", "clustering coefficient", views, membership,
		"membership: mean local clustering coefficient of the undirected overlay of live nodes at the " +
			"end of the run"},
	{"components", "parts", "connected components", views, membership,
		"membership: number of connected components of the undirected overlay of live nodes at the end " +
			"of the run, without links that a cut or a partition blocks; 1 means that the overlay is connected"},
	{"dead_links", "links", "links to crashed nodes", views, membership,
		"membership: total links from live nodes to crashed peers at the end of the run"},
	{"one_sided", "links", "asymmetric links", common, membership,
		"membership: total asymmetric links at the end of the run: a live node has a live peer that " +
			"does not have it as a peer"},
	{"passive_view", "nodes", "size of the passive view", common, membership.simulated(),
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

// Result is the result of one run. Times are in rounds in the synchronous model, otherwise in seconds.
type Result struct {
	Seed uint64
	End  trace.End
	Time float64 // when the run ended
	Live int     // live nodes at the end
	Hops []int   // Hops[h] is the number of deliveries at hop h, over all messages

	Repairs int // the number of deliveries that a reconciliation has made, over all messages

	// Curve is the mean coverage by time since publishing, see Config.Curve; nil if no message was accepted. With
	// a protocol that learns, it is the mean test error by cycle.
	Curve []Point

	Flaps    []Flap    // ascending by node; only for a membership with a full view
	Timeline *Timeline // see Config.Timeline

	// IdleFaults says why faults have touched nothing, by fault.Change.Number; nil if all have touched something.
	IdleFaults map[int]fault.Idleness

	// The metrics that the simulator defines are stored at their positions in the variable metrics.
	values   [len(metrics)]float64
	measured [len(metrics)]bool // whether the run has the metric

	ofPlugins map[string]float64 // the metrics that the protocol and the membership define; see SetMeasurements
}

// Point is a point of a curve.
type Point struct {
	Time  float64
	Value float64
}

// Value returns the value of a metric, and whether the run has it. For example, a run without full coverage has no
// t_100.
func (r *Result) Value(name string) (float64, bool) {
	for i := range metrics {
		if metrics[i].Name == name {
			return r.values[i], r.measured[i]
		}
	}
	value, measured := r.ofPlugins[name]
	return value, measured
}

// Values iterates over the metrics that the run has.
func (r *Result) Values(yield func(Metric, float64) bool) {
	for i, m := range metrics {
		if r.measured[i] && !yield(m, r.values[i]) {
			return
		}
	}

	if r.ofPlugins == nil {
		return
	}
	for _, m := range pluginMetrics() {
		if value, measured := r.ofPlugins[m.Name]; measured && !yield(m, value) {
			return
		}
	}
}

// Set sets a metric. It ignores infinite values and NaN, which JSON cannot express.
func (r *Result) Set(name string, value float64) {
	if math.IsNaN(value) || math.IsInf(value, 0) {
		return
	}

	if i := slices.IndexFunc(metrics[:], func(m Metric) bool { return m.Name == name }); i >= 0 {
		r.values[i] = value
		r.measured[i] = true
		return
	}

	if !slices.ContainsFunc(pluginMetrics(), func(m Metric) bool { return m.Name == name }) {
		panic("sim: there is no metric " + name)
	}
	r.setOfPlugin(name, value)
}

// setOfPlugin sets a metric that a protocol or a membership defines. Unlike Set, it accepts any name, because the
// metrics of a user's protocol may be missing from pluginMetrics.
func (r *Result) setOfPlugin(name string, value float64) {
	if r.ofPlugins == nil {
		r.ofPlugins = make(map[string]float64)
	}
	r.ofPlugins[name] = value
}
