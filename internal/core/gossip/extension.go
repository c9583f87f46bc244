package gossip

import (
	"time"

	"gossip/internal/core/param"
	"gossip/protocol"
)

// Extension is what only a built-in protocol can declare, besides its protocol.Protocol. See also Inner.
type Extension struct {
	Goal      ProtocolGoal
	Statistic Statistic // what an Aggregation computes
	Task      Task      // zero for Spreading

	// RelaysDuplicates says that nodes forward each copy, up to the relay limit of its message. The node then does not
	// store a Relay, but passes it to Behavior.Receive; see InnerEnv.AcceptCopy.
	RelaysDuplicates bool

	InnerParams []param.Param // those that a protocol.Param cannot express; they follow the others
	InnerKinds  []*PacketKind // those with SumWeightContent or ValueContent

	// PrepareInner is optional.
	PrepareInner func(protocol.Values) InnerSetup

	// WarmupNote, unless empty, says how the first message spreads unlike later ones. Simulations print it if
	// they have no later ones.
	WarmupNote string

	// Notes, unless nil, returns what is surprising in a run, or unlike the real system. Commands print each note
	// after "with protocol NAME, ".
	Notes func(protocol.Values, Workload) []string
}

// Task has the words for what nodes do instead of spreading messages.
type Task struct {
	Work      string // such as "computes a mean"
	Result    string // such as "mean"
	Progress  string // what a node reports meanwhile, such as "estimate"
	Guarantee string
}

// InnerSetup extends protocol.Setup.
type InnerSetup struct {
	// SlowRepair, unless 0, is the interval of the cycles with which an Endless protocol repairs losses, if that can
	// take minutes. Over a membership, a run then goes on for as long as a node lacks a message of one of its peers.
	SlowRepair time.Duration

	// AlignedPeriod, unless 0, says that all nodes have timers at the same times, with this period. A simulation
	// then starts at a random moment of it, as a real run does.
	AlignedPeriod time.Duration

	// NoContacts says that with these parameters, a Periodic protocol chooses no peers to contact.
	NoContacts bool

	// ClassSkew says how unevenly the driver has to split the classes among nodes that learn, see dataset.Set.Deal.
	ClassSkew float64

	// Pairing asks the driver to pair the nodes. The Behavior must then be an Exchanger.
	Pairing Pairing
}

// Pusher is a Behavior that is always Active, but sends messages unasked only at times; see protocol.Setup.Pushes.
type Pusher interface {
	Pushes(e protocol.Env) bool
}

// ProtocolGoal says what the nodes of a protocol do.
type ProtocolGoal uint8

// The goals.
const (
	Spreading   ProtocolGoal = iota // they spread messages
	Aggregation                     // they compute a result from one value of each node; the Behavior is an Aggregator
	Learning                        // they train a model from examples that each one has; the Behavior is a Learner
)

// Pairing says how the driver pairs the nodes. One node of each pair gets an ExchangeWith event. Only a
// simulation in rounds can do this.
type Pairing string

// The pairings.
const (
	NoPairing   Pairing = ""         // nodes choose their peers themselves
	RandomPairs Pairing = "random"   // as many random pairs as there are nodes
	Matchings   Pairing = "matching" // two perfect matchings
)
