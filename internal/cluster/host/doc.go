// Package host defines what a command can do on the machine of a node, and implements it for this machine:
// binding ports, spawning, inspecting, signaling and ending processes, copying logs, and estimating whether a
// network fits.
//
// Nodes start in steps, so that a command can take several hosts through each step together, and can start
// all nodes or none:
//
//	local := host.Local{Dir: dir, Record: current, Lock: lock}
//	launch, bound, err := local.Bind(ctx, next, ids)
//	nodes, err := launch.Spawn(ctx, next, options, progress)
//	err = launch.OpenGate(ctx)
//	err = launch.Commit(ctx, next) // the caller writes the state file next
//	err = launch.Close(false)
//
// Package handover describes what a spawned node gets. Package slice has the Host for other machines.
package host
