package history

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/files/nodename"
)

// History is the record of one run.
type History struct {
	Nodes      int                // the number of nodes
	Names      nodename.InProgram // the names of the nodes
	FirstValue int64              // the values are consecutive integers: the value with index i is FirstValue+i
	IsIdle     bool               // the workload was meant to have no requests
	Operations []*Operation       // ascending by BeganAt
	Adds       []*Operation       // the operations that submitted a value, by the value's index
	Crashes    []Crash            // ascending by time
	Outages    []Outage           // ascending by From

	Packets    []Packet               // ascending by SentAt
	Calls      []Call                 // the calls whose request and reply are in Packets, ascending by At
	Services   []string               // the names of the services; see Packet.From
	DropCauses []string               // the texts of the faults that dropped packets; see Packet.Cause
	Types      map[uint16]*PacketType // the packet types, by Packet.Type
	Copied     map[time.Duration]bool // the packets that a link has duplicated, by their SentAt, which is unique

	// TruncatedAt is when Packets reached its size limit, or 0. Packets that were sent later are missing.
	TruncatedAt time.Duration
}

// Operation is a request of a client, and its result.
type Operation struct {
	Node             int
	Type             string // the type of the request, such as broadcast or read
	Purpose          Purpose
	BeganAt, EndedAt time.Duration
	Outcome          Outcome
	Failure          string // what went wrong, such as "no reply within 5s"; "" if the outcome is OK
	IsDisturbed      bool   // a fault crashed or paused the node while the request was open
	IsUnanswered     bool   // the timeout of the client passed without any reply

	Argument int // the index of an added value, or the delta of a counter

	Values               Set     // the result of a read of a set, without the invented values
	Invented, Duplicated Samples // the wrong entries in a read of a set
	Repeated             Set     // the values that a read of a set has more than once
	Count                int64   // the result of a read of a counter
	Reply                string  // the beginning of a generated ID, or of an echo that differs from the request
	Digest               string  // a hash of a generated ID
}

// Purpose says why a client made a request.
type Purpose uint8

const (
	Workload  Purpose = iota // a request of the workload
	FinalRead                // a read after the recovery

	// A Probe is an additional read that refines explanations, or tests whether the recovery is over. The figures
	// and the verdict ignore it.
	Probe
)

// Outcome says whether an operation took effect.
type Outcome uint8

const (
	Open     Outcome = iota // the request has no result yet
	OK                      // the node acknowledged the request
	Refused                 // the node replied with an error that rules out an effect
	Failed                  // the node replied with another error; the request may have taken effect
	TimedOut                // the node reported a timeout, or did not reply; the request may have taken effect
)

// IsSuccessfulRead reports whether the operation is a read that has succeeded.
func (o *Operation) IsSuccessfulRead() bool { return o.Type == "read" && o.Outcome == OK }

// Samples counts wrong values, and keeps the first few as the program wrote them.
type Samples struct {
	Count int
	First []string
}

// maxSamples is how many values Samples keeps.
const maxSamples = 3

// Add counts a value. It calls describe for the text of the value only while First has room.
func (s *Samples) Add(describe func() string) {
	s.Count++
	if len(s.First) >= maxSamples {
		return
	}
	if value := describe(); !slices.Contains(s.First, value) {
		s.First = append(s.First, value)
	}
}

// Crash records that a fault ended the process of a node.
type Crash struct {
	Node  int
	At    time.Duration
	Fault string
}

// NextCrash returns the first crash of a node after a time.
func (h *History) NextCrash(node int, after time.Duration) (Crash, bool) {
	i := slices.IndexFunc(h.Crashes, func(c Crash) bool { return c.Node == node && c.At > after })
	if i < 0 {
		return Crash{}, false
	}
	return h.Crashes[i], true
}

// MustCount reports whether the delta of an add request must be in the final sum of a counter: the node has
// acknowledged it, and has not crashed since.
func (h *History) MustCount(add *Operation) bool {
	_, hasCrashed := h.NextCrash(add.Node, add.BeganAt)
	return add.Outcome == OK && !hasCrashed
}

// Outage is a period in which a fault dropped all packets on some links.
type Outage struct {
	From, Until time.Duration
	Breaks      func(from, to int) bool // reports whether the outage affects a link
}

// LinkBackAt returns the first time, at or after the given one, at which no outage breaks a link.
func (h *History) LinkBackAt(from, to int, at time.Duration) time.Duration {
	// The outages are ordered by their start, so one pass also skips outages that overlap.
	for _, o := range h.Outages {
		if o.From <= at && at < o.Until && o.Breaks(from, to) {
			at = o.Until
		}
	}
	return at
}

// Time formats a time of the run, as in "7.215s".
func Time(at time.Duration) string { return fmt.Sprintf("%.3fs", at.Seconds()) }

// Value returns the value that has the given index.
func (h *History) Value(index int) int64 { return h.FirstValue + int64(index) }

// Packet is a message without a client at either end. It is small, because a run can have millions.
type Packet struct {
	From, To    int16  // a node ID if positive; -1 is the first of History.Services, -2 the second, and so on
	Type        uint16 // a number for the type field of the body; see History.Types
	Cause       uint16 // 1 plus an index in History.DropCauses if the packet was dropped, otherwise 0
	SentAt      time.Duration
	EndedAt     time.Duration // when the packet arrived or was dropped; 0 if it is in flight
	NamedValues Set           // the values that occur in the body; see Named
	Body        string        // the body with its long fields shortened, safe to print
}

// PacketType describes the packets of one type.
type PacketType struct {
	Name             string // the type field of the bodies
	Count            int    // the number of packets, including those that were not recorded
	MinSize, MaxSize int    // the sizes of the smallest and the largest body, in bytes
	NamesValues      bool   // at least one packet of this type names a value
}

// IsFromNode reports whether a node sent the packet.
func (p *Packet) IsFromNode() bool { return p.From > 0 }

// IsFromService reports whether a service sent the packet.
func (p *Packet) IsFromService() bool { return p.From < 0 }

// IsToService reports whether the packet is addressed to a service.
func (p *Packet) IsToService() bool { return p.To < 0 }

// IsDropped reports whether a fault dropped the packet.
func (p *Packet) IsDropped() bool { return p.Cause > 0 }

// HasArrived reports whether the packet was passed to its receiver.
func (p *Packet) HasArrived() bool { return p.EndedAt > 0 && !p.IsDropped() }

// DroppedBy returns the fault that dropped a packet, or "".
func (h *History) DroppedBy(p *Packet) string {
	if !p.IsDropped() {
		return ""
	}
	return h.DropCauses[p.Cause-1]
}

// Service returns the name of the service that sent a packet, or "" if a node sent it.
func (h *History) Service(p *Packet) string {
	if p.IsFromNode() {
		return ""
	}
	return h.Services[-1-p.From] // see Packet.From
}

// SenderName returns the name of the node or the service that sent a packet.
func (h *History) SenderName(p *Packet) string {
	if p.IsFromService() {
		return h.Service(p)
	}
	return h.Names.Name(int(p.From))
}

// TypeName returns the type field of a packet's body, or "".
func (h *History) TypeName(p *Packet) string {
	if t := h.Types[p.Type]; t != nil {
		return t.Name
	}
	return ""
}

// IsRecorded reports whether the history has all packets up to a time.
func (h *History) IsRecorded(at time.Duration) bool { return h.TruncatedAt == 0 || at < h.TruncatedAt }

// LastLines is the last message that a process wrote, and the messages that it was given just before and after.
type LastLines struct {
	InputBefore, Output Line
	InputAfter          []Line
}

// Line is a message that a process wrote or was given. Its Body is "" if there is no such message.
type Line struct {
	At   time.Duration // 0 during the setup
	Peer string        // the name of the receiver or the sender
	Body string        // the body with its long fields shortened, safe to print
}
