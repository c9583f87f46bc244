package settings

import "time"

// Load describes the messages of a run.
type Load struct {
	Count  int // the number of messages; 0 for aggregation and learning, and for writes without messages
	Warmup int // the number of initial messages that the metrics exclude; see runspec.Config

	// From chooses the origins of the messages. With "all", the nodes take turns. With "random", each message has a
	// random origin. With "hubs", the origin is the node with the most peers. Otherwise, the origin is Node.
	From string
	Node int // the ID of the origin

	Rate float64 // messages per second or per round; 0 means all at once
	// Interval is the time between messages in nanoseconds. It is a float, because a Duration would round a third of
	// a second to whole nanoseconds.
	Interval float64
	Round    time.Duration // messages are published only at multiples of Round; 0 means at any time

	Size   int // the size of each text in bytes; 0 means as short as possible
	Relays int // how many times flood may forward a message to each peer; 0 means 1

	Topic       string  // the topic of the messages; "" means none
	Subscribers float64 // the fraction of the nodes that subscribe to Topic; 0 means all

	// Entropy is in bits per byte. If it is set, the texts that have a Size or an UrgentSize are random, with this
	// entropy. It is nil in a run without compression, where the content of the texts does not matter.
	Entropy *int

	IsPoisson  bool     // the times between messages are exponential, with the mean Interval
	Urgent     *float64 // the fraction of the messages that are urgent; nil if the run has only one class
	UrgentSize int      // the size of each urgent text in bytes; 0 means Size
	NoPriority bool     // urgent messages do not overtake others; see runspec.Config
}

// DefaultTopic is the topic of the messages if only some nodes subscribe.
const DefaultTopic = "news"

// DrawsOrigins reports whether each run chooses the origins of its messages, instead of using Load.Node.
func (l Load) DrawsOrigins() bool { return l.From == "all" || l.From == "random" || l.From == "hubs" }

// MeanSize returns the mean size of the texts. A text that is as short as possible counts as 0 bytes.
func (l Load) MeanSize() float64 {
	if l.Urgent == nil || l.UrgentSize == 0 {
		return float64(l.Size)
	}

	// The conversion prevents a fused multiply-add, which would round differently on some machines.
	urgentExtra := float64(*l.Urgent * float64(l.UrgentSize-l.Size))
	return float64(l.Size) + urgentExtra
}
