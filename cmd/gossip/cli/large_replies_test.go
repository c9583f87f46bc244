package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
)

// playedReply returns the reply of a node that answers with the given line.
func playedReply(t testing.TB, line []byte,
	fetch func(*client.Client, context.Context, string) (*client.Reply, error)) *client.Reply {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()
		_, _ = bufio.NewReader(theirs).ReadString('\n')
		_, _ = theirs.Write(line)
	}()
	reply, err := fetch(client.NewForeign(ours, client.Codec{}), t.Context(), "")
	require.NoError(t, err)
	t.Cleanup(func() { _ = reply.Close() })
	return reply
}

func playedMessages(t testing.TB, line []byte) *client.Reply {
	return playedReply(t, line, (*client.Client).FetchMessages)
}

func playedValues(t testing.TB, line []byte) *client.Reply {
	return playedReply(t, line, (*client.Client).FetchValues)
}

// printTo calls print with a cli that writes to w.
func printTo(t testing.TB, w io.Writer, format outputFormat, print func(*cli) error) {
	c := newCLI(streams{out: bufio.NewWriter(w), err: io.Discard, getenv: func(string) string { return "" }})
	c.output = format
	require.NoError(t, print(c))
	require.NoError(t, c.flush())
}

func printed(t *testing.T, format outputFormat, print func(*cli) error) string {
	var out strings.Builder
	printTo(t, &out, format, print)
	return out.String()
}

func wholeJSON(t *testing.T, v any) string {
	return printed(t, outputJSON, func(c *cli) error { return c.printJSON(v) })
}

func listOf[T any](n int, element func(i int) T) []T {
	list := make([]T, n)
	for i := range list {
		list[i] = element(i)
	}
	return list
}

func somePath(i int) []int { return listOf(2+i%7, func(k int) int { return 1 + (i+k)%500 }) }

const awkwardText = "<a> \"]}\\ \x1b\u202e\u2028\u00a0é👍\\"

func TestMessagesInPiecesAreTheJSONOfTheWhole(t *testing.T) {
	t.Parallel()
	messages := []wire.StoredMessage{
		{ID: awkwardText + "_5", Text: awkwardText, Origin: 1, TimeNS: 1<<62 + 1, Unread: true, Relays: 3,
			Paths: [][]int{{1}}},
		{Text: "more paths than are held in memory", Paths: listOf(4000, somePath)},
		{Text: "few", Paths: listOf(9, somePath)},
	}
	reply := playedMessages(t, wire.AppendJSON(nil, wire.MessagesReply{Node: 4, Messages: messages}))
	for path := range 4 {
		opts := getMessagesOptions{node: 4, pathRepeats: path}
		var whole []messageResult
		for _, m := range messages {
			m.Paths = wire.SelectPaths(m.Paths, func(p []int) int { return len(p) }, opts.selection())
			whole = append(whole, messageResult{StoredMessage: m})
		}
		want := `{"node":4,"messages":` + strings.TrimSpace(wholeJSON(t, whole)) + "}\n"
		got := printed(t, outputJSON, func(c *cli) error { return opts.printJSON(t.Context(), c, reply) })
		assert.True(t, want == got, opts.selection())
	}
}

func TestKeysInPiecesAreTheOutputOfTheWhole(t *testing.T) {
	t.Parallel()
	whole := wire.ReadReply{Node: 4, Incomplete: true, Values: []crdt.Value{
		{Key: "a", Kind: "register", Value: ""},
		{Key: awkwardText, Kind: "register", Value: strings.Repeat(awkwardText, 9)},
		{Key: "beyond 2^53", Kind: "counter", Value: int64(18014398509481981)},
		{Key: "large", Kind: "set", Value: listOf(12_000, func(i int) string { return fmt.Sprint(i) })},
		{Key: "long", Kind: "set", Value: []string{strings.Repeat("é", 70), awkwardText}},
		{Key: "short", Kind: "set", Value: []string{"a", "b c"}},
	}}
	reply := playedValues(t, wire.AppendJSON(nil, whole))
	assert.Equal(t, wholeJSON(t, whole),
		printed(t, outputJSON, func(c *cli) error { return c.printKeysAsJSON(t.Context(), reply) }))

	var table text.Table
	table.Row("KEY", "KIND", "VALUE")
	for _, v := range whole.Values {
		table.Row(text.Printable(v.Key), v.Kind, text.Printable(text.Excerpt(fmt.Sprint(v.Value), 50)))
		one := playedValues(t, wire.AppendJSON(nil, wire.ReadReply{Node: 4, Values: []crdt.Value{v}}))
		printKey := func(c *cli) error { return c.printKey(t.Context(), one, v.Key) }
		assert.Equal(t, wholeJSON(t, getResult{Node: 4, Value: v}), printed(t, outputJSON, printKey))
		wantText := fmt.Sprint(v.Value)
		if elements, isSet := v.Value.([]string); isSet {
			wantText = strings.Join(elements, "\n")
		}
		assert.Equal(t, wantText+"\n", printed(t, outputText, printKey))
	}
	assert.Equal(t, printed(t, outputText, func(c *cli) error { return table.Write(c.out) }),
		printed(t, outputText, func(c *cli) error { return writeKeys(t.Context(), c.page(), reply) }))
}

// largeReply is a shape of a reply, with n parts, and how a command prints it.
type largeReply struct {
	name  string
	reply func(n int) any
	print func(t testing.TB, c *cli, line []byte) error
}

func largeReplies() []largeReply {
	messages := func(t testing.TB, c *cli, line []byte) error {
		if c.wantsJSON() {
			return getMessagesOptions{}.printJSON(t.Context(), c, playedMessages(t, line))
		}
		_, err := getMessagesOptions{}.writeText(t.Context(), c.page(), playedMessages(t, line))
		return err
	}
	keys := func(t testing.TB, c *cli, line []byte) error {
		if c.wantsJSON() {
			return c.printKeysAsJSON(t.Context(), playedValues(t, line))
		}
		return writeKeys(t.Context(), c.page(), playedValues(t, line))
	}
	key := func(t testing.TB, c *cli, line []byte) error {
		return c.printKey(t.Context(), playedValues(t, line), "set")
	}
	word := func(i int) string { return fmt.Sprintf("%040d", i) }
	return []largeReply{
		{"messages", func(n int) any {
			return wire.MessagesReply{Messages: listOf(n, func(i int) wire.StoredMessage {
				return wire.StoredMessage{Text: word(i), Paths: [][]int{somePath(i)}}
			})}
		}, messages},
		{"paths", func(n int) any {
			return wire.MessagesReply{Messages: []wire.StoredMessage{{Paths: listOf(n, somePath)}}}
		}, messages},
		{"keys", func(n int) any {
			return wire.ReadReply{Values: listOf(n, func(i int) crdt.Value {
				return crdt.Value{Key: word(i), Kind: "register", Value: word(i)}
			})}
		}, keys},
		{"elements", func(n int) any {
			return wire.ReadReply{Values: []crdt.Value{{Key: "set", Kind: "set", Value: listOf(n, word)}}}
		}, key},
	}
}

// heapGauge is an output that measures the live heap at its first write, and then at doubling intervals.
type heapGauge struct {
	writes     int
	base, peak int64
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func (g *heapGauge) Write(b []byte) (int, error) {
	if g.writes++; g.writes&(g.writes-1) == 0 {
		g.peak = max(g.peak, liveHeap()-g.base)
	}
	return len(b), nil
}

// heldBytes returns the most memory that was in use while the reply was printed.
func (r largeReply) heldBytes(t testing.TB, format outputFormat, line []byte) int64 {
	gauge := &heapGauge{base: liveHeap()}
	printTo(t, gauge, format, func(c *cli) error { return r.print(t, c, line) })
	runtime.KeepAlive(line)
	return gauge.peak
}

// It is not parallel, because it measures the heap of the process.
func TestLongLargeRepliesNeedLittleMemory(t *testing.T) {
	testenv.Long(t)
	for _, r := range largeReplies() {
		line := wire.AppendJSON(nil, r.reply(50_000))
		liveHeap() // a pool of the encoder keeps its buffer until the second collection
		for _, format := range []outputFormat{outputText, outputJSON} {
			assert.Less(t, r.heldBytes(t, format, line), int64(2<<20), "%s as %s", r.name, format)
		}
	}
}

// The time per part must be the same for both sizes, and held-B must stay near 1 MiB.
func BenchmarkLargeReplies(b *testing.B) {
	for _, r := range largeReplies() {
		for _, format := range []outputFormat{outputText, outputJSON} {
			for _, n := range []int{10_000, 100_000} {
				b.Run(fmt.Sprintf("%s/%s/%d", r.name, format, n), func(b *testing.B) {
					line := wire.AppendJSON(nil, r.reply(n))
					liveHeap()
					held := r.heldBytes(b, format, line)
					for b.Loop() {
						printTo(b, io.Discard, format, func(c *cli) error { return r.print(b, c, line) })
					}
					b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/part")
					b.ReportMetric(float64(held), "held-B")
				})
			}
		}
	}
}
