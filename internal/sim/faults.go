package sim

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/trace"
)

// faults is the state of the faults of a run.
type faults struct {
	sim     *simulation
	applied int // the number of changes of Config.Faults that have been applied

	// breakCount is the length of log. It serves as a logical clock: each packet and timer keeps the value from when
	// it was created, which shows whether a break came later.
	breakCount uint32
	log        []*linkBreak // all breaks so far, in order
	active     []*linkBreak // the partitions, cuts and pauses that have not ended

	dead      []bool    // whether each node is dead; nil in a run without faults
	startedAt []uint32  // the breakCount at the last restart of each node; nil in a run without faults
	waiting   []func()  // the events that paused nodes get when they resume, in order
	leaving   *shutdown // nil unless nodes are shutting down
	living    int       // the number of live nodes

	standingLinks bool // nodes keep their links open, and learn when a link goes up or down
}

// onDemandFrom is the smallest size of a complete graph whose nodes do not keep links to all others. Instead, they
// connect for each contact. They do not learn of links that go down, and learn of only a few links that come up.
const onDemandFrom = 2049

// linkBreak is a change that loses the packets in flight on certain links, in one or both directions. A pause is
// recorded as a linkBreak too, but loses no packets.
type linkBreak struct {
	at     uint32 // the breakCount when the break began
	kind   fault.ChangeKind
	number int // the number of the fault, which its beginning and its end share
	links  link.Set
}

func (f *faults) prepare(s *simulation) {
	*f = faults{sim: s, living: s.n, dead: f.dead, startedAt: f.startedAt}

	first, _ := s.cfg.Graph.Adjacency() // nil for a complete graph
	f.standingLinks = first != nil || s.n < onDemandFrom
	if s.members.on {
		f.standingLinks = s.cfg.Protocol.StandingLinks()
	}

	if len(s.cfg.Faults) == 0 {
		f.dead, f.startedAt = nil, nil
		return
	}
	f.dead = resized(f.dead, s.n)
	f.startedAt = resized(f.startedAt, s.n)
	clear(f.dead)
	clear(f.startedAt)
}

// down reports whether a node is dead.
func (f *faults) down(i uint32) bool { return f.dead != nil && f.dead[i] }

// silent reports whether a node does nothing any more: it is dead, or it is paused and no change remains that could
// resume it.
func (f *faults) silent(i uint32) bool {
	return f.down(i) || (f.applied == len(f.sim.cfg.Faults) && f.isPaused(i))
}

// isPaused reports whether a node is suspended. A crash ends all pauses of the node.
func (f *faults) isPaused(i uint32) bool { return len(f.active) > 0 && f.hasPause(i) }

func (f *faults) hasPause(i uint32) bool {
	return slices.ContainsFunc(f.active, func(b *linkBreak) bool {
		return b.kind == fault.Pause && b.names(i) && !f.gone(i, b.at)
	})
}

// wait keeps an event until its paused node resumes. The event then returns to the queue, so the node gets it after
// the packets that have waited.
func (f *faults) wait(e event) { f.waiting = append(f.waiting, func() { f.sim.queue.push(e) }) }

// gone reports whether a node has crashed since breakCount had the given value.
func (f *faults) gone(i uint32, breakCount uint32) bool {
	return f.dead[i] || f.startedAt[i] > breakCount
}

// blocks reports whether packets from one node to the other are lost now.
func (f *faults) blocks(from, to uint32) bool {
	if f.isEitherSilent(from, to) {
		return true
	}
	return f.sim.links.HasRules() && f.sim.links.Conditions(int(from), int(to)).Drops()
}

func (f *faults) isEitherSilent(a, b uint32) bool {
	return f.dead != nil && (f.silent(a) || f.silent(b))
}

// lost reports whether the link has broken since a packet was sent. breakCount is the value at the time of sending.
func (f *faults) lost(from, to uint32, breakCount uint32) bool {
	return f.breakCount != breakCount &&
		slices.ContainsFunc(f.log[breakCount:], func(b *linkBreak) bool { return b.breaks(from, to) })
}

// breaks reports whether packets from one node to the other are lost.
func (b *linkBreak) breaks(from, to uint32) bool {
	switch b.kind {
	case fault.Pause:
		return false
	case fault.CutEnd: // the links of the cut are reset in both directions
		return b.links.Has(int(from), int(to)) || b.links.Has(int(to), int(from))
	}
	return b.links.Has(int(from), int(to))
}

// breaksLink reports whether packets are lost in at least one direction.
func (b *linkBreak) breaksLink(from, to uint32) bool { return b.breaks(from, to) || b.breaks(to, from) }

// breakLinks loses the packets that are in flight on the links that a change affects, and returns the new break.
func (f *faults) breakLinks(c *fault.Change) *linkBreak {
	b := &linkBreak{kind: c.Kind, number: c.Number, links: c.Links()}
	f.log = append(f.log, b)
	f.breakCount++
	b.at = f.breakCount
	f.sim.uplinks.drop(b)
	return b
}

// apply makes the next change of the timeline.
func (f *faults) apply(c *fault.Change) {
	f.applied++

	var separated [][2]uint32 // the links that were up before a Split
	if c.Kind == fault.Split {
		b := f.breakLinks(c)
		separated = f.upLinks(b)
		f.active = append(f.active, b)
	}

	faster := c.ApplyTo(&f.sim.links.Model)
	if faster != nil {
		f.sim.shortenDelays(faster)
	}

	switch c.Kind {
	case fault.Down:
		f.crash(c)
	case fault.Up:
		f.restart(c)
	case fault.Split:
		f.notify(gossip.LinkDown, separated)
	case fault.SplitEnd:
		ended := f.end(c)
		f.notify(gossip.LinkUp, f.linksToRestore(ended))
	case fault.Cut, fault.Pause:
		b := f.breakLinks(c)
		f.active = append(f.active, b)
	case fault.CutEnd:
		f.end(c)
		f.resetLinks(c)
	case fault.Reset:
		f.resetLinks(c)
	case fault.Resume:
		f.end(c)
	case fault.Drop, fault.Corrupt, fault.Lie, fault.ConductEnd:
		f.sim.updateConducts(c)
	}

	f.sim.uplinks.followPauses()
	f.retryWaiting()
	f.sim.tally.recount()
}

// retryWaiting passes the waiting events to their nodes. An event whose node is still paused waits again.
func (f *faults) retryWaiting() {
	waited := f.waiting
	f.waiting = nil
	for _, retry := range waited {
		retry()
	}
}

func (f *faults) crash(c *fault.Change) {
	if f.sim.members.on {
		for _, id := range c.Nodes {
			f.sim.members.detection.Crashed(time.Duration(f.sim.now), id)
		}
	}
	if c.IsOrderly {
		f.sim.shutDown(c.Nodes)
	}

	for _, id := range c.Nodes {
		i := uint32(id - 1)
		f.sim.observe(trace.Crashed, i, 0, nil)
		f.sim.tally.nodeEnded(i)
		f.sim.active.note(i, false)
		f.living--
		f.sim.audience.addLiving(i, -1)
	}

	b := f.breakLinks(c)
	links := f.upLinks(b)
	for _, id := range c.Nodes {
		f.dead[id-1] = true
	}
	f.notify(gossip.LinkDown, links)
}

func (f *faults) restart(c *fault.Change) {
	b := f.breakLinks(c)
	for _, id := range c.Nodes {
		f.dead[id-1] = false
		f.startedAt[id-1] = f.breakCount
		f.living++
		f.sim.audience.addLiving(uint32(id-1), 1)
	}

	for _, id := range c.Nodes {
		i := uint32(id - 1)
		f.sim.observe(trace.Restarted, i, 0, nil)
		load := f.sim.nodes[i].DriverCount // the load of a node counts across its restarts
		if err := f.sim.create(int(i)); err != nil {
			panic(err) // the same settings worked before
		}
		f.sim.nodes[i].DriverCount = load
		f.sim.tally.lostMass -= f.sim.nodes[i].SumWeight().Sum // a new node adds its value

		f.sim.tellConduct(i)
		if f.sim.members.on {
			f.sim.members.detection.Restarted(time.Duration(f.sim.now), id)
			f.sim.step(i, gossip.Event{Kind: gossip.Join, IsLate: true})
		}
		f.sim.step(i, gossip.Event{Kind: gossip.Start})
		f.notify(gossip.LinkDown, f.downLinks(i))
	}
	f.notify(gossip.LinkUp, f.linksToRestore(b))
}

// downLinks lists the links that a restarted node with static peers cannot open. The node must be told of them,
// because a new core assumes that all its links are up.
func (f *faults) downLinks(i uint32) (down [][2]uint32) {
	if !f.standingLinks || f.sim.members.on {
		return nil
	}

	peers := f.sim.cfg.Graph.Neighbors(int(i))
	for k := range peers.Len() {
		j := uint32(peers.At(k))
		if f.linkDown(i, j) {
			down = append(down, [2]uint32{i, j})
		}
	}
	return down
}

// end removes the active break that a change ends, and returns it.
func (f *faults) end(c *fault.Change) *linkBreak {
	at := slices.IndexFunc(f.active, func(b *linkBreak) bool { return b.number == c.Number })
	b := f.active[at]
	f.active = slices.Delete(f.active, at, at+1)
	return b
}

// resetLinks breaks links and restores them at once.
func (f *faults) resetLinks(c *fault.Change) {
	b := f.breakLinks(c)
	f.notify(gossip.LinkDown, f.upLinks(b))
	f.notify(gossip.LinkUp, f.linksToRestore(b))
}

// upLinks lists both ends of the links that are up and that b breaks in at least one direction.
func (f *faults) upLinks(b *linkBreak) (up [][2]uint32) {
	if !f.standingLinks {
		return nil
	}
	if f.sim.members.on {
		return f.linksOfMembers(b)
	}

	g := f.sim.cfg.Graph
	for i := range f.sim.n {
		if f.dead[i] {
			continue
		}
		peers := g.Neighbors(i)
		for k := range peers.Len() {
			from, to := uint32(i), uint32(peers.At(k))
			if from < to && b.breaksLink(from, to) && !f.linkDown(from, to) {
				up = append(up, [2]uint32{from, to}, [2]uint32{to, from})
			}
		}
	}
	return up
}

// linksToRestore lists both ends of the links that come up when a break ends. If nodes keep no links, each
// node that was cut off connects to one random node on the other side, which is enough to reconcile their messages.
func (f *faults) linksToRestore(b *linkBreak) [][2]uint32 {
	if f.sim.members.on {
		return nil // nodes with a membership must find each other themselves
	}
	if f.standingLinks {
		return f.upLinks(b)
	}

	const tries = 64
	var links [][2]uint32
	for i := range uint32(f.sim.n) {
		if f.dead[i] || !b.names(i) {
			continue
		}
		for range tries {
			j := uint32(f.sim.networkRandom.IntN(f.sim.n))
			if i != j && b.breaksLink(i, j) && !f.linkDown(i, j) {
				links = append(links, [2]uint32{i, j}, [2]uint32{j, i})
				break
			}
		}
	}
	return links
}

// names reports whether the change lists a node. For a cut, only the nodes before the arrow count.
func (b *linkBreak) names(i uint32) bool { return b.links.Names(int(i)) }

// linkDown reports whether a link is down. A cut does not bring a link down, because no node notices a cut.
func (f *faults) linkDown(from, to uint32) bool {
	if f.dead[from] || f.dead[to] {
		return true
	}
	return f.sim.links.HasRules() && f.sim.links.Conditions(int(from), int(to)).IsSeparated
}

// notify tells live nodes that their links went up or down. Each link is a pair of the node to tell and its peer.
func (f *faults) notify(kind gossip.EventKind, links [][2]uint32) {
	record := trace.LinkWentUp
	if kind == gossip.LinkDown {
		record = trace.LinkWentDown
	}

	for _, l := range links {
		node, peer := l[0], l[1]
		switch {
		case f.dead[node]: // it learns nothing
		case f.isPaused(node):
			f.waiting = append(f.waiting, func() { f.notify(kind, [][2]uint32{l}) })
		default:
			f.sim.observe(record, node, peer, nil)
			f.sim.step(node, gossip.Event{Kind: kind, Peer: gossip.NodeID(peer + 1)})
		}
	}
}
