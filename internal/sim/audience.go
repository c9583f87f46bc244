package sim

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// audience says which nodes the metrics count. A node that is Byzantine at any time of the run is not honest,
// and counts for no metric. The metrics of messages count the honest nodes that subscribe to their topic.
type audience struct {
	byzantine  []bool           // by node; nil if all are honest
	conducts   []gossip.Conduct // by node, now; nil if all are honest
	atEnd      []gossip.Conduct // by node, after the last change; nil if all are honest
	subscribes []bool           // by node; nil if all do
	isPartial  bool             // one of these lists is not nil
	among      []bool           // by node, see Config.Among; nil if all are
	topics     []string         // of a subscriber

	size       int // nodes that count for messages
	living     int // those of them that are alive
	liveHonest int
}

func (a *audience) prepare(cfg Config) {
	n := cfg.Graph.Len()
	*a = audience{size: n, living: n, liveHonest: n}
	if ids := cfg.Byzantine(); len(ids) > 0 {
		a.byzantine, a.conducts = membersOf(ids, n), make([]gossip.Conduct, n)
		a.atEnd = cfg.faultsInTime().Conducts(n)
		a.liveHonest -= len(ids)
	}
	if cfg.Topic != "" {
		a.topics = []string{cfg.Topic}
	}
	if cfg.Among != nil {
		a.among = membersOf(cfg.Among, n)
	}
	if cfg.Subscribers != nil {
		a.subscribes = membersOf(cfg.Subscribers, n)
	}
	if a.isPartial = a.byzantine != nil || a.subscribes != nil; a.isPartial {
		a.size = len(cfg.Audience())
		a.living = a.size
	}
}

// faultsInTime returns the changes that are due before the run expires.
func (c Config) faultsInTime() fault.Timeline {
	if late := slices.IndexFunc(c.Faults, func(f fault.Change) bool { return f.At > c.until() }); late >= 0 {
		return c.Faults[:late]
	}
	return c.Faults
}

// Byzantine returns the nodes that misbehave at any time of the run, ascending.
func (c Config) Byzantine() []int { return c.faultsInTime().Byzantine() }

// Audience returns the nodes that the metrics of messages count, ascending: the honest subscribers.
func (c Config) Audience() (ids []int) {
	n := c.Graph.Len()
	for i, isLeftOut := range membersOf(trace.Uncounted(n, c.Byzantine(), c.Subscribers), n) {
		if !isLeftOut {
			ids = append(ids, i+1)
		}
	}
	return ids
}

// Subscribes reports whether a node takes the messages of the run.
func (c Config) Subscribes(id int) bool {
	return c.Subscribers == nil || isListed(c.Subscribers, id)
}

// MeasuresChangedTexts reports whether the result has the metrics of changed texts.
func (c Config) MeasuresChangedTexts() bool {
	isCorrupt := func(f fault.Change) bool { return f.Kind == fault.Corrupt }
	return c.CountChanged || slices.ContainsFunc(c.Faults, isCorrupt)
}

// membersOf returns for each of n nodes, by index, whether it is among the IDs.
func membersOf(ids []int, n int) []bool {
	isMember := make([]bool, n)
	for _, id := range ids {
		isMember[id-1] = true
	}
	return isMember
}

func (a *audience) isHonest(i uint32) bool { return a.byzantine == nil || !a.byzantine[i] }

func (a *audience) isSubscriber(i uint32) bool { return a.subscribes == nil || a.subscribes[i] }

// counts reports whether the messages are meant for a node. A run ends when they have reached these nodes.
func (a *audience) counts(i uint32) bool { return !a.isPartial || a.isHonest(i) && a.isSubscriber(i) }

// isSource reports whether others can get a message from a node that holds it, once all faults have begun.
func (a *audience) isSource(i uint32, m *gossip.Message) bool {
	return a.atEnd == nil || a.atEnd[i].PassesOn(gossip.NodeID(i+1), m)
}

// isDropping reports whether a node drops now.
func (a *audience) isDropping(i uint32) bool {
	return a.conducts != nil && a.conducts[i].Forwarding() == gossip.Drops
}

func (a *audience) topicsOf(i uint32) []string {
	if !a.isSubscriber(i) {
		return nil
	}
	return a.topics
}

// addLiving notes that a node has restarted (1) or crashed (-1).
func (a *audience) addLiving(i uint32, change int) {
	if a.isHonest(i) {
		a.liveHonest += change
	}
	if a.counts(i) {
		a.living += change
	}
}

// isLiveHonest reports whether a node counts for the metrics that are not about messages.
func (s *simulation) isLiveHonest(i int) bool {
	return !s.faults.down(uint32(i)) && s.audience.isHonest(uint32(i))
}

// updateConducts follows a change that begins or ends a Byzantine fault.
func (s *simulation) updateConducts(c *fault.Change) {
	s.audience.conducts = s.cfg.Faults[:s.faults.applied].Conducts(s.n)
	s.liars.update(s.cfg.Faults[:s.faults.applied])
	for _, id := range c.Nodes {
		s.tellConduct(uint32(id - 1))
	}
}

// tellConduct passes its conduct to a node, unless it has it and has no claim that could have changed. A crashed
// node gets it when it restarts, and a paused one when it goes on.
func (s *simulation) tellConduct(i uint32) {
	switch conducts := s.audience.conducts; {
	case conducts == nil, s.faults.down(i), conducts[i] == s.nodes[i].Conduct() && !conducts[i].IsLying():
	case s.faults.isPaused(i):
		s.faults.waiting = slices.Insert(s.faults.waiting, 0, func() { s.tellConduct(i) }) // before its packets
	default:
		s.observe(trace.ConductChanged, i, 0, nil)
		s.step(i, gossip.Event{Kind: gossip.SetConduct, Conduct: conducts[i], Amount: s.claim(s.liars.active, int(i))})
	}
}
