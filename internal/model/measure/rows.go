package measure

import (
	"iter"
	"math"
	"slices"
	"time"
)

// This file turns what a driver knows about single nodes and messages into statistics and rows.

// Rows has a column for each metric of Request.RowMetrics, by the name of the metric. A column is missing if no row
// has a value.
type Rows map[string]Column

// Column has the values of nodes or messages, ascending by ID. It leaves out those that have no value.
type Column []Cell

// Cell is a value of one node or message.
type Cell struct {
	ID    int     `json:"id"` // the ID of the node, or the position of the message among all messages, from 1
	Value float64 `json:"value"`
}

// All yields the ID and the value of each cell.
func (c Column) All(yield func(id int, value float64) bool) {
	for _, cell := range c {
		if !yield(cell.ID, cell.Value) {
			return
		}
	}
}

// SetNodeValue sets what a request needs of a value of nodes. nodes yields the ID and the value of each node that has
// one, ascending by ID. It is not called if the request needs nothing. A metric that the result has already keeps its
// value.
func (r *Result) SetNodeValue(q Request, name string, nodes iter.Seq2[int, float64]) {
	if q.HasValue(name) && !IsUsersMetric(name) {
		r.setNodeValue(q, name, nodes)
	}
}

// setNodeValue is SetNodeValue for a value that the request needs. The value may be that of a user's protocol.
func (r *Result) setNodeValue(q Request, name string, nodes iter.Seq2[int, float64]) {
	var values []float64
	keepsRows := q.Per == PerNode && q.Has(name)
	for id, value := range nodes {
		values = append(values, value)
		if keepsRows {
			r.addCell(name, Cell{id, value})
		}
	}

	for _, m := range q.Metrics {
		if m.Base() != name {
			continue
		}
		if _, isSet := r.Value(m.Name); !isSet {
			r.SetByName(m.Name, m.statistic.of(values, len(values)))
		}
	}
}

func (r *Result) addCell(name string, c Cell) {
	if math.IsNaN(c.Value) || math.IsInf(c.Value, 0) {
		return
	}
	if r.Rows == nil {
		r.Rows = make(Rows)
	}
	r.Rows[name] = append(r.Rows[name], c)
}

// Delivery is the first arrival of a message at a node that is live at the end of the run.
type Delivery struct {
	Node, Hop int
	Delay     time.Duration
}

// Deliveries has the deliveries of the measured messages.
type Deliveries struct {
	Messages [][]Delivery  // the deliveries of each message, including that at its origin
	Nodes    []int         // the IDs of the live nodes that the metrics count, ascending
	Unit     time.Duration // the unit of times in the result
}

// NeedsDeliveries reports whether Result.SetDeliveries would set anything.
func (q Request) NeedsDeliveries() bool {
	return q.needsDeliveriesByNode() || slices.ContainsFunc(q.Metrics, Metric.IsOfDeliveries)
}

func (q Request) needsDeliveriesByNode() bool {
	isStatisticOfCoverage := func(m Metric) bool { return m.Family == Coverage && m.IsStatistic() }
	return q.Per == PerNode || slices.ContainsFunc(q.Metrics, isStatisticOfCoverage)
}

// SetDeliveries sets what a request needs of the values t, hop and coverage.
//
// A statistic of t or hop is computed for each message, and then averaged over the messages, like t_90 and t_last. The
// row of a node has its mean over the messages that it has received.
func (r *Result) SetDeliveries(q Request, d Deliveries) {
	for _, m := range q.Metrics {
		if m.IsOfDeliveries() {
			r.Set(m.Name, d.meanOverMessages(m))
		}
	}
	if !q.needsDeliveriesByNode() {
		return
	}

	received := d.byNode()
	for _, m := range q.RowMetrics(PerNode) {
		if !m.IsOfDeliveries() {
			continue
		}
		for _, id := range d.Nodes {
			r.addCell(m.Name, Cell{id, meanOf(d.values(m.Name, received[id]))})
		}
	}

	r.SetNodeValue(q, "coverage", func(yield func(int, float64) bool) {
		for _, id := range d.Nodes {
			if !yield(id, float64(len(received[id]))/float64(len(d.Messages))) {
				return
			}
		}
	})
}

// meanOverMessages returns the mean of a statistic of t or hop. A percentile is NaN unless each message has reached it.
// The other statistics leave out a message that no node has received from a peer.
func (d Deliveries) meanOverMessages(m Metric) float64 {
	name, statistic := m.Base(), m.statistic
	_, isPercentile := statistic.percent()

	var ofMessages []float64
	for _, deliveries := range d.Messages {
		hasSpread := slices.ContainsFunc(deliveries, func(each Delivery) bool { return each.Hop > 0 })
		if hasSpread || isPercentile {
			ofMessages = append(ofMessages, statistic.of(d.values(name, deliveries), len(d.Nodes)))
		}
	}
	return meanOf(ofMessages)
}

// values returns t or hop for each delivery.
func (d Deliveries) values(name string, deliveries []Delivery) []float64 {
	values := make([]float64, len(deliveries))
	for i, each := range deliveries {
		values[i] = float64(each.Hop)
		if name == "t" {
			values[i] = float64(each.Delay) / float64(d.Unit)
		}
	}
	return values
}

// byNode returns the deliveries at each node, by its ID.
func (d Deliveries) byNode() [][]Delivery {
	received := make([][]Delivery, slices.Max(d.Nodes)+1)
	for _, deliveries := range d.Messages {
		for _, each := range deliveries {
			received[each.Node] = append(received[each.Node], each)
		}
	}
	return received
}

// AddMessageRow adds the row of a message. alone has the metrics that the run would have with this message alone.
// Messages must be added in the order of their positions, which begin at 1.
func (r *Result) AddMessageRow(q Request, position int, alone *Result) {
	for _, m := range q.RowMetrics(PerMessage) {
		r.addCell(m.Name, Cell{position, alone.ValueOrNaN(m.Name)})
	}
}
