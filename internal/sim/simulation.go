package sim

import (
	"context"
	"math/rand/v2"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// simulation is one run.
type simulation struct {
	cfg           Config
	n             int
	epoch         time.Duration // virtual time of the start, since 1970
	now           int64         // ns since the start
	queue         queue
	packets       pool
	arena         *gossip.Arena
	nodeRandom    *rand.PCG // for the nodes
	nodes         []gossip.Node
	peers         peerSet
	networkRandom *rand.Rand // for the network model
	links         links
	uplinks       uplinks
	batches       batches
	processing    processing
	faults        faults
	audience      audience
	tally         tally
	carrier       carrier
	isDirect      bool   // see sendsDirectly
	guard         *guard // nil for a built-in protocol
	actions       []gossip.Action
	active        activeNodes
	estimates     estimates
	learning      learning
	liars         liars
	rounds        rounds
	members       members
	sharing       sharing
	prefetcher    prefetcher
	progress      *runProgress // may be nil
}

// carrier brings packets to their receivers: by a queue of events, or in rounds.
type carrier interface {
	carry(from, to uint32, p *gossip.Packet)
}

// Values of event.from for events that no node caused. They are larger than any index of a node.
const (
	fromClient     = gossip.MaxNodeID + iota // event.index is that of the message; those of writes and evictions follow
	fromTimeline                             // event.index is that of the change
	fromClock                                // a cycle of aggregation or learning is over
	fromUplink                               // a packet may have left the uplink of event.to
	fromProcessing                           // event.index is that of a packet that its receiver has processed
	fromBatches                              // the batches of this instant are complete
)

// epochStart is the earliest virtual time at which runs begin, in 2023. So message times have as many
// digits as real ones.
const epochStart = 1_700_000_000 * time.Second

// prepare sets up a run. It reuses the memory of the last one.
func (s *simulation) prepare(ctx context.Context, cfg Config) error {
	s.cfg, s.n, s.now, s.sharing = cfg, cfg.Graph.Len(), 0, sharing{}
	length := RoundLength(cfg.Protocol)
	s.epoch = (epochStart + length - 1) / length * length // a multiple of the round length
	if period := cfg.Protocol.AlignedPeriod(); period > 0 && !cfg.Rounds.Synchronous {
		s.epoch += time.Duration(gossip.Scramble(cfg.Seed) % uint64(period))
	}
	s.queue.reset()
	s.members = newMembers(cfg)
	s.prefetcher.prepare(s)
	s.packets.reset()
	s.networkRandom = rand.New(rand.NewPCG(cfg.Seed, streamNetwork))
	s.links.prepare(s)
	s.uplinks.prepare(s)
	s.batches.prepare(ctx, s)
	s.processing.prepare(cfg.Network.Processing)
	s.faults.prepare(s)
	s.audience.prepare(cfg)
	s.liars.prepare(cfg)
	s.tally.prepare(s)
	s.carrier, s.isDirect = (*asyncCarrier)(s), sendsDirectly(cfg)
	var acceptsContact func(gossip.NodeID) bool
	if cfg.Rounds.Synchronous {
		s.rounds.prepare(ctx, s)
		s.carrier = &s.rounds
		if cfg.Rounds.ConnectionLimit > 0 {
			acceptsContact = s.rounds.acceptsContact
		}
	}
	var err error
	first, adj := cfg.Graph.Adjacency()
	s.nodeRandom = rand.NewPCG(cfg.Seed, streamNodes)
	s.arena, err = gossip.NewArena(gossip.ArenaConfig{
		MaxNodes: s.n, Protocol: cfg.Protocol, Rand: rand.New(s.nodeRandom), PathsKept: pathsKept(cfg, s.n),
		AcceptsContact: acceptsContact, HuntLimit: cfg.Rounds.Hunt, Grace: cfg.Grace, Budget: cfg.Budget,
		Dense:       len(cfg.Writes) > 0 && isDense(cfg.Graph),
		Graph:       gossip.Graph{First: first, Neighbors: adj},
		IsByzantine: func(id gossip.NodeID) bool { return !s.audience.isHonest(uint32(id - 1)) },
		IsLiar:      s.liars.has,
		Liars:       &s.liars.now,
		Signer:      signerOf(cfg),
	})
	if err != nil {
		return err
	}
	s.peers.prepare(s)
	s.learning.prepare(cfg)
	if cap(s.nodes) < s.n {
		s.nodes = make([]gossip.Node, s.n)
	}
	s.nodes = s.nodes[:s.n]
	for i := range s.nodes {
		if i%contextCheckEvery == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if err := s.create(i); err != nil {
			return err
		}
	}
	s.prefetcher.state = newStateReader(s.nodes[0].Behavior())
	s.active.prepare(s)
	s.estimates.prepare(s)
	return nil
}

// onePathFrom is the number of nodes from which pathsKept may return 1.
const onePathFrom = 20_000

// pathsKept returns how many paths a node keeps for each message; 0 means the core's default. The paths of
// duplicates would take much of the memory at a million nodes, and results need only their number.
// Repeated flooding relays duplicates, so it needs their paths.
func pathsKept(cfg Config, nodes int) int {
	if nodes >= onePathFrom && !cfg.Protocol.Info().RelaysDuplicates {
		return 1
	}
	return 0
}

// The random streams of a run. The graph and the experiment use others.
const (
	streamNodes = 0x6e6f646573 + iota<<40
	streamNetwork
)

// input returns the value that the node with index i brings to an aggregation.
func (s *simulation) input(i int) float64 {
	if s.cfg.Values != nil {
		return s.cfg.Values[i]
	}
	return float64(i + 1)
}

// create puts a new, empty node at index i.
func (s *simulation) create(i int) error {
	node := gossip.NodeConfig{ID: gossip.NodeID(i + 1), Peers: s.contactsOf(i), Value: s.input(i)}
	node.Topics, node.Examples = s.audience.topicsOf(uint32(i)), s.learning.shareOf(i)
	return s.arena.Init(&s.nodes[i], node)
}

func (s *simulation) start(ctx context.Context) error {
	startsEarly := s.cfg.Protocol.Settle() > 0
	if s.members.on || startsEarly {
		if err := s.settle(ctx); err != nil {
			return err
		}
	}
	for i, change := range s.cfg.Faults {
		s.queue.push(event{at: int64(change.At), from: fromTimeline, index: int32(i)})
	}
	for i, m := range s.cfg.Messages {
		s.queue.push(event{at: int64(m.At), from: fromClient, to: uint32(m.Origin - 1), index: int32(i)})
	}
	for i, w := range s.cfg.Writes {
		index := int32(len(s.cfg.Messages) + i)
		s.queue.push(event{at: int64(w.At), from: fromClient, to: uint32(w.Node - 1), index: index})
	}
	for i, e := range s.cfg.Evictions {
		index := int32(len(s.cfg.Messages) + len(s.cfg.Writes) + i)
		s.queue.push(event{at: int64(e.At), from: fromClient, to: uint32(e.Node - 1), index: index})
	}
	if !startsEarly {
		s.stepAll(ctx, gossip.Start)
	}
	return ctx.Err()
}

// publish passes a message or a write from a client to a node. A dead node does not accept it, and a
// paused one only when it goes on.
func (s *simulation) publish(i uint32, index int) {
	if s.faults.isPaused(i) && !s.faults.silent(i) {
		s.faults.wait(event{from: fromClient, to: i, index: int32(index)})
		return
	}
	if k := index - len(s.cfg.Messages) - len(s.cfg.Writes); k >= 0 {
		s.evict(i, s.cfg.Evictions[k])
		return
	}
	if index >= len(s.cfg.Messages) {
		s.write(i, &s.cfg.Writes[index-len(s.cfg.Messages)])
		return
	}
	m := &s.cfg.Messages[index]
	if s.tally.warmingUp && index >= s.cfg.Warmup {
		s.batches.flush()
		s.tally.resetCounts()
	}
	s.tally.published++
	if s.faults.silent(i) {
		return
	}
	s.tally.beginPublish(index, s.now)
	s.observe(trace.Published, i, 0, nil)
	s.step(i, gossip.Event{
		Kind: gossip.Publish, Text: textOf(m, index), Topic: s.cfg.Topic, Relays: max(m.Relays, 1),
		IsUrgent: m.IsUrgent && !s.cfg.NoPriority,
	})
}

// pending reports whether a fault, a message or a write is still to come.
func (s *simulation) pending() bool {
	return s.faults.applied < len(s.cfg.Faults) || s.tally.published < len(s.cfg.Messages) ||
		s.sharing.submitted < len(s.cfg.Writes)
}
