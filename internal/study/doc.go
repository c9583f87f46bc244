// Package study uses simulations to answer questions.
//
//   - Advise says what each protocol needs to be reliable, and recommends one.
//   - Table.Reproduce runs an experiment from the literature, and compares the results with its targets.
//   - UseProcesses lets an experiment run in real processes; TraceProcesses tells how its messages spread.
//   - Comparison.Run compares the simulator with real processes.
//
// # Advice
//
//	q := study.Question{Nodes: 1000, Loss: 0.05, Crash: 0.1, Reliability: 0.9999}
//	advice, err := study.Advise(ctx, q, study.AdviseOptions{Seed: 1})
//	best := advice.Candidates[advice.Recommended.Candidate]
//	fmt.Println(best.Protocol, best.Params, best.Predicted.Reliability, best.Checks[0].Reached)
//
// A part of the nodes has crashed, and nobody has repaired the network. Then a living node publishes a
// message. Packets get lost at random, but links stay up. The reliability is the chance that the message
// reaches every living node. The coverage is the expected part of the living nodes that it reaches.
//
// Theory gives the part s of the nodes that the message never reaches. We assume that their number is Poisson
// distributed. Then it reaches all L living nodes with a chance of e^(-L s). With L s = e^-c this is the
// e^(-e^-c) of Erdős and Rényi, and of Kermarrec, Massoulié and Ganesh. Simulations measure the time.
//
// A protocol is one row in the table of advise_protocols.go. It has settings for each level (a degree, a
// fanout or a k), and the predictions of theory.
//
// # Published experiments
//
//	table, err := study.LookupTable("demers1", study.ReproduceOptions{Seed: 1})
//	report, err := table.Reproduce(ctx, progress)
//	for _, row := range report.Rows {
//		fmt.Println(row.Case, row.Quantity, row.Paper.Text, row.Mean, row.Verdict)
//	}
//
// Our figure is a mean over independent runs, with a standard error. The published figure has an error, too:
// half a unit of its last digit, or the standard error if it is from a simulation. A formula has none. The
// deviation is
//
//	(ours - theirs) / sqrt(standard error² + their error²)
//
// and a row agrees if it is at most MaxDeviation. If a theorem holds up to a constant, only the difference
// beyond it counts. The noise in the figures of papers is not known, so it is ignored. If a theorem gives the
// exact value of each run, the row is exact: it fails if one run differs.
//
// For a new experiment write a file with its Table, like table_averaging.go: the arguments of simulate, and
// the targets of each point, each with its Origin. Then add it to Tables.
package study
