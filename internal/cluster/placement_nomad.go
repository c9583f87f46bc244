package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/nomad"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
)

// PrintJob returns the job that Start would register, as Nomad's JSON.
func (d StateDir) PrintJob(ctx context.Context, o StartOptions) (json.RawMessage, error) {
	o, err := o.complete()
	if err != nil {
		return nil, err
	}
	helper, err := d.newNetwork(newRecord(o)).recordJob(*o.Job)
	if err != nil {
		return nil, err
	}
	return helper.Print(ctx)
}

// recordJob completes the job that the user has chosen, puts it into the record, and returns the nomad.Helper that
// talks to Nomad about it.
func (n *Network) recordJob(job record.Job) (nomad.Helper, error) {
	n.record.Job = &job // the record points to job, so it gets the changes below

	const spareMemory = 256 << 20 // bytes on each host for the slice, for messages, and for added nodes
	cost := host.CostOf(&n.record, n.record.IDs())
	idleMemory := cost.Memory() / int64(job.Hosts) // what the idle nodes of one host need
	withMargin := idleMemory * 5 / 4
	job.MemoryBytes = cmp.Or(job.MemoryBytes, spareMemory+withMargin)
	job.Nodes = (cost.Nodes + job.Hosts - 1) / job.Hosts // rounded up

	job.Network = n.record.Network
	job.StartID = n.record.StartID
	job.KeyFile = n.record.KeyFile
	job.Env = append(job.Env, nomad.Environment()...)

	helper, err := n.nomadHelper()
	job.Program = cmp.Or(job.Program, helper.Program)
	return helper, err
}

func (n *Network) nomadHelper() (nomad.Helper, error) {
	program, err := host.Program(n.stateDir.Executable)
	return nomad.Helper{Program: program, Job: n.record.Job}, err
}

// placeJob registers the job, and waits until its slices listen.
func (n *Network) placeJob(ctx context.Context, job record.Job, timeout time.Duration) (
	*nomad.PendingJob, error) {
	job.Timeout = timeout
	helper, err := n.recordJob(job)
	if err != nil {
		return nil, err
	}

	// Check before RecordHosts records the job. A recorded job is forgotten only when Nomad confirms that the job is
	// gone. If the Nomad token fails the check, no command could get that confirmation, so the record would stay.
	if err := helper.Check(ctx); err != nil {
		return nil, err
	}
	if err := n.dir.RecordHosts(&n.record); err != nil {
		return nil, err
	}

	pending, mayExist, err := helper.Place(ctx, n.lock.File)
	if err != nil {
		if !mayExist {
			_ = n.dir.ForgetHosts() // if this fails, the next command finds that nothing is held
		}
		return nil, err
	}

	n.record.Hosts = pending.Hosts
	n.awaitSlices(ctx, untilListening)
	return pending, nil
}

// saveLogsOfJob copies the logs of all hosts, which Nomad deletes with the job. It waits a while for slices that
// Nomad is restarting, and warns of the logs that it cannot copy.
func (n *Network) saveLogsOfJob(ctx context.Context) {
	n.awaitSlices(ctx, untilListening)
	for _, err := range n.copyLogs(ctx) {
		if ctx.Err() == nil {
			n.stateDir.warnf("some logs could not be fetched, and Nomad deletes them with the job: %v", err)
		}
	}
}

// removeJob removes the job, and waits until its slices have ended.
func (n *Network) removeJob(ctx context.Context) error {
	helper, err := n.nomadHelper()
	if err != nil {
		return err
	}
	if err := helper.Remove(ctx); err != nil {
		return err
	}

	if n.key != nil { // without the key, the slices cannot be asked
		n.awaitSlices(ctx, untilEnded)
	}
	return nil
}

// The values for the last argument of awaitSlices.
const untilListening, untilEnded = true, false

// awaitSlices waits up to slice.Timeout until the slices listen or, if listening is false, until they have ended. It
// skips the hosts that are unreachable.
func (n *Network) awaitSlices(ctx context.Context, listening bool) {
	ctx, cancel := context.WithTimeout(ctx, slice.Timeout)
	defer cancel()
	parallel.Each(n.reachableHosts(), func(h record.Host) error {
		return wait.Until(ctx, func() bool { return n.sliceClient(h).IsListening(ctx) == listening })
	})
}
