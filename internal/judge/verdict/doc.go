// Package verdict decides whether the history of a run is correct, and computes its figures.
//
// There is one function for each family of workloads: Set, Counter, Echo and UniqueIDs. They use what the
// clients saw. Packets matter in one case only: a value that never left its node before a crash is excused.
// doc/reference/judge.md states the rules, and how they differ from Maelstrom's.
package verdict
