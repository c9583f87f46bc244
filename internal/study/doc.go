// Package study groups the packages that make and evaluate many runs.
//
//	scenario    turns flags, scenario files and presets into the points of a sweep
//	experiment  makes the runs of a sweep, estimates their cost, and splits them into shards
//	report      computes the statistics, tables and charts of the runs
//	incident    says who believed that live members were dead
//	diagnosis   finds the culprit of an incident in the logs of real agents
//	render      draws graphs and plots
//	replay      prints a trace as text, with a summary
//	reproduce   compares the simulator with published results
//	advise      recommends a protocol; advise/tuning tunes swim, and advise/spreadtime predicts rounds
package study
