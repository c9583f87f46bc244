package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// command returns a command that gets time to clean up when ctx ends.
func command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	// The baselines must be static programs like ours: one that loads the C library takes longer to start.
	cmd.Env = append(os.Environ(), "LC_ALL=C", "CGO_ENABLED=0")
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = 30 * time.Second
	return cmd
}

// gossip returns a command of the gossip program for the network of the benchmark.
func (b *bench) gossip(ctx context.Context, args ...string) *exec.Cmd {
	cmd := command(ctx, b.program, args...)
	cmd.Env = append(cmd.Env, "GOSSIP_STATE_DIR="+b.home.Path, "GOSSIP_NETWORK="+networkName)
	return cmd
}

// output runs a command, and returns its standard output. An error includes what the command wrote
// to its standard error, or else to its output.
func output(cmd *exec.Cmd) (string, error) {
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		written := strings.TrimRight("\n"+cmp.Or(stderr.String(), stdout.String()), "\n")
		return "", fmt.Errorf("%s: %w%s", strings.Join(cmd.Args, " "), err, written)
	}
	return stdout.String(), nil
}

// A cost is what a command has used.
type cost struct {
	wall, cpu time.Duration // cpu is user and system time
	peakBytes int64
}

func (c cost) seconds() float64    { return c.wall.Seconds() }
func (c cost) cpuSeconds() float64 { return c.cpu.Seconds() }
func (c cost) peakMiB() float64    { return float64(c.peakBytes) / (1 << 20) }

// costOf runs a command.
func costOf(cmd *exec.Cmd) (cost, error) {
	begin := time.Now()
	if _, err := output(cmd); err != nil {
		return cost{}, err
	}
	return cost{wall: time.Since(begin), cpu: cpuTimeOf(cmd),
		peakBytes: int64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) << 10}, nil
}

func cpuTimeOf(ended *exec.Cmd) time.Duration {
	return ended.ProcessState.UserTime() + ended.ProcessState.SystemTime()
}

// goBenchmark runs a Go benchmark of package node, and returns its metrics with the given units. The name has
// no prefix Benchmark, and includes that of the case: Relay/flood.
func goBenchmark(ctx context.Context, name string, iterations int, units ...string) ([]float64, error) {
	pattern := "^Benchmark" + strings.ReplaceAll(name, "/", "$/^") + "$"
	out, err := output(command(ctx, "go", "test", "-vet=off", "-run", "^$", "-bench", pattern,
		"-benchtime", fmt.Sprint(iterations, "x"), "./internal/real/node"))
	if err != nil {
		return nil, err
	}
	metrics, err := parseMetrics(out, units)
	if err != nil {
		return nil, fmt.Errorf("benchmark %s: %w", name, err)
	}
	return metrics, nil
}

// parseMetrics returns the number before each of the units in the output of a Go benchmark.
func parseMetrics(out string, units []string) ([]float64, error) {
	var metrics []float64
	for _, unit := range units {
		found := findNumbers(out, `\s(\S+) `+regexp.QuoteMeta(unit)+`\s`)
		if len(found) != 1 {
			return nil, fmt.Errorf("want one figure in %s, got %d in this output:\n%s", unit, len(found), out)
		}
		metrics = append(metrics, found[0])
	}
	return metrics, nil
}

// findNumbers returns the numbers that the group of a pattern matches in a text.
func findNumbers(text, pattern string) (numbers []float64) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		if x, err := strconv.ParseFloat(match[1], 64); err == nil {
			numbers = append(numbers, x)
		}
	}
	return numbers
}
