package runspec

import (
	"time"

	"gossip/internal/core/crdt"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/topology"
)

// Config describes one run.
type Config struct {
	Graph    *topology.Graph // the network; its nodes have the IDs 1 to n
	Protocol *gossip.Protocol
	Seed     uint64 // the seed for everything random in the run

	Zones []int // the zone of each node by index, see topology.ZonesOf; nil if there are none

	Network link.Settings
	Rounds  settings.Rounds // zero means the asynchronous model

	Messages []Message      // the messages to publish, ascending by At; none for aggregation
	Signed   bool           // origins sign their messages with keys derived from Seed, and nodes verify them
	Compress bool           // nodes compress their batches
	Faults   fault.Timeline // the changes by faults, ascending by At, with node IDs from 1 to n

	Topic       string // the topic of all messages; "" means none
	Subscribers []int  // the IDs of the nodes that subscribe to Topic, ascending; nil means all

	// Among limits the metrics to the nodes with these IDs, ascending; nil means all. It does not change the run.
	// Deliveries count if they occur at these nodes, packets if these nodes send them, and suspicions and deaths if
	// they are about these nodes. The metrics accepted, events and end_time still describe all nodes, as do those of
	// the shared state and, except for degree, those of the graph.
	Among []int
	// Affected lists the nodes that the faults name, ascending. The other nodes count as healthy.
	Affected []int
	// EndsAtPoolDeath ends the run soon after the metric pool_deaths has risen above 0.
	EndsAtPoolDeath bool
	// ObservesMembership keeps a run with a membership going for ObservationTime after its last fault and delivery,
	// even if the nodes agree about all members. It has no effect if Until is set. See also ObservesAfterEnd.
	ObservesMembership bool

	// CountChanged measures changed texts even if no fault changes a text. A sweep over the number of corrupt nodes
	// needs this for the runs in which that number is 0.
	CountChanged bool
	// CountLiars adds the metrics of liars even if no node lies.
	CountLiars bool

	// SplitTimes measures urgent and ordinary messages separately even if no message is urgent. A sweep over the share
	// of urgent messages needs this for the runs in which that share is 0.
	SplitTimes bool
	// NoPriority publishes urgent messages as ordinary ones. The urgent messages are still measured separately.
	NoPriority bool

	Writes []Write       // the writes to the shared state, in any order
	Grace  time.Duration // see gossip.ArenaConfig
	Budget int           // see gossip.ArenaConfig

	// Warmup is the number of warm-up messages: the first messages, which are left out of all metrics except end_time
	// and events. Plumtree builds its tree with them. Control packets count only once the first message after the
	// warm-up is published. Warm-up messages are part of the run, unlike the settle time; see Settle.
	Warmup int

	// Values are the inputs of an aggregation, by node index; nil means that each node's input is its ID.
	Values []float64
	// Error ends a run of aggregation when the estimates of all live nodes are this close to the true mean. The bound
	// is relative to the mean, or to the largest value if the mean is nearly 0. If Error is 0, the run lasts until
	// all nodes have settled, and has converged if the estimates are then within settings.DefaultError.
	Error float64

	// Data is the training and test data for a protocol that learns; nil means dataset.Synthetic.
	Data *dataset.Set

	// Until ends the run at this time since its start. In the synchronous model it is a number of rounds times
	// RoundLength. If Until is set, a run with a membership does not end earlier.
	//
	// 0 means DefaultUntil, DefaultRounds or DefaultLearningCycles, depending on the kind of run. An aggregation may
	// then also end after LiarRounds.
	Until time.Duration
	// Settle is the settle time: a time before the start, in which the membership runs, and also the protocol if it
	// needs to settle. nil means Protocol.SettlePeriods periods of the membership plus Protocol.Settle.
	Settle *time.Duration

	Evictions []Eviction // in any order

	Request     measure.Request // what the run measures on request
	ThroughWire bool            // pass packets through the line protocol, for tests
	Observer    trace.Observer  // may be nil

	// MemberLog, if set, gets what the membership of a node reports after the settle time: the actions of the kinds
	// Notify, ProbeFailed, ProbeOnlyTCP and Refute. Unlike an Observer, it costs nothing for a packet or a timer.
	MemberLog func(at time.Duration, node gossip.NodeID, a gossip.Action) `json:"-"`
}

// Message is a text that a client publishes.
type Message struct {
	At     time.Duration // the time since the start of the run
	Origin int           // the ID of the node that accepts the message
	Text   string        // "" means "m1" for the first message, "m2" for the second, and so on
	Relays uint8         // relay limit; 0 means 1

	IsUrgent bool // see gossip.Priority and Config.NoPriority
}

// Dataset returns what the nodes learn from; nil if the protocol does not learn.
func (c Config) Dataset() *dataset.Set {
	switch {
	case !c.Protocol.Info().Learns():
		return nil
	case c.Data == nil:
		return dataset.Synthetic()
	}
	return c.Data
}

// Eviction is a client's request that a node release the tokens of a member; see gossip.Evict.
type Eviction struct {
	At           time.Duration // the time since the start of the run
	Node, Member int
}

// Write is a change of the shared state by a client. A dead node does not accept it, and no node accepts a write to a
// key that holds another kind of value.
type Write struct {
	At   time.Duration // the time since the start of the run
	Node int
	crdt.Write
}
