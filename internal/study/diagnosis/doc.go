// Package diagnosis finds the cause of flapping members, or a wrong setup, in the logs of a memberlist pool.
//
// A failed probe has two ends, the accuser and the accused, and either may be at fault. A member is a culprit if it is
// at an end far more often than chance explains, and if the culprits together explain most of the failed probes. When
// in doubt, the package names nobody. doc/reference/diagnose.md summarizes the rule for users.
//
//	report := diagnosis.Diagnose(logs, diagnosis.Options{})
//	err := report.AddDraft(ctx)
//
// The steps are: history.go collects the events, and split.go divides them into incidents. For each incident,
// suspects.go finds the members that stand out, trouble.go says what is wrong with them, company.go and sides.go look
// for a partition, and verdict.go decides.
//
// The error lines are grouped by their hints (clues.go). If they show that a wrong setup has caused an incident, that
// replaces its verdict (setup.go). At last warnings.go weighs them: an error counts unless it has stopped, its writer
// has joined later (joins.go), or an incident explains it. If healthy agents write it too, it is usually no proof of a
// wrong setup, and only a likely cause.
package diagnosis
