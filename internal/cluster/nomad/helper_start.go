package nomad

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"syscall"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

// HelperArgument is the first argument of the helper, a gossip process that talks to Nomad on behalf of a command. The
// helper is a separate process so that it can remove the job if the command is killed.
const HelperArgument = "__nomad"

// The second argument of the helper process says what it does.
const (
	verbPrint  = "print"
	verbCheck  = "check"
	verbPlace  = "place"
	verbRemove = "remove"
)

// helperReply is what the helper process prints, as JSON.
type helperReply struct {
	Hosts    []record.Host   `json:",omitempty"` // the result of verbPlace
	Job      json.RawMessage `json:",omitempty"` // the result of verbPrint
	Error    *problem.Error  `json:",omitempty"`
	MayExist bool            `json:",omitempty"` // the job or its key may exist in spite of the error
}

// Environment returns the variables of this process that say which Nomad it uses, for record.Job.Env.
func Environment() (entries []string) {
	for _, name := range []string{"NOMAD_ADDR", "NOMAD_REGION", "NOMAD_NAMESPACE"} {
		entries = append(entries, name+"="+os.Getenv(name))
	}
	return entries
}

// A Helper talks to Nomad about one job. Each method starts a child process, which calls RunHelper.
type Helper struct {
	Program string // the gossip program on this machine
	Job     *record.Job
}

// Print returns the job that Place would register, as Nomad's JSON.
func (h Helper) Print(ctx context.Context) (json.RawMessage, error) {
	child, reply, err := h.ask(ctx, verbPrint, nil)
	child.Close()
	return reply.Job, err
}

// Check is Client.Check in a child process.
func (h Helper) Check(ctx context.Context) error {
	child, _, err := h.ask(ctx, verbCheck, nil)
	child.Close()
	return err
}

// Place is Client.Place in a child process, which shares the open lock of the network. After a success, the
// caller closes the PendingJob. After an error, mayExist says whether the job or its key may be left.
func (h Helper) Place(ctx context.Context, lock *os.File) (_ *PendingJob, mayExist bool, _ error) {
	child, reply, err := h.ask(ctx, verbPlace, lock)
	if err != nil {
		child.Close()
		return nil, reply.MayExist, err
	}
	child.Hosts = reply.Hosts
	return child, true, nil
}

// Remove is Client.Remove in a child process.
func (h Helper) Remove(ctx context.Context) error {
	child, _, err := h.ask(ctx, verbRemove, nil)
	child.Close()
	return err
}

// A PendingJob is a job whose helper process still runs. If the helper's standard input is closed before Keep is
// called, the helper removes the job. A killed command closes that input, and so leaves no job behind. The methods do
// nothing on nil.
type PendingJob struct {
	Hosts []record.Host // the hosts on which the slices run

	cmd   *exec.Cmd
	input io.WriteCloser
}

// Keep lets the job outlive this process.
func (p *PendingJob) Keep() {
	if p != nil {
		_, _ = io.WriteString(p.input, "true\n")
	}
}

// Close ends the helper process and waits for it. The helper removes the job, unless Keep was called.
func (p *PendingJob) Close() {
	if p != nil {
		_ = p.input.Close()
		_ = p.cmd.Wait() // the helper's reply has already reported any failure
	}
}

// ask starts the helper process, and reads its reply. If lock is not nil, the process shares the lock. The returned
// PendingJob is the handle of the process, even if the verb places no job. The caller closes it, also after an error.
func (h Helper) ask(ctx context.Context, verb string, lock *os.File) (
	_ *PendingJob, reply helperReply, _ error) {
	p := &PendingJob{cmd: exec.Command(h.Program, HelperArgument, verb)}
	p.cmd.Env = append(os.Environ(), h.Job.Env...)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // so that Ctrl-C in the terminal does not reach the helper
	if lock != nil {
		p.cmd.ExtraFiles = []*os.File{lock}
	}

	output, err := p.startHelper()
	if err != nil {
		return nil, reply, problem.Wrap(err, "start %s", h.Program)
	}

	stopWatching := context.AfterFunc(ctx, func() { _ = p.input.Close() }) // the end of its input cancels the helper
	defer stopWatching()
	_, writeErr := p.input.Write(wire.AppendJSON(nil, h.Job))
	readErr := json.NewDecoder(output).Decode(&reply)
	if err := errors.Join(writeErr, readErr); err != nil {
		return p, helperReply{MayExist: true}, problem.Wrap(err, "no reply from the Nomad helper process")
	}

	if reply.Error != nil {
		return p, reply, cmp.Or(context.Cause(ctx), error(reply.Error))
	}
	return p, reply, nil
}

// startHelper starts p.cmd with pipes. It sets p.input to the helper's standard input, and returns its standard output.
func (p *PendingJob) startHelper() (io.Reader, error) {
	output, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if p.input, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	return output, p.cmd.Start()
}
