package node

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
)

// write makes a write like "set color green", and returns its holders.
func (nw *network) write(node int, text string) int {
	nw.t.Helper()
	w, err := crdt.ParseWrite(strings.Fields(text))
	require.NoError(nw.t, err)
	reply, err := nw.client(node).Write(ctx(nw.t), []crdt.Write{w})
	require.NoError(nw.t, err)
	return reply.Holders
}

func (nw *network) keys(node int) string {
	nw.t.Helper()
	reply, err := nw.client(node).Read(ctx(nw.t), "")
	require.NoError(nw.t, err)
	var all []string
	for _, v := range reply.Values {
		all = append(all, v.Key+"="+v.String())
	}
	return strings.Join(all, " ")
}

// restart ends a node, calls between, and runs a new one at its address.
func (nw *network) restart(id int, between func(*Config)) {
	nw.t.Helper()
	nw.nodes[id].end(nw.t)
	cfg := nw.nodes[id].nextConfig(nw.t)
	cfg.Listener = must(transportOf(nw.t).Listen(cfg.Addr))(nw.t)
	between(&cfg)
	nw.run(cfg)
	nw.linked()
}

func TestARestartedNodeFirstGetsItsEntriesBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient,
			func(c *Config) { c.Tags = []string{"life=first"} })
		require.Equal(t, 2, nw.write(1, "add visits 5"))
		nw.setConditions(2, 1, wire.Conditions{Latency: "100ms"})
		nw.restart(1, func(c *Config) { c.Tags = nil })
		assert.Equal(t, "visits=5", nw.keys(1))
		nw.write(1, "add visits 2")
		assert.Equal(t, "visits=7", nw.keys(2))
		members, err := nw.client(2).Members(ctx(t))
		require.NoError(t, err)
		assert.Empty(t, members.Members[0].Tags, "only its tags have ended")
		assert.Equal(t, []string{"life=first"}, members.Members[1].Tags)
	})
}

// Node 2 has written nothing itself, but is the last one that has the key.
func TestALeavingNodeHandsItsKeysOn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient)
		nw.write(1, "set color green")
		nw.setConditions(2, 1, wire.Conditions{Loss: 1})
		nw.restart(1, func(*Config) {})
		nw.nodes[2].node.do(func(d *driver) { d.peer(1).setConditions(wire.Conditions{}) }) // no new link
		handedOn := nw.nodes[2].node.drain(departure{}).HandedOn
		require.True(t, handedOn)
		nw.nodes[1].node.do(func(d *driver) { assert.Equal(t, "green", d.read("color").Value) })

		nw.setConditions(1, 2, wire.Conditions{Separated: true})
		handedOn = nw.nodes[1].node.drain(departure{}).HandedOn
		assert.False(t, handedOn, "it has no peer to give them to")
	})
}

func TestADeletionOutlastsItsGrace(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, func(c *Config) {
			c.Grace, c.DurableDir = time.Millisecond, dir
		})
		nw.write(1, "set color green")
		nw.write(1, "set kept yes")
		nw.restart(1, func(*Config) { // its journal still has the color
			nw.write(2, "delete color")
			require.True(t, nw.nodes[2].node.await(ctx(t), func(d *driver) bool {
				return len(d.core.State().Delta(nil, 1<<20).Entries) == 1
			}), "node 2 forgets the deletion")
		})
		assert.Equal(t, "kept=yes", nw.keys(1))
		assert.Equal(t, "kept=yes", nw.keys(2))
	})
}

func TestAFullNodeTakesOnlyDeletions(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.StoreLimit = 1000 })
		assert.Equal(t, 1, nw.write(1, "set a "+strings.Repeat("x", 1000)))
		_, err := nw.client(1).Write(ctx(t), []crdt.Write{{Op: crdt.Delete, Key: "b"}, {Op: crdt.Set, Key: "b"}})
		assert.ErrorContains(t, err, "node 1 is full")
		assert.ErrorContains(t, err, "the 1 writes before this one were applied")
		assert.ErrorContains(t, err, "257 bytes are tombstones")
		assert.ErrorContains(t, err, "only after --grace (1h)")
		assert.True(t, must(nw.client(1).Status(ctx(t)))(t).StateFull)
		nw.write(1, "delete a")
		assert.False(t, must(nw.client(1).Status(ctx(t)))(t).StateFull)
		nw.write(1, "set b 1")
	})
}

// fill writes keys with large values at a node.
func (nw *network) fill(node int, prefix string, keys int) {
	for i := range keys {
		nw.write(node, fmt.Sprint("set ", prefix, i, " ", strings.Repeat("x", 60_000)))
	}
}

func TestANodeSaysThatAPeersStateDoesNotFit(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, func(c *Config) {
			if c.ID == 2 {
				c.StoreLimit = 1000
			}
		})
		nw.setConditions(1, 2, wire.Conditions{Separated: true})
		nw.fill(1, "k", 20)
		nw.setConditions(1, 2, wire.Conditions{})
		require.True(t, nw.nodes[2].node.await(ctx(t), func(d *driver) bool { return d.core.StateOverflows() }))
		reply := must(nw.client(2).Read(ctx(t), "k1"))(t)
		assert.Equal(t, wire.ReadReply{Node: 2, Incomplete: true, Values: []crdt.Value{}}, reply)
		assert.True(t, must(nw.client(2).Status(ctx(t)))(t).StateFull)
	})
}

func TestAReadIsOneSnapshotInManyPages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.Tags = []string{"a=b"} })
		writes := []crdt.Write{{Op: crdt.Add, Key: "count", Amount: -3}, {Op: crdt.Set, Key: "z", Value: "<é\n>"}}
		for i := range 600 {
			writes = append(writes, crdt.Write{Op: crdt.Set, Key: fmt.Sprint("k", i)},
				crdt.Write{Op: crdt.AddElement, Key: "set", Value: fmt.Sprint(i)})
		}
		must(nw.client(1).Write(ctx(t), writes))(t)
		n, want := nw.nodes[1].node, wire.ReadReply{Node: 1}
		n.do(func(d *driver) { want.Values = d.core.State().ReadAll()[1:] }) // without the tags

		var got bytes.Buffer
		out := bufio.NewWriterSize(writerFunc(func(b []byte) (int, error) {
			nw.write(1, "delete z")
			return got.Write(b)
		}), 4096)
		require.NoError(t, cmp.Or(handleRead(ctx(t), n, []byte("{}"), out), out.Flush()))
		assert.JSONEq(t, string(wire.AppendJSON(nil, want)), got.String())
		n.do(func(d *driver) { assert.Empty(t, d.readers) })
	})
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func TestASlowReaderDoesNotKeepReplacedEntries(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.StoreLimit = 200_000 })
		n, reader := nw.nodes[1].node, new(stateReader)
		writeKeys(t, n, 300, crdt.Write{Op: crdt.Set})
		n.do(func(d *driver) { d.nextPage(reader) })
		for range 5 {
			nw.fill(1, "key9", 1)
		}
		n.do(func(d *driver) {
			assert.Nil(t, reader.snapshot)
			rest, isLast := d.nextPage(reader)
			assert.True(t, isLast)
			assert.Len(t, rest, 300-256)
		})
	})
}

func TestWrongRequestsForState(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}})
		for request, want := range map[string]string{
			`/WRITE:{}`:           `the request has no "writes"`,
			`/WRITE:{"writes":3}`: "must be a list",
			`/WRITE:{"writes":[{"op":"set","key":"a"},{"op":"put","key":"b"}]}`: "unknown operation",
			`/WRITE:{"writes":[{"op":"set","key":"a","value":"\ud800"}]}`:       "not valid UTF-8",
			`/READ:{"key":3}`:        "must be a string",
			`/INPUT:{}`:              "input must be a number",
			`/INPUT:{"input":1e300}`: "input must be a number",
		} {
			assert.Contains(t, failure(t, talk(t, nw.nodes[1].addr, request+"\n")), want)
		}
		assert.Empty(t, nw.keys(1))
	})
}
