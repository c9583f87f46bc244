package explain

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"gossip/internal/judge/history"
)

// Explainer answers questions about the values of one run.
type Explainer struct {
	h     *history.History
	nodes []nodeRecord               // indexed by node ID - 1
	types map[uint16]*typeRecord     // what the reads showed about each packet type
	links map[link][]*history.Packet // the packets of each link, ascending by SentAt
	tries map[channel]int            // the cached results of mostTries
	isAck map[uint16]bool            // whether each packet type is an acknowledgement; see findAcks

	keepsOvertakenOf map[uint16]bool               // the cached results of keepsOvertaken
	firstAcks        map[sentValue]*history.Packet // the cached results of firstAck
	retriesAfterAck  func() bool                   // returns the cached result of findRetryAfterAck
	hasRetried       func() bool                   // returns the cached result of findRetry
	batchedOrigins   map[link]map[int]bool         // the cached results of findBatchedOrigins

	// hidesValues reports whether some node got a value without a packet that named it. Any packet may then have
	// brought any value.
	hidesValues bool

	hasOpaqueType bool // isOpaque is true for some packet

	Share Share // counts the arrivals of all values in the run
}

// Share says how many arrivals of values at nodes have a known sender.
type Share struct {
	Arrivals  int `json:"arrivals"`
	Explained int `json:"explained"`
}

// nodeRecord is what happened at one node.
type nodeRecord struct {
	events  []event            // ascending by time
	inbound []int              // the indexes of all packets to the node, ascending by SentAt
	arrived []int              // the indexes of the packets that arrived at the node, ascending by EndedAt
	final   *history.Operation // the final read; nil if the node did not answer one

	peers       []int                       // the nodes that this node exchanged packets with, ascending
	arrivedFrom map[int16][]*history.Packet // the packets that arrived, by sender and ascending by EndedAt
}

// event is something that changes or shows which values a node has.
type event struct {
	at     time.Duration
	kind   eventKind
	packet int                // the index of the packet, for packetArrives and packetLeaves
	op     *history.Operation // the operation, for clientAdds, readBegins and readEnds
}

type eventKind uint8

const (
	packetArrives eventKind = iota
	packetLeaves
	clientAdds
	readBegins // at this time, the node lacked every value that the read does not return
	readEnds   // by this time, the node had every value that the read returns
	nodeCrashes
)

// typeRecord counts what reads showed after a packet of one type had named a value that was new to a node.
type typeRecord struct {
	kept      int  // how often a read then returned the value
	notKept   int  // how often a read still lacked the value
	isRefuted bool // a read lacked the value even after raceTime; see evidence.refuted
}

// New examines a run of the broadcast or g-set workload.
func New(h *history.History) *Explainer {
	e := &Explainer{
		h:     h,
		nodes: make([]nodeRecord, h.Nodes),
		types: make(map[uint16]*typeRecord),
		links: make(map[link][]*history.Packet),
		tries: make(map[channel]int),
		isAck: make(map[uint16]bool),

		keepsOvertakenOf: make(map[uint16]bool),
		firstAcks:        make(map[sentValue]*history.Packet),
		batchedOrigins:   make(map[link]map[int]bool),
	}
	e.hasRetried = sync.OnceValue(e.findRetry)
	e.retriesAfterAck = sync.OnceValue(e.findRetryAfterAck)
	e.indexByNode()
	e.indexByLink()
	e.findAcks()

	// The first pass learns what the packet types do. The second pass needs this to find the senders.
	all := history.Set{{From: 0, To: int32(len(h.Adds))}} // all submitted values
	for node := 1; node <= h.Nodes; node++ {
		e.scan(node, all, e.learn)
	}
	for node := 1; node <= h.Nodes; node++ {
		e.scan(node, all, func(ev *evidence) {
			e.Share.Arrivals++
			if e.cause(ev) >= 0 {
				e.Share.Explained++
			}
		})
	}
	return e
}

// indexByNode fills in the events, the incoming packets and the final read of each node.
func (e *Explainer) indexByNode() {
	for _, op := range e.h.Adds {
		e.addEvent(op.Node, event{at: op.BeganAt, kind: clientAdds, op: op})
	}
	for _, op := range e.h.Operations {
		if !op.IsSuccessfulRead() {
			continue
		}
		e.addEvent(op.Node, event{at: op.BeganAt, kind: readBegins, op: op})
		e.addEvent(op.Node, event{at: op.EndedAt, kind: readEnds, op: op})
		if op.Purpose == history.FinalRead {
			e.nodes[op.Node-1].final = op
		}
	}
	for _, crash := range e.h.Crashes {
		e.addEvent(crash.Node, event{at: crash.At, kind: nodeCrashes})
	}
	for i := range e.h.Packets {
		e.indexPacket(i)
	}

	for _, n := range e.nodes {
		slices.SortStableFunc(n.events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
		slices.SortStableFunc(n.arrived, func(a, b int) int {
			return cmp.Compare(e.h.Packets[a].EndedAt, e.h.Packets[b].EndedAt)
		})
	}
}

// indexPacket adds a packet to the records of its nodes. It skips packets to a service or to the sender itself.
func (e *Explainer) indexPacket(i int) {
	p := &e.h.Packets[i]
	if p.IsToService() || p.To == p.From {
		return
	}

	if p.IsFromNode() && len(p.NamedValues) > 0 {
		e.addEvent(int(p.From), event{at: p.SentAt, kind: packetLeaves, packet: i})
	}
	if !e.hasOpaqueType {
		e.hasOpaqueType = e.isOpaque(i)
	}

	receiver := &e.nodes[p.To-1]
	receiver.inbound = append(receiver.inbound, i)
	if !p.HasArrived() {
		return
	}
	receiver.arrived = append(receiver.arrived, i)
	if len(p.NamedValues) > 0 {
		e.addEvent(int(p.To), event{at: p.EndedAt, kind: packetArrives, packet: i})
	}
}

func (e *Explainer) addEvent(node int, added event) {
	n := &e.nodes[node-1]
	n.events = append(n.events, added)
}

func isBetweenNodes(p *history.Packet) bool {
	return p.IsFromNode() && !p.IsToService() && p.From != p.To
}

// indexByLink groups the packets between nodes by link, and finds the peers of each node. It needs the order of
// arrival from indexByNode.
func (e *Explainer) indexByLink() {
	for i := range e.h.Packets {
		if p := &e.h.Packets[i]; isBetweenNodes(p) {
			l := link{p.From, p.To}
			e.links[l] = append(e.links[l], p)
		}
	}

	for l := range e.links {
		from, to := &e.nodes[l.from-1], &e.nodes[l.to-1]
		from.peers = append(from.peers, int(l.to))
		to.peers = append(to.peers, int(l.from))
	}

	for i := range e.nodes {
		n := &e.nodes[i]
		slices.Sort(n.peers)
		n.peers = slices.Compact(n.peers)

		n.arrivedFrom = make(map[int16][]*history.Packet)
		for _, packet := range n.arrived {
			p := &e.h.Packets[packet]
			n.arrivedFrom[p.From] = append(n.arrivedFrom[p.From], p)
		}
	}
}
