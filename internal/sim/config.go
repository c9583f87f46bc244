package sim

import (
	"errors"
	"fmt"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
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
	Compress bool           // nodes compress their batches, see batches
	Faults   fault.Timeline // the changes by faults, ascending by At, with node IDs from 1 to n

	Topic       string // the topic of all messages; "" means none
	Subscribers []int  // the IDs of the nodes that subscribe to Topic, ascending; nil means all

	// Among limits the metrics to the nodes with these IDs, ascending; nil means all. It does not change the run.
	Among []int
	// Affected lists the nodes that the faults name, ascending. The other nodes count as healthy.
	Affected []int
	// EndsAtPoolDeath ends the run soon after the metric pool_deaths has risen above 0.
	EndsAtPoolDeath bool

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

	Request     Request        // what the run measures on request
	ThroughWire bool           // pass packets through the line protocol, for tests
	Observer    trace.Observer // may be nil

	// MemberLog, if set, gets what the membership of a node reports after the settle time: the actions of the kinds
	// Notify, ProbeFailed, ProbeOnlyTCP and Refute. Unlike an Observer, it costs nothing for a packet or a timer.
	MemberLog func(at time.Duration, node gossip.NodeID, a gossip.Action) `json:"-"`
}

// The limits of a run if Config.Until is 0.
const (
	DefaultUntil  = time.Hour
	DefaultRounds = 100_000
)

// until returns the time limit of the run.
func (c Config) until() time.Duration {
	switch {
	case c.Until > 0:
		return c.Until
	case c.Protocol != nil && c.Protocol.Info().Learns():
		return DefaultLearningCycles * c.Protocol.RoundLength()
	case c.Rounds.Synchronous:
		return DefaultRounds * c.Protocol.RoundLength()
	}
	return DefaultUntil
}

// RunsIdle reports whether the run measures what the nodes do on their own: it has a time limit, but neither messages
// nor writes. Such a run has nothing to complete, so it lasts until the limit, as long as the nodes keep acting.
func (c Config) RunsIdle() bool { return c.Until > 0 && len(c.Messages) == 0 && len(c.Writes) == 0 }

// Message is a text that a client publishes.
type Message struct {
	At     time.Duration // since the start of the run
	Origin int           // the ID of the node that accepts the message
	Text   string        // "" means "m1" for the first message, "m2" for the second, and so on
	Relays uint8         // relay limit; 0 means 1

	IsUrgent bool // see gossip.Priority and Config.NoPriority
}

// Validate reports the first thing that is wrong with the config.
func (c Config) Validate() error {
	if c.Graph == nil || c.Graph.Len() == 0 || c.Protocol == nil {
		return errors.New("a simulation needs a non-empty graph and a protocol")
	}
	n := c.Graph.Len()

	for i, m := range c.Messages {
		isOutOfOrder := i > 0 && m.At < c.Messages[i-1].At
		switch {
		case m.Origin < 1 || m.Origin > n:
			return fmt.Errorf("message %d originates at node %d, but node IDs range from 1 to %d",
				i+1, m.Origin, n)
		case m.Relays > gossip.MaxRelays:
			return fmt.Errorf("message %d has a relay limit of %d; the maximum is %d",
				i+1, m.Relays, gossip.MaxRelays)
		case m.At < 0 || isOutOfOrder:
			return fmt.Errorf("message %d is out of order: times must be ascending and not negative", i+1)
		}
	}
	for i, w := range c.Writes {
		if err := w.Check(n); err != nil {
			return fmt.Errorf("write %d: %w", i+1, err)
		}
	}

	if err := c.validateTopic(); err != nil {
		return err
	}
	if c.Warmup != 0 && (c.Warmup < 0 || c.Warmup >= len(c.Messages)) {
		return fmt.Errorf("cannot use %d of %d messages for the warm-up", c.Warmup, len(c.Messages))
	}
	if err := c.validateEvictions(); err != nil {
		return err
	}

	if c.Values != nil && len(c.Values) != n {
		return fmt.Errorf("there are %d values for %d nodes", len(c.Values), n)
	}
	needsZones := c.Zones != nil || c.Network.Between != (link.Latency{})
	if needsZones && len(c.Zones) != n {
		return fmt.Errorf("zones are given for %d of %d nodes", len(c.Zones), n)
	}
	if c.Error < 0 || c.Until < 0 || (c.Settle != nil && *c.Settle < 0) {
		return errors.New("the error bound, time limit and settle time cannot be negative")
	}
	return validateLinks(c.Network, c.Rounds)
}

func (c Config) validateTopic() error {
	for _, id := range c.Subscribers {
		if id < 1 || id > c.Graph.Len() {
			return fmt.Errorf("node %d subscribes, but node IDs range from 1 to %d", id, c.Graph.Len())
		}
	}
	for i, m := range c.Messages {
		if !c.Subscribes(m.Origin) {
			return fmt.Errorf("message %d originates at node %d, which does not subscribe", i+1, m.Origin)
		}
	}

	if c.Topic == "" && c.Subscribers == nil {
		return nil
	}
	return gossip.CheckTopic(c.Topic)
}

func validateLinks(n link.Settings, r settings.Rounds) error {
	if err := n.Validate(); err != nil {
		return err
	}
	if n.Bandwidth < 0 || r.ConnectionLimit < 0 || r.Hunt < 0 {
		return errors.New("bandwidth, connection limit and hunt cannot be negative")
	}

	if !r.Synchronous {
		if r.ConnectionLimit > 0 || r.Hunt > 0 {
			return errors.New("a connection limit and hunting apply only to the synchronous model")
		}
		return nil
	}

	if n.HasDelays() {
		return errors.New("latency and bandwidth do not apply to the synchronous model")
	}
	if r.Hunt > 0 && r.ConnectionLimit == 0 {
		return errors.New("hunt needs a connection limit: without one, no contact is rejected")
	}
	return nil
}
