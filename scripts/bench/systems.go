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
	args  []string // of gossip simulate
}

// consulArgs are those of the run that the real memberlist also makes.
func consulArgs(more ...string) []string {
	return append(strings.Fields("--preset consul-lan --messages 0 --until 2m --loss 20%"), more...)
}

func systemRuns(members int) []systemRun {
	return []systemRun{
		{"`consul-lan`, 2 minutes with 20% loss", members * 8 / 100, consulArgs()},
		{"`cassandra`, 1 minute with a crash", members / 10,
			[]string{"--preset", "cassandra", "--messages", "0", "--until", "60s", "--fault", "crash 7 at 1s"}},
		{"`ethereum`, 10 blocks of 128 KB at 50 Mbit/s", members,
			strings.Fields("--preset ethereum --size 128KB --upload 50Mbit --messages 10 --rate 1")},
	}
}

// systems measures the simulations of real systems, and the first of them beside the real memberlist.
func (b *bench) systems(ctx context.Context) (string, error) {
	t := newTable("Preset", "Nodes", "Peak memory", "CPU time")
	for _, s := range systemRuns(b.sizes.members) {
		var costs []cost
		for range b.fewRuns() {
			used, err := costOf(b.simulation(ctx, s.nodes, s.args...))
			if err != nil {
				return "", err
			}
			costs = append(costs, used)
		}
		t.add(s.title, text.Thousands(s.nodes), amount(medianOf(costs, cost.peakMiB), 3, "MiB"),
			amount(medianOf(costs, cost.cpuSeconds), 2, "s"))
	}
	comparison, err := b.besideMemberlist(ctx)
	if errors.Is(err, errUnavailable) {
		note("memberlist is left out: %v", err)
		comparison, err = paragraph("memberlist was not measured in this run: %v.", errUnavailable), nil
	}
	return t.String() + "\n" + comparison, err
}

// besideMemberlist runs the simulator and the real memberlist in turn.
func (b *bench) besideMemberlist(ctx context.Context) (string, error) {
	const module = "scripts/memberlist"
	if err := findModules(ctx, module); err != nil {
		return "", err
	}
	program, nodes := filepath.Join(b.dir, "memberlist.test"), b.sizes.memberlistNodes
	if _, err := output(command(ctx, "go", "test", "-C", module, "-vet=off", "-c", "-o", program)); err != nil {
		return "", err
	}
	var ours, theirs []lossyRun
	for range b.fewRuns() {
		our, err := measureLossy(b.simulation(ctx, nodes, consulArgs("--latency", "1ms", "--metrics", "all")...), false)
		if err != nil {
			return "", err
		}
		library := command(ctx, program, "-test.run", "Measure", "-scenario", "idle", "-n", strconv.Itoa(nodes),
			"-length", "2m", "-loss", "0.2")
		library.Env = append(library.Env, "GOMAXPROCS=1", "GOGC=800") // like one small run of the simulator
		their, err := measureLossy(library, true)
		if err != nil {
			return "", err
		}
		ours, theirs = append(ours, our), append(theirs, their)
	}
	return paragraph("With %d nodes and a latency of 1 ms, the first row takes %s of CPU time. The real memberlist "+
		"takes %s, which is %s times as much. They have %s and %s false suspicions.", nodes,
		amount(medianOf(ours, lossyRun.seconds), 2, "s"), amount(medianOf(theirs, lossyRun.seconds), 2, "s"),
		number(pairedRatio(theirs, ours, lossyRun.seconds), 2),
		number(medianOf(ours, lossyRun.suspicions), 2), number(medianOf(theirs, lossyRun.suspicions), 2)), nil
}

// A lossyRun has the figures of a cluster under loss. Its false suspicions show that both programs did the same work.
type lossyRun struct{ cpuSeconds, falseSuspicions float64 }

func (r lossyRun) seconds() float64    { return r.cpuSeconds }
func (r lossyRun) suspicions() float64 { return r.falseSuspicions }

// measureLossy runs a program that prints its metrics. With printsTime, these include its CPU time, without that of
// forming the cluster.
func measureLossy(cmd *exec.Cmd, printsTime bool) (lossyRun, error) {
	out, err := output(cmd)
	if err != nil {
		return lossyRun{}, err
	}
	out = strings.ReplaceAll(out, ",", "")
	seconds, suspicions := []float64{cpuTimeOf(cmd).Seconds()}, findNumbers(out, `(?m)^false_suspicions +(\S+)`)
	if printsTime {
		seconds = findNumbers(out, `(?m)^cpu_seconds +(\S+)`)
	}
	if len(seconds) != 1 || len(suspicions) != 1 {
		return lossyRun{}, fmt.Errorf("%s: a metric is missing in this output:\n%s", cmd.Path, out)
	}
	return lossyRun{seconds[0], suspicions[0]}, nil
}
