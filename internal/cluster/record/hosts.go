package record

import (
	"slices"
	"time"
)

// Machine says where the processes of a network were started. Several machines and containers can share a
// state directory, but the recorded processes can be found only where they were started.
type Machine struct {
	Name string `json:"name"`         // the host name
	ID   string `json:"id,omitempty"` // a hash of /etc/machine-id, which is itself confidential

	// Namespaces names the PID and time namespaces of Linux. Seen from other namespaces, a process has a different ID
	// or start time.
	Namespaces string `json:"namespaces,omitempty"`

	// NetNamespace names the network namespace in which the nodes listen.
	NetNamespace string `json:"net_namespace,omitempty"`
}

// Host is a machine whose slice runs some of the nodes.
type Host struct {
	Name  string `json:"name"`  // the name that is shown to users
	Addr  string `json:"addr"`  // the address of the slice
	Nodes []int  `json:"nodes"` // the IDs of the host's nodes, ascending, including removed nodes
}

// HostIndex returns the position in Hosts of the host of a node; -1 for this machine.
func (r *Network) HostIndex(id int) int {
	return slices.IndexFunc(r.Hosts, func(h Host) bool {
		_, found := slices.BinarySearch(h.Nodes, id)
		return found
	})
}

// HostName returns the name of the host of a node; "" for this machine.
func (r *Network) HostName(id int) string {
	if i := r.HostIndex(id); i >= 0 {
		return r.Hosts[i].Name
	}
	return ""
}

// Job is the job on Nomad that runs the slices of a network. Package nomad registers and removes it.
type Job struct {
	// The user chooses these fields.
	Hosts       int    `json:"hosts"`               // the number of hosts
	Program     string `json:"program"`             // the path of gossip on the hosts; empty means this machine's path
	MemoryBytes int64  `json:"memory_bytes"`        // the memory to reserve on each host; 0 means an estimate
	NodePool    string `json:"node_pool,omitempty"` // empty means Nomad's default

	// The start of the network sets these fields.
	Timeout time.Duration `json:"timeout_ns"` // how long Nomad may take to place the slices
	Nodes   int           `json:"nodes"`      // the number of nodes on each host
	Network string        `json:"network"`
	StartID string        `json:"run"`
	KeyFile string        `json:"key_file"`

	// Env has the environment variables that select the Nomad cluster, so that a command in another shell finds the
	// job.
	Env []string `json:"env"`
}
