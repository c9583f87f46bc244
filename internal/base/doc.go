// Package base groups the utilities that all other groups may use.
//
//	problem   errors with hints and exit codes
//	note      notes and warnings that accompany a result
//	text      formatting and parsing of words, numbers and tables; suggestions after a typo
//	wait      sleeping and polling with a context
//	parallel  bounded and interruptible concurrency
//	idset     sets of node IDs
//	minheap   a priority queue
//	distance  the distances in a graph, exact or from a sample of its nodes
//	lazyre    regular expressions that are compiled at their first use
//	version   the version of the program
//	blame     finds the user's code that has panicked or hangs
//	private   what package protocol shares with the core
package base
