package judging

import (
	"bufio"
	"context"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/judge"
	"gossip/internal/judge/judgetest"
	"gossip/internal/judge/verdict"
	"gossip/internal/test/testenv"
)

// challenge has the flags of gossip judge for the test by which people compare their programs, see
// doc/reference/judge.md. Later flags replace these.
const challenge = "--seed 1 -n 25 --latency 100ms --rate 100 --queue-clients"

// judgeMaelstrom returns the options that judge gossip maelstrom with some arguments.
func judgeMaelstrom(t testing.TB, flags string, faults []string, args string) *judgeOptions {
	t.Helper()
	o, cmd := &judgeOptions{Config: judge.DefaultConfig()}, &cobra.Command{}
	o.addFlags(cmd, clitest.NewCommand())
	require.NoError(t, cmd.ParseFlags(strings.Fields(challenge+" "+flags)))
	self, err := os.Executable()
	require.NoError(t, err)
	for _, f := range faults {
		require.NoError(t, cmd.Flags().Set("fault", f))
	}
	o.Program = append([]string{self, "maelstrom"}, strings.Fields(args)...)
	require.NoError(t, o.complete(t.Context(), clitest.NewCommand(), nil))
	return o
}

// virtually runs the nodes as goroutines on a virtual clock, where their times do not depend on the machine.
func virtually(t *testing.T, o *judgeOptions) (result *judge.Result) {
	args := o.Program[1:]
	o.Start = judgetest.Starter(func(ctx context.Context, in io.Reader, out io.Writer) error {
		s := clitest.NewStreams(nil)
		s.In, s.Out = in, bufio.NewWriter(out)
		defer func() { assert.Empty(t, s.Stderr.String()) }()
		return clitest.Run(ctx, s, NewMaelstrom, args...)
	})
	synctest.Test(t, func(t *testing.T) {
		var err error
		result, err = judge.Run(t.Context(), o.Config)
		require.NoError(t, err)
	})
	return result
}

func assertValid(t testing.TB, r *judge.Result) {
	t.Helper()
	assert.Empty(t, r.Problems)
	assert.Empty(t, r.Warnings)
}

func problemKinds(r *judge.Result) (kinds []verdict.Kind) {
	for _, p := range r.Problems {
		kinds = append(kinds, p.Kind)
	}
	return kinds
}

// The partitions of the tests last for nearly all of the workload.
const (
	cutOffHubs = "partition 1,2 from 300ms"
	splitHubs  = "partition 2,4,6,8,10,12,14,16,18,20,22,24 from 300ms"
)

func TestLongMaelstromAims(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := virtually(t, judgeMaelstrom(t, "", nil, ""))
	assertValid(t, r)
	assert.Less(t, r.Messages.PerOperation, 10.0)
	assert.Less(t, r.Latency.Median, int64(200))
	assert.Less(t, r.Latency.Max, int64(300))
	assert.Equal(t, r.Arrivals.Total, r.Arrivals.Explained)
}

// TestLongJudgeAgreesWithMaelstrom has the results that Maelstrom itself gave for a prototype with the same
// protocol and topology.
func TestLongJudgeAgreesWithMaelstrom(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := virtually(t, judgeMaelstrom(t, "", nil, "tree 4 --param linger=0"))
	assert.InEpsilon(t, 12.1, r.Messages.PerOperation, 0.05)
	assert.InEpsilon(t, 356, r.Latency.Median, 0.15)
}

func TestMaelstromStarLosesValuesWithoutItsHub(t *testing.T) {
	t.Parallel()
	r := virtually(t, judgeMaelstrom(t, "--duration 1s", []string{"crash 1"}, "star"))
	assert.Equal(t, []verdict.Kind{verdict.Missing}, problemKinds(r))
}

// maelstromCase is a run of gossip maelstrom that must be valid.
type maelstromCase struct {
	flags  string
	faults []string
	args   string
}

func TestLongMaelstromUnderFaults(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, tt := range map[string]maelstromCase{
		"both hubs are cut off": {"--duration 20s", []string{cutOffHubs}, ""},
		"each half has a hub":   {"", []string{splitHubs}, ""},
		"the given grid":        {"", []string{cutOffHubs}, "given"},
		"g-set":                 {"-w g-set", []string{splitHubs}, ""},
		"batches overtake":      {"--latency exp:100ms", []string{cutOffHubs}, ""},
		"hub 1 dies":            {"", []string{"crash 1"}, ""},
		"hub 2 dies":            {"", []string{"crash 2"}, ""},
		"a node hears, and is not heard": { // until its retries have become rare
			"-n 5", []string{"partition 5 to 3s", "cut 5 -> rest from 3s to 20s"}, ""},
		"a single node": {"-n 1", nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			assertValid(t, virtually(t, judgeMaelstrom(t, "--duration 3s "+tt.flags, tt.faults, tt.args)))
		})
	}
}

func TestLongMaelstromCounters(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, tt := range map[string]maelstromCase{
		"g-counter":        {flags: "-w g-counter"},
		"a long partition": {flags: "-n 5 --duration 30s", faults: []string{"partition 2,4 from 3s"}},
		"batches overtake": {flags: "--latency exp:100ms", faults: []string{cutOffHubs}},
		"a single node":    {flags: "-n 1"},
	} {
		t.Run(name, func(t *testing.T) {
			o := judgeMaelstrom(t, "-w pn-counter --duration 2s "+tt.flags, tt.faults, "--counter")
			assertValid(t, virtually(t, o))
		})
	}
	r := virtually(t, judgeMaelstrom(t, "-w g-counter --duration 1s", []string{"crash 1"}, "--counter star"))
	assert.Equal(t, []verdict.Kind{verdict.WrongSum}, problemKinds(r), "a star without its hub is disconnected")
}

// TestLongOvertakingIsCheap: without linger dedup sends 70 relays for a broadcast, which is 35 for an operation.
func TestLongOvertakingIsCheap(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := virtually(t, judgeMaelstrom(t, "--duration 5s --latency exp:100ms", nil, "--param linger=0"))
	assertValid(t, r)
	assert.Less(t, r.Messages.PerOperation, 50.0)
}

func TestLongMaelstromWithOtherProtocols(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, protocol := range []string{"flood", "antientropy", "hybrid", "plumtree"} {
		t.Run(protocol, func(t *testing.T) {
			assertValid(t, virtually(t, judgeMaelstrom(t, "-n 9 --duration 2s",
				[]string{"partition 1..4 from 200ms"}, "random 4 --protocol "+protocol)))
		})
	}
}

// TestMaelstromProcesses has real processes. A hub crashes during a partition, and restarts empty.
func TestMaelstromProcesses(t *testing.T) {
	t.Parallel()
	const flags = "-n 5 --latency 10ms --duration 1s --timeout 1m --init-timeout 1m"
	faults := []string{"partition 2,4 from 100ms", "crash 1 at 0s for 500ms"}

	o := judgeMaelstrom(t, flags+" --recovery 1m", faults, "")
	r, err := o.judge(t.Context(), clitest.NewCommand())
	require.NoError(t, err)
	assert.Empty(t, r.Problems)
	assert.Len(t, r.FinalReads, 5)

	// Only on a virtual clock are the nodes sure to send during the partition, and to recover within seconds.
	r = virtually(t, judgeMaelstrom(t, flags+" --recovery 6s", faults, ""))
	assert.Empty(t, r.Problems)
	assert.Positive(t, r.Messages.Dropped)
}

// BenchmarkMaelstrom measures the defaults of gossip maelstrom and their alternatives, with real processes. Each
// setting takes 30 s. It also measures the judge: the rate that it reaches, and the CPU cores that it uses while
// the workload runs, if all its CPU time is counted against that period.
func BenchmarkMaelstrom(b *testing.B) {
	names := []string{"default", "partition", "prompt clients"}
	cases := []maelstromCase{{}, {faults: []string{"partition 1..12 from 2s"}}, {flags: "--queue-clients=false"}}
	for _, args := range []string{
		"hubs --param linger=0", "hubs --param linger=60ms", "hubs --param linger=100ms", "hubs 3", "star",
		"given", "given --param linger=0", "tree 4 --param linger=0",
		"given --protocol flood --param linger=0", "given --protocol plumtree --param linger=0",
		"given --protocol hybrid --param linger=0",
	} {
		names, cases = append(names, args), append(cases, maelstromCase{args: args})
	}
	for i, tt := range cases {
		b.Run(names[i], func(b *testing.B) {
			for b.Loop() {
				o, before := judgeMaelstrom(b, tt.flags, tt.faults, tt.args), ownCPUTime(b)
				r, err := o.judge(b.Context(), clitest.NewCommand())
				require.NoError(b, err)
				require.Empty(b, r.Problems)
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(r.Messages.PerOperation, "messages/op")
				b.ReportMetric(float64(r.Latency.Median), "median-ms")
				b.ReportMetric(float64(r.Latency.Max), "slowest-ms")
				b.ReportMetric(100*r.Rate.Reached/r.Rate.Target, "%rate")
				b.ReportMetric(float64(ownCPUTime(b)-before)/float64(o.Duration), "judge-cores")
			}
		})
	}
}

// ownCPUTime returns the CPU time of this process, without its children.
func ownCPUTime(t testing.TB) time.Duration {
	var usage syscall.Rusage
	require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
