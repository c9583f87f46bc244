// Package model groups the description of a network, which all drivers share.
//
//	settings  the table of all settings, with their preconditions and the commands that support them
//	link      the link model: latencies, losses, duplicates, and the rules of faults
//	uplink    the queue for the upload bandwidth that the links of a node share
//	netmodel  latency tables from matrices, edges and coordinates
//	fault     the syntax of faults, and their timeline
//	runspec   the description of one run, which the simulator and real processes execute
//	measure   the table of all metrics, and the result of a run
//	spread    the definitions of coverage, redundancy and delivery times
//	trace     the events of a run, and the file format that stores them
//	filler    random message texts with a stated entropy, for networks that compress
//	flags     the types of flag values that pflag lacks
package model
