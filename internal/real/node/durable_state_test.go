package node

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/journal"
)

// durableIn also shortens the wait of a node that stops, because these tests have peers that take nothing.
func durableIn(dir string) func(*Config) {
	return func(c *Config) { c.DurableDir, c.StopTimeout = dir, 300*time.Millisecond }
}

// damage changes a text in the journal of node 1, and returns the new content.
func damage(t *testing.T, dir, text string) []byte {
	content := must(os.ReadFile(journal.Path(dir, 1)))(t)
	require.Contains(t, string(content), text)
	content = bytes.Replace(content, []byte(text), []byte(strings.ToUpper(text)), 1)
	require.NoError(t, os.WriteFile(journal.Path(dir, 1), content, 0o600))
	return content
}

// A node must not take the entry of a damaged record for deleted, and tell its peers so.
func TestADamagedJournalDeletesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, durableIn(dir))
		for _, text := range []string{"set a 1", "set broken 1", "set gone 1", "delete gone", "set c 1"} {
			nw.write(1, text)
		}
		nw.restart(1, func(*Config) {
			damage(t, dir, "broken")
			damage(t, dir, "delete")
		})
		assert.Equal(t, "a=1 broken=1 c=1", nw.keys(1))
		assert.Equal(t, "a=1 broken=1 c=1", nw.keys(2))
		nw.write(1, "set d 1")
		nw.nodes[2].end(t)
		delete(nw.nodes, 2)
		nw.restart(1, func(c *Config) { c.Peers = nil })
		assert.Equal(t, "a=1 broken=1 c=1 d=1", nw.keys(1), "the journal was made whole")
	})
}

func TestDamageCostsOneKeyAlsoAfterARewrite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.DurableDir = dir })
		for _, text := range []string{"set a 0", "set a 1", "set broken 1", "add c 1", "set later 1", "add c 1"} {
			nw.write(1, text)
		}
		nw.nodes[1].node.do((*driver).rewriteJournal)
		for i, c := range []struct{ hit, left string }{{"broken", "a=1 c=2 later=1"}, {"later", "a=1 c=2"}} {
			var damaged []byte
			nw.restart(1, func(*Config) { damaged = damage(t, dir, c.hit) })
			assert.Equal(t, c.left, nw.keys(1))
			kept := fmt.Sprint(journal.Path(dir, 1), ".damaged-", i+1)
			assert.Equal(t, damaged, must(os.ReadFile(kept))(t))
			assert.Contains(t, must(nw.client(1).Status(ctx(t)))(t).Damage, "is kept as "+kept)
		}
	})
}

func TestDamageFallsBackToWhatAPeerHas(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, durableIn(dir))
		nw.write(1, "add hits 100")
		nw.write(1, "set other x")
		nw.setConditions(1, 2, wire.Conditions{Separated: true})
		nw.write(1, "add hits 1")
		nw.nodes[1].node.do((*driver).rewriteJournal)
		nw.restart(1, func(*Config) { damage(t, dir, "hits") })
		assert.Equal(t, "hits=100 other=x", nw.keys(1))
	})
}

// A write that comes after the tombstone has expired is a new write, also when the journal is read.
func TestAnExpiredTombstoneStaysExpired(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, durableIn(t.TempDir()), separate(1, 2),
			func(c *Config) { c.Grace = time.Millisecond })
		nw.write(2, "set k late")
		nw.write(1, "delete k")
		hasExpired := func(d *driver) bool { return d.stateUsage().Tombstones == 0 }
		require.True(t, nw.nodes[1].node.await(ctx(t), hasExpired))
		nw.heal(1, 2)
		require.True(t, nw.nodes[1].node.await(ctx(t), func(d *driver) bool { return d.read("k").Kind != "" }))
		nw.nodes[2].end(t)
		delete(nw.nodes, 2)
		nw.restart(1, func(c *Config) { c.Peers = nil })
		assert.Equal(t, "k=late", nw.keys(1))
	})
}

// The rows of format 1 say only where they end.
func TestAGapInFormat1(t *testing.T) {
	entry := func(version int) string {
		return fmt.Sprintf(`"entries":[{"node":2,"born":1,"version":%d,"op":"set","key":"k%[1]d"}]`, version)
	}
	row := func(node, version int) string {
		return fmt.Sprintf(`"seen":[{"node":%d,"born":1,"version":%d}]`, node, version)
	}
	var reader format1Reader
	replica := crdt.New(crdt.Owner{Node: 1})
	for _, record := range []string{
		`1,` + row(2, 3) + "," + entry(3), // the second, with versions 4 to 6, is missing
		`3,` + row(2, 9) + "," + entry(8), `4,` + row(2, 12) + "," + entry(12), `5,` + row(3, 4),
	} {
		replica.Merge(must(reader.parse([]byte(format1Prefix + record + "}")))(t))
	}
	assert.Len(t, replica.ReadAll(), 3)
	var seen []string
	for _, s := range replica.Digest(crdt.Delta{}) {
		seen = append(seen, fmt.Sprintf("%d:%d..%d", s.Node, s.After+1, s.Version))
	}
	assert.Equal(t, []string{"2:1..3", "2:8..8", "2:12..12"}, seen)
}

func TestAPeerThatCannotWriteItsJournalHoldsNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, durableIn(dir))
		require.Equal(t, 2, nw.write(1, "set a 1"))
		nw.breakDisk(2)
		assert.Equal(t, 1, nw.write(1, "set b 1"))
		assert.Equal(t, "a=1 b=1", nw.keys(2))
		handedOn := nw.nodes[1].node.drain(departure{}).HandedOn
		assert.False(t, handedOn)
	})
}

func TestMessagesAreNotHandedToAPeerWithoutJournal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, durableIn(dir))
		nw.breakDisk(2)
		talk(t, nw.nodes[1].addr, "/NEW:1|hello\n")
		handedOn := nw.nodes[1].node.drain(departure{}).HandedOn
		assert.False(t, handedOn)
	})
}

// breakDisk makes all further writes to the journal of a node fail, until the test ends.
func (nw *network) breakDisk(id int) {
	n := nw.nodes[id].node
	n.do(func(d *driver) { require.NoError(nw.t, d.journal.Close()) })
	nw.t.Cleanup(func() { n.do((*driver).rewriteJournal) })
}
