package clitest

import (
	"bufio"
	"fmt"
	"io"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// LargeReply is a shape of a reply, with n parts, and how a command prints it.
type LargeReply struct {
	Name  string
	Reply func(n int) any
	Print func(t testing.TB, c *running.Command, line []byte) error
}

// CheckLittleMemory is a long test that printing holds little of each reply in memory. It must not run in parallel,
// because it measures the heap of the process.
func CheckLittleMemory(t *testing.T, replies []LargeReply) {
	testenv.Long(t)
	for _, r := range replies {
		line := wire.AppendJSON(nil, r.Reply(50_000))
		liveHeap() // a pool of the encoder keeps its buffer until the second collection
		for _, format := range []running.OutputFormat{running.OutputText, running.OutputJSON} {
			assert.Less(t, r.heldBytes(t, format, line), int64(2<<20), "%s as %s", r.Name, format)
		}
	}
}

// MeasurePrinting is a benchmark of printing each reply. The time per part must be the same for both sizes, and held-B
// must stay near 1 MiB.
func MeasurePrinting(b *testing.B, replies []LargeReply) {
	for _, r := range replies {
		for _, format := range []running.OutputFormat{running.OutputText, running.OutputJSON} {
			for _, n := range []int{10_000, 100_000} {
				b.Run(fmt.Sprintf("%s/%s/%d", r.Name, format, n), func(b *testing.B) {
					line := wire.AppendJSON(nil, r.Reply(n))
					liveHeap()
					held := r.heldBytes(b, format, line)
					for b.Loop() {
						printTo(b, io.Discard, format, func(c *running.Command) error { return r.Print(b, c, line) })
					}
					b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/part")
					b.ReportMetric(float64(held), "held-B")
				})
			}
		}
	}
}

// heldBytes returns the most memory that was in use while the reply was printed.
func (r LargeReply) heldBytes(t testing.TB, format running.OutputFormat, line []byte) int64 {
	gauge := &heapGauge{base: liveHeap()}
	printTo(t, gauge, format, func(c *running.Command) error { return r.Print(t, c, line) })
	runtime.KeepAlive(line)
	return gauge.peak
}

// printTo calls print with a command that writes to w.
func printTo(t testing.TB, w io.Writer, format running.OutputFormat, print func(*running.Command) error) {
	c := NewCommand()
	c.Out = bufio.NewWriter(w)
	c.Output = format
	require.NoError(t, print(c))
	require.NoError(t, c.Flush())
}

// heapGauge is an output that measures the live heap at its first write, and then at doubling intervals.
type heapGauge struct {
	writes     int
	base, peak int64
}

func (g *heapGauge) Write(b []byte) (int, error) {
	g.writes++
	isPowerOfTwo := g.writes&(g.writes-1) == 0
	if isPowerOfTwo {
		g.peak = max(g.peak, liveHeap()-g.base)
	}
	return len(b), nil
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
