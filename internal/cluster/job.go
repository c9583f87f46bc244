package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"

	"gossip/internal/parallel"
	"gossip/internal/poll"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

// NomadHelper is the first argument of a gossip process that talks to Nomad for another. It is a process of
// its own so that it can remove the job if the command is killed.
const NomadHelper = "__nomad"

// Job is the job on Nomad that runs the slices of a network. A child process talks to Nomad, see
// NomadHelper.
type Job struct {
	Hosts       int    `json:"hosts"`
	Program     string `json:"program"`      // gossip on the hosts; empty means the path that it has here
	MemoryBytes int64  `json:"memory_bytes"` // of each host; 0 means an estimate

	NodePool string `json:"node_pool,omitempty"` // empty means Nomad's default

	// The rest is set by this package.
	Timeout time.Duration `json:"timeout_ns"` // of the placement
	Nodes   int           `json:"nodes"`      // of each host
	Network string        `json:"network"`
	StartID string        `json:"run"`
	KeyFile string        `json:"key_file"`
	Env     []string      `json:"env"` // which Nomad it is, so that another shell finds the job
}

// JobReply is what the NomadHelper prints, as JSON.
type JobReply struct {
	Hosts    []Host          `json:",omitempty"` // for "place"
	Job      json.RawMessage `json:",omitempty"` // for "print"
	Error    *problem.Error  `json:",omitempty"`
	MayExist bool            `json:",omitempty"` // the job or its key may exist in spite of the error
}

// complete fills in the job for a network.
func (j Job) complete(d StateDir, s *State) (_ *Job, err error) {
	const spare = 256 << 20 // for the slice, for messages, and for added nodes
	cost := s.costOf(s.ids())
	j.Nodes, j.Network, j.StartID, j.KeyFile = (cost.Nodes+j.Hosts-1)/j.Hosts, s.Network, s.StartID, s.KeyFile
	j.MemoryBytes = cmp.Or(j.MemoryBytes, spare+cost.memory()/int64(j.Hosts)*5/4)
	for _, name := range []string{"NOMAD_ADDR", "NOMAD_REGION", "NOMAD_NAMESPACE"} {
		j.Env = append(j.Env, name+"="+os.Getenv(name))
	}
	if j.Program == "" {
		j.Program, err = d.executable()
	}
	return &j, err
}

// PrintJob returns the job that Start would register, as Nomad's JSON.
func (d StateDir) PrintJob(ctx context.Context, o StartOptions) (json.RawMessage, error) {
	o, err := o.complete()
	if err != nil {
		return nil, err
	}
	s := newState(o)
	job, err := o.Job.complete(d, &s)
	if err != nil {
		return nil, err
	}
	p, reply, err := d.askNomad(ctx, "print", job, nil)
	p.close()
	return reply.Job, err
}

// placeJob registers the job, and waits until its slices listen.
func (n *Network) placeJob(ctx context.Context, job Job, timeout time.Duration) (_ *nomadProcess, err error) {
	s := &n.state
	job.Timeout = timeout
	if s.Job, err = job.complete(n.dir, s); err != nil {
		return nil, err
	}
	// The check comes before the record: a token that fails it could not confirm that nothing is held.
	check, _, err := n.dir.askNomad(ctx, "check", s.Job, nil)
	if check.close(); err != nil {
		return nil, err
	}
	if err := n.dir.recordHosts(s); err != nil {
		return nil, err
	}
	p, reply, err := n.dir.askNomad(ctx, "place", s.Job, n.lock)
	if err != nil {
		if !reply.MayExist {
			_ = os.Remove(n.dir.hostsPath(s.Network)) // or the next command finds that nothing is held
		}
		p.close()
		return nil, err
	}
	s.Hosts = reply.Hosts
	s.awaitSlices(ctx, true)
	return p, nil
}

// removeJob removes the job, and waits until its slices have ended.
func (d StateDir) removeJob(ctx context.Context, s *State) error {
	p, _, err := d.askNomad(ctx, "remove", s.Job, nil)
	p.close()
	if err == nil && s.key != nil {
		s.awaitSlices(ctx, false)
	}
	return err
}

// awaitSlices waits a while until the slices listen, or have ended. It does not wait for silent hosts.
func (s *State) awaitSlices(ctx context.Context, listening bool) {
	ctx, cancel := context.WithTimeout(ctx, hostTimeout)
	defer cancel()
	parallel.Each(s.reachable(), func(r *remote) error {
		return poll.Until(ctx, func() bool {
			_, err := r.call(ctx, request{Verb: verbClock}, nil)
			return sliceHasEnded(err) != listening
		})
	})
}

// A nomadProcess is a running NomadHelper. If its input ends before keep, it removes the job that it has
// placed. So a command that is killed leaves no job.
type nomadProcess struct {
	cmd   *exec.Cmd
	input io.WriteCloser
}

func (p *nomadProcess) keep() {
	if p != nil {
		_, _ = io.WriteString(p.input, "true\n")
	}
}

func (p *nomadProcess) close() {
	if p != nil {
		_ = p.input.Close()
		_ = p.cmd.Wait() // its reply has said what went wrong
	}
}

// askNomad starts the NomadHelper, and reads its reply. The process shares the lock, unless that is nil.
func (d StateDir) askNomad(ctx context.Context, verb string, job *Job, lock *heldLock) (
	_ *nomadProcess, reply JobReply, _ error) {
	program, err := d.executable()
	if err != nil {
		return nil, reply, err
	}
	p := &nomadProcess{cmd: exec.Command(program, NomadHelper, verb)}
	p.cmd.Env, p.cmd.SysProcAttr = append(os.Environ(), job.Env...), &syscall.SysProcAttr{Setsid: true}
	if lock != nil {
		p.cmd.ExtraFiles = []*os.File{lock.File}
	}
	output, err := p.cmd.StdoutPipe()
	if err == nil {
		p.input, err = p.cmd.StdinPipe()
	}
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		return nil, reply, problem.Wrap(err, "start %s", program)
	}
	defer context.AfterFunc(ctx, func() { _ = p.input.Close() })()
	_, err = p.input.Write(wire.AppendJSON(nil, job))
	if err = errors.Join(err, json.NewDecoder(output).Decode(&reply)); err != nil {
		return p, JobReply{MayExist: true}, problem.Wrap(err, "no reply from the Nomad helper process")
	}
	if reply.Error != nil {
		return p, reply, cmp.Or(context.Cause(ctx), error(reply.Error))
	}
	return p, reply, nil
}
