package observe

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/spread"
)

// Node is a live node, with its arrivals of the message.
type Node struct {
	ID          int
	Arrivals    []Arrival // in order; the first is the delivery
	WithoutPath int       // the number of arrivals that are not in Arrivals, because their paths were not kept
	UnusedParts float64   // the parts that no arrival stands for, in copies; see wire.TracedParts

	IsByzantine  bool // the node is Byzantine, so the summary leaves it out
	IsOutsider   bool // the node does not subscribe to the topic, so the summary leaves it out
	HoldsChanged bool // the node holds a text that a Byzantine node has changed
	GotChanged   bool // the text was already changed when it was delivered to the node

	// HasRefetched says that the node's process is younger than the message, and got it by a path that ends at or
	// passes through a restarted node. The first spread may have taken another path. See Traced.MarkLateStarts.
	HasRefetched bool
}

// Delivery returns the first arrival at the node, if there is one.
func (n Node) Delivery() (_ Copy, exists bool) {
	if len(n.Arrivals) == 0 {
		return Copy{}, false
	}
	return newCopy(n.ID, n.Arrivals[0]), true
}

// Copies counts what has arrived at the node from its peers.
func (n Node) Copies() spread.Arrivals {
	arrivals := spread.Arrivals{Copies: n.UnusedParts}
	delivery, exists := n.Delivery()
	if !exists {
		return arrivals
	}

	duplicates := len(n.Arrivals) - 1 + n.WithoutPath
	arrivals.Needed = min(delivery.Hop, 1) // the origin has the message from a client
	arrivals.Copies += float64(arrivals.Needed + duplicates)
	return arrivals
}

// Arrival is the arrival of one copy at a node.
type Arrival struct {
	Path *gossip.Path  // from the origin to the node
	At   time.Duration // the time since the origin accepted the message; a negative time counts as 0
}

// Summary holds the figures of one message. Its lists are never nil, so that JSON has no null.
type Summary struct {
	Origin   int     `json:"origin"`
	Nodes    int     `json:"nodes"`          // the number of live honest subscribers
	Reached  int     `json:"reached"`        // the number of counted nodes that have the message
	Coverage float64 `json:"coverage"`       // Reached / Nodes, 0 to 1
	Relays   int     `json:"payload_relays"` // the number of copies that arrived from peers
	RMR      float64 `json:"rmr"`            // the relative message redundancy; see spread.Redundancy
	LDH      int     `json:"ldh"`            // the last delivery hop, which is the highest hop of any delivery

	Milestones  []Milestone `json:"milestones"` // the milestones of 50, 90, 99 and 100 % that were reached
	Hops        []int       `json:"hops"`       // Hops[h] is the number of deliveries at hop h
	Deliveries  []Copy      `json:"deliveries"` // the first arrival at each node, ordered by time
	Redundant   []Copy      `json:"redundant"`  // the duplicates, ordered by node and then by arrival
	WithoutPath int         `json:"unkept"`     // the number of duplicates that are not in Redundant
	Missing     []int       `json:"missing"`    // live nodes without the message, ascending

	// UnusedParts counts the parts that led to no delivery, in copies. They are duplicates, and count for the RMR.
	// Relays and Redundant leave them out.
	UnusedParts float64 `json:"unused_parts,omitempty"`
}

// Copy is one arrival at one node.
type Copy struct {
	Node int `json:"node"`
	From int `json:"from"` // the peer that sent the copy; 0 for a client
	Hop  int `json:"hop"`
	Moment
}

// Milestone is the moment at which a percentage of the live nodes had the message.
type Milestone struct {
	Percent int `json:"percent"`
	Nodes   int `json:"nodes"` // the number of nodes that this percentage needs
	Moment
}

// Moment is a time since the origin accepted the message.
type Moment struct {
	Time   float64 `json:"time"`    // in ms
	TimeNS int64   `json:"time_ns"` // in ns
}

// At returns the time as a duration.
func (m Moment) At() time.Duration { return time.Duration(m.TimeNS) }

// Summarize computes the figures of a message. live must list all live nodes, ascending by ID.
func Summarize(origin int, live []Node) Summary {
	s := Summary{
		Origin:     origin,
		Milestones: []Milestone{},
		Deliveries: []Copy{},
		Redundant:  []Copy{},
		Missing:    []int{},
	}

	for _, node := range live {
		if node.IsByzantine || node.IsOutsider {
			continue
		}
		s.Nodes++
		s.UnusedParts += node.UnusedParts
		if len(node.Arrivals) == 0 {
			s.Missing = append(s.Missing, node.ID)
			continue
		}

		s.Deliveries = append(s.Deliveries, newCopy(node.ID, node.Arrivals[0]))
		for _, arrival := range node.Arrivals[1:] {
			s.Redundant = append(s.Redundant, newCopy(node.ID, arrival))
		}
		s.WithoutPath += node.WithoutPath
	}

	slices.SortStableFunc(s.Deliveries, func(a, b Copy) int { return cmp.Compare(a.TimeNS, b.TimeNS) })
	s.Reached = len(s.Deliveries)
	s.Coverage = spread.Coverage(s.Reached, s.Nodes)

	// Every arrival is a relay, except for the delivery at hop 0, which came from a client.
	s.Relays = len(s.Redundant) + s.WithoutPath
	for _, d := range s.Deliveries {
		if d.Hop > 0 {
			s.Relays++
		}
	}

	tally := s.Tally()
	s.RMR, _ = tally.Redundancy()
	s.LDH = tally.LastHop()
	s.Hops = text.OrEmpty(tally.Hops())
	for _, m := range tally.Milestones(0) { // 0 is the tally's only message
		s.Milestones = append(s.Milestones, Milestone{Percent: m.Percent, Nodes: m.Nodes, Moment: momentOf(m.Delay)})
	}
	return s
}

// Tally returns the tally of the message.
func (s *Summary) Tally() *spread.Tally {
	tally := spread.NewTally(s.Nodes, spread.SteadyCensus(s.Reached, s.Nodes))
	arrivals := spread.Arrivals{Copies: float64(s.Relays) + s.UnusedParts}
	for _, d := range s.Deliveries {
		tally.AddDelivery(0, d.Hop, d.At())
		if d.Hop > 0 {
			arrivals.Needed++
		}
	}

	tally.SetArrivals(arrivals, spread.Arrivals{})
	return tally
}

func momentOf(at time.Duration) Moment { return Moment{text.Milliseconds(at), int64(at)} }

func newCopy(node int, a Arrival) Copy {
	return Copy{
		Node:   node,
		From:   int(a.Path.Before()),
		Hop:    max(a.Path.Len()-1, 0),
		Moment: momentOf(max(a.At, 0)),
	}
}
