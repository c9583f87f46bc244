package host

import (
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/peercred"
)

// CheckCallers fails if the nodes would rely on the kernel to identify their callers, and the kernel cannot do that.
// The nodes then need a key.
func CheckCallers(rec *record.Network) error {
	if rec.IsOpen() || rec.KeyFile != "" {
		return nil
	}
	return peercred.CheckSystem()
}

// checkCanJoin fails if a node that this process starts could not work with the others of its network: it would be in
// another network namespace, or could not identify its callers.
func checkCanJoin(rec *record.Network) error {
	const hint = "run the command where the network was started"
	recorded := rec.Machine.NetNamespace
	if recorded != "" && recorded != statedir.CurrentMachine().NetNamespace {
		return &problem.Error{Text: "a node that starts here could not reach the others: they run in another " +
			"network namespace", Hint: hint}
	}
	if err := CheckCallers(rec); err != nil {
		return problem.WithHint(err, hint)
	}
	return nil
}
