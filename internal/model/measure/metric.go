package measure

import (
	"cmp"
	"slices"
)

// Metric is a number that describes a run, with all that other packages need to know about it.
type Metric struct {
	Name   string `json:"name"`
	Unit   string `json:"unit"` // "time" means rounds in the synchronous model, otherwise seconds
	Axis   string `json:"axis"` // the label of an axis; for a time, it continues the word "time"
	Source string `json:"source"`
	Doc    string `json:"doc"` // the Definition after the name of its Group; a row does not set this field

	Definition string `json:"-"`
	Family     Family `json:"-"`

	// Each metric needs these four fields, from its row or from its family.
	scope    *scope
	OverTime OverTime `json:"-"`
	Real     Real     `json:"-"`
	Final    Final    `json:"-"`

	// WhyMissing says why a run that meets the Needs and Wants has no value; "" if each such run has one.
	WhyMissing string `json:"-"`
	// WhyNodeLacks says why a node that the metric counts has no value; "" if each has one, and for ofDeliveries.
	WhyNodeLacks string `json:"-"`

	rows       rowKinds
	Measured   Measured   `json:"-"`
	Scale      Scale      `json:"-"`
	Comparison Comparison `json:"-"`

	Label       string `json:"-"` // the whole label of a time on an axis; "" means the word "time" and then Axis
	RevealedBy  string `json:"-"` // the metric from whose plot over time this one can be read, or Listings
	ReferenceOf string `json:"-"` // the metric that should approach this one, which is an input and no result
	IdleVariant string `json:"-"` // the metric that measures the same cost without faults

	IsPrecise      bool `json:"-"` // readers compare the digits of the value, so tables show more of them
	IsBiasedByMass bool `json:"-"` // the value is wrong if an aggregation has lost or added mass
	IsPooled       bool `json:"-"` // the value takes the deliveries of all messages together, and is no mean over them
	IsAddedLater   bool `json:"-"` // earlier releases lack the metric, although it needs no request
	IsLastInCSV    bool `json:"-"` // the columns of the metric follow all others, which so keep their positions

	needsDetails      bool // the values of single nodes need a count of the packets of each node and message
	isObservedTime    bool // the value says for how long the membership was observed
	followsMembership bool // a membership changes the value from one of its periods to the next

	// No row sets these fields. They describe the metrics of plug-ins, and statistics.
	owner     string
	isOfLiars bool
	base      string
	statistic statistic
}

// Listings is the value of Metric.RevealedBy for the plot of the ListingCurves.
const Listings = "listing curves"

// rowKinds says what has a value of a metric, besides a run and a moment. Several kinds can be combined with |.
type rowKinds uint8

const (
	ofNodes      rowKinds = 1 << iota // each node has a value, and the metric is their mean; see Result.SetNodeValue
	ofMessages                        // each message has a value
	ofDeliveries                      // each delivery has a value, and so nodes and messages have means
)

// OverTime says what the curve of a metric shows.
type OverTime uint8

// The kinds of curves.
const (
	NoCurve      OverTime = iota + 1 // the metric describes only a whole run, as a duration does
	Current                          // the value that the run would report if it ended at that time
	Total                            // the increase of a total per unit of time
	TotalPerNode                     // the increase of a total per live node and unit of time
	MeanRate                         // the current value of a rate per node, which the metric averages over the run
)

// Real says how a run in real processes measures a metric.
type Real uint8

// The ways to measure real nodes.
const (
	NotReal        Real = iota + 1 // only the simulator has the metric
	AtEnd                          // once, so the metric has no curve
	FromDeliveries                 // from the times of the deliveries; a curve needs the same live nodes throughout
	FromCounters                   // from the counters of sent packets, which every node must report
	FromStatus                     // from the status of the running nodes at one moment
)

// Final says when the value of a metric is a result, although the time limit has ended the run. A deadline is a limit
// that the user has chosen.
type Final uint8

// The conditions under which a value is final.
const (
	NeverFinal          Final = iota + 1 // the value is the limit itself
	WhenQuiet                            // the value grows as long as the nodes send packets
	WhenCovered                          // no message has missed a node
	WhenAgreed                           // all live nodes have the same shared state
	WhenSet                              // the run has a value at all
	AtDeadline                           // the limit is a deadline
	AtDeadlineOrCovered                  // AtDeadline or WhenCovered
	AtDeadlineOrLies                     // AtDeadline, or the limit is the fixed time after the last Byzantine fault
	AlwaysFinal                          // the value does not wait for the messages or the estimates
)

// Measured says which runs have a metric.
type Measured uint8

// The occasions to measure a metric.
const (
	InEachRun   Measured = iota // each run that meets the Needs
	OnRequest                   // the runs whose Request has the metric; see Result.DropUnrequested
	WithOverlay                 // OnRequest, and each run whose membership builds an overlay
)

// Scale says when an axis of a metric is logarithmic, if the values have a wide range.
type Scale uint8

// The scales.
const (
	LogInSweeps Scale = iota // for the means of a sweep; for single rows, only if some are far above the rest
	Linear                   // never, as for a share
	Decaying                 // always, because the value is meant to fall toward 0 by orders of magnitude
)

// Comparison says how gossip compare treats a metric.
type Comparison uint8

// The treatments in a comparison of real and simulated runs.
const (
	ByChance    Comparison = iota // the value can depend on the random choices of the nodes
	Guaranteed                    // the value is the same whatever these choices are
	NotCompared                   // a difference says nothing about the protocol
)

// IsIn reports whether the metric belongs to one of some families.
func (m Metric) IsIn(families ...Family) bool { return slices.Contains(families, m.Family) }

// NeedsObservation reports whether the metric is about the mistakes of a membership or the rate of its traffic, and so
// needs many of its periods. The idle costs do not, because they come from the warm-up. The totals of its packets cover
// the same time as all other totals.
func (m Metric) NeedsObservation() bool {
	isRateOfCosts := m.Family == MemberCosts && m.OverTime == MeanRate
	return isRateOfCosts || m.IsIn(Suspicions, FalseDeaths, Incidents) || m.isObservedTime
}

// HasRows reports whether the metric has a meaning for rows of a kind.
func (m Metric) HasRows(per Per) bool {
	switch per {
	case PerTime:
		return m.OverTime != NoCurve
	case PerNode:
		return m.IsNodeValue()
	case PerMessage:
		return m.rows&(ofMessages|ofDeliveries) != 0
	}
	return true
}

// IsNodeValue reports whether each node has a value of the metric. The metric is then their mean.
func (m Metric) IsNodeValue() bool { return m.rows&(ofNodes|ofDeliveries) != 0 && !m.IsStatistic() }

// IsOfDeliveries reports whether the metric sums up a value that a node has for each message that it has received.
func (m Metric) IsOfDeliveries() bool { return m.rows&ofDeliveries != 0 }

// IsStatistic reports whether the metric is derived from a value of nodes, as t_95 is. Metrics lists no such metric.
func (m Metric) IsStatistic() bool { return m.base != "" }

// Base returns the name of the value of nodes of which the metric is a statistic, or else the metric's own name.
func (m Metric) Base() string { return cmp.Or(m.base, m.Name) }

// IsRate reports whether the curve of the metric is a rate. Such a curve should be read with Curve.Mean.
func (m Metric) IsRate() bool { return m.IsTotal() || m.OverTime == MeanRate }

// IsTotal reports whether the curve of the metric has the metric's unit per second, or per round.
func (m Metric) IsTotal() bool { return m.OverTime == Total || m.OverTime == TotalPerNode }

// IsPolled reports whether a real run gets the curve of the metric by asking the nodes again and again.
func (m Metric) IsPolled() bool { return m.Real == FromCounters || m.Real == FromStatus }

// IsSimulatedOnly reports whether real processes never measure the metric.
func (m Metric) IsSimulatedOnly() bool { return m.Real == NotReal }

// NeedsRequest reports whether a run may lack the metric merely because its request does not have it.
func (m Metric) NeedsRequest() bool { return m.Measured != InEachRun }

// IsObserved reports whether a user's observer declares the metric.
func (m Metric) IsObserved() bool { return m.Family == Observed }

// Owner returns the protocol, the membership or the observer that defines the metric, such as "protocol plumtree". It
// returns "" for a built-in metric.
func (m Metric) Owner() string { return m.owner }

// The unit of the metric traffic has one spelling in text, and another in JSON, on which scripts rely.
const (
	TrafficUnit       = "copies/node"
	TrafficUnitInJSON = "updates/node"
)

// ForJSON returns the metric with its unit as the JSON output of commands spells it.
func (m Metric) ForJSON() Metric {
	if m.Base() == "traffic" {
		m.Unit = TrafficUnitInJSON
	}
	return m
}
