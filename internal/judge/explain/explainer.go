package explain

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/judge/history"
)

// Explainer answers questions about the values of one run.
type Explainer struct {
	h     *history.History
	nodes []nodeRecord // by node - 1
	types map[uint16]*typeRecord
	links map[link][]*history.Packet // ascending by SentAt
	tries map[link]int               // see mostTries
	isAck map[uint16]bool            // by type, see findAcks

	// hidesValues says that some node got a value without a packet that named it. Any packet may then have
	// brought any value.
	hidesValues   bool
	hasOpaqueType bool // see isOpaque
	Share         Share
}

// Share says how many arrivals of values at nodes have a known sender.
type Share struct {
	Arrivals  int `json:"arrivals"`
	Explained int `json:"explained"`
}

// nodeRecord is what happened at one node.
type nodeRecord struct {
	events  []event // ascending by time
	inbound []int   // the indexes of all packets to it, ascending by SentAt
	arrived []int   // of those that arrived, ascending by EndedAt
	final   *history.Operation

	peers       []int                       // the nodes that it sent packets to, or they to it; ascending
	arrivedFrom map[int16][]*history.Packet // by node, ascending by EndedAt
}

// event is something that changes or shows which values a node has.
type event struct {
	at     time.Duration
	kind   eventKind
	packet int                // of packetArrives and packetLeaves
	op     *history.Operation // of the other kinds, except nodeCrashes
}

type eventKind uint8

const (
	packetArrives eventKind = iota
	packetLeaves
	clientAdds
	readBegins // it shows which values the node still lacked
	readEnds   // it shows which values the node had by now
	nodeCrashes
)

// typeRecord counts what reads showed after a packet of one type had named a value that was new to a node.
type typeRecord struct {
	kept, notKept int
	isRefuted     bool // see evidence.refuted
}

// New examines a run of the broadcast or g-set workload.
func New(h *history.History) *Explainer {
	e := &Explainer{h: h, nodes: make([]nodeRecord, h.Nodes), types: make(map[uint16]*typeRecord),
		links: make(map[link][]*history.Packet), tries: make(map[link]int), isAck: make(map[uint16]bool)}
	e.sortEvents()
	e.sortLinks()
	e.findAcks()
	all := history.Set{{To: int32(len(h.Adds))}}
	for node := 1; node <= h.Nodes; node++ {
		e.scan(node, all, e.learn)
	}
	for node := 1; node <= h.Nodes; node++ {
		e.scan(node, all, func(ev *evidence) {
			if e.Share.Arrivals++; e.cause(ev) >= 0 {
				e.Share.Explained++
			}
		})
	}
	return e
}

func (e *Explainer) sortEvents() {
	add := func(node int, ev event) { e.nodes[node-1].events = append(e.nodes[node-1].events, ev) }
	for _, op := range e.h.Adds {
		add(op.Node, event{at: op.BeganAt, kind: clientAdds, op: op})
	}
	for _, op := range e.h.Operations {
		if !op.IsRead() {
			continue
		}
		add(op.Node, event{at: op.BeganAt, kind: readBegins, op: op})
		add(op.Node, event{at: op.EndedAt, kind: readEnds, op: op})
		if op.Purpose == history.FinalRead {
			e.nodes[op.Node-1].final = op
		}
	}
	for _, crash := range e.h.Crashes {
		add(crash.Node, event{at: crash.At, kind: nodeCrashes})
	}
	for i := range e.h.Packets {
		p := &e.h.Packets[i]
		if p.To < 0 || p.To == p.From {
			continue
		}
		if p.From > 0 && len(p.Names) > 0 {
			add(int(p.From), event{at: p.SentAt, kind: packetLeaves, packet: i})
		}
		e.hasOpaqueType = e.hasOpaqueType || e.isOpaque(i)
		n := &e.nodes[p.To-1]
		if n.inbound = append(n.inbound, i); p.HasArrived() {
			n.arrived = append(n.arrived, i)
		}
		if p.HasArrived() && len(p.Names) > 0 {
			add(int(p.To), event{at: p.EndedAt, kind: packetArrives, packet: i})
		}
	}
	for _, n := range e.nodes {
		slices.SortStableFunc(n.events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
		slices.SortStableFunc(n.arrived, func(a, b int) int {
			return cmp.Compare(e.h.Packets[a].EndedAt, e.h.Packets[b].EndedAt)
		})
	}
}

// sortLinks lists the packets between nodes by their links. It needs the order of arrival from sortEvents.
func (e *Explainer) sortLinks() {
	for i := range e.h.Packets {
		if p := &e.h.Packets[i]; p.From > 0 && p.To > 0 && p.From != p.To {
			e.links[link{p.From, p.To}] = append(e.links[link{p.From, p.To}], p)
		}
	}
	for l := range e.links {
		from, to := &e.nodes[l.from-1], &e.nodes[l.to-1]
		from.peers, to.peers = append(from.peers, int(l.to)), append(to.peers, int(l.from))
	}
	for i := range e.nodes {
		n := &e.nodes[i]
		slices.Sort(n.peers)
		n.peers, n.arrivedFrom = slices.Compact(n.peers), make(map[int16][]*history.Packet)
		for _, packet := range n.arrived {
			p := &e.h.Packets[packet]
			n.arrivedFrom[p.From] = append(n.arrivedFrom[p.From], p)
		}
	}
}
