package nodecmd

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
)

// Process lets a command clean up before a signal or a closed pipe ends it.
type Process struct {
	Stdout, Stderr io.Writer // the command must write its output to these streams

	interrupt context.CancelFunc      // ends the context of the command
	pipes     chan os.Signal          // catches SIGPIPE, so that the signal does not end the process
	rule      atomic.Int32            // a PipeRule
	closed    atomic.Pointer[os.File] // the stream whose reader has gone, if any
}

// PipeRule says what happens when a command writes to a standard stream that nobody reads any more. In each
// case the write fails with EPIPE.
type PipeRule int32

const (
	// PipeInterrupts, the default, interrupts the command as Ctrl-C does. Then the process ends by SIGPIPE.
	PipeInterrupts PipeRule = iota
	// PipeWaits lets the command finish its work. Then the process ends by SIGPIPE.
	PipeWaits
	// PipeIsIgnored leaves the error and the exit code to the command.
	PipeIsIgnored
)

// NewProcess takes over the signals of the process. The context ends when the command should shut down gracefully.
// A second SIGINT or SIGTERM ends the process at once. A second SIGHUP does not: when a terminal is closed,
// both the shell and the kernel send one.
func NewProcess() (context.Context, *Process) {
	if !signal.Ignored(syscall.SIGHUP) {
		signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP) // keeps catching SIGHUP after stopCatching
	}
	signaled, stopCatching := signal.NotifyContext(context.Background(), EndingSignals()...)
	context.AfterFunc(signaled, stopCatching) // so that a second signal has its default effect

	ctx, interrupt := context.WithCancel(signaled)
	p := &Process{interrupt: interrupt, pipes: make(chan os.Signal, 1)}
	p.Stdout = stream{file: os.Stdout, process: p}
	p.Stderr = stream{file: os.Stderr, process: p}
	// The channel is never read, because the signal does not say whether a standard stream or a socket has raised it.
	// Instead, stream.Write notices a closed pipe by its error.
	signal.Notify(p.pipes, syscall.SIGPIPE)
	return ctx, p
}

// OnClosedPipe sets the rule for closed pipes. p may be nil.
func (p *Process) OnClosedPipe(rule PipeRule) {
	if p != nil {
		p.rule.Store(int32(rule))
	}
}

// IsDueToClosedPipe reports whether an error is only a consequence of a closed pipe, and so needs no message. p may
// be nil.
func (p *Process) IsDueToClosedPipe(err error) bool {
	if p == nil || p.closed.Load() == nil {
		return false
	}
	return errors.Is(err, syscall.EPIPE) || errors.Is(err, context.Canceled)
}

// Exit ends the process with an exit code, or by SIGPIPE if a pipe was closed, as shells expect.
func (p *Process) Exit(code int) {
	if file := p.closed.Load(); file != nil {
		// A Go program dies of SIGPIPE only if a write to a closed standard stream raises the signal. So stop catching
		// the signal, and write once more.
		signal.Stop(p.pipes)
		_, _ = file.WriteString("\n")
		code = 128 + int(syscall.SIGPIPE) // if the process is still alive: the code that shells report for the signal
	}
	os.Exit(code)
}

// stream is standard output or standard error.
type stream struct {
	file    *os.File
	process *Process
}

func (s stream) Write(b []byte) (int, error) {
	n, err := s.file.Write(b)
	rule := PipeRule(s.process.rule.Load())
	if errors.Is(err, syscall.EPIPE) && rule != PipeIsIgnored {
		s.process.closed.Store(s.file)
		if rule == PipeInterrupts {
			s.process.interrupt()
		}
	}
	return n, err
}

// EndingSignals lists the signals that shut a command down gracefully. A signal that was ignored when the process
// started, as under nohup, stays ignored.
func EndingSignals() []os.Signal {
	signals := []os.Signal{syscall.SIGTERM}
	for _, s := range []os.Signal{os.Interrupt, syscall.SIGHUP} {
		if !signal.Ignored(s) {
			signals = append(signals, s)
		}
	}
	return signals
}
