package gossip

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// driver runs many nodes in one goroutine, with virtual time and without sockets. It keeps the packets in
// flight and the timers. A seed decides what happens next.
type driver struct {
	t        *testing.T
	rng      *rand.Rand
	now      time.Duration
	protocol *Protocol
	limits   Limits // of the nodes that start from now on
	nodes    map[NodeID]*Node
	peers    map[NodeID]*PeerList
	links    map[[2]NodeID][]Packet // packets in flight, by sender and receiver
	busy     [][2]NodeID            // links with packets in flight, in a fixed order
	up       map[[2]NodeID]bool
	slow     map[[2]NodeID]bool // packets on these links do not arrive
	gone     map[NodeID]bool    // crashed
	clock    []timer            // ascending by time
	log      *strings.Builder

	chaos     chaos
	lost      map[[2]NodeID]bool // links that lost a packet, until it is reported to the receiver
	sent      map[PacketKind]int
	notices   map[PacketKind]int // in the packets sent
	delivered map[NodeID]map[Key]bool
	mass      SumWeight // that must be in the network: all that came in, minus all that was lost
	peak      float64   // its largest value so far
}

// chaos says how many percent of the packets go wrong on links that are up.
type chaos struct{ loss, duplicate, reorder int }

type timer struct {
	at    time.Duration
	node  NodeID
	core  *Node // a restarted node does not get the timers that it set before
	timer Timer
}

// mustStep is Step for an event that must be accepted.
func (n *Node) mustStep(now time.Duration, ev Event, actions []Action) []Action {
	actions, err := n.Step(now, ev, actions)
	if err != nil {
		panic(err)
	}
	return actions
}

// newDriver connects nodes that flood. All links are up.
func newDriver(t *testing.T, seed uint64, edges [][2]NodeID) *driver {
	t.Helper()
	return newDriverOf(t, seed, "flood", nil, edges)
}

// newDriverOf connects nodes with the given protocol.
func newDriverOf(t *testing.T, seed uint64, name string, params map[string]string,
	edges [][2]NodeID) *driver {
	t.Helper()
	protocol, err := NewProtocol(name, params)
	require.NoError(t, err)
	d := &driver{
		t: t, rng: rand.New(rand.NewPCG(seed, 1)), now: 1000 * time.Second, protocol: protocol,
		nodes: map[NodeID]*Node{}, peers: map[NodeID]*PeerList{}, gone: map[NodeID]bool{},
		links: map[[2]NodeID][]Packet{}, up: map[[2]NodeID]bool{}, lost: map[[2]NodeID]bool{},
		sent: map[PacketKind]int{}, notices: map[PacketKind]int{}, delivered: map[NodeID]map[Key]bool{},
	}
	for _, e := range edges {
		d.node(e[0])
		d.node(e[1])
	}
	for _, e := range edges {
		d.join(e[0], e[1])
	}
	d.settle(10*len(edges) + 1) // the reconciliation of empty stores
	clear(d.sent)
	return d
}

func (d *driver) node(id NodeID) *Node {
	d.t.Helper()
	if d.nodes[id] == nil {
		d.peers[id] = new(PeerList)
		d.start(id)
	}
	return d.nodes[id]
}

// start replaces a node by a new one without messages.
func (d *driver) start(id NodeID) {
	d.t.Helper()
	source := rand.New(rand.NewPCG(uint64(id), d.rng.Uint64()))
	n, err := New(Config{ID: id, Peers: d.peers[id], Protocol: d.protocol, Value: float64(id), Rand: source,
		Limits: d.limits})
	require.NoError(d.t, err)
	d.nodes[id] = n
	d.delivered[id] = map[Key]bool{}
	delete(d.gone, id)
	d.weigh(n.SumWeight(), 1)
	d.step(id, Event{Kind: Start})
	for _, peer := range *d.peers[id] {
		if !d.up[[2]NodeID{id, peer}] {
			d.step(id, Event{Kind: LinkDown, Peer: peer})
		}
	}
}

// weigh counts mass that comes into the network (sign 1) or is lost (sign -1).
func (d *driver) weigh(s SumWeight, sign float64) {
	d.mass.Sum += sign * s.Sum
	d.mass.Weight += sign * s.Weight
	d.peak = max(d.peak, math.Abs(d.mass.Sum), d.mass.Weight)
}

// drop loses all packets on a link.
func (d *driver) drop(link [2]NodeID) {
	for _, p := range d.links[link] {
		d.weigh(p.Mass(), -1)
	}
	delete(d.links, link)
	d.busy = slices.DeleteFunc(d.busy, func(k [2]NodeID) bool { return k == link })
}

// join makes two nodes peers and brings the link between them up.
func (d *driver) join(a, b NodeID) {
	d.t.Helper()
	d.node(a)
	d.node(b)
	*d.peers[a] = append(*d.peers[a], b)
	*d.peers[b] = append(*d.peers[b], a)
	d.setLink(a, b, true)
}

// setLink brings a link up or down. When it goes down, its packets are lost.
func (d *driver) setLink(a, b NodeID, up bool) {
	d.t.Helper()
	kind := LinkDown
	if up {
		kind = LinkUp
	}
	for _, end := range [][2]NodeID{{a, b}, {b, a}} {
		d.up[end] = up
		if !up {
			d.drop(end)
		}
	}
	for _, end := range [][2]NodeID{{a, b}, {b, a}} {
		if !d.gone[end[0]] {
			d.step(end[0], Event{Kind: kind, Peer: end[1]})
		}
	}
}

// crash ends a node without a Leave. restart starts it again without messages.
func (d *driver) crash(id NodeID) {
	d.t.Helper()
	d.gone[id] = true
	d.weigh(d.nodes[id].SumWeight(), -1)
	for _, peer := range *d.peers[id] {
		if d.up[[2]NodeID{id, peer}] {
			d.setLink(id, peer, false)
		}
	}
}

func (d *driver) restart(id NodeID) {
	d.t.Helper()
	d.start(id)
	for _, peer := range *d.peers[id] {
		if !d.gone[peer] {
			d.setLink(id, peer, true)
		}
	}
}

func (d *driver) publish(id NodeID, text string, relays uint8) Key {
	d.t.Helper()
	d.step(id, Event{Kind: Publish, Text: text, Relays: relays})
	store := d.nodes[id].Store()
	return store.At(store.End() - 1).Message.Key
}

func (d *driver) step(id NodeID, ev Event) {
	d.t.Helper()
	d.now++
	core := d.nodes[id]
	for _, a := range core.mustStep(d.now, ev, nil) {
		switch a.Kind {
		case SetTimer:
			at, _ := slices.BinarySearchFunc(d.clock, a.At,
				func(t timer, at time.Duration) int { return cmp.Compare(t.at, at) })
			d.clock = slices.Insert(d.clock, at, timer{a.At, id, core, a.Timer})
		case Deliver:
			d.logf("  %s", describe(id, a))
			key := a.Packet.Message.Key
			require.False(d.t, d.delivered[id][key], "node %d delivers %v twice", id, key)
			d.delivered[id][key] = true
		case Send:
			d.logf("  %s", describe(id, a))
			d.send([2]NodeID{id, a.Peer}, a.Packet)
		}
	}
}

// send puts a packet on a link.
func (d *driver) send(link [2]NodeID, p Packet) {
	if !d.up[link] {
		d.weigh(p.Mass(), -1)
		return
	}
	d.sent[p.Kind]++
	if c := p.Control; c != nil {
		d.notices[p.Kind] += len(c.Notices)
	}
	if d.rng.IntN(100) < d.chaos.loss {
		d.weigh(p.Mass(), -1)
		d.lost[link] = true
		return
	}
	if len(d.links[link]) == 0 && !d.slow[link] {
		d.busy = append(d.busy, link)
	}
	d.links[link] = append(d.links[link], p)
	if d.rng.IntN(100) < d.chaos.duplicate {
		d.links[link] = append(d.links[link], p)
		d.weigh(p.Mass(), 1)
	}
}

// wake lets packets arrive on all links again.
func (d *driver) wake() {
	d.slow = nil
	for _, e := range slices.SortedFunc(maps.Keys(d.links),
		func(a, b [2]NodeID) int { return slices.Compare(a[:], b[:]) }) {
		if len(d.links[e]) > 0 && !slices.Contains(d.busy, e) {
			d.busy = append(d.busy, e)
		}
	}
}

// move delivers a packet on a random link.
func (d *driver) move() {
	d.t.Helper()
	i := d.rng.IntN(len(d.busy))
	link := d.busy[i]
	at := 0
	if d.rng.IntN(100) < d.chaos.reorder {
		at = d.rng.IntN(len(d.links[link]))
	}
	d.arrive(i, at)
}

// arrive delivers the packet at a position of the i-th busy link.
func (d *driver) arrive(i, at int) {
	d.t.Helper()
	link := d.busy[i]
	p := d.links[link][at]
	if d.links[link] = slices.Delete(d.links[link], at, at+1); len(d.links[link]) == 0 {
		d.busy = slices.Delete(d.busy, i, i+1)
	}
	require.NoError(d.t, d.nodes[link[1]].Check(link[0], p))
	d.logf("%d > %d: %s", link[0], link[1], describePacket(p))
	d.step(link[1], Event{Kind: Receive, Peer: link[0], Packet: &p})
}

// settle delivers packets until none is in flight. No timer fires. It fails if that takes more than bound
// packets.
func (d *driver) settle(bound int) {
	d.t.Helper()
	for moved := 0; len(d.busy) > 0; moved++ {
		require.Less(d.t, moved, bound, "the protocol does not come to rest")
		d.move()
	}
}

// elapse lets time pass. Packets take up to 2 ms, and timers fire.
func (d *driver) elapse(span time.Duration) {
	d.t.Helper()
	end := d.now + span
	for {
		due := len(d.clock) > 0 && d.clock[0].at <= d.now
		switch {
		case due:
			d.fire()
		case len(d.busy) > 0:
			d.now += time.Duration(d.rng.IntN(1 + int(2*time.Millisecond)/len(d.busy)))
			d.move()
		case len(d.clock) > 0 && d.clock[0].at <= end:
			d.now = d.clock[0].at
		default:
			d.now = max(d.now, end)
			return
		}
		if d.now >= end && !due {
			return
		}
	}
}

// stall lets time pass without any arrival. Timers fire.
func (d *driver) stall(span time.Duration) {
	d.t.Helper()
	end := d.now + span
	for len(d.clock) > 0 && d.clock[0].at <= end {
		d.now = max(d.now, d.clock[0].at)
		d.fire()
	}
	d.now = max(d.now, end)
}

// fire fires the first timer.
func (d *driver) fire() {
	d.t.Helper()
	t := d.clock[0]
	d.clock = d.clock[1:]
	if !d.gone[t.node] && d.nodes[t.node] == t.core {
		d.logf("timer of %d", t.node)
		d.step(t.node, Event{Kind: TimerFired, Timer: t.timer})
	}
}

func (d *driver) logf(format string, args ...any) {
	if d.log != nil {
		fmt.Fprintf(d.log, format+"\n", args...)
	}
}

func describe(id NodeID, a Action) string {
	if a.Kind == Deliver {
		return fmt.Sprintf("%d delivers %q by %v", id, a.Packet.Message.Text, a.Packet.Path.AppendIDs(nil))
	}
	return fmt.Sprintf("%d sends to %d: %s", id, a.Peer, describePacket(a.Packet))
}

func describePacket(p Packet) string {
	switch p.Kind {
	case Relay:
		return fmt.Sprintf("%q by %v", p.Message.Text, p.Path.AppendIDs(nil))
	case Repair:
		return fmt.Sprintf("repair %q by %v", p.Message.Text, p.Path.AppendIDs(nil))
	case Sync:
		return describeSync(&p.Control.Sync)
	}
	s := p.Kind.String()
	switch p.Kind {
	case Push:
		s += fmt.Sprintf(" %v with weight %v", p.SumWeight.Sum, p.SumWeight.Weight)
	case Exchange, Correct:
		s += fmt.Sprint(" ", p.SumWeight.Sum)
	}
	if p.Control != nil {
		for _, n := range p.Control.Notices {
			s += fmt.Sprintf(" (message of %d: %d)", n.Origin, n.Value)
		}
	}
	return s
}

func describeSync(p *SyncPacket) string {
	s := fmt.Sprintf("ask %d:", p.Session)
	if p.Reply {
		s = fmt.Sprintf("answer %d:", p.Session)
	}
	for _, r := range p.Ranges {
		if r.List {
			s += fmt.Sprintf(" a list of %d", len(r.Keys))
		} else {
			s += fmt.Sprintf(" a fingerprint of %d", r.Count)
		}
	}
	if len(p.Want) > 0 {
		s += fmt.Sprintf(" wants %d", len(p.Want))
	}
	return s
}

// paths returns how many paths of a message a node has stored.
func (d *driver) paths(id NodeID, key Key) int {
	i, ok := d.nodes[id].Store().Find(key)
	if !ok {
		return 0
	}
	return len(d.nodes[id].Store().At(i).Arrivals)
}

// ids returns the living nodes in ascending order.
func (d *driver) ids() []NodeID {
	var ids []NodeID
	for id := range d.nodes {
		if !d.gone[id] {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}
