package recording

import (
	"math"
	"time"

	"gossip/internal/files/nodename"
	"gossip/internal/model/netmodel"
	"gossip/topology"
)

// Recording is a run as the page shows it. Times are in µs since the start of the run, and ascend in each list. Nodes
// and messages are identified by their indexes in IDs and Messages. Long lists, such as Packets, have one array for
// each field, which keeps their JSON small.
type Recording struct {
	Title    string `json:"title"` // the name of the run when it is shown beside another run
	Protocol string `json:"protocol"`

	// Kind, Seed and Groups describe the topology. POST /map needs them to place the nodes.
	Kind   string `json:"kind"`
	Seed   uint64 `json:"seed"`
	Groups []int  `json:"groups"`

	Round    int64     `json:"round"` // the length of a round; 0 if the run has no rounds
	IDs      []int     `json:"ids"`   // the ID of each node
	Edges    []int     `json:"edges"` // a flat list with two nodes for each edge; empty if there are more than maxEdges
	Messages []Message `json:"messages"`

	Names []string `json:"names,omitempty"` // the name of each node; see nodename.Table.Labels
	Note  string   `json:"note,omitempty"`  // one note per line, such as how the file of the topology was read

	// Coordinates has the latitude and the longitude of each node in degrees, or nil for a node without them. It is
	// empty if no node has any.
	Coordinates []*[2]float64 `json:"coordinates,omitempty"`
	InCities    bool          `json:"in_cities,omitempty"` // the coordinates are those of the cities of --latency world

	Partitions []Partition `json:"partitions,omitempty"` // the partitions do not overlap in time

	Faults []simulatedFault `json:"fault_spans,omitempty"` // set only by Simulate
	Pauses []Pause          `json:"pauses,omitempty"`      // set by Simulate, and for a running network

	Observed []finalMetric `json:"observed,omitempty"` // set only by Simulate
	Curves   []curve       `json:"curves,omitempty"`   // set only by Simulate

	Packets    Packets    `json:"packets"`
	Deliveries Deliveries `json:"deliveries"`
	Changes    Changes    `json:"changes"`

	// Newcomers lists the nodes that are absent at the start. In Changes, they are down until they join.
	Newcomers []int `json:"newcomers,omitempty"`
	// Removed lists the nodes of a running network that can no longer report their events. In Changes, they are down.
	Removed []int `json:"removed,omitempty"`
	// Fates says for each of Removed what has happened to it since, such as "removed", "crashed" or "restarted".
	Fates []string `json:"fates,omitempty"`

	// Members is nil for a static network. With a membership, Edges serves only to place the nodes.
	Members *Members `json:"members,omitempty"`
	Overlay *overlay `json:"overlay,omitempty"`         // nil unless the protocol prefers some of its links
	States  *states  `json:"protocol_states,omitempty"` // nil unless a simulated protocol describes its nodes

	Findings *findings `json:"findings,omitempty"` // nil for a running network, and for most traces

	Estimates *estimates `json:"estimates,omitempty"` // nil unless a simulated protocol aggregates

	End    int64 `json:"end"`
	IsReal bool  `json:"is_real,omitempty"` // the run used real processes, which record no control packets
	IsCut  bool  `json:"is_cut,omitempty"`  // the run continues after End, but the rest is too large to show

	cutAt time.Duration // the time of End in the run; set only if IsCut

	audience

	Judged *judgedRun `json:"judged,omitempty"` // nil unless the nodes ran a user's program
}

// Message is a text that a client gave to a node.
type Message struct {
	Text   string `json:"text"`
	Origin int    `json:"origin"`
	At     int64  `json:"at"`
	Key    string `json:"key,omitempty"` // set if the message is a value of this key; see AddValue
}

// Deliveries are the first arrivals of messages.
type Deliveries struct {
	Node    []int   `json:"node"`
	From    []int   `json:"from"` // -1 at the origin, and if the sender is unknown
	At      []int64 `json:"at"`
	Hop     []int   `json:"hop"` // the hop count, or UnknownHop
	Message []int   `json:"message"`

	// Routes has, by index, the deliveries whose path does not follow from From. A node can forward a part without
	// having its message, and a real node that was restarted reports only the copies that it has got since.
	Routes map[int]Route `json:"routes,omitempty"`
}

// Route says how a message reached a node.
type Route struct {
	Path  []int `json:"path"`            // the nodes that the copy or the last part has visited, from the origin on
	Parts int   `json:"parts,omitempty"` // how many parts rebuilt the message; 0 if that is unknown
}

// SetRouteOfNext sets the route of the entry that is added next.
func (d *Deliveries) SetRouteOfNext(route Route) {
	if d.Routes == nil {
		d.Routes = make(map[int]Route)
	}
	d.Routes[len(d.Node)] = route
}

// Add appends one entry.
func (d *Deliveries) Add(node, from int, at int64, hop, message int) {
	d.Node = append(d.Node, node)
	d.From = append(d.From, from)
	d.At = append(d.At, at)
	d.Hop = append(d.Hop, hop)
	d.Message = append(d.Message, message)
}

// Changes say which nodes and links went down or came up.
type Changes struct {
	Node []int   `json:"node"`
	Peer []int   `json:"peer"` // the other end of the link that changed; -1 if Node itself changed
	At   []int64 `json:"at"`
	Up   []bool  `json:"up"`

	// OneWay says for each change whether it affects only the direction from Node to Peer. It is set only in a judged
	// run.
	OneWay []bool `json:"one_way,omitempty"`
}

// Add appends one entry.
func (c *Changes) Add(node, peer int, at int64, up bool) {
	c.Node = append(c.Node, node)
	c.Peer = append(c.Peer, peer)
	c.At = append(c.At, at)
	c.Up = append(c.Up, up)
}

// SetGraph sets what the page needs to draw the network.
func (r *Recording) SetGraph(g *topology.Graph, spec topology.Spec) {
	r.Kind = spec.Kind
	r.Seed = spec.Seed
	r.Groups = topology.Groups(spec, g)

	for id := range g.IDs() {
		r.IDs = append(r.IDs, id)
	}
	r.Names = nodename.FromFile(g.FileInfo()).Labels(r.IDs)
	r.AddNotes(g.FileInfo().Note())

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

// SetCoordinates sets Coordinates from latitudes and longitudes by node ID. If any pair is not a place on the Earth,
// the numbers in the file mean something else, and none of them is used.
func (r *Recording) SetCoordinates(byID map[int][2]float64) {
	coordinates := make([]*[2]float64, len(r.IDs))
	count := 0
	for i, id := range r.IDs {
		at, ok := byID[id]
		if !ok {
			continue
		}

		latitude, longitude := at[0], at[1]
		isOnEarth := math.Abs(latitude) <= 90 && math.Abs(longitude) <= 360 // the same limits as for a graph file
		if !isOnEarth {
			return
		}
		coordinates[i] = &at
		count++
	}

	if count > 0 {
		r.Coordinates = coordinates
	}
}

// PlaceInCities puts the nodes into the cities that --latency world gives them in a run with a seed. The cities replace
// the coordinates of a graph file, because they decide the latencies. Nodes without names get those of their cities.
func (r *Recording) PlaceInCities(seed uint64) {
	r.InCities = true
	r.Coordinates = nil

	var names []string
	for _, city := range netmodel.CitiesOf(len(r.IDs), seed) {
		r.Coordinates = append(r.Coordinates, &[2]float64{city.Latitude, city.Longitude})
		names = append(names, city.Name)
	}
	if r.Names == nil {
		r.Names = names
	}
}
