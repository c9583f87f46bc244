// Package fault parses the descriptions of faults, and turns them into the changes that a driver makes to a network.
// It knows neither simulators nor processes, so the same descriptions work wherever a network runs.
//
// A Fault is one thing that goes wrong, and a Plan is a list of faults. Plan.Timeline chooses the nodes by a
// seed, and lists all changes by time.
//
//	f, err := fault.Parse("crash 30% at 2s for 5s", fault.Clock{})
//	plan := fault.Plan{f}
//	err = plan.Validate(1000) // refuses what is impossible before any work
//	timeline, err := plan.Timeline(1000, seed)
//	// {At: 2s, Kind: Down, Nodes: [3 8 9 ...]}, {At: 7s, Kind: Up, Nodes: [3 8 9 ...]}
//
// Kinds lists the grammar of each kind of fault, and Help explains it. A Template is a fault with lists or
// ranges in place of numbers. Package scenario expands the lists and ranges, and makes one Fault for each combination
// of values. Such a combination is called a point of the sweep.
//
// A choice such as "10% hubs" takes the nodes with the most peers, and a fault that harms them is called an attack. A
// driver describes its network with Plan.WithDegrees.
//
// The faults drop, corrupt and lie make nodes Byzantine, see gossip.Conduct. Timeline.Byzantine lists these nodes.
//
// The nodes of the fault join are absent from the start until they join. Timeline.Newcomers lists these nodes.
//
// A fault may touch nothing, such as a cut between nodes without a link. Plan.WhyIdle says why, from the timeline and
// from what a Watch has seen of the run.
//
// # A new kind
//
// Add a row to Kinds, and add the function that returns its changes to changes.go. The parser, String and the help use
// the row. Name the fault in changeTable, in the row of the change with which it begins. If no ChangeKind fits, add one
// with its own row. Its Effects tell reports, notes and checks how to treat the fault.
//
// For a new change of links, choose its link.Effect in Change.Rule. A new change of nodes must be implemented by each
// driver: in sim/faults_apply.go, cluster/faults.go and judge/faults.go.
package fault
