package epidemic

import (
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// Serf is the row of the protocol serf.
var Serf = declare.BuiltIn(protocol.Protocol{
	Name:    "serf",
	Summary: "user events of Serf and Consul: send each message a fixed number of times",
	Doc: `
A node queues a new message once, and sends it to random peers until it has done so event_retransmit x
ceil(log10(n+1)) times, where n counts the node and its peers. It sends on a timer that runs whether or not
messages are queued, and with each probe of the failure detector and each reply. A slow reconciliation, like
memberlist's push/pull, repairs what that misses. The protocol is designed for nodes that have all others as
peers, as with --preset consul-lan.`[1:],
	Source:   "hashicorp/serf, over the broadcast queue of hashicorp/memberlist v0.7.0",
	Reliable: true,
	Periodic: true,
	Prepare:  prepareSerf,
}, gossip.Extension{InnerParams: serfParams(), PrepareInner: prepareSerfInner, Notes: serfNotes})

func newSerfConfig(v protocol.Values) *serfConfig {
	cfg := &serfConfig{
		interval: v.Duration("event_interval"), piggyback: v.Duration("event_piggyback"), piggybacked: 2,
		sync: v.Duration("event_sync"), fanout: v.Int("event_fanout"), retransmit: v.Int("event_retransmit"),
		isAligned: v.Choice("event_timers") == "aligned",
	}
	if !cfg.isAligned { // the probe and the reply leave at different times
		cfg.piggyback, cfg.piggybacked = cfg.piggyback/2, 1
	}
	return cfg
}

func prepareSerf(v protocol.Values) (protocol.Setup, error) {
	cfg := newSerfConfig(v)
	return protocol.Setup{
		New:      func() protocol.Behavior { return &serf{cfg: cfg} },
		Interval: cfg.interval, Settle: 2 * cfg.interval, Endless: true,
	}, nil
}

func prepareSerfInner(v protocol.Values) gossip.InnerSetup {
	cfg := newSerfConfig(v)
	setup := gossip.InnerSetup{SlowRepair: cfg.sync}
	if cfg.isAligned {
		setup.AlignedPeriod = max(cfg.interval, cfg.piggyback)
	}
	return setup
}

func serfParams() []param.Param {
	const lan = "memberlist's LAN configuration"
	return []param.Param{
		param.NewDuration("event_interval", "200ms", "time between rounds of gossip", lan).
			Following("swim_gossip_interval"),
		param.NewInteger("event_fanout", "3", 0, 64, "number of peers in a round of gossip", lan).
			Following("swim_fanout"),
		param.NewInteger("event_retransmit", "4", 1, 100, "retransmission multiplier", lan).
			Following("swim_retransmit"),
		param.NewDuration("event_piggyback", "1s", "time in which a node sends one probe and one reply, each "+
			"of which carries the queued messages to a random peer", lan).Following("swim_interval"),
		param.NewDuration("event_sync", "30s", "time between reconciliations; twice as long from 32 peers, "+
			"three times from 64, and so on", lan).OrOff().Following("swim_sync"),
		param.NewChoice("event_timers", []string{"independent", "aligned"}, "whether each node's timers have a "+
			"random phase, or all fire together, as when a test starts all nodes at one instant; a message then "+
			"takes one hop per round", "servers start at different times"),
		declare.Params(protocol.ContactParam())[0],
	}
}

// serfConfig holds the parameters; all nodes share it.
type serfConfig struct {
	interval, sync     time.Duration
	piggyback          time.Duration // between the times at which the failure detector sends
	piggybacked        int           // the packets that it sends each time
	fanout, retransmit int
	isAligned          bool // the timers of all nodes have the same phase
}

// transmissions returns how often a node sends a message. ceil(log10(n+1)) is the number of digits of n.
func (c *serfConfig) transmissions(nodes int) int { return c.retransmit * len(strconv.Itoa(nodes)) }

// serfNotes says where a run differs from Serf, whose packets have a limited size.
func serfNotes(v protocol.Values, w gossip.Workload) (notes []string) {
	const (
		maxEventBytes, packetBytes = 512, 1400 // Serf's UserEventSizeLimit and memberlist's UDPBufferSize
		headerBytes                = 35        // an estimate for the encoding of an event with a short name
	)
	c := newSerfConfig(v)
	perPacket := float64(packetBytes / (w.Size + headerBytes))
	packetRate := float64(c.fanout)/c.interval.Seconds() + float64(c.piggybacked)/c.piggyback.Seconds()
	switch capacity := perPacket * packetRate / float64(c.transmissions(w.Nodes)); {
	case w.Size+headerBytes > maxEventBytes:
		notes = append(notes, fmt.Sprintf("the model takes messages of any size, but by default Serf refuses an "+
			"event of more than %d bytes, including its name and encoding", maxEventBytes))
	case w.Backlog(1/capacity) > perPacket:
		notes = append(notes, fmt.Sprintf("this load exceeds Serf's capacity of about %.1f such events per second, "+
			"which the model does not limit; real events would be slower, or get lost", capacity))
	}
	if w.ChangesTexts {
		notes = append(notes, "a changed text replaces the original; Serf would deliver both as separate events")
	}
	return notes
}

// serf is the protocol at one node. It sets the timers for sending only while messages are queued, but to the
// times at which they would fire if they always ran.
type serf struct {
	protocol.Base
	cfg                                  *serfConfig
	queue                                []queuedMessage
	gossipPhase, piggybackPhase          time.Duration // a past time at which each timer would have fired
	gossipAlarm, piggybackAlarm, syncing protocol.Alarm
	hasJoined                            bool // the node has begun its first reconciliation
}

type queuedMessage struct {
	position int // in the store
	sent     int
}

// Start plans an early reconciliation, because a node of Serf fetches the recent events when it joins.
func (s *serf) Start(env protocol.Env) {
	e := gossip.Inner(env)
	if !s.cfg.isAligned {
		s.gossipPhase = e.Within(s.cfg.interval) - s.cfg.interval
		s.piggybackPhase = e.Within(s.cfg.piggyback) - s.cfg.piggyback
	}
	s.syncing.Set(e, antiEntropyTimer, e.Within(s.cfg.interval))
}

func (s *serf) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
	s.queue = append(s.queue, queuedMessage{position: i})
	s.planSending(e)
}

// Repaired does not queue the message, and neither does Serf.
func (*serf) Repaired(protocol.Env, int) bool { return true }

func (s *serf) Forgot(e protocol.Env) {
	s.queue = slices.DeleteFunc(s.queue, func(m queuedMessage) bool { return !e.Has(m.position) })
}

func (s *serf) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == rumorTimer && s.gossipAlarm.Due(e):
		s.sendQueue(e, s.cfg.fanout)
	case timer == piggybackTimer && s.piggybackAlarm.Due(e):
		s.sendQueue(e, s.cfg.piggybacked)
	case timer == antiEntropyTimer && s.syncing.Due(e):
		s.reconcile(gossip.Inner(e))
	}
}

func (s *serf) planSending(e protocol.Env) {
	next := func(phase, interval time.Duration) time.Duration {
		return e.Now() + interval - (e.Now()-phase)%interval
	}
	if len(s.queue) > 0 {
		s.gossipAlarm.Advance(e, rumorTimer, next(s.gossipPhase, s.cfg.interval))
		s.piggybackAlarm.Advance(e, piggybackTimer, next(s.piggybackPhase, s.cfg.piggyback))
	}
}

// sendQueue sends the queued messages to some peers, and removes those that reach the retransmit limit.
func (s *serf) sendQueue(e protocol.Env, count int) {
	if len(s.queue) == 0 {
		return
	}
	limit := s.cfg.transmissions(e.Peers().Len() + 1)
	for _, peer := range e.Contacts(count) {
		for i, m := range s.queue {
			e.Relay(peer, m.position)
			s.queue[i].sent++
		}
		s.queue = slices.DeleteFunc(s.queue, func(m queuedMessage) bool { return m.sent >= limit })
	}
	s.planSending(e)
}

func (s *serf) reconcile(e gossip.InnerEnv) {
	peer, ok := e.Contact(nil)
	if ok {
		e.Reconcile(peer, gossip.Exchange{Push: true, Pull: true})
	}
	switch interval := s.cfg.sync * time.Duration(1+bits.Len(uint(e.Peers().Len()/32))); {
	case !ok && !s.hasJoined:
		s.syncing.Set(e, antiEntropyTimer, e.Now()+s.cfg.interval)
	case interval == 0:
	case !s.hasJoined:
		s.hasJoined = true
		s.syncing.Set(e, antiEntropyTimer, e.Within(interval))
	default:
		s.syncing.Set(e, antiEntropyTimer, e.Now()+interval)
	}
}

func (*serf) Active(protocol.Env) bool { return true }

func (s *serf) Pushes(protocol.Env) bool { return len(s.queue) > 0 }

// Describe implements protocol.Describer. Of several queued messages it tells of the latest.
func (s *serf) Describe(e protocol.Env) protocol.State {
	limit := s.cfg.transmissions(e.Peers().Len() + 1)
	if len(s.queue) > 0 {
		sent := s.queue[len(s.queue)-1].sent
		return protocol.State{Text: fmt.Sprintf("has sent %d of %d copies", sent, limit), IsSpreading: true}
	}
	if _, delivered := e.Stored(); delivered > 0 {
		return protocol.State{Text: "has no more copies to send"}
	}
	return protocol.State{}
}
