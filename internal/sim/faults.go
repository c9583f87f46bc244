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
	sim           *simulation
	applied       int          // number of changes so far
	breakCount    uint32       // the length of log
	log           []*linkBreak // all breaks so far: they lose the packets that are under way
	active        []*linkBreak // the breaks that stop packets now, and the pauses
	dead          []bool       // by node; nil in a run without faults
	startedAt     []uint32     // by node: breakCount when it was last restarted
	waiting       []func()     // the events that paused nodes get when they resume, in order
	leaving       *shutdown    // nil unless nodes are shutting down
	living        int
	standingLinks bool // nodes keep their links open, and learn when these go up or down
}

// onDemandFrom is the size from which the nodes of a complete graph do not keep links to all others. They
// connect for each contact, and do not learn of links that go down, and only of a few that come up.
const onDemandFrom = 2049

// linkBreak says in which links packets are lost, by direction. A pause loses none.
type linkBreak struct {
	at     uint32 // breakCount when it began
	kind   fault.ChangeKind
	number int // of the fault
	links  link.Set
}

func (f *faults) prepare(w *simulation) {
	*f = faults{sim: w, living: w.n, dead: f.dead, startedAt: f.startedAt}
	first, _ := w.cfg.Graph.Adjacency()
	f.standingLinks = first != nil || w.n < onDemandFrom
	if w.members.on {
		f.standingLinks = w.cfg.Protocol.StandingLinks()
	}
	if len(w.cfg.Faults) == 0 {
		f.dead, f.startedAt = nil, nil
		return
	}
	f.dead, f.startedAt = resized(f.dead, w.n), resized(f.startedAt, w.n)
	clear(f.dead)
	clear(f.startedAt)
}

// down reports whether a node is dead.
func (f *faults) down(i uint32) bool { return f.dead != nil && f.dead[i] }

// silent reports whether a node does nothing any more: it is dead, or paused and no change is to come.
func (f *faults) silent(i uint32) bool {
	return f.down(i) || f.applied == len(f.sim.cfg.Faults) && f.isPaused(i)
}

// isPaused reports whether a node is suspended. A crash ends its pauses.
func (f *faults) isPaused(i uint32) bool { return len(f.active) > 0 && f.hasPause(i) }

func (f *faults) hasPause(i uint32) bool {
	return slices.ContainsFunc(f.active, func(b *linkBreak) bool {
		return b.kind == fault.Pause && b.names(i) && !f.gone(i, b.at)
	})
}

// wait keeps an event until its paused node resumes. It then comes after the packets that waited.
func (f *faults) wait(e event) { f.waiting = append(f.waiting, func() { f.sim.queue.push(e) }) }

// gone reports whether a node has crashed since breakCount had the given value.
func (f *faults) gone(i uint32, breakCount uint32) bool {
	return f.dead[i] || f.startedAt[i] > breakCount
}

// blocks reports whether packets from one node to the other are lost now.
func (f *faults) blocks(from, to uint32) bool {
	return f.isEitherSilent(from, to) || f.sim.links.HasRules() && f.sim.links.Conditions(int(from), int(to)).Drops()
}

func (f *faults) isEitherSilent(a, b uint32) bool {
	return f.dead != nil && (f.silent(a) || f.silent(b))
}

// lost reports whether the link broke after a packet was sent, when breakCount had the given value.
func (f *faults) lost(from, to uint32, breakCount uint32) bool {
	return f.breakCount != breakCount &&
		slices.ContainsFunc(f.log[breakCount:], func(b *linkBreak) bool { return b.breaks(from, to) })
}

// breaks reports whether packets from one node to the other are lost.
func (b *linkBreak) breaks(from, to uint32) bool {
	switch b.kind {
	case fault.Pause:
		return false
	case fault.CutEnd: // its links are opened again
		return b.links.Has(int(from), int(to)) || b.links.Has(int(to), int(from))
	}
	return b.links.Has(int(from), int(to))
}

// breaksLink reports whether packets are lost in at least one direction.
func (b *linkBreak) breaksLink(from, to uint32) bool { return b.breaks(from, to) || b.breaks(to, from) }

// breakLinks loses the packets that are under way on the links that a change is about.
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
		separated, f.active = f.upLinks(b), append(f.active, b)
	}
	if faster := c.ApplyTo(&f.sim.links.Model); faster != nil {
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
		f.notify(gossip.LinkUp, f.linksToRestore(f.end(c)))
	case fault.Cut, fault.Pause:
		f.active = append(f.active, f.breakLinks(c))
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
	waited := f.waiting
	f.waiting = nil
	for _, happen := range waited {
		happen() // or wait again, if the node is still paused
	}
	f.sim.tally.recount()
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
		f.dead[id-1], f.startedAt[id-1] = false, f.breakCount
		f.living++
		f.sim.audience.addLiving(uint32(id-1), 1)
	}
	for _, id := range c.Nodes {
		i := uint32(id - 1)
		f.sim.observe(trace.Restarted, i, 0, nil)
		load := f.sim.nodes[i].DriverCount // that of all lives of the node counts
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

// downLinks lists the links that a new node with static peers cannot open. Its core assumes that all are up.
func (f *faults) downLinks(i uint32) (down [][2]uint32) {
	if !f.standingLinks || f.sim.members.on {
		return nil
	}
	peers := f.sim.cfg.Graph.Neighbors(int(i))
	for k := range peers.Len() {
		if j := uint32(peers.At(k)); f.linkDown(i, j) {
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
// node that was cut off connects to one random node on the other side: that is enough to reconcile.
func (f *faults) linksToRestore(b *linkBreak) [][2]uint32 {
	if f.sim.members.on {
		return nil // they must find each other themselves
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

// names reports whether the change named a node, which for a cut means: before the arrow.
func (b *linkBreak) names(i uint32) bool { return b.links.Names(int(i)) }

// linkDown reports whether a link is down. A cut does not bring it down, because no node notices a cut.
func (f *faults) linkDown(from, to uint32) bool {
	return f.dead[from] || f.dead[to] || f.sim.links.HasRules() &&
		f.sim.links.Conditions(int(from), int(to)).IsSeparated
}

// notify tells live nodes that their links to peers went up or down.
func (f *faults) notify(kind gossip.EventKind, links [][2]uint32) {
	record := trace.LinkWentUp
	if kind == gossip.LinkDown {
		record = trace.LinkWentDown
	}
	for _, l := range links {
		switch node, peer := l[0], l[1]; {
		case f.dead[node]:
		case f.isPaused(node):
			f.waiting = append(f.waiting, func() { f.notify(kind, [][2]uint32{l}) })
		default:
			f.sim.observe(record, node, peer, nil)
			f.sim.step(node, gossip.Event{Kind: kind, Peer: gossip.NodeID(peer + 1)})
		}
	}
}
