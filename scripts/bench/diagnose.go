package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"

	"gossip/internal/base/text"
)

// A logSet describes the generated logs of a Consul pool, in which the first agent is at fault.
type logSet struct {
	title       string
	agents      int
	bytes       int // the approximate size of all logs together
	probesEvery int // one of this many lines is a failed probe
}

// diagnose measures gossip diagnose on generated logs, and compares it with grep, which only finds the failed probes.
func (b *bench) diagnose(ctx context.Context) (string, error) {
	agents, bytes := b.sizes.loggingAgents, b.sizes.logBytes
	t := newTable("Failed probes", "Agents", "Size of the logs", "Time", "Peak memory", "CPU time", "Ratio to `grep`")
	for _, logs := range []logSet{
		{title: "1 line in 1,000", agents: agents, bytes: bytes, probesEvery: 1000},
		{title: "every line", agents: agents, bytes: bytes / 10, probesEvery: 1},
		{title: "every line", agents: agents, bytes: bytes, probesEvery: 1},
	} {
		ours, grep, err := b.measureDiagnosis(ctx, logs)
		if err != nil {
			return "", err
		}

		size := amount(float64(logs.bytes)/1e6, 3, "MB")
		seconds := amount(medianOf(ours, cost.seconds), 2, "s")
		memory := amount(medianOf(ours, cost.peakMiB), 3, "MiB")
		cpu := amount(medianOf(ours, cost.cpuSeconds), 2, "s")
		ratio := number(pairedRatio(ours, grep, cost.cpuSeconds), 2)
		t.add(logs.title, text.Thousands(logs.agents), size, seconds, memory, cpu, ratio)
	}
	return t.String(), nil
}

// measureDiagnosis writes the logs, and runs gossip diagnose and grep on them in turn.
func (b *bench) measureDiagnosis(ctx context.Context, logs logSet) (ours, grep []cost, err error) {
	dir := filepath.Join(b.dir, "logs")
	defer os.RemoveAll(dir)
	if err := logs.write(dir); err != nil {
		return nil, nil, err
	}

	// The first diagnosis is not timed. It shows that the timed ones do their whole work.
	verdict, err := output(b.gossip(ctx, "diagnose", dir))
	if err != nil {
		return nil, nil, err
	}
	if !strings.Contains(verdict, "One member is at fault") {
		return nil, nil, fmt.Errorf("gossip diagnose did not find the culprit of the generated logs:\n%s", verdict)
	}

	for range b.fewRuns() {
		our, err := costOf(b.gossip(ctx, "diagnose", dir))
		if err != nil {
			return nil, nil, err
		}
		their, err := costOf(command(ctx, "grep", "-rc", "has failed", dir))
		if err != nil {
			return nil, nil, err
		}

		ours = append(ours, our)
		grep = append(grep, their)
	}
	return ours, grep, nil
}

// write creates a directory with one log for each agent.
func (l logSet) write(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	for agent := range l.agents {
		if err := l.writeLog(dir, agent); err != nil {
			return err
		}
	}
	return nil
}

// writeLog writes the log of one agent, which covers an hour.
func (l logSet) writeLog(dir string, agent int) error {
	const (
		// Both lines have about this length, together with their times.
		lineBytes   = 120
		failedProbe = "%s [INFO]  agent.client.memberlist.lan: memberlist: Suspect web-%d has failed, no acks received\n"
		otherLine   = "%s [DEBUG] agent.http: Request finished: " +
			"method=GET url=/v1/health/node/web-%d latency=48.163µs\n"
	)

	file, err := os.Create(filepath.Join(dir, fmt.Sprintf("web-%d.log", agent)))
	if err != nil {
		return err
	}
	w := bufio.NewWriter(file)

	random := rand.New(rand.NewPCG(1, uint64(agent)))
	start := time.Date(2026, time.January, 1, 12, 0, 0, 0, time.UTC)
	lines := l.bytes / l.agents / lineBytes
	for i := range lines {
		offset := (float64(i) + random.Float64()) / float64(lines) * float64(time.Hour)
		at := start.Add(time.Duration(offset)).Format("2006-01-02T15:04:05.000Z")

		format := otherLine
		if random.IntN(l.probesEvery) == 0 {
			format = failedProbe
		}
		fmt.Fprintf(w, format, at, l.accusedBy(agent, random))
	}
	return errors.Join(w.Flush(), file.Close())
}

// accusedBy returns the member that an agent accuses. The culprit, agent 0, accuses the others at random.
func (l logSet) accusedBy(agent int, random *rand.Rand) int {
	if agent == 0 {
		return 1 + random.IntN(l.agents-1)
	}
	return 0
}
