// Package tuning recommends settings of the membership swim for a detection time, a rate of false alarms and a
// pause that nodes must survive. It changes only settings that memberlist has.
//
//	q := tuning.Question{Nodes: 300, Preset: lan, Loss: 0.02, Goals: tuning.Goals{Detect: 10 * time.Second}}
//	advice, err := tuning.Run(ctx, q, tuning.Options{Seed: 1})
//	fmt.Println(advice.Recommended.Settings.Suspicion, advice.Recommended.Check.Crash.MeanMS)
//
// Formulas (model.go) predict what each combination of settings achieves, and search.go ranks those that meet the
// goals by how little they change. Simulations (check.go) measure the best one, and verdict.go compares the result
// with the goals. If it misses one, the predictions are corrected by what was measured, and the search is repeated.
//
// An incident has no formulas, so incident.go replays it with one remedy after the other.
//
// Each simulation is made from the arguments of gossip simulate, so that users can repeat it.
package tuning
