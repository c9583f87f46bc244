package measure

import "gossip/internal/model/settings"

// metricsOfEstimates has the metrics of aggregation and learning.
var metricsOfEstimates = [...]Metric{{
	Name: "estimate", Family: Estimates, Unit: "value", Axis: "estimate", Source: jelasity,
	Definition:     "a node's estimate of true_value",
	rows:           ofNodes,
	Comparison:     NotCompared,
	IsPrecise:      true,
	IsAddedLater:   true,
	IsBiasedByMass: true,
	WhyMissing:     "no live honest node has an estimate",
	WhyNodeLacks:   "they have no estimate yet",
}, {
	Name: "true_value", Family: Estimates, Unit: "value", Axis: "true value", Source: jelasity,
	Definition: "the true mean, sum or median of the values with which the nodes start or join; a median, and a " +
		"mean with liars, is that of the honest nodes' values",
	Final:        AlwaysFinal,
	Comparison:   NotCompared,
	ReferenceOf:  "estimate",
	IsPrecise:    true,
	IsAddedLater: true,
}, {
	Name: "variance_factor", Family: Estimates, Unit: "ratio", Axis: "variance factor per round", Source: jelasity,
	Definition: "factor by which the variance of the estimates is multiplied in each round, as a geometric mean " +
		"over the rounds since the start or the last join; lower is faster",
	Real:       NotReal,
	Final:      AlwaysFinal,
	RevealedBy: "relative_error",
	WhyMissing: "no two nodes begin with different estimates",
}, {
	Name: "relative_error", Family: Estimates, Unit: "ratio", Axis: "maximum relative error", Source: kempe,
	Definition: "maximum difference between a live node's final estimate and the true mean or median, divided by " +
		"that, or by the largest absolute value if that is near 0; a median, and a mean with liars, is that of the " +
		"honest nodes' values; a node without an estimate has the error 1",
	Scale:          Decaying,
	IsBiasedByMass: true,
}, {
	Name: "mass_error", Family: Estimates, Unit: "ratio", Axis: "fraction of the mass lost or added", Source: kempe,
	Definition: "fraction of the initial mass that was lost or added on balance: the change in the total of the " +
		"values or of the weights, whichever is larger, over the live nodes and the packets in flight; the change in " +
		"the values is relative to the sum of their absolute initial values",
	scope: aggregation.with(ofMean),
	Real:  NotReal,
	Scale: Decaying,
}, {
	Name: "rounds", Family: Estimates, Unit: "rounds", Axis: "rounds until the run ends", Source: kempe,
	Definition: "number of rounds, or protocol cycles in continuous time, until the run ends",
	scope:      countingRounds,
	Real:       NotReal,
	OverTime:   NoCurve,
	Final:      WhenQuiet,
	RevealedBy: "relative_error",
}, {
	Name: "rank_error", Family: Estimates, Unit: "fraction", Axis: "error in rank", Source: "Doerr et al. 2011",
	Definition: "for a median, the fraction of the honest nodes' values by which a live node's final estimate " +
		"misses the median in rank, averaged over the nodes; 0.01 is the 49th or 51st percentile",
	scope: aggregation.with(ofMedian),
	Scale: Decaying,
}, {
	Name: "liar_pull", Family: Estimates, Unit: "fraction", Axis: "fraction of the way to the lie", Source: common,
	Definition: "with a lie fault, how far the mean of the honest nodes' final estimates has moved from the true " +
		"result (0) to the mean of the values that the liars claim (1)",
	scope:      aggregation.with(settings.Liars),
	Real:       AtEnd,
	WhyMissing: "the liars claim the true result, or no honest node has an estimate",
}, {
	Name: "test_error", Family: TestErrors, Unit: "fraction", Axis: "test error", Source: ormandi,
	Definition: "fraction of the test rows that a node's model classifies wrongly at the end of the run, averaged " +
		"over the live honest nodes",
	rows: ofNodes,
}, {
	Name: "test_error_10", Family: TestErrors, Unit: "fraction", Axis: "test error after 10 cycles", Source: common,
	Definition: "test_error after 10 cycles, which shows how fast the nodes learn",
	OverTime:   NoCurve,
	Real:       AtEnd,
	RevealedBy: "test_error",
	WhyMissing: "the run had fewer than 10 cycles",
}, {
	Name: "test_error_max", Family: TestErrors, Unit: "fraction", Axis: "test error of the worst node", Source: common,
	Definition: "the largest test error of a live honest node at the end of the run",
}}
