package state

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

func playedValues(t testing.TB, line []byte) *client.Reply {
	return clitest.PlayedReply(t, line, (*client.Client).FetchValues)
}

func TestKeysInPiecesAreTheOutputOfTheWhole(t *testing.T) {
	t.Parallel()
	whole := wire.ReadReply{Node: 4, Incomplete: true, Values: []crdt.Value{
		{Key: "a", Kind: "register", Value: ""},
		{Key: clitest.AwkwardText, Kind: "register", Value: strings.Repeat(clitest.AwkwardText, 9)},
		{Key: "beyond 2^53", Kind: "counter", Value: int64(18014398509481981)},
		{Key: "large", Kind: "set", Value: clitest.ListOf(12_000, func(i int) string { return fmt.Sprint(i) })},
		{Key: "long", Kind: "set", Value: []string{strings.Repeat("é", 70), clitest.AwkwardText}},
		{Key: "short", Kind: "set", Value: []string{"a", "b c"}},
	}}
	reply := playedValues(t, wire.AppendJSON(nil, whole))
	assert.Equal(t, clitest.WholeJSON(t, whole),
		clitest.Printed(t, running.OutputJSON, func(c *running.Command) error {
			return printKeysAsJSON(t.Context(), c, reply)
		}))

	var table text.Table
	table.Row("KEY", "KIND", "VALUE")
	for _, v := range whole.Values {
		table.Row(text.Printable(v.Key), v.Kind, text.Printable(text.Excerpt(fmt.Sprint(v.Value), 50)))
		one := playedValues(t, wire.AppendJSON(nil, wire.ReadReply{Node: 4, Values: []crdt.Value{v}}))
		printOne := func(c *running.Command) error { return printKey(t.Context(), c, record.Network{}, one, v.Key) }
		assert.Equal(t, clitest.WholeJSON(t, getResult{Node: 4, Value: v}),
			clitest.Printed(t, running.OutputJSON, printOne))
		wantText := fmt.Sprint(v.Value)
		if elements, isSet := v.Value.([]string); isSet {
			wantText = strings.Join(elements, "\n")
		}
		assert.Equal(t, wantText+"\n", clitest.Printed(t, running.OutputText, printOne))
	}
	writeWhole := func(c *running.Command) error { return table.Write(c.Out) }
	writeInPieces := func(c *running.Command) error { return writeKeys(t.Context(), c.Page(), reply) }
	assert.Equal(t, clitest.Printed(t, running.OutputText, writeWhole),
		clitest.Printed(t, running.OutputText, writeInPieces))
}

func largeReplies() []clitest.LargeReply {
	printAll := func(t testing.TB, c *running.Command, line []byte) error {
		if c.WantsJSON() {
			return printKeysAsJSON(t.Context(), c, playedValues(t, line))
		}
		return writeKeys(t.Context(), c.Page(), playedValues(t, line))
	}
	printSet := func(t testing.TB, c *running.Command, line []byte) error {
		return printKey(t.Context(), c, record.Network{}, playedValues(t, line), "set")
	}
	word := func(i int) string { return fmt.Sprintf("%040d", i) }

	return []clitest.LargeReply{
		{Name: "keys", Print: printAll, Reply: func(n int) any {
			return wire.ReadReply{Values: clitest.ListOf(n, func(i int) crdt.Value {
				return crdt.Value{Key: word(i), Kind: "register", Value: word(i)}
			})}
		}},
		{Name: "elements", Print: printSet, Reply: func(n int) any {
			return wire.ReadReply{Values: []crdt.Value{{Key: "set", Kind: "set", Value: clitest.ListOf(n, word)}}}
		}},
	}
}

func TestLongLargeRepliesNeedLittleMemory(t *testing.T) { clitest.CheckLittleMemory(t, largeReplies()) }

func BenchmarkLargeReplies(b *testing.B) { clitest.MeasurePrinting(b, largeReplies()) }
