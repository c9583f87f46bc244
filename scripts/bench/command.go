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

// command returns a command that receives SIGTERM when ctx ends, and then has 30 seconds to clean up.
func command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	// Without cgo the baselines are static programs, like gossip. Loading the C library would slow down their start.
	cmd.Env = append(os.Environ(), "LC_ALL=C", "CGO_ENABLED=0")
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = 30 * time.Second
	return cmd
}

// gossip returns a command that runs the gossip program on the benchmark's network.
func (b *bench) gossip(ctx context.Context, args ...string) *exec.Cmd {
	cmd := command(ctx, b.program, args...)
	cmd.Env = append(cmd.Env, "GOSSIP_STATE_DIR="+b.home.Path, "GOSSIP_NETWORK="+networkName)
	return cmd
}

// output runs a command, and returns its standard output. If the command fails, the error includes what it wrote to
// stderr, or else what it wrote to stdout.
func output(cmd *exec.Cmd) (string, error) {
	var stdout, stderr strings.Builder
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	if err := cmd.Run(); err != nil {
		detail := cmp.Or(stderr.String(), stdout.String())
		detail = strings.TrimRight(detail, "\n")
		if detail != "" {
			detail = "\n" + detail
		}
		return "", fmt.Errorf("%s: %w%s", strings.Join(cmd.Args, " "), err, detail)
	}
	return stdout.String(), nil
}

// A cost is the time and memory that a command has used.
type cost struct {
	wall      time.Duration // the elapsed time
	cpu       time.Duration // the user and system time
	peakBytes int64         // the peak resident set size
}

func (c cost) seconds() float64    { return c.wall.Seconds() }
func (c cost) cpuSeconds() float64 { return c.cpu.Seconds() }
func (c cost) peakMiB() float64    { return float64(c.peakBytes) / (1 << 20) }

// costOf runs a command and returns its cost.
func costOf(cmd *exec.Cmd) (cost, error) {
	begin := time.Now()
	if _, err := output(cmd); err != nil {
		return cost{}, err
	}
	wall := time.Since(begin)

	usage := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	peakKiB := int64(usage.Maxrss)
	return cost{wall: wall, cpu: cpuTimeOf(cmd), peakBytes: peakKiB << 10}, nil
}

func cpuTimeOf(ended *exec.Cmd) time.Duration {
	return ended.ProcessState.UserTime() + ended.ProcessState.SystemTime()
}

// goBenchmark runs a Go benchmark of package node, and returns one metric for each of the given units. The name omits
// the prefix "Benchmark" and includes the sub-benchmark, as in "Relay/flood".
func goBenchmark(ctx context.Context, name string, iterations int, units ...string) ([]float64, error) {
	// The go command matches each part between slashes separately, so anchor each part.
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

// findNumbers returns the numbers that the first group of a regular expression matches in text.
func findNumbers(text, pattern string) (numbers []float64) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		if x, err := strconv.ParseFloat(match[1], 64); err == nil {
			numbers = append(numbers, x)
		}
	}
	return numbers
}
