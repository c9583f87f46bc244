package gossip

import (
	"slices"
	"time"

	"gossip/internal/core/param"
)

// ProtocolInfo describes a protocol. It is the protocol's row in package catalog.
type ProtocolInfo struct {
	Name    string // for --protocol
	Summary string // one line, in lower case
	Doc     string // what the protocol does and what it guarantees, in sentences
	Source  string // where it was published

	Goal    ProtocolGoal
	Style   SendingStyle
	Params  []param.Param
	Packets []*PacketKind // the kinds that it sends, besides Relay
	Metrics []Metric

	// Waits says that messages can wait for timers of many seconds, during which no packet moves. Behavior.Active
	// must be true meanwhile. The default timeouts of commands do not count that time.
	Waits bool

	// Statistic is what a protocol with the goal Aggregation computes.
	Statistic Statistic

	// WarmupNote, unless empty, says how the first message spreads unlike later ones. Simulations print it if
	// they have no later ones.
	WarmupNote string

	// UsualDegree, unless 0, is the number of peers that the protocol is designed for. Commands give nodes
	// that many if no topology is named.
	UsualDegree int

	// Overlay, unless empty, is the noun for what the eager links form, such as "tree". The Behavior must then be
	// a PeerSplitter. The web UI draws these links.
	Overlay string
	// FormsTree says that the eager links form one tree for all topics, so that a slow node delays all messages
	// that cross it. Real nodes then pass backpressure along these links.
	FormsTree bool

	// Multicasts says that the origin sends each message to all its peers, that nobody forwards it, and that the
	// cycles repair the losses. Commands make all nodes peers if no topology is named.
	Multicasts bool

	// KeepsFirstText says that a copy with another text for a stored key is a duplicate, as in systems that
	// compare only IDs. Otherwise all nodes agree on one of the texts, which a Reliable protocol needs.
	KeepsFirstText bool

	// Prepare reads the parameters. An error, preferably a *param.Error, refuses their combination.
	//
	// It is called to validate them, and once for each Arena. So the nodes that one ProtocolSetup creates
	// run on one goroutine, and may share memory.
	Prepare func(param.Values) (ProtocolSetup, error)
}

// ProtocolSetup is what a protocol makes of its parameters. Only New is required.
type ProtocolSetup struct {
	// New creates the protocol of one node.
	New func() Behavior
	// Interval is the time between two cycles or heartbeats, and the length of a synchronous round. A Periodic
	// protocol needs it.
	Interval time.Duration
	// Settle is the time from Start until the nodes are ready for the first message. Runs begin after it.
	Settle time.Duration
	// MaxInterval is the longest time between two cycles, if Interval can grow.
	MaxInterval time.Duration
	// Endless says that nodes keep sending when all of them have every message. A simulation then ends at full
	// coverage, instead of waiting until the network is quiet.
	Endless bool
	// GivesUpAfter, unless 0, says that an Endless protocol offers a message only for a while. Without full
	// coverage, a run ends so long after its last delivery and fault, once no node is active.
	GivesUpAfter time.Duration
	// RepairsSlowly says that an Endless protocol can take minutes to repair a loss. Over a membership, a run then
	// goes on for as long as a node lacks a message of one of its peers.
	RepairsSlowly bool
	// AlignedPeriod, unless 0, says that all nodes have timers at the same times, with this period. A simulation
	// then starts at a random moment of it, as a real run does.
	AlignedPeriod time.Duration
	// ParamNote, unless empty, says that the real system refuses these parameters. Commands print it.
	ParamNote string
	// Notes, unless nil, returns what is surprising in a run, or unlike the real system. Commands print each note
	// after "with protocol NAME, ".
	Notes func(Workload) []string
	// NoContacts says that with these parameters, a Periodic protocol chooses no peers to contact.
	NoContacts bool
	// ClassSkew says how unevenly the driver has to split the classes among nodes that learn, see dataset.Set.Deal.
	ClassSkew float64
	// Pairing asks the driver to pair the nodes. The Behavior must then be an Exchanger.
	Pairing Pairing
}

// ProtocolGoal says what a protocol achieves.
type ProtocolGoal uint8

// The goals.
const (
	// BestEffort means that a message may miss some nodes.
	BestEffort ProtocolGoal = iota + 1
	// Reliable means that every live node gets every accepted message, once the live nodes are connected. The
	// protocol has to achieve this only on links that stay up: the node reconciles with a peer whenever their
	// link comes up or has dropped packets.
	Reliable
	// Aggregation means that the nodes compute a result from one value of each node, and spread no messages.
	// The Behavior must be an Aggregator.
	Aggregation
	// Learning means that the nodes train a model from examples that each one has, and spread no messages. The
	// Behavior must be a Learner.
	Learning
)

// SendingStyle says when the nodes of a protocol send.
type SendingStyle uint8

// The styles. All but Periodic need standing links, because they only react to events.
const (
	// Flooding sends a new message to all peers at once.
	Flooding SendingStyle = iota + 1
	// RepeatedFlooding also forwards duplicates, as often as the relay limit of the message allows.
	RepeatedFlooding
	// Reactive sends in response to messages and packets, but may delay a message or skip peers.
	Reactive
	// Periodic contacts chosen peers in cycles, see ProtocolSetup.Interval.
	Periodic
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

// Aggregates reports whether the goal is Aggregation.
func (info ProtocolInfo) Aggregates() bool { return info.Goal == Aggregation }

// Learns reports whether the goal is Learning.
func (info ProtocolInfo) Learns() bool { return info.Goal == Learning }

// SpreadsMessages reports whether the nodes spread messages, instead of computing something.
func (info ProtocolInfo) SpreadsMessages() bool { return !info.Aggregates() && !info.Learns() }

// Work says what the nodes do, as in "protocol NAME spreads messages".
func (info ProtocolInfo) Work() string {
	switch info.Goal {
	case Aggregation:
		return "computes a " + info.Statistic.String()
	case Learning:
		return "trains a model"
	}
	return "spreads messages"
}

// Floods reports whether a new message goes to all peers at once, unless it lingers.
func (info ProtocolInfo) Floods() bool {
	return info.Style == Flooding || info.Style == RepeatedFlooding
}

// RepairsLoss reports whether the protocol recovers messages that are lost on a link that stays up.
func (info ProtocolInfo) RepairsLoss() bool {
	return info.Goal == Reliable && info.Style == Periodic || info.Multicasts
}

// AllParams returns the parameters of the protocol, and those that the node adds to it.
func (info ProtocolInfo) AllParams() []param.Param {
	if !info.SpreadsMessages() {
		return slices.Clone(info.Params)
	}
	return slices.Concat(info.Params, []param.Param{lingerParam()})
}

// HasParam reports whether one of AllParams has a name.
func (info ProtocolInfo) HasParam(name string) bool {
	return param.Has(info.Params, name) || info.SpreadsMessages() && name == lingerParam().Name
}
