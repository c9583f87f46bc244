// Package study groups what makes and evaluates many runs.
//
//	scenario    from flags, scenario files and presets to the points of a sweep
//	experiment  the runs of a sweep, their cost, and shards
//	report      statistics, tables and charts of these runs
//	render      drawings of graphs, and plots
//	reproduce   the published results that the simulator is compared with
//	advise      recommendations for a protocol; tuning has those for swim, and spreadtime predicts rounds
package study
