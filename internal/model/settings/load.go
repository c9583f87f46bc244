package settings

import "time"

// Load describes the messages of a run.
type Load struct {
	Count    int    // 0 for aggregation and learning, and for writes without messages
	Warmup   int    // see sim.Config
	From     string // origins: "all" nodes in turn, a "random" one for each message, or else Node
	Node     int
	Rate     float64       // messages per second or round; 0 means all at once
	Interval float64       // ns between messages; no Duration, which cannot be a third of a second
	Round    time.Duration // messages are published at multiples of it; 0: at any time
	Size     int           // bytes of each text; 0: as short as it can be
	Relays   int           // relay limit; 0 means 1

	Topic       string  // "" is none
	Subscribers float64 // fraction of the nodes that subscribe to Topic; 0 means all

	// Entropy, unless nil, makes the texts of Size and UrgentSize random, with so many bits per byte. Without
	// compression their content does not matter.
	Entropy *int

	IsPoisson  bool     // Interval is the mean of exponential times
	Urgent     *float64 // fraction of the messages that are urgent; nil if the run has only one class
	UrgentSize int      // replaces Size for them, unless it is 0
	NoPriority bool     // see sim.Config
}

// DefaultTopic is the topic of the messages if only some nodes subscribe.
const DefaultTopic = "news"

// DrawsOrigins reports whether the messages come from many nodes, and not from Load.Node.
func (l Load) DrawsOrigins() bool { return l.From == "all" || l.From == "random" }

// MeanSize returns the mean size of the texts, where the shortest ones count as 0.
func (l Load) MeanSize() float64 {
	if l.Urgent == nil || l.UrgentSize == 0 {
		return float64(l.Size)
	}
	return float64(l.Size) + float64(*l.Urgent*float64(l.UrgentSize-l.Size))
}
