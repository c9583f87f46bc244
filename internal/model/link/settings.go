package link

import (
	"cmp"
	"fmt"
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

// Validate refuses a probability outside the range from 0 to 1.
func (s Settings) Validate() error {
	return cmp.Or(checkProbability("loss", s.Loss), checkProbability("duplicate", s.Duplicate))
}

func checkProbability(name string, p float64) error {
	if !(p >= 0 && p <= 1) { // also if it is NaN
		return fmt.Errorf("%s must be a probability from 0 to 1, not %v", name, p)
	}
	return nil
}

// LongestLatency returns a time that almost no packet exceeds once it has left its sender, see
// Latency.Longest.
func (s Settings) LongestLatency() time.Duration {
	longest := max(s.Latency.Longest(), s.Between.Longest())
	if s.Table != nil {
		longest = max(longest, s.Table.Longest+s.Jitter.Longest())
	}
	return longest + s.Processing.Longest()
}

// IsPlain reports whether the links only add latency: nothing loses, duplicates or queues a packet. The simulator
// then takes a faster path. A setting that is not listed here turns that off.
func (s Settings) IsPlain() bool {
	return s == Settings{Latency: s.Latency, Between: s.Between, PerLink: s.PerLink, Datagrams: s.Datagrams,
		Table: s.Table, Jitter: s.Jitter, Processing: s.Processing}
}

// LosesPackets reports whether packets can be lost without a fault.
func (s Settings) LosesPackets() bool { return s.Loss > 0 }

// HasFixedLatency reports whether all distributions are constants.
func (s Settings) HasFixedLatency() bool {
	return s.Latency.Fixed() && s.Between.Fixed() && s.Jitter.Fixed()
}

// CanReorder reports whether packets on one link can take different times without a fault. Only then does the
// simulator have to keep them in order.
func (s Settings) CanReorder() bool { return !s.HasFixedLatency() && !s.PerLink }

// HasDelays reports whether a setting is about time, and so has no meaning in synchronous rounds.
func (s Settings) HasDelays() bool {
	return s.LongestLatency() > 0 || s.Table != nil || s.PerLink || s.Datagrams || s.Bandwidth > 0 || s.Uploads != nil
}

// Conditions say what happens to a packet from one node to another, besides its latency.
type Conditions struct {
	Loss, Duplicate float64       // probabilities
	Factor          float64       // multiplies the latency; 1 unless a node is slow
	DatagramLoss    float64       // a further probability, for datagrams only
	Lag             time.Duration // added to the latency

	IsCut       bool // the packet is dropped, and no node notices
	IsSeparated bool // the link is down
	Cause       int  // the number of the first rule that drops the packet, or else of the last that may
}

// Drops reports whether no packet arrives. A driver draws no loss then.
func (c *Conditions) Drops() bool { return c.IsCut || c.IsSeparated }

// conditions returns the conditions of a link to which no rule applies.
func (s Settings) conditions() Conditions {
	return Conditions{Loss: s.Loss, Duplicate: s.Duplicate, Factor: 1}
}

// toWire returns the conditions as a real node gets them, for which a cut is a certain loss.
func (c *Conditions) toWire() wire.Conditions {
	w := wire.Conditions{Loss: c.Loss, Separated: c.IsSeparated}
	w.Duplicate, w.DatagramLoss, w.Lag = c.Duplicate, c.DatagramLoss, c.Lag
	if c.IsCut {
		w.Loss = 1
	}
	return w
}
