// Package sim simulates a gossip network in virtual time. It runs the same protocol core as real nodes.
//
//	graph, _ := topology.Generate(topology.Spec{Kind: "random", N: 1_000_000, Seed: 7})
//	protocol, _ := catalog.NewProtocol("dedup", nil)
//	result, err := sim.Run(ctx, runspec.Config{
//		Graph: graph, Protocol: protocol, Seed: 7,
//		Network:  link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond)},
//		Messages: []runspec.Message{{Origin: 1}},
//	})
//	coverage, _ := result.Value("coverage")
//
// # Two models of time
//
// An asynchronous run handles events from a queue, in the order of their times. A synchronous run has the
// rounds of the papers: nodes make all contacts of a round with the state at its start, and the messages
// arrive at its end. Result.Time and the metrics of time are in seconds or in rounds accordingly.
//
// # Measuring
//
// Package measure defines the metrics, and finish.go computes them from the state of a run. A measure.Request asks
// for more than the usual metrics, and never changes the run.
//
// # Determinism
//
// A run depends only on its Config: the same seed gives the same trace on every machine. Times are whole
// nanoseconds, latencies come from tables made by integer arithmetic, events of the same time happen in the
// order in which they were caused, and a run uses one goroutine.
package sim
