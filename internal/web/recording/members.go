package recording

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// Members says what nodes with a membership know of each other, as a list of changes.
type Members struct {
	// StandingLinks says that each node has a few peers, and keeps links to them. Otherwise a node sends to any member
	// that it knows, and the page cannot draw so many peers for all nodes.
	StandingLinks bool `json:"standing_links"`
	AllArePeers   bool `json:"all_are_peers"` // all nodes are peers of each other, so no views are listed
	FullView      bool `json:"full_view"`     // each node tracks the state of every other node

	// OnlyViews says that the membership is a user's, which reports its views, but no opinions about other nodes.
	OnlyViews bool `json:"only_views,omitempty"`

	// These lists have one element for each change. A change concerns what the node Node knows of the nodes Others.
	// Others has node IDs instead of indexes, because a node that has left has no index.
	Node   []int    `json:"node,omitempty"`
	At     []int64  `json:"at,omitempty"`
	What   []string `json:"what,omitempty"` // NewPeers, forgetsAll, or the new gossip.MemberState of Others
	Others [][]int  `json:"others,omitempty"`

	// The following fields are set only in the recording of a trace.

	// By holds the index of the node that caused each change. If Node drew the conclusion itself, that is Node. If a
	// packet told Node of the change, it is the sender of the packet. Otherwise it is -1.
	By     []int      `json:"by,omitempty"`
	Probes *probeLog  `json:"probes,omitempty"` // nil unless the membership declares probes
	Phi    *phiLevels `json:"phi,omitempty"`    // nil unless an accrual detector was simulated
	Pauses []Pause    `json:"pauses,omitempty"` // repeats Recording.Pauses, for earlier clients

	size     int // the total number of values in Node, At, What and Others
	detector gossip.Detector

	// sender is the sender of the packet that the current step handles, or -1 if that step handles no packet. A step is
	// the handling of one event by one node: its records are that event and the node's reactions.
	sender int
}

// The values of Members.What that are not the state of a member.
const (
	NewPeers   = "peers"   // Others is the whole view
	forgetsAll = "forgets" // the node has crashed
)

// Add appends one entry.
func (m *Members) Add(node int, at int64, what string, others ...int) {
	m.Node = append(m.Node, node)
	m.At = append(m.At, at)
	m.What = append(m.What, what)
	m.Others = append(m.Others, others)
	m.size += 3 + len(others) // one value each for Node, At and What
}

// SetMembership sets Members, and adds the name of the membership to the title. It does nothing for a static network.
func (r *Recording) SetMembership(p *gossip.Protocol) {
	if !p.HasMembership() {
		return
	}

	r.Title += " over " + p.Membership().Name
	r.Members = &Members{
		StandingLinks: p.StandingLinks(),
		AllArePeers:   !p.HasOverlay(),
		FullView:      p.Membership().FullView,
		OnlyViews:     p.Membership().IsAdded,
		detector:      p.Detector(),
		sender:        -1,
	}
}

// addWithMembers adds a record of a run with a membership. The packets of the membership are not added to Packets,
// because they would hide the messages.
func (r *traceRecorder) addWithMembers(record *trace.ParsedRecord) error {
	at := r.time(record.At)
	node := int(record.Node) - 1
	r.addToProbes(record, at)
	r.Members.noteCause(record)
	r.meter.add(record)

	switch record.Kind {
	case trace.ViewChanged:
		peers := make([]int, len(record.Peers))
		for i, id := range record.Peers {
			peers[i] = int(id)
		}
		r.Members.Add(node, at, NewPeers, peers...)
	case trace.MemberChanged:
		r.Members.Add(node, at, record.State, int(record.Peer))
	case trace.Crashed:
		r.Members.Add(node, at, forgetsAll)
		r.add(record)
	case trace.LinkWentDown:
		// This record is ignored. With a membership, a broken link never comes up again, and the recording shows
		// instead that the peer leaves the view.
	default:
		if record.Packet == nil || !record.Packet.OfMembership() {
			r.add(record)
		}
	}

	if r.Members.size > maxMembersSize {
		return fullError{"membership changes"}
	}
	return nil
}

// addToProbes passes a record to the log of probes. It does nothing unless the membership declares probes.
func (r *traceRecorder) addToProbes(record *trace.ParsedRecord, at int64) {
	m := r.Members
	if m.detector.Probe == nil {
		return
	}

	if m.Probes == nil {
		m.Probes = newProbeLog(m.detector, r.time(m.detector.Timeout))
	}
	m.Probes.add(record, at)
}

// noteCause tracks the sender of the packet that the current step handles. If the record is a change, it appends the
// cause of that change to By.
func (m *Members) noteCause(record *trace.ParsedRecord) {
	switch record.Kind {
	case trace.Received:
		m.sender = int(record.Peer) - 1
	case trace.TimerFired, trace.Published, trace.Restarted, trace.Joined, trace.LinkWentDown:
		m.sender = -1 // a step without a packet begins
	case trace.ViewChanged, trace.Crashed:
		m.By = append(m.By, -1)
	case trace.MemberChanged:
		if record.Cause == gossip.Told.String() {
			m.By = append(m.By, m.sender)
		} else {
			m.By = append(m.By, int(record.Node)-1)
		}
	}
}
