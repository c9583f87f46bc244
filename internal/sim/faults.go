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

	// breakCount is the number of breaks so far; see linkBreak. It serves as a logical clock: each packet and timer
	// keeps the value from when it was created, which shows whether a break came later.
	breakCount uint32
	log        []*linkBreak // all breaks so far, in order
	active     []*linkBreak // the partitions, cuts and pauses that have not ended

	// together holds the changes that wait for the next change of the timeline, to be made with it; see apply.
	together []*fault.Change

	watch fault.Watch

	dead      []bool    // whether each node is dead or absent; nil in a run without faults
	startedAt []uint32  // the breakCount at the last restart or join of each node; nil in a run without faults
	waiting   []func()  // each function passes an event to a paused node; see retryWaiting
	leaving   *shutdown // nil unless nodes are shutting down
	live      int       // the number of live nodes

	standingLinks bool // nodes keep their links open, and learn when a link goes up or down
}

// onDemandFrom is the smallest number of nodes for which a complete graph is too large for standing links. In such a
// graph, nodes connect for each contact instead. They are not told when a link goes down, and are told of only a few of
// the links that come up; see linksToRestore.
const onDemandFrom = 2049

// linkBreak is a change that loses the packets in flight on certain links, in one or both directions: a crash, a
// restart, a join, a reset, the beginning of a partition, or the beginning or end of a cut. A pause is recorded as a
// linkBreak too, but loses no packets.
type linkBreak struct {
	at     uint32 // the breakCount just after the break began
	kind   fault.ChangeKind
	number int // the fault.Change.Number, which ties the end of a fault to its beginning
	links  link.Set
}

// linkEnd is a link as one of its two nodes sees it. Both fields are indexes.
type linkEnd struct{ node, peer uint32 }

func (f *faults) prepare(s *simulation) {
	*f = faults{sim: s, live: s.n, dead: f.dead, startedAt: f.startedAt} // keeps the slices, to reuse their memory

	first, _ := s.cfg.Graph.Adjacency()
	isComplete := first == nil
	f.standingLinks = !isComplete || s.n < onDemandFrom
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

// hasFaults reports whether the run has any fault, past or future.
func (s *simulation) hasFaults() bool { return s.faults.dead != nil }

// down reports whether a node is dead, or has yet to join.
func (f *faults) down(i uint32) bool { return f.dead != nil && f.dead[i] }

// silent reports whether a node does nothing any more: it is dead, or it is paused and no change remains that could
// resume it.
func (f *faults) silent(i uint32) bool {
	return f.down(i) || (f.applied == len(f.sim.cfg.Faults) && f.isPaused(i))
}

// isPaused reports whether a node is suspended.
func (f *faults) isPaused(i uint32) bool { return len(f.active) > 0 && f.hasPause(i) }

// hasPause reports whether an active pause names a node. A crash of the node ends the pauses that began before it.
func (f *faults) hasPause(i uint32) bool {
	return slices.ContainsFunc(f.active, func(b *linkBreak) bool {
		return b.kind == fault.Pause && b.names(i) && !f.hasCrashedSince(i, b.at)
	})
}

// wait keeps an event until its paused node resumes. The event then returns to the queue, so the node gets it after
// the packets that have waited.
func (f *faults) wait(e event) { f.waiting = append(f.waiting, func() { f.sim.queue.push(e) }) }

// hasCrashedSince reports whether a node is dead, or has restarted since faults.breakCount had the given value.
func (f *faults) hasCrashedSince(i uint32, breakCount uint32) bool {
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

// hasBrokenSince reports whether a link has broken since faults.breakCount had the given value. A packet that was sent
// before the break is lost. The breaks since then are f.log[breakCount:].
func (f *faults) hasBrokenSince(from, to uint32, breakCount uint32) bool {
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

// breaksEitherWay reports whether packets between two nodes are lost in at least one direction.
func (b *linkBreak) breaksEitherWay(x, y uint32) bool { return b.breaks(x, y) || b.breaks(y, x) }

// breakLinks records a change as a break, and returns the break. Packets for the broken links that still wait in an
// uplink are dropped at once. Packets in flight are dropped when they arrive; see hasBrokenSince.
func (f *faults) breakLinks(c *fault.Change) *linkBreak {
	b := &linkBreak{kind: c.Kind, number: c.Number, links: c.Links()}
	f.log = append(f.log, b)
	f.breakCount++
	b.at = f.breakCount
	f.sim.uplinks.drop(b)
	return b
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
		f.live--
		f.sim.audience.addLive(i, -1)
	}

	b := f.breakLinks(c)
	links := f.workingLinks(linkBreaks{b}) // list them while the nodes are not yet dead
	for _, id := range c.Nodes {
		f.dead[id-1] = true
	}
	f.notify(gossip.LinkDown, links)
}

// bringUp starts nodes that are down, with an empty state. kind is trace.Restarted or trace.Joined.
func (f *faults) bringUp(c *fault.Change, kind trace.RecordKind) {
	b := f.breakLinks(c)
	for _, id := range c.Nodes {
		f.dead[id-1] = false
		f.startedAt[id-1] = f.breakCount
		f.live++
		f.sim.audience.addLive(uint32(id-1), 1)
	}

	for _, id := range c.Nodes {
		i := uint32(id - 1)
		f.sim.observe(kind, i, 0, nil)

		load := f.sim.nodes[i].DriverCount // the load of a node counts across its restarts; see load.go
		if err := f.sim.create(int(i)); err != nil {
			panic(err) // the same settings worked before
		}
		f.sim.nodes[i].DriverCount = load

		f.sim.tellConduct(i)
		if f.sim.members.on {
			f.sim.members.detection.Restarted(time.Duration(f.sim.now), id)
			f.sim.step(i, gossip.Event{Kind: gossip.Join, IsLate: true})
		}
		f.sim.step(i, gossip.Event{Kind: gossip.Start})
		f.notify(gossip.LinkDown, f.downLinks(i))
	}
	f.notify(gossip.LinkUp, f.linksToRestore(linkBreaks{b}))
}

// downLinks lists the links that a starting node with static peers cannot open. The node must be told of them,
// because a new core assumes that all its links are up.
func (f *faults) downLinks(i uint32) (down []linkEnd) {
	if !f.standingLinks || f.sim.members.on {
		return nil
	}

	peers := f.sim.cfg.Graph.Neighbors(int(i))
	for k := range peers.Len() {
		j := uint32(peers.At(k))
		if f.linkDown(i, j) {
			down = append(down, linkEnd{i, j})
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

// resetLinks tells the nodes that links have broken, and restores the links at once.
func (f *faults) resetLinks(b linkBreaks) {
	broken := f.workingLinks(b)
	restored := f.linksToRestore(b)
	if len(broken) > 0 || len(restored) > 0 {
		for _, each := range b {
			f.watch.Notice(each.number)
		}
	}

	f.notify(gossip.LinkDown, broken)
	f.notify(gossip.LinkUp, restored)
}

// workingLinks lists both ends of the links that are up and that b breaks in at least one direction.
func (f *faults) workingLinks(b linkBreaks) (up []linkEnd) {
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
			if from < to && b.breaksEitherWay(from, to) && !f.linkDown(from, to) {
				up = append(up, linkEnd{from, to}, linkEnd{to, from})
			}
		}
	}
	return up
}

// linksToRestore lists both ends of the links that come up when a break ends. Without standing links, each
// node that was cut off connects to one random node on the other side, which is enough to reconcile their messages.
func (f *faults) linksToRestore(b linkBreaks) []linkEnd {
	if f.sim.members.on {
		return nil // nodes with a membership must find each other themselves
	}
	if f.standingLinks {
		return f.workingLinks(b)
	}

	const tries = 64 // how many random nodes are drawn to find one on the other side
	var links []linkEnd
	for i := range uint32(f.sim.n) {
		if f.dead[i] || !b.names(i) {
			continue
		}
		for range tries {
			j := uint32(f.sim.networkRandom.IntN(f.sim.n))
			if i != j && b.breaksEitherWay(i, j) && !f.linkDown(i, j) {
				links = append(links, linkEnd{i, j}, linkEnd{j, i})
				break
			}
		}
	}
	return links
}

// names reports whether the change that made the break lists a node; see link.Set.Names.
func (b *linkBreak) names(i uint32) bool { return b.links.Names(int(i)) }

// linkDown reports whether a link is down. A cut does not bring a link down, because no node notices a cut.
func (f *faults) linkDown(from, to uint32) bool {
	if f.dead[from] || f.dead[to] {
		return true
	}
	return f.sim.links.HasRules() && f.sim.links.Conditions(int(from), int(to)).IsSeparated
}

// notify tells the node at each of the given ends that its link went up or down.
func (f *faults) notify(kind gossip.EventKind, ends []linkEnd) {
	record := trace.LinkWentUp
	if kind == gossip.LinkDown {
		record = trace.LinkWentDown
	}

	for _, end := range ends {
		node, peer := end.node, end.peer
		switch {
		case f.dead[node]: // it learns nothing
		case f.isPaused(node):
			f.waiting = append(f.waiting, func() { f.notify(kind, []linkEnd{end}) })
		default:
			f.sim.observe(record, node, peer, nil)
			f.sim.step(node, gossip.Event{Kind: kind, Peer: gossip.NodeID(peer + 1)})
		}
	}
}
