package sim

import (
	"context"
	"math/rand/v2"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// simulation is the state of one run.
//
// Within this package, a node is usually identified by its index, which is its ID minus 1.
type simulation struct {
	cfg     runspec.Config
	n       int           // the number of nodes
	epoch   time.Duration // virtual time of the start, since 1970
	now     int64         // ns since the start
	queue   queue
	packets pool

	arena      *gossip.Arena
	nodeRandom *rand.PCG // the source of randomness of all nodes
	nodes      []gossip.Node
	peers      peerSet

	networkRandom *rand.Rand // the source of randomness of the network model
	links         links
	uplinks       uplinks
	batches       batches
	processing    processing
	faults        faults
	joins         joins
	audience      audience
	tally         tally

	carrier carrier

	isDirect bool            // packets go straight to the carrier; see sendsDirectly
	guard    *guard          // nil for a built-in protocol
	actions  []gossip.Action // the buffer for the result of each Step

	active    activeNodes
	estimates estimates
	learning  learning
	liars     liars
	rounds    rounds
	members   members
	sharing   sharing
	sampler   sampler
	graph     graphMeter
	observers observerMeter

	prefetcher prefetcher
	progress   *runProgress // may be nil
}

// carrier brings packets to their receivers, for example through the queue of events or in rounds.
type carrier interface {
	carry(from, to uint32, p *gossip.Packet)
}

// Values of event.from for events that no node caused. They are larger than any index of a node.
const (
	// fromClient is a request of a client. event.index is a position in the concatenation of Config.Messages,
	// Config.Writes and Config.Evictions.
	fromClient = gossip.MaxNodeID + iota

	fromTimeline   // a fault begins or ends; event.index is a position in Config.Faults
	fromClock      // a cycle of aggregation or learning is over
	fromUplink     // a packet may have left the uplink of event.to
	fromProcessing // a node has processed a packet; event.index is a position in processing.arrivals
	fromBatches    // the batches of this instant are complete
)

// epochStart is the earliest virtual time at which runs begin. It is in 2023, so that the timestamps of messages have
// as many digits as those of real nodes.
const epochStart = 1_700_000_000 * time.Second

// prepare sets up a run. It reuses the memory of the previous run.
func (s *simulation) prepare(ctx context.Context, cfg runspec.Config) error {
	s.cfg = cfg
	s.n = cfg.Graph.Len()
	s.now = 0
	s.sharing = sharing{}
	s.epoch = epochOf(cfg)

	s.queue.reset()
	s.members = newMembers(cfg)
	s.members.guard = newMemberGuard(s)
	s.prefetcher.prepare(s)
	s.packets.reset()

	s.networkRandom = rand.New(rand.NewPCG(cfg.Seed, streamNetwork))
	s.links.prepare(s)
	s.uplinks.prepare(s)
	s.batches.prepare(ctx, s)
	s.processing.prepare(cfg.Network.Processing)

	s.faults.prepare(s)
	s.audience.prepare(cfg)
	s.prepareJoins()
	s.liars.prepare(cfg)
	s.tally.prepare(s)

	s.carrier = (*asyncCarrier)(s)
	s.isDirect = sendsDirectly(cfg)
	if cfg.Rounds.Synchronous {
		s.rounds.prepare(ctx, s)
		s.carrier = &s.rounds
	}

	if err := s.prepareNodes(ctx); err != nil {
		return err
	}
	s.prefetcher.state = newStateReader(s.nodes[0].Behavior())
	s.active.prepare(s)
	s.estimates.prepare(s)
	s.sampler.prepare(s)
	s.graph.prepare(ctx, s)
	s.observers = observerMeter{sim: s, ctx: ctx}
	return nil
}

// epochOf returns the virtual time at which a run starts, since 1970.
func epochOf(cfg runspec.Config) time.Duration {
	length := cfg.Protocol.RoundLength()
	epoch := (epochStart + length - 1) / length * length // rounded up to a multiple of the round length

	// If the timers of all nodes are aligned, the run starts at a random moment of their period, as a real run does.
	if period := cfg.Protocol.AlignedPeriod(); period > 0 && !cfg.Rounds.Synchronous {
		epoch += time.Duration(gossip.Scramble(cfg.Seed) % uint64(period))
	}
	return epoch
}

// newArena returns the arena for the nodes of the run.
func (s *simulation) newArena() (*gossip.Arena, error) {
	cfg := &s.cfg
	var acceptsContact func(gossip.NodeID) bool
	if cfg.Rounds.Synchronous && cfg.Rounds.ConnectionLimit > 0 {
		acceptsContact = s.rounds.acceptsContact
	}

	first, adj := cfg.Graph.Adjacency()
	return gossip.NewArena(gossip.ArenaConfig{
		MaxNodes:       s.n,
		Protocol:       cfg.Protocol,
		Rand:           rand.New(s.nodeRandom),
		PathsKept:      pathsKept(*cfg, s.n),
		AcceptsContact: acceptsContact,
		HuntLimit:      cfg.Rounds.Hunt,
		Grace:          cfg.Grace,
		Budget:         cfg.Budget,
		Dense:          len(cfg.Writes) > 0 && isDense(cfg.Graph),
		Graph:          gossip.Graph{First: first, Neighbors: adj},
		IsByzantine:    func(id gossip.NodeID) bool { return !s.audience.isHonest(uint32(id - 1)) },
		IsLiar:         s.liars.has,
		Liars:          &s.liars.current,
		Signer:         signerOf(*cfg),
	})
}

// prepareNodes creates the arena and all nodes.
func (s *simulation) prepareNodes(ctx context.Context) (err error) {
	s.nodeRandom = rand.NewPCG(s.cfg.Seed, streamNodes)
	s.arena, err = s.newArena()
	if err != nil {
		return err
	}
	s.peers.prepare(s)
	s.learning.prepare(s.cfg)

	s.nodes = resized(s.nodes, s.n)
	for i := range s.nodes {
		if i%contextCheckEvery == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if err := s.create(i); err != nil {
			return err
		}
	}
	return nil
}

// onePathFrom is the smallest number of nodes for which pathsKept may return 1.
const onePathFrom = 20_000

// pathsKept returns how many paths a node keeps for each message; 0 means the core's default. In a large network a node
// keeps only one path, because the paths of duplicates would take much of the memory, and results need only the number
// of duplicates. The exception is a protocol that relays duplicates, such as repeated flooding: it needs their paths.
func pathsKept(cfg runspec.Config, nodes int) int {
	if nodes >= onePathFrom && !cfg.Protocol.Info().RelaysDuplicates {
		return 1
	}
	return 0
}

// A run has two random generators. Each is seeded with Config.Seed and one of these constants. The constants differ
// from each other, and from those of the graph and the experiment, so that one Config.Seed gives independent streams.
const (
	streamNodes = 0x6e6f646573 + (iota << 40) // "nodes" in ASCII
	streamNetwork
	streamObservers // see observedNode.Rand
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
	contacts := s.contactsOf(i)
	err := s.arena.Init(&s.nodes[i], gossip.NodeConfig{
		ID:       gossip.NodeID(i + 1),
		Peers:    contacts,
		Value:    s.input(i),
		Topics:   s.audience.topicsOf(uint32(i)),
		Examples: s.learning.shareOf(i),
	})

	// The contacts may share the memory of the node, and so are valid only after Init.
	if err == nil && s.members.guard != nil {
		s.members.guard.noteContacts(gossip.NodeID(i+1), contacts)
	}
	return err
}

// start runs the settle time, if there is one, and then schedules the faults and the requests of the clients. Finally
// it starts the protocol on the founders, unless the protocol needs to settle: settle has started such a protocol.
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
		s.startFounders(ctx)
	}
	s.observeAbsent()
	return ctx.Err()
}

// serveClient passes a client's message, write or eviction to the node with index i. For the meaning of index, see
// fromClient. A dead node does not accept the request, and a paused node gets it when it resumes.
func (s *simulation) serveClient(i uint32, index int) {
	mayResume := s.faults.isPaused(i) && !s.faults.silent(i) // a silent node is dead, or paused forever
	if mayResume {
		s.faults.wait(event{from: fromClient, to: i, index: int32(index)})
		return
	}

	firstWrite := len(s.cfg.Messages)
	firstEviction := firstWrite + len(s.cfg.Writes)
	switch {
	case index < firstWrite:
		s.publish(i, index)
	case index < firstEviction:
		s.write(i, &s.cfg.Writes[index-firstWrite])
	default:
		s.evict(i, s.cfg.Evictions[index-firstEviction])
	}
}

// publish passes Config.Messages[index] to the node with index i.
func (s *simulation) publish(i uint32, index int) {
	m := &s.cfg.Messages[index]
	if s.tally.warmingUp && index >= s.cfg.Warmup { // this is the first message after the warm-up messages
		s.batches.flush()
		s.tally.resetCounts()
		s.sampler.endWarmup()
	}

	s.tally.published++
	if s.faults.silent(i) {
		return
	}

	s.tally.beginPublish(index, s.now)
	s.observe(trace.Published, i, 0, nil)
	s.step(i, gossip.Event{
		Kind:     gossip.Publish,
		Text:     textOf(m, index),
		Topic:    s.cfg.Topic,
		Relays:   max(m.Relays, 1),
		IsUrgent: m.IsUrgent && !s.cfg.NoPriority,
	})
}

// hasPendingInput reports whether a fault, a message or a write is still to come.
func (s *simulation) hasPendingInput() bool {
	return s.faults.applied < len(s.cfg.Faults) ||
		s.tally.published < len(s.cfg.Messages) ||
		s.sharing.submitted < len(s.cfg.Writes)
}
