package sim

import (
	"math"
	"slices"
	"strings"

	"gossip/internal/gossip"
)

// Metric is a number that describes a run.
type Metric struct {
	Name   string `json:"name"`
	Unit   string `json:"unit"` // "time" means rounds in the synchronous model, otherwise seconds
	Axis   string `json:"axis"` // for figures, which put the unit before a time
	Source string `json:"source"`
	scope  scope
	Doc    string `json:"doc"`
}

// scope says which runs can have a metric.
type scope uint8

const (
	always       scope = iota
	spreading          // protocols that spread messages
	aggregation        // protocols that aggregate
	bytesCounted       // all runs except aggregation from skipBytesFrom nodes on
	membership         // runs with a membership
	sharedState        // runs with writes
)

// NeedsMembership reports whether only runs with a membership can have the metric.
func (m Metric) NeedsMembership() bool { return m.scope == membership }

// NeedsWrites reports whether only runs with writes can have the metric.
func (m Metric) NeedsWrites() bool { return m.scope == sharedState }

// Possible reports whether runs of a protocol with this many nodes can have the metric. A run may still
// lack it.
func (m Metric) Possible(info gossip.ProtocolInfo, nodes int) bool {
	switch m.scope {
	case spreading:
		return !info.Aggregates
	case aggregation:
		return info.Aggregates
	case bytesCounted:
		return !info.Aggregates || nodes < skipBytesFrom
	}
	return true
}

// NeedsZones reports whether only runs with zones have the metric.
func (m Metric) NeedsZones() bool { return strings.HasPrefix(m.Name, "between_") }

// Metrics returns all metrics. With several messages they are means over the messages. Coverage and times
// refer to the nodes that live at the end.
func Metrics() []Metric { return metrics[:] }

const (
	demers   = "Demers et al. 1987, section 1.4"
	leitao   = "Leitão et al. 2007 (Plumtree), section 4"
	common   = "common"
	jelasity = "Jelasity et al. 2005, section 3"
	views    = "Jelasity et al. 2007, section 4"
	swim     = "Das et al. 2002; Dadgar et al. 2018"
)

var metrics = [...]Metric{
	{"coverage", "fraction", "nodes that have the message", common, spreading,
		"the part of the living nodes that has the message at the end"},
	{"residue", "fraction", "nodes that never get the message", demers, spreading,
		"s: the part of the living nodes that never got the message, 1 - coverage"},
	{"traffic", "updates/node", "copies sent for each node", demers, spreading,
		"m: copies of the message that were sent, useless ones included and requests not, for each node"},
	{"t_avg", "time", "until a node has it, on average", demers, spreading,
		"mean time from the origin to the delivery, over the nodes to which a peer brought the message"},
	{"t_last", "time", "until the last delivery", demers, spreading,
		"time from the origin to the last delivery"},
	{"t_50", "time", "until half of the nodes have it", common, spreading,
		"time until half of the living nodes had it"},
	{"t_90", "time", "until 90% of the nodes have it", common, spreading, "time until 90 % of them had it"},
	{"t_99", "time", "until 99% of the nodes have it", common, spreading, "time until 99 % of them had it"},
	{"t_100", "time", "until every node has it", common, spreading, "time until all of them had it"},
	{"end_time", "time", "until the run ends", common, always, "time at which the run ended"},
	{"messages", "packets", "packets sent", common, always,
		"packets that were sent, except by a membership"},
	{"payload_messages", "packets", "packets sent that carry a message", common, always,
		"packets sent that carry a message"},
	{"control_messages", "packets", "packets sent that carry no message", common, always,
		"packets sent that carry none: requests, answers, announcements, fingerprints"},
	{"batches", "batches", "batches of packets sent", common, spreading,
		"packets sent; with the parameter linger, those that leave together on one link count once"},
	{"payload_bytes", "bytes", "bytes of packets that carry a message", common, always,
		"bytes of the packets that carry a message, as lines of the protocol of real nodes"},
	{"control_bytes", "bytes", "bytes of packets that carry no message", common, bytesCounted,
		"bytes of the other packets; not counted for aggregation from 10,001 nodes on"},
	{"between_messages", "packets", "packets sent between zones", common, always,
		"topology zones: all packets to another zone"},
	{"between_bytes", "bytes", "bytes sent between zones", common, bytesCounted,
		"topology zones: bytes of these packets; not counted for aggregation from 10,001 nodes on"},
	{"duplicates", "copies/node", "duplicates for each node", common, spreading,
		"copies of the message that arrived at a living node beside the first, since that node began"},
	{"rmr", "ratio", "redundant copies for each delivery", leitao, spreading,
		"relative message redundancy: copies that arrived for each delivery by a peer, less 1; a tree has " +
			"0. The paper defines it where all are reached"},
	{"ldh", "hops", "most hops of a delivery", leitao, spreading,
		"last delivery hop: the most hops of a delivery"},
	{"mean_hop", "hops", "hops to a node, on average", common, spreading,
		"mean number of hops over the nodes that have the message; the origin counts, with 0"},
	{"max_load", "packets", "packets of the busiest node", common, always,
		"packets that the busiest node sent and received"},
	{"lost", "packets", "packets lost", common, always, "packets that never arrived"},
	{"accepted", "texts", "messages accepted", common, spreading,
		"messages that a living node accepted from a client"},
	{"variance_factor", "ratio", "factor of the variance in a round", jelasity, aggregation,
		"aggregation: the mean factor by which the variance of the estimates falls in a round (geometric)"},
	{"relative_error", "ratio", "largest relative error of an estimate", "Kempe et al. 2003", aggregation,
		"aggregation: the largest distance of an estimate from the true mean, as a part of it, or of the " +
			"largest value where the mean is next to 0"},
	{"mass_error", "ratio", "relative error of the sum", "Kempe et al. 2003", aggregation,
		"aggregation: the error of the sum over nodes, packets on their way and packets lost, as a part of " +
			"the sum of the sizes of all values; none where all are 0"},
	{"rounds", "rounds", "rounds until the end", "Kempe et al. 2003", aggregation,
		"aggregation: rounds or cycles until the end"},
	{"detect_first", "time", "until a crash is first noticed", swim, membership,
		"membership: time from a crash until some node suspects it or knows it; mean over those noticed"},
	{"detect_dead", "time", "until a crashed node is declared dead", swim, membership,
		"membership: time until the first node declares the crashed one dead"},
	{"detect_last", "time", "until the last node learns of a crash", swim, membership,
		"membership: time until the last node does that, of those that did before the end"},
	{"false_suspicions", "events", "suspicions of living nodes", swim, membership,
		"membership: how often a node of its own accord suspected one that had not crashed"},
	{"false_positives", "events", "living nodes declared dead", swim, membership,
		"membership: how often it declared such a one dead, which may have been paused or cut off"},
	{"member_load", "packets", "membership packets of a node in a period", swim, membership,
		"membership: its packets that a living node sent in a period"},
	{"member_bytes", "bytes", "membership bytes of a node in a period", swim, membership,
		"membership: their bytes, without the addresses and signatures that real nodes add"},
	{"in_degree", "nodes", "mean in-degree", views, membership,
		"membership: how many living nodes have a living node as a peer at the end, on average"},
	{"in_degree_sd", "nodes", "standard deviation of the in-degree", views, membership,
		"membership: the standard deviation of that number"},
	{"clustering", "ratio", "clustering coefficient", views, membership,
		"membership: mean local clustering coefficient of the graph of peers, without directions"},
	{"components", "parts", "connected components", views, membership,
		"membership: parts of that graph; 1 means connected"},
	{"dead_links", "links", "peers that are dead", views, membership,
		"membership: peers of living nodes that are dead at the end"},
	{"one_sided", "links", "peers in one direction only", common, membership,
		"membership: living peers of a node that do not have it as a peer"},
	{"passive_view", "nodes", "size of the passive view", common, membership,
		"membership: members of a partial view that are no peers, on average"},
	{"agreement", "fraction", "nodes that have the same state", common, sharedState,
		"--write: largest part with one state"},
	{"t_agree", "time", "from the last write until all agree", common, sharedState,
		"--write: last write until all agree"},
	{"events", "steps", "steps of all nodes", common, always, "steps that the cores of all nodes took"},
}

// Result is the result of one run. Times are in rounds in the synchronous model, otherwise in seconds.
type Result struct {
	Seed     uint64
	End      End
	Time     float64 // when the run ended
	Living   int     // living nodes at the end
	Hops     []int   // Hops[h] is the number of deliveries at hop h, over all messages
	Curve    []Point // mean coverage by time since publishing, see Config.Curve; nil if none was accepted
	values   [len(metrics)]float64
	measured [len(metrics)]bool
}

type Point struct {
	Time  float64
	Value float64
}

// Value returns the value of a metric, and whether the run has it: without full coverage there is no t_100.
func (r *Result) Value(name string) (float64, bool) {
	for i := range metrics {
		if metrics[i].Name == name {
			return r.values[i], r.measured[i]
		}
	}
	return 0, false
}

// Values iterates over the metrics that the run has.
func (r *Result) Values(yield func(Metric, float64) bool) {
	for i, m := range metrics {
		if r.measured[i] && !yield(m, r.values[i]) {
			return
		}
	}
}

// Set sets a metric. It ignores infinite values and NaN, which JSON cannot express.
func (r *Result) Set(name string, value float64) {
	if !math.IsNaN(value) && !math.IsInf(value, 0) {
		i := slices.IndexFunc(metrics[:], func(m Metric) bool { return m.Name == name })
		r.values[i], r.measured[i] = value, true
	}
}
