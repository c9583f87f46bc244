package main

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// A systemRun is a simulation of a real system.
type systemRun struct {
	title string
	nodes int
	args  []string // the arguments of gossip simulate
}

// consulArgs returns the arguments that simulate Consul under packet loss, with extra appended. The real memberlist
// runs the same scenario in compareWithMemberlist.
func consulArgs(extra ...string) []string {
	return append(strings.Fields("--preset consul-lan --messages 0 --until 2m --loss 20%"), extra...)
}

// systemRuns returns the rows of the section "systems". The rows have 8%, 10% and 100% of members as their numbers of
// nodes. In a full run, members is 10,000.
func systemRuns(members int) []systemRun {
	return []systemRun{
		{
			title: "`consul-lan`, 2 minutes with 20% loss",
			nodes: members * 8 / 100,
			args:  consulArgs(),
		},
		{
			title: "`cassandra`, 1 minute with a crash",
			nodes: members / 10,
			args:  []string{"--preset", "cassandra", "--messages", "0", "--until", "60s", "--fault", "crash 7 at 1s"},
		},
		{
			title: "`ethereum`, 10 blocks of 128 KB at 50 Mbit/s",
			nodes: members,
			args: strings.Fields("--preset ethereum --latency 5ms..20ms " +
				"--size 128KB --upload 50Mbit --messages 10 --rate 1"),
		},
	}
}

// systems measures the simulations of real systems, and compares the simulation of Consul with the real memberlist.
func (b *bench) systems(ctx context.Context) (string, error) {
	t := newTable("Preset", "Nodes", "Peak memory", "CPU time")
	for _, s := range systemRuns(b.sizes.members) {
		var costs []cost
		for range b.fewRuns() {
			used, err := costOf(b.simulateCommand(ctx, s.nodes, s.args...))
			if err != nil {
				return "", err
			}
			costs = append(costs, used)
		}

		memory := medianOf(costs, cost.peakMiB)
		cpu := medianOf(costs, cost.cpuSeconds)
		t.add(s.title, text.Thousands(s.nodes), amount(memory, 3, "MiB"), amount(cpu, 2, "s"))
	}

	comparison, err := b.compareWithMemberlist(ctx)
	if errors.Is(err, errUnavailable) {
		inform("memberlist is left out: %v", err)
		remark := paragraph("memberlist was not measured in this run: %v.", errUnavailable)
		return t.String() + "\n" + remark, nil
	}
	return t.String() + "\n" + comparison, err
}

// compareWithMemberlist runs the simulator and the real memberlist in turn, and returns a paragraph with the results.
func (b *bench) compareWithMemberlist(ctx context.Context) (string, error) {
	const module = "scripts/memberlist"
	if err := findModules(ctx, module); err != nil {
		return "", err
	}
	program := filepath.Join(b.dir, "memberlist.test")
	if _, err := output(command(ctx, "go", "test", "-C", module, "-vet=off", "-c", "-o", program)); err != nil {
		return "", err
	}

	nodes := b.sizes.memberlistNodes
	var ours, theirs []lossyRun
	for range b.fewRuns() {
		simulator := b.simulateCommand(ctx, nodes, consulArgs("--latency", "1ms", "--metrics", "all")...)
		our, err := measureLossy(simulator, wholeProcess)
		if err != nil {
			return "", err
		}

		memberlist := command(ctx, program, "-test.run", "Measure", "-scenario", "idle", "-n", strconv.Itoa(nodes),
			"-length", "2m", "-loss", "0.2")
		// Give memberlist the settings of the Go runtime that the simulator uses for one small run.
		memberlist.Env = append(memberlist.Env, "GOMAXPROCS=1", "GOGC=800")
		their, err := measureLossy(memberlist, printedByProgram)
		if err != nil {
			return "", err
		}

		ours = append(ours, our)
		theirs = append(theirs, their)
	}

	ourSeconds := medianOf(ours, lossyRun.seconds)
	theirSeconds := medianOf(theirs, lossyRun.seconds)
	ourSuspicions := medianOf(ours, lossyRun.suspicions)
	theirSuspicions := medianOf(theirs, lossyRun.suspicions)
	ratio := pairedRatio(theirs, ours, lossyRun.seconds)
	return paragraph("For a comparison with the real memberlist, the `consul-lan` scenario also runs with %d nodes "+
		"and a latency of 1 ms. The simulator takes %s of CPU time. The real memberlist "+
		"takes %s, which is %s times as much. The simulator has %s false suspicions, and memberlist has %s.",
		nodes, amount(ourSeconds, 2, "s"), amount(theirSeconds, 2, "s"), number(ratio, 2),
		number(ourSuspicions, 2), number(theirSuspicions, 2)), nil
}

// A lossyRun has the figures of a cluster under packet loss. The number of false suspicions shows whether the
// simulator and the library did the same work.
type lossyRun struct{ cpuSeconds, falseSuspicions float64 }

func (r lossyRun) seconds() float64    { return r.cpuSeconds }
func (r lossyRun) suspicions() float64 { return r.falseSuspicions }

// A cpuSource says where measureLossy gets the CPU time.
type cpuSource int

const (
	wholeProcess     cpuSource = iota // the time of the whole process, as the system reports it
	printedByProgram                  // the metric cpu_seconds, which excludes the time for forming the cluster
)

// measureLossy runs a program that prints its metrics, and returns its CPU time and its false suspicions.
func measureLossy(cmd *exec.Cmd, cpu cpuSource) (lossyRun, error) {
	out, err := output(cmd)
	if err != nil {
		return lossyRun{}, err
	}

	out = strings.ReplaceAll(out, ",", "") // remove the thousands separators
	suspicions := findNumbers(out, `(?m)^false_suspicions +(\S+)`)
	seconds := []float64{cpuTimeOf(cmd).Seconds()}
	if cpu == printedByProgram {
		seconds = findNumbers(out, `(?m)^cpu_seconds +(\S+)`)
	}
	if len(seconds) != 1 || len(suspicions) != 1 {
		return lossyRun{}, fmt.Errorf("%s: a metric is missing in this output:\n%s", cmd.Path, out)
	}
	return lossyRun{cpuSeconds: seconds[0], falseSuspicions: suspicions[0]}, nil
}
