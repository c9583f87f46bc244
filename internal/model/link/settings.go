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
	Between   Latency // the latency between nodes of different zones; zero means Latency
	PerLink   bool    // draw one latency for each direction of a link
	Loss      float64 // the probability that a packet is lost, 0 to 1; the link stays up
	Duplicate float64 // the probability that a packet arrives twice, 0 to 1
	Bandwidth int64   // bytes per second in each direction of a link; 0 means unlimited
	Datagrams bool    // packets may overtake each other on a link

	Table      *Table   // latencies of pairs of nodes, which replace Latency and Between; may be nil
	Jitter     Latency  // a delay that is added to each latency from Table
	Processing Latency  // the processing delay at the receiver; see uplink.IsProcessed
	Uploads    *Uploads // the upload rates of the nodes; nil means unlimited
}

// Validate refuses a probability outside the range from 0 to 1.
func (s Settings) Validate() error {
	return cmp.Or(checkProbability("loss", s.Loss), checkProbability("duplicate", s.Duplicate))
}

func checkProbability(name string, p float64) error {
	if !(p >= 0 && p <= 1) { // also true for NaN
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
// then takes a faster path. The literal below lists the settings that plain links may have. All other settings must be
// zero.
func (s Settings) IsPlain() bool {
	return s == Settings{
		Latency:    s.Latency,
		Between:    s.Between,
		PerLink:    s.PerLink,
		Datagrams:  s.Datagrams,
		Table:      s.Table,
		Jitter:     s.Jitter,
		Processing: s.Processing,
	}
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

// HasRateLimit reports whether the delay of a packet depends on its size.
func (s Settings) HasRateLimit() bool { return s.Bandwidth > 0 || s.Uploads != nil }

// HasDelays reports whether any setting concerns time. Such a setting has no meaning in synchronous rounds.
func (s Settings) HasDelays() bool {
	hasLatency := s.LongestLatency() > 0 || s.Table != nil
	return hasLatency || s.HasRateLimit() || s.PerLink || s.Datagrams
}

// Conditions say what happens to a packet from one node to another, besides its latency.
type Conditions struct {
	Loss, Duplicate float64       // the probabilities that the packet is lost, and that it arrives twice
	Factor          float64       // multiplies the latency; 1 unless a node is slow
	DatagramLoss    float64       // a probability of loss that datagrams have in addition to Loss
	Lag             time.Duration // a delay that is added to the latency

	IsCut       bool // the packet is dropped, and no node notices
	IsSeparated bool // the link is down

	// Cause is the number of the first rule that drops all packets. If no rule does, it is the number of the last rule
	// that raises the probability of loss.
	Cause int
}

// Drops reports whether all packets are dropped. A driver then draws no random number for the loss.
func (c *Conditions) Drops() bool { return c.IsCut || c.IsSeparated }

// conditions returns the conditions of a link to which no rule applies.
func (s Settings) conditions() Conditions {
	return Conditions{Loss: s.Loss, Duplicate: s.Duplicate, Factor: 1}
}

// toWire returns the conditions in the form that a real node receives. In that form, a cut is a loss of 100%.
func (c *Conditions) toWire() wire.Conditions {
	var w wire.Conditions
	w.Separated = c.IsSeparated
	w.Loss = c.Loss
	w.Duplicate = c.Duplicate
	w.DatagramLoss = c.DatagramLoss
	w.Lag = c.Lag

	if c.IsCut {
		w.Loss = 1
	}
	return w
}
