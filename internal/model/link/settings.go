package link

import (
	"time"

	"gossip/internal/core/wire"
)

// Settings apply to all links of a network. The zero value has no delay, loss or limits.
type Settings struct {
	Latency   Latency
	Between   Latency // between nodes of different zones; zero means Latency
	PerLink   bool    // draw one latency for each direction of a link
	Loss      float64 // chance that a packet gets lost, 0 to 1; the link stays up
	Duplicate float64 // chance that a packet arrives twice, 0 to 1
	Bandwidth int64   // bytes per second and direction of a link; 0: unlimited
	Datagrams bool    // packets may overtake each other on a link

	Table      *Table   // replaces Latency and Between where it has a time; may be nil
	Jitter     Latency  // added to the times of the table
	Processing Latency  // at the receiver, see uplink.IsProcessed
	Uploads    *Uploads // nil: unlimited
}

// LongestLatency returns a time that hardly a packet exceeds once it has left its sender, see
// Latency.Longest.
func (s Settings) LongestLatency() time.Duration {
	longest := max(s.Latency.Longest(), s.Between.Longest())
	if s.Table != nil {
		longest = max(longest, s.Table.Longest+s.Jitter.Longest())
	}
	return longest + s.Processing.Longest()
}

// IsPlain reports whether the links only add latency: nothing loses, duplicates or queues a packet.
func (s Settings) IsPlain() bool {
	return s == Settings{Latency: s.Latency, Between: s.Between, PerLink: s.PerLink, Datagrams: s.Datagrams,
		Table: s.Table, Jitter: s.Jitter, Processing: s.Processing}
}

// LosesPackets reports whether packets can be lost without a fault.
func (s Settings) LosesPackets() bool { return s.Loss > 0 }

// HasFixedLatency reports whether no latency is random.
func (s Settings) HasFixedLatency() bool {
	return s.Latency.Fixed() && s.Between.Fixed() && s.Jitter.Fixed()
}

// HasDelays reports whether a setting is about time, and so has no meaning in synchronous rounds.
func (s Settings) HasDelays() bool {
	return s.LongestLatency() > 0 || s.Table != nil || s.PerLink || s.Datagrams || s.Bandwidth > 0 || s.Uploads != nil
}

// Conditions say what happens to a packet from one node to another, besides its latency.
type Conditions struct {
	Loss, Duplicate float64 // probabilities
	Factor          float64 // multiplies the latency; 1 unless a node is slow

	IsCut       bool // the packet is dropped, and no node notices
	IsSeparated bool // the link is down
	Cause       int  // the number of the first rule that drops the packet
}

// Drops reports whether no packet arrives. A driver draws no loss then.
func (c Conditions) Drops() bool { return c.IsCut || c.IsSeparated }

// conditions returns those of a link to which no rule applies.
func (s Settings) conditions() Conditions {
	return Conditions{Loss: s.Loss, Duplicate: s.Duplicate, Factor: 1}
}

// toWire returns the conditions as a real node gets them, for which a cut is a certain loss.
func (c Conditions) toWire() wire.Conditions {
	w := wire.Conditions{Loss: c.Loss, Separated: c.IsSeparated}
	w.Duplicate = c.Duplicate
	if c.IsCut {
		w.Loss = 1
	}
	return w
}
