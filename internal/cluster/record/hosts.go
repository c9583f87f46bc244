package record

import (
	"slices"
	"time"
)

// Machine says where the processes of a network were started. Several machines and containers can share a
// state directory, but the recorded processes can be found only there.
type Machine struct {
	Name string `json:"name"`         // the host name
	ID   string `json:"id,omitempty"` // a hash of /etc/machine-id, which is itself confidential
	// Namespaces names the PID and time namespaces of Linux. In others, a process has another ID or start
	// time.
	Namespaces string `json:"namespaces,omitempty"`
	// NetNamespace names the network namespace in which the nodes listen.
	NetNamespace string `json:"net_namespace,omitempty"`
}

// Host is a machine whose slice runs some of the nodes.
type Host struct {
	Name  string `json:"name"`  // for people
	Addr  string `json:"addr"`  // of the slice
	Nodes []int  `json:"nodes"` // ascending, also those that were removed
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
	Hosts       int    `json:"hosts"`
	Program     string `json:"program"`      // gossip on the hosts; empty means the path that it has here
	MemoryBytes int64  `json:"memory_bytes"` // of each host; 0 means an estimate

	NodePool string `json:"node_pool,omitempty"` // empty means Nomad's default

	// The user chooses the fields above; the start of the network sets the rest.
	Timeout time.Duration `json:"timeout_ns"` // of the placement
	Nodes   int           `json:"nodes"`      // of each host
	Network string        `json:"network"`
	StartID string        `json:"run"`
	KeyFile string        `json:"key_file"`
	Env     []string      `json:"env"` // which Nomad it is, so that another shell finds the job
}
