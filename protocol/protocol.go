package protocol

import "time"

// Protocol declares a protocol. Only Name, and either New or Prepare, are required.
//
// The names of a protocol, its parameters, kinds and metrics begin with a lower-case letter, and continue with such
// letters, digits, "_" and "-".
type Protocol struct {
	Name    string // for --protocol
	Summary string // one line for the help, in lower case
	Doc     string // what the protocol does and what it guarantees, in sentences
	Source  string // where it was published

	Params  []Param  // for --param; every protocol also gets linger, which batches its packets
	Kinds   []*Kind  // the packets that it sends, besides copies of messages
	Metrics []Metric // the Behavior must then be a Measurer

	// New creates the Behavior of one node. It is short for a Prepare that sets only Setup.New.
	New func() Behavior

	// Prepare reads the parameters. An error refuses their combination. It may be called many times, also
	// concurrently. The nodes of one Setup never run concurrently, so they may share a configuration, and scratch
	// space whose content they neither keep nor send.
	Prepare func(Values) (Setup, error)

	// Reliable promises that every connected node gets every message, as long as links stay up and lose nothing. The
	// node then repairs broken links and restarts by itself: it reconciles with a peer whenever their link comes up.
	Reliable bool

	// Periodic says that nodes act in Cycles, choose their peers with Env.Contacts, and keep no state for each link.
	// Only such a protocol runs over a membership whose peers change constantly, such as sampling.
	Periodic bool

	// Multicasts says that the origin sends a message to all its peers, and that cycles repair the losses. The default
	// topology is then the complete graph.
	Multicasts bool

	// Degree, unless 0, is the number of peers that the protocol is designed for. The default topology has it.
	Degree int

	// FormsTree says that the eager links of a Splitter form one tree for all topics. Real nodes then pass
	// backpressure along these links.
	FormsTree bool

	// Waits says that messages can wait for timers of many seconds. Behavior.Active must be true meanwhile, and
	// while a request is unanswered. Runs end when no node is Active, and default timeouts do not count that time.
	Waits bool

	// KeepsFirstText says that a copy with another text for a stored key is a duplicate, as in systems that compare
	// only IDs. Otherwise all nodes agree on one of the texts, which a Reliable protocol needs.
	KeepsFirstText bool
}

// Setup is what a protocol makes of its parameters. Only New is required.
type Setup struct {
	// New creates the Behavior of one node, and a new one when the node restarts.
	New func() Behavior

	// Interval is the time between two heartbeats or cycles, if the protocol has any. For a Periodic protocol, the
	// default is its parameter interval. It is also the length of a round with --synchronous, which is otherwise 1 s.
	Interval time.Duration

	// Settle is the time from Behavior.Start until the nodes are ready for the first message. Runs begin after it.
	Settle time.Duration

	// Endless says that nodes keep offering a message when all of them have it. A run then ends at full coverage, or
	// when no node can reach a peer that lacks one of its messages. If nodes are ever Active, only those count.
	Endless bool

	// Pushes says that the Active nodes of an Endless protocol send messages unasked, and so reach a peer even if the
	// opposite direction of the link is cut.
	Pushes bool

	// GivesUpAfter, unless 0, says that an Endless protocol offers a message only for a while. Without full coverage,
	// a run ends so long after its last delivery and fault, once no node is Active.
	GivesUpAfter time.Duration

	// Note, unless empty, is a warning about these parameters, which commands print. A preset omits those of its
	// parameters that would cause one.
	Note string
}

// Metric is a number that a Measurer reports for each node. The result of a run is its mean over the live, honest
// nodes at the end.
type Metric struct {
	Name string // results put the protocol's name before it: "mesh" becomes gossipsub_mesh
	Unit string // such as "peers"
	Doc  string // what it measures, as a phrase in lower case

	// Ratio, unless empty, names two earlier metrics. This one is then not measured: its result is that of the first
	// divided by that of the second.
	Ratio [2]string
}
