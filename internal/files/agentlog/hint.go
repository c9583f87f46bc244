package agentlog

import "slices"

// A Hint is what a kind of error line means, and what to do about it.
type Hint struct {
	Name    string // the name for scripts
	Class   Class
	Meaning string // a clause, such as "the agent is overloaded"
	Remedy  string // one or more sentences

	// Settings has the name of the setting to change, for the products that have one.
	Settings map[Product]string

	// IsVague says that the lines only follow from a cause, which another hint may name.
	IsVague bool

	// HasTwoEnds says that the writer of a line is as likely to be at fault as the member that the line names.
	HasTwoEnds bool

	// isFatal says that the agent exits, or runs without gossip, after such a line.
	isFatal bool

	// phrases are regular expressions for the lines in lower case. Each must begin with the words to search for. They
	// come from the sources of memberlist, Serf and dskit, and from the logs of Consul, Nomad and Alertmanager.
	phrases []string
}

// A Class says how much the lines of a hint prove.
type Class uint8

// The classes of hints.
const (
	OfSetup  Class = iota // the lines have no other cause than a wrong setup
	OfStart               // an agent also writes the lines if it starts before the others, or before the network
	OfLink                // an agent also writes the lines while a member is down, returns, or loses packets
	OfAgent               // the setup may be right, but the lines are not normal
	Harmless              // the lines are about another program
	Normal                // healthy agents write the lines too
)

// Hints returns the hints that a diagnosis can show.
func Hints() []*Hint {
	return slices.DeleteFunc(slices.Clone(hints), func(h *Hint) bool { return h.Class == Normal })
}
