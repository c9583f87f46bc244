// Package judge runs copies of a user's program as the nodes of a network, and decides whether they work. The
// program speaks Maelstrom's protocol: one JSON object per line on standard input and standard output.
//
//	result, err := judge.Run(ctx, cfg) // err says how the program broke the protocol
//	result.IsValid
//
// A run has four phases: the nodes answer init and topology; clients make requests while faults occur; the
// network heals and recovers; each node is read once more. The recovery ends when the reads are complete
// (recovery.go). A failure that the load of the machine may have caused is inconclusive (load.go).
//
// The host (host.go) keeps all state of a run behind one mutex, with one queue of timed events. It never waits
// for a program while it holds the mutex: each process has a goroutine that reads its output and one that
// writes its input (pipes.go). Limits bound the memory that a program can make the host use (limits.go).
//
// # The other packages of this group
//
//	program    the processes of the user's program
//	service    the key-value services
//	history    the record of a run
//	verdict    the verdict and the figures of a run
//	explain    the causes of problems, and how values spread
//	search     many random runs, until one fails
//	tracefile  the spread of one value as a trace
//	judgetest  goroutines as nodes, for tests on a virtual clock
package judge
