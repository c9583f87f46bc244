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

// Serf is the catalog row of the protocol serf.
var Serf = declare.BuiltIn(protocol.Protocol{
	Name:    "serf",
	Summary: "user events of Serf and Consul: send each message a fixed number of times",
	Doc: `
A node queues a new message once, and sends it to random peers until it has done so event_retransmit x
ceil(log10(n+1)) times, where n counts the node and its peers. It sends on a timer that runs whether or not
messages are queued, and with each probe of the failure detector and each reply. A slow reconciliation, like
memberlist's push/pull, repairs what that misses. In Serf, each node has all others as peers, so choose the
topology full or --preset consul-lan.

Differences from Serf: a piggybacked copy is a packet of its own, and neither events nor packets have a size
limit. A note says if a load exceeds Serf's limits. When a link comes up, as after a partition, its two
nodes always reconcile at once.`[1:],
	Source:   "hashicorp/serf, over the broadcast queue of hashicorp/memberlist v0.7.0",
	Reliable: true,
	Periodic: true,
	Prepare:  prepareSerf,
}, gossip.Extension{InnerParams: serfParams(), PrepareInner: prepareSerfInner, Notes: serfNotes})

func newSerfConfig(v protocol.Values) *serfConfig {
	cfg := &serfConfig{
		interval:          v.Duration("event_interval"),
		sync:              v.Duration("event_sync"),
		piggybackInterval: v.Duration("event_piggyback"),
		piggybackPackets:  2, // a probe and a reply, which leave together if the timers are aligned
		fanout:            v.Int("event_fanout"),
		retransmit:        v.Int("event_retransmit"),
		isAligned:         v.Choice("event_timers") == "aligned",
	}

	// With independent timers, the probe and the reply leave at different times: one packet every half interval.
	if !cfg.isAligned {
		cfg.piggybackInterval /= 2
		cfg.piggybackPackets = 1
	}
	return cfg
}

func prepareSerf(v protocol.Values) (protocol.Setup, error) {
	cfg := newSerfConfig(v)
	return protocol.Setup{
		New:      func() protocol.Behavior { return &serf{cfg: cfg} },
		Interval: cfg.interval,
		Settle:   2 * cfg.interval,
		Endless:  true,
	}, nil
}

func prepareSerfInner(v protocol.Values) gossip.InnerSetup {
	cfg := newSerfConfig(v)
	setup := gossip.InnerSetup{SlowRepair: cfg.sync, StopsRetransmitting: true}
	if cfg.isAligned {
		setup.AlignedPeriod = max(cfg.interval, cfg.piggybackInterval)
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
		declare.Params(protocol.ContactParam())[0], // converts the one parameter to a param.Param
	}
}

// serfConfig holds the parameters; all nodes share it.
type serfConfig struct {
	interval time.Duration // the time between two rounds of gossip
	sync     time.Duration // the time between two reconciliations in a small cluster; 0 disables them

	// Queued messages are also piggybacked on the packets of the failure detector.
	piggybackInterval time.Duration // the time between two sends of the failure detector
	piggybackPackets  int           // the number of packets in each of these sends

	fanout, retransmit int
	isAligned          bool // the timers of all nodes have the same phase
}

// transmissions returns how often a node sends a message: the retransmission multiplier times ceil(log10(nodes+1)).
func (c *serfConfig) transmissions(nodes int) int {
	digits := len(strconv.Itoa(nodes)) // equals ceil(log10(nodes+1))
	return c.retransmit * digits
}

// serfNotes says where a run differs from Serf, whose packets have a limited size.
func serfNotes(v protocol.Values, w gossip.Workload) (notes []string) {
	const (
		maxEventBytes = 512  // Serf's UserEventSizeLimit
		packetBytes   = 1400 // memberlist's UDPBufferSize
		headerBytes   = 35   // an estimate for the encoding of an event with a short name
	)

	c := newSerfConfig(v)
	eventsPerPacket := float64(packetBytes / (w.Size + headerBytes))
	gossipRate := float64(c.fanout) / c.interval.Seconds()
	piggybackRate := float64(c.piggybackPackets) / c.piggybackInterval.Seconds()
	packetRate := gossipRate + piggybackRate                                     // in packets per second
	capacity := eventsPerPacket * packetRate / float64(c.transmissions(w.Nodes)) // in events per second

	switch {
	case w.HasLargePackets: // neither limit applies
	case w.Size+headerBytes > maxEventBytes:
		notes = append(notes, fmt.Sprintf("the model takes messages of any size, but by default Serf refuses an "+
			"event of more than %d bytes, including its name and encoding", maxEventBytes))
	case w.Backlog(1/capacity) > eventsPerPacket: // more events queue up than fit into one packet
		notes = append(notes, fmt.Sprintf("this load exceeds Serf's capacity of about %.1f such events per second, "+
			"which the model does not limit; real events would be slower, or get lost", capacity))
	}

	if w.ChangesTexts {
		notes = append(notes, "a changed text replaces the original; Serf would deliver both as separate events")
	}
	return notes
}

// serf is the protocol at one node. It sends messages on two timers, the gossip timer and the piggyback timer. These
// timers are set only while messages are queued, but they fire at the same times as if they had been running all along.
type serf struct {
	protocol.Base
	cfg   *serfConfig
	queue []queuedMessage

	// The phase of a timer is a past time at which it would have fired, so the timer ticks at the phase plus multiples
	// of its interval. With aligned timers, the phases are 0 at all nodes.
	gossipPhase, piggybackPhase time.Duration

	gossipAlarm, piggybackAlarm, syncAlarm protocol.Alarm
	hasJoined                              bool // the node has begun its first reconciliation
}

type queuedMessage struct {
	position int // the position of the message in the store
	sent     int // the number of copies sent so far
}

// Start chooses the phases of the timers. It also schedules an early reconciliation, because a Serf node fetches the
// recent events when it joins.
func (s *serf) Start(env protocol.Env) {
	e := gossip.Inner(env)
	if !s.cfg.isAligned {
		// Within returns a random time in the next interval. A phase must be in the past, so go back one interval.
		s.gossipPhase = e.Within(s.cfg.interval) - s.cfg.interval
		s.piggybackPhase = e.Within(s.cfg.piggybackInterval) - s.cfg.piggybackInterval
	}
	s.syncAlarm.Set(e, antiEntropyTimer, e.Within(s.cfg.interval))
}

func (s *serf) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
	s.queue = append(s.queue, queuedMessage{position: i})
	s.planSending(e)
}

// Repaired leaves a repaired message out of the queue, as Serf does. It still returns true, because otherwise the node
// would make its other peers fetch the message at once.
func (*serf) Repaired(protocol.Env, int) bool { return true }

func (s *serf) Forgot(e protocol.Env) {
	s.queue = slices.DeleteFunc(s.queue, func(m queuedMessage) bool { return !e.Has(m.position) })
}

func (s *serf) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == rumorTimer && s.gossipAlarm.Due(e):
		s.sendQueue(e, s.cfg.fanout)
	case timer == piggybackTimer && s.piggybackAlarm.Due(e):
		s.sendQueue(e, s.cfg.piggybackPackets)
	case timer == antiEntropyTimer && s.syncAlarm.Due(e):
		s.reconcile(gossip.Inner(e))
	}
}

// planSending sets the gossip timer and the piggyback timer to their next ticks, if any message is queued.
func (s *serf) planSending(e protocol.Env) {
	nextTick := func(phase, interval time.Duration) time.Duration {
		sinceLastTick := (e.Now() - phase) % interval
		return e.Now() + interval - sinceLastTick
	}

	if len(s.queue) > 0 {
		s.gossipAlarm.Advance(e, rumorTimer, nextTick(s.gossipPhase, s.cfg.interval))
		s.piggybackAlarm.Advance(e, piggybackTimer, nextTick(s.piggybackPhase, s.cfg.piggybackInterval))
	}
}

// sendQueue sends the queued messages to count random peers, and dequeues each message that reaches the retransmit
// limit.
func (s *serf) sendQueue(e protocol.Env, count int) {
	if len(s.queue) == 0 {
		return
	}

	// A message can reach its limit before the last contact, so the contacts need a random order.
	contacts := e.Contacts(count)
	if areAllPeers := count >= e.Peers().Len(); areAllPeers {
		e.Rand().Shuffle(len(contacts), func(i, j int) { contacts[i], contacts[j] = contacts[j], contacts[i] })
	}

	limit := s.cfg.transmissions(e.Peers().Len() + 1) // the cluster is the peers and this node
	for _, peer := range contacts {
		for i, m := range s.queue {
			e.Relay(peer, m.position)
			s.queue[i].sent++
		}
		s.queue = slices.DeleteFunc(s.queue, func(m queuedMessage) bool { return m.sent >= limit })
	}
	s.planSending(e)
}

// reconcile starts a reconciliation with a random peer, and schedules the next one.
func (s *serf) reconcile(e gossip.InnerEnv) {
	peer, hasPeer := e.Contact(nil)
	if hasPeer {
		e.Reconcile(peer, gossip.Exchange{Push: true, Pull: true})
	}

	// The interval is twice as long from 32 peers, three times from 64, and so on.
	doublings := bits.Len(uint(e.Peers().Len() / 32)) // 0 below 32 peers, 1 from 32, 2 from 64
	scale := 1 + doublings
	interval := s.cfg.sync * time.Duration(scale)

	switch {
	case !hasPeer && !s.hasJoined: // no peer to join yet: try again soon
		s.syncAlarm.Set(e, antiEntropyTimer, e.Now()+s.cfg.interval)
	case interval == 0: // periodic reconciliations are disabled
	case !s.hasJoined: // the periodic reconciliations start at a random phase
		s.hasJoined = true
		s.syncAlarm.Set(e, antiEntropyTimer, e.Within(interval))
	default:
		s.syncAlarm.Set(e, antiEntropyTimer, e.Now()+interval)
	}
}

func (*serf) Active(protocol.Env) bool { return true }

// Pushes implements gossip.Pusher.
func (s *serf) Pushes(protocol.Env) bool { return len(s.queue) > 0 }

// Retransmits implements gossip.Retransmitter.
func (s *serf) Retransmits(protocol.Env) bool { return len(s.queue) > 0 }

// Describe implements protocol.Describer. If several messages are queued, it describes the latest one.
func (s *serf) Describe(e protocol.Env) protocol.State {
	limit := s.cfg.transmissions(e.Peers().Len() + 1) // the cluster is the peers and this node
	if len(s.queue) > 0 {
		sent := s.queue[len(s.queue)-1].sent
		return protocol.State{Text: fmt.Sprintf("has sent %d of %d copies", sent, limit), IsSpreading: true}
	}
	if _, delivered := e.Stored(); delivered > 0 {
		return protocol.State{Text: "has no more copies to send"}
	}
	return protocol.State{}
}
