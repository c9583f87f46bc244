package record

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/link"
)

// The values of Network.Format that this version writes. A network gets a higher format to keep older versions of
// gossip from changing it.
const (
	// PlainFormat is the format of a network that needs none of the higher formats.
	PlainFormat = 4
	// TLSFormat is the format of a network with a KeyFile. Older versions cannot connect to its nodes.
	TLSFormat = 5
	// TopicsFormat is the format of a network in which a node has or had a subscription. Older versions would drop
	// the subscriptions.
	TopicsFormat = 6
	// ConditionsFormat is the format of a network while it has a fault for which Fault.NeedsNewerRelease is true, such
	// as a fault that sets wire.RecentConditions. If RecentConditions gains a field after a release, add a new format.
	ConditionsFormat = 7

	LatestFormat = ConditionsFormat
)

// Network is what is recorded about a network: enough to find and identify its processes, and to start a new process
// for any node. Its JSON is the state file.
type Network struct {
	Format  int    `json:"format"`
	Network string `json:"network"`
	StartID string `json:"run"` // random, different for each start

	// The machine on which the network was started.
	BootID  string  `json:"boot_id"`          // the machine's boot ID at the start; empty where unknown
	BootNS  int64   `json:"boot_ns"`          // the machine's boot time, as seen at the start
	Machine Machine `json:"machine,omitzero"` // zero if the network has Hosts, or if unknown

	CreatedNS int64 `json:"created_ns"`
	EndedNS   int64 `json:"ended_ns,omitempty"`  // 0 while the network runs
	Died      bool  `json:"died,omitempty"`      // the processes ended without a stop
	Forgotten bool  `json:"forgotten,omitempty"` // a user on another machine declared the network stopped

	Host        string `json:"host"`                // the address on which the nodes listen
	PortsOrigin int    `json:"ports_origin"`        // the default port of node i is PortsOrigin + i
	AnyPorts    bool   `json:"any_ports,omitempty"` // the user has left the choice of PortsOrigin to gossip

	Topology   Topology  `json:"topology"`
	File       GraphFile `json:"graph_file,omitzero"`
	Protocol   string    `json:"protocol,omitempty"`
	Membership string    `json:"membership,omitempty"`
	// Params has the parameters of the protocol and the membership, as the user gave them. It also has those whose
	// defaults differ between releases; see catalog.WithCurrentDefaults.
	Params map[string]string `json:"params,omitempty"`

	// Seed is the seed from which the nodes derive their random numbers. It is nil if the network was started without
	// one. Unlike Topology.Seed, it stays the same when the network is restructured.
	Seed *uint64 `json:"seed,omitempty"`

	NextID     int  `json:"next_id"`     // the ID of the next new node; IDs are never used twice
	MaxNodes   int  `json:"max_nodes"`   // the largest ID that a node can get; fixed at the start
	StartNodes int  `json:"start_nodes"` // the number of nodes at the start
	Durable    bool `json:"durable,omitempty"`
	Resumed    bool `json:"resumed,omitempty"`

	// StartSettings has the settings with which the user started a durable network, by the names of their flags. No
	// process starts from them: they only let a resume recognize the original command line. It is nil if an earlier
	// release wrote the record.
	StartSettings map[string]string `json:"start_settings,omitempty"`
	// SetAsideFrom is the name that the network had until a new network took it. A resume clears it.
	SetAsideFrom string `json:"set_aside_from,omitempty"`
	// SliceNetwork is the name under which the slices serve a network that was set aside; otherwise it is empty.
	SliceNetwork string `json:"slice_network,omitempty"`
	// SliceData is what the journals on the slices held at the last stop.
	SliceData DataStatus `json:"slice_data,omitempty"`

	// NodeArgs has additional command-line arguments for every node.
	NodeArgs []string `json:"node_args,omitempty"`
	// OwnArgs has additional arguments for individual nodes, by node ID. Clones of the record share the map, so
	// ChangeTags replaces it instead of changing it.
	OwnArgs map[int][]string `json:"own_args,omitempty"`
	// Rules has what the user has set for all nodes, including those that are added later.
	Rules Rules `json:"rules,omitzero"`

	Nodes  []Node  `json:"nodes"`            // ascending by ID
	Faults []Fault `json:"faults,omitempty"` // the active faults, in the order in which they began

	// The data of the faults latency-table and upload. Each field is nil unless its fault is active.
	LatencyTable *link.Table   `json:"latency_table,omitempty"`
	Uploads      *link.Uploads `json:"uploads,omitempty"`
	// Covered has the link settings that apply again when an injected one of the same name ends, oldest first.
	Covered []CoveredSetting `json:"covered,omitempty"`

	// KeyFile is the path of the TLS key, which both ends of every connection must have. It is empty without TLS.
	KeyFile string `json:"key_file,omitempty"`
	Hosts   []Host `json:"hosts,omitempty"` // empty if all nodes run on this machine
	Job     *Job   `json:"job,omitempty"`   // nil unless Nomad runs the slices

	// The operation that a command is in the middle of. If the command is killed, the next command completes the
	// operation; see package cluster.
	Changing bool `json:"changing,omitempty"`
	Removing int  `json:"removing,omitempty"` // the ID of the node that is being removed, or 0
	Stopping bool `json:"stopping,omitempty"`
}

// Node is what is recorded about one node. Its peers and topics are those with which its next process starts. A running
// process owns its peers and topics, which clients can change; see Network.Adopt.
type Node struct {
	ID        int    `json:"id"`
	Addr      string `json:"addr"` // host:port
	PID       int    `json:"pid"`
	StartTime uint64 `json:"start_time"` // the start time of the process, see proc.StartTime; 0 where unknown

	Starts int `json:"starts,omitempty"` // the number of processes that the node has had

	Group  int    `json:"group"`            // the node's group, such as its zone, counted from 0; or NoGroup
	Peers  string `json:"peers"`            // see Network.Peers
	Topics string `json:"topics,omitempty"` // the subscribed topics, ascending and separated by commas

	// Pending names the changes of commands that the running process has yet to receive.
	Pending Pending `json:"pending,omitzero"`
	// Untold is what earlier releases wrote in place of Pending; see Network.ConvertUntold.
	Untold bool `json:"untold,omitempty"`

	// PendingTags lists tag names, separated by spaces. The record has a change of each of these tags that the node may
	// not have received.
	PendingTags string `json:"pending_tags,omitempty"`

	// Outbound has the IDs of the peers that the node has dialed, and Inbound has the IDs of the peers that have
	// dialed the node. The IDs are separated by spaces. For a peer in neither list, the direction is unknown.
	Outbound string `json:"outbound,omitempty"`
	Inbound  string `json:"inbound,omitempty"`
}

// DataStatus says whether the journals of a durable network hold messages or keys.
type DataStatus string

// The values of DataStatus.
const (
	DataSaved   DataStatus = "saved"
	DataNone    DataStatus = "none"
	DataUnknown DataStatus = "unknown" // a journal could not be read, or its slice did not answer
)

// NoGroup is the group of a node whose topology has no groups, or that joined later.
const NoGroup = -1

// HasEnded reports whether the network was stopped, or was found dead.
func (r *Network) HasEnded() bool { return r.EndedNS != 0 }

// Node returns the node with the given ID. If there is none, the hint of the error lists the nodes.
func (r *Network) Node(id int) (Node, error) {
	i, found := r.Position(id)
	if !found {
		names := r.Names()
		return Node{}, &problem.Error{Kind: problem.NoSuchNode,
			Text: fmt.Sprintf("network %q has no node %s", r.Network, text.Page{Label: names.Label}.Node(id)),
			Hint: cmp.Or(names.NumberHint(fmt.Sprint(id)), "its nodes are "+text.Ranges(r.IDs()))}
	}
	return r.Nodes[i], nil
}

// Position returns the index of a node in Nodes, and whether the node exists.
func (r *Network) Position(id int) (int, bool) {
	return slices.BinarySearchFunc(r.Nodes, id, func(n Node, id int) int { return n.ID - id })
}

// Group returns the group of a node; NoGroup if the node has none or does not exist.
func (r Network) Group(id int) int {
	if at, found := r.Position(id); found {
		return r.Nodes[at].Group
	}
	return NoGroup
}

// Clone returns a copy whose nodes, parameters, faults and hosts can be changed without changing the original.
func (r *Network) Clone() Network {
	c := *r
	c.Nodes = slices.Clone(r.Nodes)
	c.Params = maps.Clone(r.Params)
	c.Faults = slices.Clone(r.Faults)
	c.Covered = slices.Clone(r.Covered)
	c.Hosts = slices.Clone(r.Hosts)
	return c
}

// Validate refuses a record that could make a command signal a wrong process or dial a wrong node.
func (r *Network) Validate(network string) error {
	if r.Format < 1 || r.Format > LatestFormat {
		return fmt.Errorf("it has format version %d, but this gossip reads only 1 to %d", r.Format, LatestFormat)
	}
	if r.Network != network {
		return fmt.Errorf("it belongs to network %q", r.Network)
	}
	if r.NextID > text.MaxNodeID+1 {
		return fmt.Errorf("the next node cannot have the ID %d", r.NextID)
	}

	last := 0
	for _, n := range r.Nodes {
		if n.ID <= last || n.ID >= r.NextID {
			return fmt.Errorf("node IDs are not ascending from 1 to %d", r.NextID-1)
		}
		last = n.ID
		if n.PID <= 1 { // 1 is init, and a signal to a lower number goes to a whole group of processes
			return fmt.Errorf("node %d cannot have the process ID %d", n.ID, n.PID)
		}
		if err := n.checkTopics(); err != nil {
			return err
		}
	}
	return r.LatencyTable.Validate()
}

// WasStopped reports whether the network was stopped, or is being stopped. If it is false although the network has no
// processes, the network has died.
func (r *Network) WasStopped() bool { return (r.HasEnded() && !r.Died) || r.Stopping }

// IDs returns the IDs of all nodes, ascending.
func (r *Network) IDs() []int { return IDsOf(r.Nodes) }

// IDsOf returns the IDs of some nodes, in their order.
func IDsOf(nodes []Node) []int {
	ids := make([]int, len(nodes))
	for i, node := range nodes {
		ids[i] = node.ID
	}
	return ids
}

// SetProcesses copies the process IDs, start times and counts of starts of some nodes into the record.
func (r *Network) SetProcesses(nodes []Node) {
	for _, node := range nodes {
		if at, found := r.Position(node.ID); found {
			r.Nodes[at].PID = node.PID
			r.Nodes[at].StartTime = node.StartTime
			r.Nodes[at].Starts = node.Starts
		}
	}
}

// JournalsName returns the name of the directory of the journals. A later network of the same name gets a different
// directory.
func (r *Network) JournalsName() string { return fmt.Sprint("journals-", r.CreatedNS) }
