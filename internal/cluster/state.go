package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/journal"
	"gossip/internal/problem"
	"gossip/internal/secure"
)

const (
	stateFile   = "network.json"
	stateFormat = 4 // raised when older versions must not change the network
	tlsFormat   = 5 // of networks with a KeyFile, which older versions cannot reach
)

// State is what is recorded about a network: enough to find and identify its processes, and to give each
// node its peers.
type State struct {
	Format      int               `json:"format"`
	Network     string            `json:"network"`
	StartID     string            `json:"run"`              // random, different for each start
	BootID      string            `json:"boot_id"`          // of the machine at the start; empty where unknown
	BootNS      int64             `json:"boot_ns"`          // when that booted; stays if its clock is set back
	Machine     Machine           `json:"machine,omitzero"` // zero with Hosts, or if unknown
	CreatedNS   int64             `json:"created_ns"`
	EndedNS     int64             `json:"ended_ns,omitempty"`  // 0 while it runs
	Died        bool              `json:"died,omitempty"`      // its processes ended without a stop
	Forgotten   bool              `json:"forgotten,omitempty"` // it was recorded as stopped from another machine
	Host        string            `json:"host"`
	PortsOrigin int               `json:"ports_origin"` // node i listens on this + i, unless told otherwise
	Topology    Topology          `json:"topology"`
	Protocol    string            `json:"protocol,omitempty"`
	Membership  string            `json:"membership,omitempty"`
	Params      map[string]string `json:"params,omitempty"` // of both, as given
	NextID      int               `json:"next_id"`          // ids are never used twice
	MaxNodes    int               `json:"max_nodes"`        // the largest id of any node; fixed at the start
	StartNodes  int               `json:"start_nodes"`      // the number of nodes at the start
	Durable     bool              `json:"durable,omitempty"`
	Resumed     bool              `json:"resumed,omitempty"`
	NodeArgs    []string          `json:"node_args,omitempty"`
	OwnArgs     map[int][]string  `json:"own_args,omitempty"` // never changes
	Nodes       []NodeState       `json:"nodes"`              // ascending by id
	Faults      []Fault           `json:"faults,omitempty"`   // in force, in the order in which they began

	// Only for a network beyond loopback.
	KeyFile string      `json:"key_file,omitempty"` // all connections prove it, by TLS
	Hosts   []Host      `json:"hosts,omitempty"`    // none if all nodes run on this machine
	Job     *Job        `json:"job,omitempty"`
	key     *secure.Key // nil without a KeyFile

	// What a command is in the middle of. If it is killed, the next one goes on: see Network.finish.
	Changing bool `json:"changing,omitempty"`
	Removing int  `json:"removing,omitempty"` // the id of a node
	Stopping bool `json:"stopping,omitempty"`

	fromBackup bool // the state file is damaged or missing
}

// NodeState is what is recorded about one node.
type NodeState struct {
	ID          int    `json:"id"`
	Addr        string `json:"addr"` // host:port
	PID         int    `json:"pid"`
	StartTime   uint64 `json:"start_time"`       // of the process, see proc.StartTime; 0 where unknown
	Group       int    `json:"group"`            // e.g. the Turán partition, from 0; NoGroup if none
	Peers       string `json:"peers"`            // see State.Peers
	NotInformed bool   `json:"untold,omitempty"` // the node may not know these peers
}

// NoGroup is the group of a node whose topology has no groups, or that joined later.
const NoGroup = -1

// ended reports whether the network was stopped, or was found dead.
func (s *State) ended() bool { return s.EndedNS != 0 }

// node returns the node with the given id. If there is none, the hint of the error lists the nodes.
func (s *State) node(id int) (NodeState, error) {
	i, found := s.position(id)
	if !found {
		return NodeState{}, &problem.Error{Kind: problem.NoSuchNode,
			Text: fmt.Sprintf("network %q has no node %d", s.Network, id),
			Hint: "its nodes are " + human.Ranges(s.ids())}
	}
	return s.Nodes[i], nil
}

func (s *State) position(id int) (int, bool) {
	return slices.BinarySearchFunc(s.Nodes, id, func(n NodeState, id int) int { return n.ID - id })
}

// Group returns the group of a node; NoGroup if the node has none or does not exist.
func (s State) Group(id int) int {
	if at, found := s.position(id); found {
		return s.Nodes[at].Group
	}
	return NoGroup
}

func (s *State) clone() State {
	c := *s
	c.Nodes = slices.Clone(s.Nodes)
	c.Params = maps.Clone(s.Params)
	c.Faults = slices.Clone(s.Faults)
	c.Hosts = slices.Clone(s.Hosts)
	return c
}

// check refuses a state that could make us signal a wrong process or dial a wrong node.
func (s *State) check(network string) error {
	if s.Format < 1 || s.Format > tlsFormat {
		return fmt.Errorf("it has format version %d, but this gossip reads only 1 to %d", s.Format, tlsFormat)
	}
	if s.Network != network {
		return fmt.Errorf("it belongs to network %q", s.Network)
	}
	last := 0
	for _, n := range s.Nodes {
		if n.ID <= last || n.ID >= s.NextID {
			return fmt.Errorf("node IDs are not ascending from 1 to %d", s.NextID-1)
		}
		last = n.ID
		if n.PID <= 1 {
			return fmt.Errorf("node %d cannot have the process ID %d", n.ID, n.PID)
		}
	}
	return nil
}

// ProtocolInfo returns the protocol of the network; the zero value if this version does not know it.
func (s State) ProtocolInfo() gossip.ProtocolInfo {
	row, _ := gossip.LookupProtocol(s.Protocol)
	return row
}

// SpreadsMessages returns an error if the nodes compute something instead, and so refuse messages.
func (s State) SpreadsMessages() error {
	row := s.ProtocolInfo()
	if !row.Aggregates {
		return nil
	}
	return &problem.Error{
		Text: fmt.Sprintf("network %q spreads no messages: its protocol, %s, aggregates "+
			"the values of its nodes", s.Network, row.Name),
		Hint: "gossip list-nodes shows their estimates; to send messages, start a network " +
			"with another --protocol"}
}

// Settings returns the name of the protocol and all its parameters. What this version does not know stays
// as recorded.
func (s State) Settings() (protocol string, params map[string]string) {
	p, err := gossip.NewProtocolOver(s.Membership, s.Protocol, s.Params)
	if err != nil {
		return s.Protocol, maps.Collect(maps.All(s.Params)) // a copy that is never nil: JSON shows an object
	}
	params = make(map[string]string)
	for _, setting := range p.Settings() {
		params[setting.Name] = setting.Value
	}
	return p.Info().Name, params
}

// readState reads the state of a network. It needs no lock, because the file is replaced as a whole.
// Without a file the error is fs.ErrNotExist; for a network out of reach, it has an elsewhereError.
func (d StateDir) readState(network string) (*State, error) {
	file, err := d.readSoundCopy(network)
	if err != nil {
		return nil, err
	}
	s := &file.state
	if err := d.locate(s); err != nil {
		return nil, err
	}
	if !s.ended() {
		if err := s.readKey(); err != nil {
			return nil, &problem.Error{Text: fmt.Sprintf("network %q cannot be reached", network), Err: err,
				Hint: d.abandonHint(network, "restore the key file; if the network no longer runs,")}
		}
		s.noteChanges(file.data)
	}
	return s, nil
}

func (d StateDir) statePath(network string) string {
	return filepath.Join(d.networkDir(network), stateFile)
}

// stateWith returns the state of a running network if a node has this process in it, else nil.
func (d StateDir) stateWith(network string, id, pid int) *State {
	s, err := d.readState(network)
	if err != nil || !s.sameBoot() {
		return nil
	}
	if node, _ := s.node(id); node.PID != pid {
		return nil
	}
	return s
}

// writeState replaces the state file; the caller holds the lock. A crash of the machine leaves the old or
// the new state.
func (d StateDir) writeState(s *State) error {
	data, err := json.MarshalIndent(s, "", " ")
	if data = append(data, '\n'); err == nil {
		err = replaceFile(d.statePath(s.Network), data)
	}
	// Other commands see the change already, so an error here cannot take it back.
	if err == nil && s.Durable {
		d.backUp(s, data)
		_ = errors.Join(journal.SyncPath(d.networkDir(s.Network)), journal.SyncPath(d.Path))
	}
	return stateFailed(err, "write the state of network %q", s.Network)
}

// replaceFile writes aside, flushes and renames. The name aside is fixed, so that killed writers leave at
// most one file.
func replaceFile(path string, data []byte) error {
	aside := path + ".new"
	f, err := os.OpenFile(aside, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil {
		err = os.Rename(aside, path)
	}
	if err != nil {
		os.Remove(aside)
	}
	return err
}
