package protocol

import (
	"iter"

	"gossip/internal/base/private"
)

// Observer declares metrics of a whole simulated network. It works with every protocol and membership, so the built-in
// ones can be the baselines of a study. Pass it to cli.Program. Real processes are never observed.
//
// A simulation measures the metrics that --metrics names, or all of them without that flag. It does so at the end of a
// run, and with --per time also between its events. Name, Metrics and Measure are required.
type Observer struct {
	// Name follows the rules for the name of a Protocol. Commands and results prefix the names of the parameters and
	// the metrics with it: the parameter "share" of the observer "spy" is set with --param spy_share=0.2.
	Name string

	// Params are the parameters of Measure. They do not change a run.
	Params []Param

	// Metrics are the numbers that Measure reports. Each describes the network, and is not a mean over the nodes.
	Metrics []Metric

	// Measure returns the current value of the metric with this Metric.Name, or NaN if it has none. v takes the names
	// of Params without the prefix.
	//
	// The result must depend only on the arguments. To check that, Measure is called twice at the end of a run. It
	// must change neither a Behavior nor a global variable, because it is called concurrently for different runs.
	Measure func(n Network, v Values, metric string) float64
}

// Network is a simulated network at one moment. Like its Oracles, it is valid only during the call of Observer.Measure
// that received it.
type Network interface {
	// Nodes yields the live nodes in ascending order of their IDs, including paused and Byzantine ones. A node that has
	// restarted knows nothing of the time before. For a protocol of your own, a type assertion on the Behavior gives
	// access to its state. Return NaN if the assertion fails, because the observer measures the other protocols too.
	// The Behavior is never that of a membership. A message in parts is stored only once it has been rebuilt.
	//
	// The Oracle only reads: Contacts, and the methods that send or change something, end the command with an error.
	// Its Peers are those that the membership currently provides, and may include nodes that are down.
	//
	// The Rand of the Oracle is reseeded each time that the node is yielded, from the seed of the run and the ID of the
	// node. So node.Rand().Float64() < 0.1 selects the same nodes for every metric, moment and protocol.
	Nodes() iter.Seq2[Oracle, Behavior]

	// Messages returns the messages that their origins have accepted so far, in the order of the workload, and without
	// those of --warmup. The caller may change the list.
	//
	// The delay of a delivery is DeliveredAt(i) - time.Duration(key.Time), which is 0 at the origin. At other nodes it
	// is a little too short, because Key.Time is rounded up to make it unique: by at most 2 ns for each node of the
	// network and each message that the origin publishes at that instant.
	Messages() []Key

	private.Sealed
}
