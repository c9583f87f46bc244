// Package tuning recommends settings of the membership swim for a detection time, a rate of false alarms and a
// pause that nodes must survive. It changes only settings that the real system has; see system.go.
//
//	q := tuning.Question{Nodes: 300, Preset: lan, Loss: 0.02, Goals: tuning.Goals{Detect: 10 * time.Second}}
//	task, err := tuning.NewTask(q, false)
//	advice, err := task.Run(ctx, tuning.Options{Seed: 1})
//	fmt.Println(advice.Recommended.Settings.Suspicion, advice.Recommended.Check.Crash.MeanMS)
//
// The formulas in model.go predict what each combination of settings achieves. search.go ranks the combinations that
// meet the goals by how little they change. The simulations in check.go measure the best combination, and verdict.go
// compares the result with the goals. If the result misses a goal, the search is repeated with a target that is
// stricter by the measured shortfall.
//
// An incident is a list of faults that the user wants to survive. No formulas exist for incidents, so incident.go
// tries one remedy after another (remedies.go), and replays the faults with each (replay.go). silence.go measures the
// longest stall and the longest network outage that the settings tolerate.
//
// Each simulation is made from the arguments of gossip simulate, so that users can repeat it.
package tuning
