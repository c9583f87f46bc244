package cluster

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"time"

	"gossip/internal/problem"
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
	Network     string        `json:"network"`
	Condition   NetworkStatus `json:"state"`
	Nodes       int           `json:"nodes"` // in an ended network: those at its end
	Alive       int           `json:"alive"`
	Topology    Topology      `json:"topology"`
	Host        string        `json:"host"`
	Hosts       []string      `json:"hosts,omitempty"` // instead of Host: the names of other machines
	PortsOrigin int           `json:"ports_origin"`
	CreatedNS   int64         `json:"started_ns"`         // Unix ns
	EndedNS     int64         `json:"ended_ns,omitempty"` // 0 while it runs
	Durable     bool          `json:"durable,omitempty"`
	Problem     string        `json:"problem,omitempty"` // why the network is Damaged or Elsewhere
	Machine     string        `json:"machine,omitempty"` // the host name where it was started

	// HoldsHosts is true if the network has ended or failed to start, but may still have a job, a key or
	// processes on other machines. Stop releases them.
	HoldsHosts bool `json:"holds_hosts,omitempty"`
}

// maxEndedKept is the number of ended networks whose directories are kept, so that their logs can be read.
// Durable ones do not count, and always stay.
const maxEndedKept = 16

// Networks lists the networks of this user, running or not, in the order of their names.
func (d StateDir) Networks(ctx context.Context) ([]Summary, error) {
	names, err := d.names()
	if err != nil {
		return nil, err
	}
	list := make([]Summary, 0, len(names))
	for _, name := range names {
		if ctx.Err() != nil {
			return nil, problem.Wrap(context.Cause(ctx), "list the networks")
		}
		s, err := d.readState(name)
		switch away, isElsewhere := errors.AsType[*elsewhereError](err); {
		case isElsewhere:
			sum := away.state.summary()
			sum.Condition, sum.Alive, sum.EndedNS, sum.Problem = Elsewhere, 0, 0, away.where
			list = append(list, sum)
		case errors.Is(err, fs.ErrNotExist):
			if d.isBeingChanged(name) { // else its start was killed, or it has just been removed
				list = append(list, Summary{Network: name, Condition: Starting})
			} else if d.holdsUnusedHosts(name) {
				list = append(list, Summary{Network: name, Condition: Died, HoldsHosts: true})
			}
		case err != nil:
			list = append(list, Summary{Network: name, Condition: Damaged, Problem: err.Error()})
		default:
			sum := s.summary()
			sum.HoldsHosts = (s.wasStopped() || sum.Condition == Died) && d.holdsUnusedHosts(name)
			list = append(list, sum)
		}
	}
	return list, nil
}

func (s *State) summary() Summary {
	living, unreachable := s.countProcesses()
	sum := Summary{Network: s.Network, Nodes: len(s.Nodes), Alive: living, CreatedNS: s.CreatedNS,
		EndedNS: s.EndedNS, Host: s.Host, PortsOrigin: s.PortsOrigin, Topology: s.Topology,
		Durable: s.Durable, Machine: s.Machine.Name}
	for _, h := range s.Hosts {
		sum.Hosts = append(sum.Hosts, h.Name)
	}
	switch {
	case living+unreachable == 0 && s.wasStopped():
		sum.Condition = Stopped
	case living+unreachable == 0:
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
	lock, err := d.tryLock(network)
	if lock == nil || err != nil {
		return
	}
	defer lock.Close()
	s, err := d.readState(network)
	if err != nil || s.ended() || s.anyAlive() {
		return
	}
	s.Died = true
	_ = d.markEnded(s)
}

// markEnded records that a network has ended. The caller holds its lock.
func (d StateDir) markEnded(s *State) error {
	s.EndedNS = time.Now().UnixNano()
	if err := d.writeState(s); err != nil {
		return err
	}
	d.removeOldest(s.Network)
	return nil
}

// removeOldest removes the directories of killed starts and of the networks that ended first, but not of
// the one that the caller has locked. It ignores errors: the next network that ends calls it again.
func (d StateDir) removeOldest(except string) {
	names, _ := d.names()
	var ended []*State
	for _, name := range names {
		s, err := d.readState(name)
		switch {
		case name == except:
		case errors.Is(err, fs.ErrNotExist):
			d.removeIfEnded(name)
		case err == nil && s.ended() && !s.Durable:
			ended = append(ended, s)
		}
	}
	slices.SortFunc(ended, func(a, b *State) int { return cmp.Compare(b.EndedNS, a.EndedNS) })
	for _, old := range ended[min(len(ended), maxEndedKept-1):] {
		d.removeIfEnded(old.Network)
	}
}

// removeIfEnded removes the directory of a network that has ended or never started.
func (d StateDir) removeIfEnded(network string) {
	lock, err := d.tryLock(network)
	if lock == nil || err != nil {
		return // another command is using it
	}
	defer lock.Close()
	s, err := d.readState(network)
	hasEnded := errors.Is(err, fs.ErrNotExist) || err == nil && s.ended() && !s.Durable
	if hasEnded && !d.holdsHosts(network) {
		_ = d.removeDir(network)
	}
}
