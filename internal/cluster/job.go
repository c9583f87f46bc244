package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"gossip/internal/problem"
	"gossip/internal/wire"
)

// Job is the job on Nomad that runs the slices of a network. The program gossip-nomad talks to Nomad for
// us, because every node would pay for the client library.
type Job struct {
	Hosts       int    `json:"hosts"`
	Program     string `json:"program"`      // gossip on the hosts; empty means the path that it has here
	MemoryBytes int64  `json:"memory_bytes"` // of each host; 0 means an estimate

	// The rest is set by this package.
	Timeout time.Duration `json:"timeout_ns"` // of the placement
	Nodes   int           `json:"nodes"`      // of each host
	Network string        `json:"network"`
	StartID string        `json:"run"`
	KeyFile string        `json:"key_file"`
	Env     []string      `json:"env"` // which Nomad it is, so that another shell finds the job
}

// JobReply is what gossip-nomad prints, as JSON.
type JobReply struct {
	Hosts    []Host          `json:",omitempty"` // for "place"
	Job      json.RawMessage `json:",omitempty"` // for "print"
	Error    *problem.Error  `json:",omitempty"`
	MayExist bool            `json:",omitempty"` // the job may exist in spite of the error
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
	if s.Job, err = job.complete(n.dir, s); err == nil {
		err = n.dir.recordHosts(s)
	}
	if err != nil {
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
	Each(s.reachable(), func(r *remote) error {
		return pollUntil(ctx, func() bool {
			_, err := r.call(ctx, request{Verb: verbClock}, nil)
			return sliceHasEnded(err) != listening
		})
	})
}

// A nomadProcess is a running gossip-nomad. If its input ends before keep, it removes the job that it has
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

// askNomad starts gossip-nomad, and reads its reply. The process shares the lock, unless that is nil.
func (d StateDir) askNomad(ctx context.Context, verb string, job *Job, lock *heldLock) (
	_ *nomadProcess, reply JobReply, _ error) {
	program, err := d.FindProgram("gossip-nomad")
	if err != nil {
		return nil, reply, err
	}
	p := &nomadProcess{cmd: exec.Command(program, verb)}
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
		return p, JobReply{MayExist: true}, problem.Wrap(err, "%s has ended without a reply", program)
	}
	if reply.Error != nil {
		return p, reply, cmp.Or(context.Cause(ctx), error(reply.Error))
	}
	return p, reply, nil
}

// FindProgram finds another program of this project: beside gossip, or on the PATH.
func (d StateDir) FindProgram(name string) (string, error) {
	own, err := d.executable()
	if err != nil {
		return "", err
	}
	program, err := exec.LookPath(filepath.Join(filepath.Dir(own), name))
	if err != nil {
		program, err = exec.LookPath(name)
	}
	if err != nil {
		return "", problem.Wrap(err, "find the program %s", name).
			WithHint("make builds it beside gossip; make install installs all")
	}
	return program, nil
}

func (d StateDir) executable() (string, error) {
	if d.Executable != "" {
		return d.Executable, nil
	}
	program, err := os.Executable()
	if err != nil {
		return "", problem.Wrap(err, "find the gossip program")
	}
	return program, nil
}
