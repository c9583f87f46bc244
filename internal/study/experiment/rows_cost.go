package experiment

import (
	"fmt"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// This file estimates the memory for what a request adds to the runs: the rows of --per, and the values of nodes.

// These constants give bytes, rounded up. They were measured with up to a million nodes, and include the garbage.
const (
	memoryPerCell       = 50  // for a value that is kept until all runs are over, and then printed
	memoryPerStoredCell = 150 // the same in a shard, which encodes all its values at once
	memoryPerMean       = 250 // for a mean over the runs of a message, while it is printed

	memoryPerNodeValue      = 50  // for each node and requested metric, while a run is measured
	memoryPerListedDelivery = 150 // for each delivery, if the request needs the deliveries of single nodes or messages
)

// estimateRequest returns the bytes that the request adds to one run, while that run lasts.
func estimateRequest(s *scenario.Setup) int64 {
	q, n := s.Request, float64(s.Topology.N)

	need := 0.0
	for _, m := range q.Metrics {
		if m.NeedsRequest() || q.Per == measure.PerNode {
			need += n * memoryPerNodeValue
		}
	}

	if q.NeedsDeliveries() || q.NeedsDetails() {
		need += n * float64(s.Load.Count) * memoryPerListedDelivery
	}
	return int64(min(need, maxDigestEstimate))
}

// rowsOfRun returns how many rows one run of a point keeps at most. A curve rarely has more than measure.MaxSteps
// points.
func rowsOfRun(s *scenario.Setup) float64 {
	switch s.Request.Per {
	case measure.PerNode:
		return float64(s.Topology.N)
	case measure.PerMessage:
		return float64(s.Load.Count)
	case measure.PerTime:
		tick := time.Duration(s.Request.Tick(s.Protocol, s.Links, s.Rounds.Synchronous))
		if s.Until > 0 {
			return float64(min(s.Until/tick+1, measure.MaxSteps))
		}
		return measure.MaxSteps
	}
	return 0
}

// estimateRows returns how many values the rows of all runs have, and the bytes that keeping and printing them needs.
// With a shard, it counts only the runs of that shard.
func (d *Design) estimateRows() (values float64, bytes int64) {
	if d.RowMetrics == nil {
		return 0, 0
	}

	means := 0.0
	for _, p := range d.Points {
		ofRun := rowsOfRun(p.Setup) * float64(len(p.Setup.Request.Metrics))
		values += ofRun * float64(d.Runs)
		if p.Setup.Request.Per == measure.PerMessage {
			means += ofRun
		}
	}

	need := values*memoryPerCell + means*memoryPerMean
	if d.Shard.Count > 0 {
		runs := d.Runs * len(d.Points)
		values *= float64(len(d.Shard.indexes(d))) / float64(runs)
		need = values * memoryPerStoredCell
	}
	return values, int64(min(need, maxAddedEstimate))
}

// rowsError returns the error for rows that do not fit into the available bytes beside one run.
func (d *Design) rowsError(available int64) error {
	per := d.Scenario.Per
	values, bytes := d.estimateRows()

	hint := "use fewer --runs, or name fewer --metrics"
	switch {
	case d.Shard.Count > 0:
		hint = "use more shards, fewer --runs, or fewer --metrics"
	case per == measure.PerNode:
		hint += fmt.Sprintf("; or omit --per, and name statistics such as %s_95", d.RowMetrics[0].Name)
	case per == measure.PerTime:
		hint += "; --until limits the number of rows"
	}
	return problem.Usagef("--per %s keeps up to %s values and needs about %s of memory, but only %s is available",
		per, text.Fixed(values, 0), text.RoundSize(bytes+d.memory), text.RoundSize(available)).WithHint(hint)
}
