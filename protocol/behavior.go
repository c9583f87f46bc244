package protocol

// Behavior is a protocol at one node. Embed [Base], and write only the methods that the protocol needs. They are
// called one at a time. The argument i is the position of a stored message, see [Env].
type Behavior interface {
	// Start is called once, when the node starts. A real node may already have messages from its journal. While the
	// node joins a membership, LinkChanged and what it causes can come earlier, so create all state in New.
	Start(e Env)

	// Delivered is called for the first copy of a message, which the protocol has to spread. from is 0 if a client has
	// published the message at this node. Only then can it have a topic to which the node does not subscribe.
	Delivered(e Env, from NodeID, i int)

	// Duplicate is called for each further copy.
	Duplicate(e Env, from NodeID, i int)

	// Repaired is called in place of Delivered if a reconciliation has brought the message: after Env.PullFrom, from a
	// peer that leaves, or because the protocol is Reliable. It returns true if the protocol passes the message on.
	// Otherwise the node's other peers fetch it, if the protocol is Reliable.
	Repaired(e Env, i int) (spreads bool)

	// Refused is called for a copy that the node has not stored. It matters to a protocol that waits for requested
	// messages, or that repeats a copy until it is answered.
	Refused(e Env, from NodeID, key Key, why Refusal)

	// Receive is called for a packet of one of the protocol's Kinds. It must not change the notices or the body.
	Receive(e Env, from NodeID, p Packet)

	// TimerFired is called once for each Env.SetTimer. See also Alarm.Due.
	TimerFired(e Env, t Timer)

	// LinkChanged is called when the link to a peer changes, which includes new and removed peers. Links count as up
	// from the start, and a link can go up twice in a row.
	LinkChanged(e Env, peer NodeID, change LinkChange)

	// SubscriptionChanged is called when a client has changed Env.Topics after Start. If it has added or removed
	// several topics at once, Env.Topics has all these changes from the first call on.
	SubscriptionChanged(e Env, topic string, subscribes bool)

	// Forgot is called when the node has removed old messages (--retain). A protocol that remembers positions must
	// drop those for which Env.Has is false, or check them before each use.
	Forgot(e Env)

	// Active reports whether the node will still send, offer or request a message even if it receives nothing. A protocol
	// needs it only if it has a Setup.Interval or Waits, and is not Endless. It changes and sends nothing.
	Active(e Env) bool
}

// Base is a Behavior whose methods do nothing, and return false.
type Base struct{}

func (Base) Start(Env)                             {}
func (Base) Delivered(Env, NodeID, int)            {}
func (Base) Duplicate(Env, NodeID, int)            {}
func (Base) Repaired(Env, int) bool                { return false }
func (Base) Refused(Env, NodeID, Key, Refusal)     {}
func (Base) Receive(Env, NodeID, Packet)           {}
func (Base) TimerFired(Env, Timer)                 {}
func (Base) LinkChanged(Env, NodeID, LinkChange)   {}
func (Base) SubscriptionChanged(Env, string, bool) {}
func (Base) Forgot(Env)                            {}
func (Base) Active(Env) bool                       { return false }

// Refusal says why a node has not stored a copy.
type Refusal uint8

// The refusals. There may be more in later releases.
const (
	OtherTopic   Refusal = iota + 1 // the node does not subscribe to its topic
	BadSignature                    // the network is signed, and the copy is not authentic
)

// LinkChange says what happened to a link. Packets in flight on the old link may be lost in each case.
type LinkChange uint8

// The changes of a link.
const (
	WentUp   LinkChange = iota + 1
	WentDown            // packets to the peer are dropped until the link goes up
	WasReset            // only with a membership: the link has ended, and the next packet opens a new one
)

// Measurer is the Behavior of a protocol that has Metrics.
type Measurer interface {
	// Measure returns the node's value of the metric with this Metric.Name, or NaN if it has none. It changes and sends
	// nothing.
	Measure(o Oracle, metric string) float64
}

// Previewer is a Behavior that acts on a new message before it is validated.
type Previewer interface {
	// Preview is called when a copy of a message that the node lacks begins its processing delay (--processing-delay).
	// Delivered or Duplicate follows after the delay. Without a delay, Preview is not called.
	Preview(e Env, from NodeID, m Message)
}

// Splitter is a Behavior that sends whole messages only to some peers, the eager ones, and at most announces them to
// the others, the lazy ones. The web UI draws the two classes of links differently.
type Splitter interface {
	// SplitPeers returns either the eager or the lazy peers of a topic. All other peers are of the other class. It
	// changes nothing, and the caller does not keep the list.
	SplitPeers(topic string) (listed []NodeID, areEager bool)
}

// Settler is a Behavior that begins to use a new link or subscription only some time later, as with a mesh. Commands
// that change a real network wait for it, so that the next message is not missed. It needs a Setup.Settle, which
// tells them how long that may take.
type Settler interface {
	// IsSettling reports whether the node has yet to adapt to such a change. It changes and sends nothing.
	IsSettling(e Env) bool
}

// Describer is a Behavior that tells the web UI why it acts. A simulation asks it after each event of its node.
type Describer interface {
	// Describe returns the state of the node. It changes and sends nothing, and does not use Env.Rand.
	Describe(e Env) State
}

// State is what the web UI shows of a node.
type State struct {
	// Text is a phrase about the node, such as "waits for a reply of node 4", or "" if there is nothing to say. Each
	// change of it is an event of the node, so it should not contain the time.
	Text string

	// IsSpreading says that the node passes a message on again and again, until it stops. The web UI marks the nodes
	// that do so, and those that have stopped.
	IsSpreading bool
}
