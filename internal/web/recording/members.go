package recording

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// Members says what nodes with a membership know of each other, as a list of changes.
type Members struct {
	StandingLinks bool `json:"standing_links"` // else there are too many peers to draw those of all nodes
	AllArePeers   bool `json:"all_are_peers"`  // then no views are listed
	FullView      bool `json:"full_view"`      // each node has an opinion of every other

	Node   []int    `json:"node,omitempty"`
	At     []int64  `json:"at,omitempty"`
	What   []string `json:"what,omitempty"`   // newPeers, forgetsAll, or the gossip.MemberState of Others
	Others [][]int  `json:"others,omitempty"` // ids: a node that has left has no index

	// Only a recording of a trace has the rest. By is the node that caused each change: Node itself if it has
	// concluded that, the sender of the packet that told it, or -1.
	By     []int      `json:"by,omitempty"`
	Probes *probeLog  `json:"probes,omitempty"` // nil unless the membership declares probes
	Phi    *phiLevels `json:"phi,omitempty"`    // nil unless an accrual detector was simulated
	Pauses []pause    `json:"pauses,omitempty"` // only of a simulation

	size     int // values in all lists but By
	detector gossip.Detector
	sender   int // of the packet that the current step of a trace handles, or -1
}

const (
	NewPeers   = "peers"   // Others is the whole view
	forgetsAll = "forgets" // the node has crashed
)

// Add appends one entry.
func (m *Members) Add(node int, at int64, what string, others ...int) {
	m.Node, m.At = append(m.Node, node), append(m.At, at)
	m.What, m.Others = append(m.What, what), append(m.Others, others)
	m.size += 3 + len(others)
}

// SetMembership does nothing for a static network.
func (r *Recording) SetMembership(p *gossip.Protocol) {
	if p.HasMembership() {
		r.Title += " over " + p.Membership().Name
		r.Members = &Members{StandingLinks: p.StandingLinks(), AllArePeers: !p.HasOverlay(),
			FullView: p.Membership().FullView, detector: p.Detector(), sender: -1}
	}
}

// addWithMembers is add for a run with a membership. Its packets are not among Packets: they would hide the
// messages.
func (r *traceRecorder) addWithMembers(record *trace.ParsedRecord) error {
	at, node := r.time(record.At), int(record.Node)-1
	r.addToProbes(record, at)
	r.Members.noteCause(record)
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
	case trace.LinkWentDown: // it never comes up again, but leaves the view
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

// addToProbes does nothing unless the membership declares probes.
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

// noteCause extends By if a record is a change.
func (m *Members) noteCause(record *trace.ParsedRecord) {
	switch record.Kind {
	case trace.Received:
		m.sender = int(record.Peer) - 1
	case trace.TimerFired, trace.Published, trace.Restarted, trace.LinkWentDown:
		m.sender = -1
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
