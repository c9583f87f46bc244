// Package realrun executes the configuration of a simulation in real processes, and measures the same
// metrics as the simulator.
//
//   - Prepare makes an experiment run in real processes.
//   - Trace makes one run, and returns how each message spread.
//   - Comparison.Run compares real processes with many simulated runs.
//
// For example:
//
//	sweep, err := scenario.ParseFor(settings.Run, nil, "circular", "-n", "8", "--protocol", "dedup")
//	design, err := experiment.NewDesign(sweep)
//	realrun.Prepare(design, false, realrun.NodeOptions{})
//	results, err := report.Run(ctx, design, nil)
//
// Each run starts a network of its own in a temporary state directory, and always stops it. A run fails if a
// node ends or is suspended without a fault, or if the machine is frozen for seconds.
package realrun
