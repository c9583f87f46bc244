package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"
)

// buildListener builds the program scripts/bench/listener in dir, and returns its path.
func buildListener(ctx context.Context, dir string) (string, error) {
	program := filepath.Join(dir, "listener")
	build := command(ctx, "go", "build", "-o", program, "gossip/scripts/bench/listener")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build scripts/bench/listener (run this in the repository): %w\n%s", err, out)
	}
	return program, nil
}

// timeListeners starts n processes of the listener, and returns the time until all of them listen. Like gossip's
// launcher, it starts them one after the other without waiting for any, and gives each one processor. All processes
// have ended when it returns.
func timeListeners(ctx context.Context, program string, n int) (_ time.Duration, err error) {
	begin := time.Now()

	// All listeners share one pipe as their standard input. They exit when its other end, lifeline, is closed.
	stdin, lifeline, err := os.Pipe()
	if err != nil {
		return 0, err
	}
	defer stdin.Close()

	var started []*os.Process
	defer func() {
		lifeline.Close()
		for _, p := range started {
			_, waitErr := p.Wait()
			err = errors.Join(err, waitErr)
		}
	}()

	// They also share one pipe as their standard output. Each listener writes one byte to it when it listens.
	reports, stdout, err := os.Pipe()
	if err != nil {
		return 0, err
	}
	defer reports.Close()
	defer stdout.Close()

	attributes := &os.ProcAttr{
		Env:   append([]string{"GOMAXPROCS=1"}, os.Environ()...),
		Files: []*os.File{stdin, stdout, os.Stderr},
	}
	for len(started) < n && ctx.Err() == nil {
		p, err := os.StartProcess(program, []string{program}, attributes)
		if err != nil {
			return 0, fmt.Errorf("start listener %d: %w", len(started)+1, err)
		}
		started = append(started, p)
	}

	// Close this process's copy of stdout. Otherwise the read would wait forever for the byte of a failed listener.
	stdout.Close()
	if ready, err := io.ReadFull(reports, make([]byte, n)); err != nil {
		return 0, errors.Join(ctx.Err(), fmt.Errorf("only %d of %d listeners became ready", ready, n))
	}
	return time.Since(begin), nil
}
