package sim

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write the golden traces anew")

// readTrace reads all records of a trace, and returns the first error.
func readTrace(text string) error {
	reader, err := trace.NewReader(strings.NewReader(text))
	for err == nil {
		_, err = reader.Next()
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// traceOf makes a run and returns its trace.
func traceOf(t testing.TB, w *Worker, cfg runspec.Config) string {
	t.Helper()
	var out bytes.Buffer
	writer, err := trace.NewWriter(&out, NewTraceHeader(cfg, topology.Spec{Kind: "circular"}))
	require.NoError(t, err)
	cfg.Observer = writer
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	require.NoError(t, writer.End(r.End))
	return out.String()
}

// tracedRuns returns runs of many kinds.
func tracedRuns(t testing.TB) map[string]runspec.Config {
	t.Helper()
	circle, hundred := graph(t, "circular", 8, 0), graph(t, topology.Random, 100, 7)
	uniform := link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond)}
	lossy := link.Settings{
		Latency: link.Exponential(10 * time.Millisecond), Loss: .1, Duplicate: .1, Datagrams: true,
		Bandwidth: 100_000,
	}
	plan := fault.Plan{}
	for _, text := range []string{"crash 20% at 1s", "restart all at 2s", "partition 50% at 2500ms for 1s"} {
		f, err := fault.Parse(text, fault.Clock{})
		require.NoError(t, err, text)
		plan = append(plan, f)
	}
	timeline, err := plan.Timeline(100, 3)
	require.NoError(t, err)
	several := []runspec.Message{
		{Origin: 1, Text: "a \"quoted\" \\ täxt 🦊\n\u202e"},
		{At: 900 * time.Millisecond, Origin: 50, Relays: 2},
		{At: 3 * time.Second, Origin: 7},
	}
	runs := map[string]runspec.Config{
		"flood": {Graph: circle, Protocol: newProtocol(t, "flood"), Seed: 7, Network: uniform,
			Messages: []runspec.Message{{Origin: 1}}},
		"rumor": synchronous(t, 50, "rumor", "k", "2"),
	}
	for _, p := range catalog.Protocols() {
		cfg := runspec.Config{
			Graph: hundred, Protocol: newProtocol(t, p.Name), Seed: 7, Network: lossy, Faults: timeline,
			Messages: several, Until: 20 * time.Second,
		}
		if !p.SpreadsMessages() {
			cfg.Messages = nil
		}
		if p.Name == "plumtree" { // the hash is that of the paper's rules for several origins
			cfg.Protocol = newProtocol(t, p.Name, "root_timeout", "0")
		}
		runs["faulty "+p.Name] = cfg
	}
	limited := synchronous(t, 60, "antientropy")
	limited.Rounds.ConnectionLimit, limited.Rounds.Hunt = 1, 2
	runs["limited"] = limited
	paired := synchronous(t, 60, "averaging", "pairing", "matching")
	paired.Messages, paired.Error = nil, 1e-6
	runs["paired"] = paired
	return runs
}

// TestSameSeedSameTrace makes each run with a new worker, with one that made all runs before, and through
// the line protocol.
func TestSameSeedSameTrace(t *testing.T) {
	used := NewWorker()
	for name, cfg := range testenv.SampleByName(6, tracedRuns(t)) {
		t.Run(name, func(t *testing.T) {
			want := traceOf(t, NewWorker(), cfg)
			assert.Equal(t, want, traceOf(t, used, cfg), "by a worker that was used before")
			cfg.ThroughWire = true
			assert.Equal(t, want, traceOf(t, used, cfg), "through the codec")
			cfg.ThroughWire = false
			cfg.Seed++
			assert.NotEqual(t, want, traceOf(t, used, cfg), "another seed")
		})
	}
}

// TestLongTracesAreRead reads the traces of all runs, and computes their hashes as standard tools would.
func TestLongTracesAreRead(t *testing.T) {
	testenv.Long(t)
	for name, cfg := range tracedRuns(t) {
		t.Run(name, func(t *testing.T) {
			text := traceOf(t, NewWorker(), cfg)
			r, err := trace.NewReader(strings.NewReader(text))
			require.NoError(t, err)
			records, kinds := int64(0), map[trace.RecordKind]int{}
			for {
				record, err := r.Next()
				if errors.Is(err, io.EOF) {
					break
				}
				require.NoError(t, err)
				records++
				kinds[record.Kind]++
			}
			assert.Equal(t, records, r.End().Records)
			arrivedOrNot := kinds[trace.Received] + kinds[trace.Lost] + underway(t, cfg)
			assert.Equal(t, kinds[trace.Sent]+kinds[trace.Doubled], arrivedOrNot, "%v", kinds)
			lines := strings.SplitAfter(text, "\n")
			sum := sha256.Sum256([]byte(strings.Join(lines[1:len(lines)-2], "")))
			assert.Equal(t, hex.EncodeToString(sum[:]), r.End().Hash)

			hasher := NewHasher(cfg)
			cfg.Observer = hasher
			_, err = Run(t.Context(), cfg)
			require.NoError(t, err)
			assert.Equal(t, r.End().Hash, hasher.Hex())
			assert.Equal(t, r.End().Hash, trace.CombineHashes([]string{hasher.Hex()}))
			assert.NotEqual(t, r.End().Hash, trace.CombineHashes([]string{hasher.Hex(), hasher.Hex()}))
		})
	}
}

// underway counts the packets in flight at the end of a run.
func underway(t *testing.T, cfg runspec.Config) int {
	w := NewWorker()
	_, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	if cfg.Rounds.Synchronous {
		return w.sim.rounds.nextRound.len
	}
	on := 0
	for w.sim.queue.due(1 << 62) {
		if e := w.sim.queue.pop(); e.from < fromClock && e.index >= 0 {
			on++
		}
	}
	return on
}

// TestGoldenTraces compares two small runs line by line, and all others by their hashes. It fails if a
// machine, a version of Go or a random draw changes anything. GOARCH=386 and GOAMD64=v3, where the compiler
// fuses multiplications with additions, give the same traces. After an intended change: go test
// ./internal/sim -run Golden -update
func TestGoldenTraces(t *testing.T) {
	var hashes strings.Builder
	for name, cfg := range testenv.SampleByName(4, tracedRuns(t)) {
		got := traceOf(t, NewWorker(), cfg)
		reader, err := trace.NewReader(strings.NewReader(got))
		require.NoError(t, err)
		for err == nil {
			_, err = reader.Next()
		}
		require.ErrorIs(t, err, io.EOF)
		fmt.Fprintf(&hashes, "%s  %s\n", reader.End().Hash, name)
		if name == "flood" || name == "rumor" {
			golden(t, name+".trace", got)
		}
	}

	if testenv.IsSelected() {
		golden(t, "traces.sha256", hashes.String())
		return
	}
	all, err := os.ReadFile(filepath.Join("testdata", "traces.sha256"))
	require.NoError(t, err)
	assert.Subset(t, strings.Split(string(all), "\n"), strings.Split(hashes.String(), "\n"))
}

// golden compares a text with a file.
func golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, string(want), got, "if this is intended: go test ./internal/sim -run Golden -update")
}

func TestTheTraceWriterReportsWriteErrors(t *testing.T) {
	_, err := trace.NewWriter(brokenPipe{}, trace.Header{})
	require.ErrorIs(t, err, io.ErrClosedPipe)
	w, err := trace.NewWriter(&brokenLater{}, trace.Header{})
	require.NoError(t, err)
	for range 10_000 {
		w.Observe(trace.Record{Kind: trace.TimerFired, Node: 1})
	}
	require.ErrorIs(t, w.End(trace.Quiet), io.ErrClosedPipe)
}

type brokenPipe struct{}

func (brokenPipe) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }

type brokenLater struct{ writes int }

func (b *brokenLater) Write(p []byte) (int, error) {
	if b.writes++; b.writes > 1 {
		return 0, io.ErrClosedPipe
	}
	return len(p), nil
}

// BenchmarkHasher measures what the hash costs per event.
func BenchmarkHasher(b *testing.B) {
	cfg := runspec.Config{
		Graph: graph(b, topology.Random, 10_000, 7), Protocol: newProtocol(b, "flood"),
		Network:  link.Settings{Latency: link.Uniform(5*time.Millisecond, 20*time.Millisecond)},
		Messages: []runspec.Message{{Origin: 1}},
	}
	for _, on := range []bool{false, true} {
		b.Run(fmt.Sprint(on), func(b *testing.B) {
			w := NewWorker()
			for b.Loop() {
				if on {
					cfg.Observer = NewHasher(cfg)
				}
				_, err := w.Run(b.Context(), cfg)
				require.NoError(b, err)
			}
		})
	}
}
