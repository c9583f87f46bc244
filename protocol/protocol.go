package protocol

import "time"

// Protocol declares a protocol. Only Name, and either New or Prepare, are required.
//
// The names of a protocol and of its parameters, kinds and metrics begin with a lower-case letter, and continue with
// lower-case letters, digits, "_" and "-".
//
// A protocol or a metric replaces a built-in one of the same name. Avoid names of parameters and metrics that begin
// like those of a membership, such as swim_interval: a protocol cannot run over a membership with which it shares one.
type Protocol struct {
	Name    string // the name that users pass to --protocol
	Summary string // one line for the help, in lower case
	Doc     string // what the protocol does and what it guarantees, in sentences
	Source  string // where the protocol was published

	Params  []Param  // the parameters for --param; every protocol also gets linger, which batches its packets
	Kinds   []*Kind  // the kinds of packets that the protocol sends, besides copies of messages
	Metrics []Metric // if there are any metrics, the Behavior must be a Measurer

	// New creates the Behavior of one node. It is short for a Prepare that sets only Setup.New.
	New func() Behavior

	// Prepare reads the parameters and returns the Setup, or an error if it refuses their combination. Prepare may be
	// called many times, even concurrently.
	//
	// The nodes of one Setup never run concurrently, so they may share a configuration. They may also share scratch
	// space, provided that they neither keep nor send its content.
	Prepare func(Values) (Setup, error)

	// Reliable promises that every connected node gets every message, as long as links stay up and lose nothing. The
	// node then recovers from broken links and restarts by itself: it reconciles with a peer whenever their link comes
	// up.
	Reliable bool

	// Periodic says that nodes act in Cycles, choose their peers with Env.Contacts, and keep no state for each link.
	// Only such a protocol runs over a membership whose peers change constantly, such as sampling.
	Periodic bool

	// Multicasts says that the origin sends a message to all its peers, and that cycles repair the losses. The default
	// topology is then the complete graph.
	Multicasts bool

	// Degree, unless 0, is the number of peers that the protocol is designed for. The default topology has this degree.
	Degree int

	// FormsTree says that the eager links of a Splitter form one tree for all topics. Real nodes then pass
	// backpressure along these links.
	FormsTree bool

	// Waits says that messages can wait many seconds for a timer. The time in which some node is Active then does not
	// count toward the default timeouts of commands. See "When a run ends" in the package's documentation.
	Waits bool

	// KeepsFirstText says that a copy counts as a duplicate even if its text differs from the stored text, as in
	// systems that compare only IDs. Otherwise all nodes agree on one of the conflicting texts. A Reliable protocol
	// needs that agreement, and so must not set KeepsFirstText.
	KeepsFirstText bool
}

// Setup is what a protocol derives from its parameters. Only New is required.
type Setup struct {
	// New creates the Behavior of one node. It is called again when the node restarts.
	New func() Behavior

	// Interval is the time between two heartbeats or cycles, if the protocol has any. For a Periodic protocol, it
	// defaults to the parameter interval. With --synchronous, a round lasts one Interval, or 1 s if there is none.
	Interval time.Duration

	// Settle is the time from Behavior.Start until the nodes are ready for the first message. A run waits that long
	// before it begins.
	Settle time.Duration

	// Endless says that nodes keep offering a message even when all of them have it. For this field and the next two,
	// see "When a run ends" in the package's documentation.
	Endless bool

	// Pushes says that the Active nodes of an Endless protocol send messages unasked.
	Pushes bool

	// GivesUpAfter, unless 0, is how long an Endless protocol offers a message.
	GivesUpAfter time.Duration

	// Note, unless empty, is a warning about these parameter values, which commands print. A preset omits any of its
	// parameters that would cause such a warning.
	Note string
}

// Metric is a number that a Measurer reports for each node. The result of a run is the mean over the nodes that are
// live and honest at its end. The metric of an Observer is one number for the whole network.
//
// Tables and plots show the Unit. Plots show a "fraction" in percent, and both show "bytes" in KB or MB. The unit
// "time" of an Observer's metric means seconds, which results convert to rounds with --synchronous.
type Metric struct {
	Name string // results prefix it with the name of its protocol or observer: "mesh" becomes gossipsub_mesh
	Unit string // such as "peers" or "s"
	Doc  string // what the metric measures, as a phrase in lower case

	// Ratio, unless empty, names two earlier metrics. This metric is then not measured, but computed: it is the result
	// of the first metric divided by the result of the second.
	Ratio [2]string
}
