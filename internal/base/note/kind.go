package note

// Kind says what a note is about. A kind exists only if some output places its notes differently from all others.
type Kind int

// The kinds are declared in the order of display: readings of the input, remarks on the results, and adaptations of
// the settings. The zero value is General.
const (
	Arguments Kind = iota - 6 // how the command line and the scenario file were read
	Graph                     // how the graph file was read
	Latency                   // where the latencies come from, and how gaps were filled
	Data                      // the summary of the training data

	Unused  // something that the user has given has no effect
	Ignored // a part of an input file has no effect
	General // anything that has no other kind
	Model   // where a protocol or a membership differs from the system that it models
	Refused // a value that the modeled system would refuse

	Default // the default topology or a setting of a preset was replaced
	Param   // the value of a parameter was changed to fit the others
)
