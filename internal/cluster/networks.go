package cluster

import (
	"context"
	"errors"
	"io/fs"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
)

// NetworkStatus says whether a network runs.
type NetworkStatus string

// The values of NetworkStatus.
const (
	Starting      NetworkStatus = "starting"  // it is being started by another command
	Running       NetworkStatus = "running"   // every node's process runs
	PartlyRunning NetworkStatus = "partly"    // some processes have died, or are unreachable
	Stopped       NetworkStatus = "stopped"   // it was stopped; its logs are still there
	Died          NetworkStatus = "died"      // all its processes have ended, though nobody stopped it
	Damaged       NetworkStatus = "damaged"   // its state file cannot be read
	Elsewhere     NetworkStatus = "elsewhere" // it was started on another machine, or in another container
)

// Summary describes one network in the list of all.
type Summary struct {
	Network   string          `json:"network"`
	Condition NetworkStatus   `json:"state"`
	Nodes     int             `json:"nodes"` // the number of nodes; for an ended network, at its end
	Alive     int             `json:"alive"`
	Topology  record.Topology `json:"topology"`

	Host        string   `json:"host"`            // the address on which the nodes listen
	Hosts       []string `json:"hosts,omitempty"` // the names of the other machines; if there are any, Host is empty
	PortsOrigin int      `json:"ports_origin"`

	CreatedNS int64  `json:"started_ns"`         // Unix ns
	EndedNS   int64  `json:"ended_ns,omitempty"` // 0 while the network runs
	Durable   bool   `json:"durable,omitempty"`
	Problem   string `json:"problem,omitempty"` // why the network is Damaged or Elsewhere
	Machine   string `json:"machine,omitempty"` // the name of the machine on which it was started

	// Data says whether the journals hold messages or keys. It is empty unless the network is durable.
	Data record.DataStatus `json:"data,omitempty"`

	// HoldsHosts is true if the network has ended or failed to start, but may still have a job, a key or
	// processes on other machines. Stop releases them.
	HoldsHosts bool `json:"holds_hosts,omitempty"`
}

// Networks lists the networks of this user, running or not, in the order of their names.
func (d StateDir) Networks(ctx context.Context) ([]Summary, error) {
	d.finishKilledStarts(ctx)

	names, err := statedir.Networks(d.Path)
	if err != nil {
		return nil, err
	}

	list := make([]Summary, 0, len(names))
	for _, name := range names {
		if ctx.Err() != nil {
			return nil, problem.Wrap(context.Cause(ctx), "list the networks")
		}

		n, err := d.read(name)
		away, isElsewhere := errors.AsType[*statedir.ElsewhereError](err)
		switch {
		case isElsewhere:
			n = d.newNetwork(*away.Record)
			sum := n.summary()
			sum.Data = n.dataStatus(ctx)
			sum.Condition = Elsewhere
			sum.Alive = 0   // the recorded process IDs mean nothing here
			sum.EndedNS = 0 // the network may still run, whatever its record says
			sum.Problem = away.Where
			list = append(list, sum)
		case errors.Is(err, fs.ErrNotExist):
			// There is no state file if the network is being started, if its start was killed, or if it has just
			// been removed.
			if d.dirOf(name).IsBeingChanged(d.lockWait()) {
				list = append(list, Summary{Network: name, Condition: Starting})
			} else if d.holdsUnusedHosts(name) {
				list = append(list, Summary{Network: name, Condition: Died, HoldsHosts: true})
			}
		case err != nil:
			list = append(list, Summary{Network: name, Condition: Damaged, Problem: err.Error()})
		default:
			sum := n.summary()
			sum.Data = n.dataStatus(ctx)
			hasEnded := n.record.WasStopped() || sum.Condition == Died
			sum.HoldsHosts = hasEnded && d.holdsUnusedHosts(name)
			list = append(list, sum)
		}
	}
	return list, nil
}

func (n *Network) summary() Summary {
	live, unreachable := n.countProcesses()
	rec := &n.record
	sum := Summary{
		Network:     rec.Network,
		Nodes:       len(rec.Nodes),
		Alive:       live,
		Topology:    rec.Topology,
		Host:        rec.Host,
		PortsOrigin: rec.PortsOrigin,
		CreatedNS:   rec.CreatedNS,
		EndedNS:     rec.EndedNS,
		Durable:     rec.Durable,
		Machine:     rec.Machine.Name,
	}
	for _, h := range rec.Hosts {
		sum.Hosts = append(sum.Hosts, h.Name)
	}

	switch {
	case live+unreachable == 0 && rec.WasStopped():
		sum.Condition = Stopped
	case live+unreachable == 0:
		sum.Condition = Died
	case sum.Alive < sum.Nodes:
		sum.Condition = PartlyRunning
	default:
		sum.Condition = Running
	}
	return sum
}

// markDied records that a network has died, unless another command is changing it.
func (d StateDir) markDied(network string) {
	lock, err := d.dirOf(network).TryLock()
	if lock == nil || err != nil {
		return
	}
	defer lock.Close()

	n, err := d.read(network)
	if err != nil || n.record.HasEnded() || n.anyAlive() {
		return
	}
	n.record.Died = true
	_ = n.dir.MarkEnded(&n.record)
}

// CopyLogs copies the logs that have changed on other hosts into the directory of a network. It returns an
// error for each host that does not reply.
func (d StateDir) CopyLogs(ctx context.Context, network string) []error {
	n, err := d.read(network)
	if err != nil || n.record.HasEnded() {
		return nil // the logs of an ended network were copied when it ended
	}
	return n.copyLogs(ctx)
}

// copyLogs returns an error for each host whose logs it could not copy.
func (n *Network) copyLogs(ctx context.Context) []error {
	errs := parallel.Each(n.sliceClients(), func(c *slice.Client) error { return c.CopyLogs(ctx, n.dir) })
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}
