package agentlog

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// Logs is what Read has found.
type Logs struct {
	Pools []*Pool  // one or more pools; the one with the most logs comes first
	Notes []string // what the user should know about the input, such as the files without any event

	// UnreadNotes are those of the notes that name input which was not read. The others are only about the events.
	UnreadNotes []string
}

// A Pool is a set of members that probe each other.
type Pool struct {
	Name    string // LAN or WAN for Consul, and otherwise empty
	Product Product
	Members []Member      // sorted by name
	Errors  []*ErrorLines // the most frequent lines come first

	runs []run // sorted by agent
}

// The names of Consul's pools.
const (
	LAN = "LAN"
	WAN = "WAN"
)

// Product is the program that wrote the logs of a pool.
type Product string

// The products, as users see them.
const (
	Consul       Product = "Consul"
	Nomad        Product = "Nomad"
	Serf         Product = "Serf"
	Dskit        Product = "Loki or Mimir"
	Alloy        Product = "Alloy"
	Alertmanager Product = "Alertmanager"
	Swarm        Product = "Docker Swarm"
	Memberlist   Product = "memberlist"
)

// A Member has written a log, or is named in one.
type Member struct {
	// Name is the name in the logs, and may have any bytes. It lacks the random suffixes of dskit and Swarm. The name
	// of a file or a pod replaces Alertmanager's random name, and that of a host replaces Swarm's.
	Name string

	Address string // the IP address that the member advertises, by the latest event; empty if no line has one
	HasLog  bool

	// IsNameGuessed says that the name comes from a file name or a prefix, and that no line of any log confirms it.
	IsNameGuessed bool

	// Covered has the times in which the log would show a failed probe, ascending and disjoint. A span reaches from the
	// first to the last line of a file, whatever these are about, but omits a long silence before a start. A file that
	// has only lines above the level INFO covers nothing, because it lacks the failed probes.
	Covered []Span
}

// A Span is a time from From to Until, both included.
type Span struct{ From, Until time.Duration }

// Events returns the events of all logs in the order of time, without duplicates.
func (p *Pool) Events() iter.Seq[Event] { return merge(p.runs, len(p.Members)) }

// NewPool returns a pool whose events do not come from files. The events may have any order.
func NewPool(product Product, members []Member, events []Event) *Pool {
	events = slices.Clone(events)
	slices.SortStableFunc(events, func(a, b Event) int { return cmp.Compare(a.Agent, b.Agent) })

	var runs runWriter
	for _, e := range events {
		runs.add(e)
	}
	return &Pool{Product: product, Members: members, runs: runs.finish()}
}
