package protocol

// Behavior is a protocol at one node. Embed [Base], and write only the methods that the protocol needs. The node calls
// the methods one at a time. The argument i is the position of a stored message, see [Env].
type Behavior interface {
	// Start is called once, when the node starts. A real node may already have messages from its journal.
	//
	// Create all state in New, not in Start: while the node joins a membership, LinkChanged and the events that it
	// causes can come before Start.
	Start(e Env)

	// Delivered is called for the first copy of a message, which the protocol has to spread. from is 0 if a client has
	// published the message at this node. Only in that case can the message have a topic that the node does not
	// subscribe to.
	Delivered(e Env, from NodeID, i int)

	// Duplicate is called for each further copy of a message.
	Duplicate(e Env, from NodeID, i int)

	// Repaired is called in place of Delivered if a reconciliation has brought the message. Reconciliations happen
	// after Env.PullFrom, when a peer leaves, and automatically if the protocol is Reliable.
	//
	// Repaired returns true if the protocol passes the message on. If it returns false and the protocol is Reliable,
	// the node makes its other peers fetch the message.
	Repaired(e Env, i int) (spreads bool)

	// Refused is called for a copy that the node has not stored. A protocol needs this method if it waits for requested
	// messages, or if it repeats a copy until the receiver answers.
	Refused(e Env, from NodeID, key Key, why Refusal)

	// Receive is called for a packet of one of the protocol's Kinds. It must not change the notices or the body.
	Receive(e Env, from NodeID, p Packet)

	// TimerFired is called once for each Env.SetTimer. See also Alarm.Due.
	TimerFired(e Env, t Timer)

	// LinkChanged is called when the link to a peer changes, and when a peer is added or removed. All links count as up
	// at the start. A link can go up twice in a row. For a membership, see [Viewer].
	LinkChanged(e Env, peer NodeID, change LinkChange)

	// SubscriptionChanged is called for each topic that a client adds to Env.Topics, or removes from it, after Start.
	// If the client changes several topics at once, Env.Topics already shows all these changes in the first call.
	SubscriptionChanged(e Env, topic string, subscribes bool)

	// Forgot is called when the node has removed old messages (--retain). A protocol that remembers positions must
	// drop the positions for which Env.Has is false, or check each position before it uses it.
	Forgot(e Env)

	// Active reports whether the node will still send, offer or request a message even if it receives nothing. It must
	// not change or send anything. "When a run ends" in the package's documentation says which protocols need it.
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

// The refusals. Later releases may add more.
const (
	OtherTopic   Refusal = iota + 1 // the node does not subscribe to the topic of the message
	BadSignature                    // the network is signed, and the copy is not authentic
)

// LinkChange says what happened to a link. With any change, packets that were in flight may be lost.
type LinkChange uint8

// The changes of a link.
const (
	WentUp   LinkChange = iota + 1
	WentDown            // packets to the peer are dropped until the link goes up
	WasReset            // only with a membership: the link has ended, and the next packet opens a new one
)

// Measurer is the Behavior of a protocol that has Metrics.
type Measurer interface {
	// Measure returns the node's value of the metric with this Metric.Name, or NaN if the node has no value. It must
	// not change or send anything.
	Measure(o Oracle, metric string) float64
}

// Previewer is a Behavior that acts on a new message as soon as it arrives, before the node has validated it.
type Previewer interface {
	// Preview is called when a copy of a message that the node lacks begins its processing delay (--processing-delay).
	// Delivered or Duplicate follows after the delay. Without a delay, Preview is not called.
	Preview(e Env, from NodeID, m Message)
}

// Splitter is a Behavior that splits its peers into two classes. Eager peers get whole messages, and lazy peers get at
// most announcements. The web UI draws the two classes of links differently.
type Splitter interface {
	// SplitPeers lists either the eager or the lazy peers for a topic, and areEager says which. All other peers belong
	// to the other class. SplitPeers must not change anything. The caller does not keep the list.
	SplitPeers(topic string) (listed []NodeID, areEager bool)
}

// Settler is a Behavior that needs some time before it uses a new link or subscription, such as a protocol with a mesh.
// Commands that start or change a real network wait until the nodes have settled, so that no node misses the next
// message. A Settler must set Setup.Settle, which tells the commands how long settling may take.
type Settler interface {
	// IsSettling reports whether the node has yet to adapt to a new link or subscription. It must not change or send
	// anything.
	IsSettling(e Env) bool
}

// Describer is a Behavior that explains its state to the web UI. A simulation calls Describe after each event of the
// node.
type Describer interface {
	// Describe returns the state of the node. It must not change or send anything, or use Env.Rand.
	Describe(e Env) State
}

// State is what the web UI shows of a node.
type State struct {
	// Text is a phrase about the node, such as "waits for a reply of node 4", or "" if there is nothing to say. Each
	// change of the text is recorded as an event of the node, so the text should not contain the time.
	Text string

	// IsSpreading says that the node is currently passing a message on repeatedly. The web UI marks the nodes that are
	// spreading, and the nodes that have stopped.
	IsSpreading bool
}
