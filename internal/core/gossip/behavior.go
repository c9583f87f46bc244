package gossip

// Behavior is a protocol at one node: it decides what the node sends to whom. Node.Step calls its methods, one
// at a time. A protocol embeds Base, and writes only the methods that it needs.
//
// A method learns everything from its Env, including the time and random numbers, and must not keep the Env.
// The argument i is the position of a message in the Store.
type Behavior interface {
	// Start is called once, before all other methods.
	Start(e *Env)

	// Published is called when a client has published a message at this node. The message is stored and
	// delivered. The protocol has to spread it.
	Published(e *Env, i int)

	// Receive handles a packet from a peer: a Relay, a kind of the protocol, or a kind of another protocol,
	// which it must ignore. The packet is well-formed, and valid only during the call. The message of a Relay
	// is not stored until the protocol calls Env.Accept.
	Receive(e *Env, from NodeID, p *Packet)

	// Repaired is called when a reconciliation has brought a message. It returns true if the protocol itself
	// passes the message on. Otherwise the node asks its other peers to reconcile with it.
	Repaired(e *Env, i int) (spreads bool)

	// Forgot is called when the store has removed old messages. A protocol that remembers positions must drop
	// those for which Store.Has returns false.
	Forgot(e *Env)

	// LinkChanged is called when the link to a peer changes. Links that are up from the start are not
	// reported, and a link can go up twice in a row.
	LinkChanged(e *Env, peer NodeID, change LinkChange)

	// TimerFired is called when a timer of the protocol fires. The timer may be outdated, see Alarm.Due.
	TimerFired(e *Env, timer Timer)

	// Active reports whether the node will still send a message even if it receives nothing. A simulation of
	// a BestEffort protocol ends when no node is active and no packet is in flight.
	Active() bool

	// Prefetch reads the fields that the next event will probably need, and returns any number computed from
	// them. It only speeds up simulations of very many nodes, see Node.Prefetch.
	Prefetch() int
}

// Base implements all methods of Behavior except Receive. They do nothing.
type Base struct{}

func (Base) Start(*Env)                           {}
func (Base) Published(*Env, int)                  {}
func (Base) Repaired(*Env, int) bool              { return false }
func (Base) Forgot(*Env)                          {}
func (Base) LinkChanged(*Env, NodeID, LinkChange) {}
func (Base) TimerFired(*Env, Timer)               {}
func (Base) Active() bool                         { return false }
func (Base) Prefetch() int                        { return 0 }

// LinkChange says what happened to a link. Packets in flight on the old link may be lost in each case.
type LinkChange uint8

// The changes of a link.
const (
	WentUp   LinkChange = iota + 1
	WentDown            // packets to the peer are dropped until the link goes up
	WasReset            // only with a membership: the link has ended, and the next packet opens a new one
)

// Pusher is a Behavior that can tell whether it sends messages without being asked. These arrive even if the
// opposite direction of a link is cut.
type Pusher interface {
	Pushes() bool
}

// Exchanger is a Behavior that lets the driver choose who exchanges with whom, see ProtocolSetup.Pairing.
type Exchanger interface {
	ExchangeWith(e *Env, peer NodeID)
}
