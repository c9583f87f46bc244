package protocol

import (
	"time"

	"gossip/internal/base/private"
)

// Param declares a parameter. Users set and sweep it with --param, and the web UI has a control for it. A preset sets
// it too, if the preset has a value for a parameter of this name. Only Name and Default are required.
type Param struct {
	Name string // may be the name of a flag of gossip too, but not linger

	// Default is the default value. It also determines the type of the parameter: int, float64, time.Duration, bool,
	// or a string that is one of the Choices.
	Default any
	Choices []string

	// Min and Max are inclusive bounds, of the same type as Default. Without them, an int is 0 to 1,000,000, a float64
	// is 0 to 1, and a duration is 1 ms to 1 h. A float64 is rounded to nine decimal places.
	Min, Max any

	// ZeroIsOff allows 0 even below Min, for a feature that can be turned off.
	ZeroIsOff bool

	// AtLeast and AtMost name another parameter, declared before this one, whose value bounds this parameter. If users
	// set only one of the two, the default of the other moves as far as the bound requires. So they can sweep either
	// parameter alone. The bound does not apply to a 0 that ZeroIsOff allows.
	AtLeast, AtMost string

	// DefaultFrom, unless nil, computes the default from the parameters that are declared before this one. If the value
	// differs from Default and the reason is not empty, commands tell the user, and print the reason after "because".
	DefaultFrom func(v Values) (value any, reason string)

	Unit   string // what an int counts; with "percent", users may append %
	Doc    string // what the parameter does, as a phrase in lower case
	Source string // where the default comes from
	Minor  bool   // the web UI shows the parameter only among the details
	Label  string // the label of the parameter's control in the web UI; the default is derived from the name

	// ZeroWithoutQueues is for a feature of a protocol that only keeps queues short. It makes 0 the default in the
	// commands simulate, run and compare, unless --upload, --bandwidth or --processing-delay can make the copies of the
	// run wait longer than a cycle.
	ZeroWithoutQueues bool
}

// Values holds the value of each parameter. Each method panics unless the name is declared with the method's type.
type Values interface {
	Int(name string) int
	Float(name string) float64
	Duration(name string) time.Duration
	Bool(name string) bool
	Choice(name string) string

	private.Sealed
}

// ContactParam returns the parameter "peers", with which users choose how Env.Contacts draws peers. If a protocol does
// not declare this parameter, the choice is uniform.
func ContactParam() Param {
	return Param{
		Name:    "peers",
		Default: "uniform",
		Choices: []string{"uniform", "roundrobin", "weighted"},
		Doc: "how a node chooses the peer to contact: uniform (independently at random), roundrobin (in random " +
			"order, without replacement), weighted (in proportion to the edge weights of the topology file, 1 by " +
			"default)",
		Source: "Demers et al. 1987, section 1: uniform choice",
	}
}
