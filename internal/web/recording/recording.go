package recording

import (
	"math"

	"gossip/internal/files/nodename"
	"gossip/topology"
)

// Recording is a run as the page shows it. Times are in µs since its start, and ascend in each list. Nodes
// and messages are indexes. Lists of things have an array for each field, which makes them small as JSON.
type Recording struct {
	Title    string    `json:"title"` // names it beside another one
	Protocol string    `json:"protocol"`
	Kind     string    `json:"kind"` // of the topology, with Seed and Groups: for POST /map
	Seed     uint64    `json:"seed"`
	Groups   []int     `json:"groups"`
	Round    int64     `json:"round"` // the length of a round; 0 if there are none
	IDs      []int     `json:"ids"`   // by index
	Edges    []int     `json:"edges"` // pairs of indexes; empty if there are more than maxEdges
	Messages []Message `json:"messages"`

	Names []string `json:"names,omitempty"` // by index, see nodename.Table.Labels
	Note  string   `json:"note,omitempty"`  // how the files of the topology and of the latencies were read

	// Coordinates has the latitude and the longitude of each node in degrees, or nil for a node without them. It is
	// empty if no node has any.
	Coordinates []*[2]float64 `json:"coordinates,omitempty"`
	Partitions  []Partition   `json:"partitions,omitempty"` // they do not overlap

	Faults []simulatedFault `json:"fault_spans,omitempty"` // only of a simulation that the page has asked for

	Packets    Packets    `json:"packets"`
	Deliveries Deliveries `json:"deliveries"`
	Changes    Changes    `json:"changes"`
	Members    *Members   `json:"members,omitempty"`         // nil for static; else Edges only place the nodes
	Overlay    *overlay   `json:"overlay,omitempty"`         // nil unless the protocol prefers some of its links
	States     *states    `json:"protocol_states,omitempty"` // nil unless a simulated protocol describes its nodes
	End        int64      `json:"end"`
	IsReal     bool       `json:"is_real,omitempty"` // the same run in real processes, which record no control packets
	IsCut      bool       `json:"is_cut,omitempty"`  // the run goes on after End, but is too large to show

	audience

	Judged *judgedRun `json:"judged,omitempty"` // nil unless the nodes ran a user's program
}

// Message is a text that a client gave to a node.
type Message struct {
	Text   string `json:"text"`
	Origin int    `json:"origin"`
	At     int64  `json:"at"`
	Key    string `json:"key,omitempty"` // it is a value of this key, see AddValue
}

// Deliveries are the first arrivals of messages.
type Deliveries struct {
	Node    []int   `json:"node"`
	From    []int   `json:"from"` // -1 at the origin, and if the sender is unknown
	At      []int64 `json:"at"`
	Hop     []int   `json:"hop"` // or UnknownHop
	Message []int   `json:"message"`
}

// Add appends one entry.
func (d *Deliveries) Add(node, from int, at int64, hop, message int) {
	d.Node, d.From = append(d.Node, node), append(d.From, from)
	d.At, d.Hop = append(d.At, at), append(d.Hop, hop)
	d.Message = append(d.Message, message)
}

// Changes say which nodes and links went down or came up.
type Changes struct {
	Node []int   `json:"node"`
	Peer []int   `json:"peer"` // -1: the node itself, else its link to this one
	At   []int64 `json:"at"`
	Up   []bool  `json:"up"`

	OneWay []bool `json:"one_way,omitempty"` // only the direction from Node to Peer; only in a judged run
}

// Add appends one entry.
func (c *Changes) Add(node, peer int, at int64, up bool) {
	c.Node, c.Peer = append(c.Node, node), append(c.Peer, peer)
	c.At, c.Up = append(c.At, at), append(c.Up, up)
}

// SetGraph sets what the page needs to draw the network.
func (r *Recording) SetGraph(g *topology.Graph, spec topology.Spec) {
	r.Kind, r.Seed, r.Groups = spec.Kind, spec.Seed, topology.Groups(spec, g)
	for id := range g.IDs() {
		r.IDs = append(r.IDs, id)
	}
	r.Names, r.Note = nodename.FromFile(g.FileInfo()).Labels(r.IDs), g.FileInfo().Note()
	coordinates := make(map[int][2]float64)
	for i, id := range r.IDs {
		if at, ok := g.Position(i); ok {
			coordinates[id] = [2]float64{at.Latitude, at.Longitude}
		}
	}
	r.SetCoordinates(coordinates)
	if g.EdgeCount() > maxEdges {
		return
	}
	for a, b := range g.Pairs() {
		from, _ := g.Index(a)
		to, _ := g.Index(b)
		r.Edges = append(r.Edges, from, to)
	}
}

// SetCoordinates takes latitudes and longitudes by node ID. If one is no place on the Earth, the file means
// something else by them, and none is used.
func (r *Recording) SetCoordinates(byID map[int][2]float64) {
	coordinates, count := make([]*[2]float64, len(r.IDs)), 0
	for i, id := range r.IDs {
		if at, ok := byID[id]; ok {
			if !(math.Abs(at[0]) <= 90 && math.Abs(at[1]) <= 360) {
				return
			}
			coordinates[i] = &at
			count++
		}
	}
	if count > 0 {
		r.Coordinates = coordinates
	}
}
