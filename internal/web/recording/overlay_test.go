package recording

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func recordSeed1(t *testing.T, query string) *Recording {
	t.Helper()
	r, err := Simulate(t.Context(), designOf(t, query+"&seed=1"))
	require.NoError(t, err)
	return r
}

// eagerAt returns the pairs of a node and one of its eager peers.
func eagerAt(t *testing.T, r *Recording, at int64) map[[2]int]bool {
	t.Helper()
	o, eager := r.Overlay, make(map[[2]int]bool)
	require.NotNil(t, o)
	require.True(t, slices.IsSorted(o.At))
	for i := 0; i < len(o.At) && o.At[i] <= at; i++ {
		link := [2]int{o.Node[i], o.Peer[i]}
		require.NotEqual(t, eager[link], o.Eager[i], "change %d changes nothing", i)
		eager[link] = o.Eager[i]
	}
	maps.DeleteFunc(eager, func(_ [2]int, isEager bool) bool { return !isEager })
	return eager
}

// assertSpanningTree checks that the eager links of the live nodes are mutual, and join all without a cycle.
func assertSpanningTree(t *testing.T, r *Recording, at int64, crashed ...int) {
	t.Helper()
	eager, live := eagerAt(t, r, at), len(r.IDs)-len(crashed)
	maps.DeleteFunc(eager, func(link [2]int, _ bool) bool { return slices.Contains(crashed, link[1]) })
	assert.Len(t, eager, 2*(live-1))
	reached := map[int]bool{0: true}
	for range live {
		for link := range eager {
			require.True(t, eager[[2]int{link[1], link[0]}], "only one end of %v is eager", link)
			reached[link[1]] = reached[link[1]] || reached[link[0]]
		}
	}
	maps.DeleteFunc(reached, func(_ int, isReached bool) bool { return !isReached })
	assert.Len(t, reached, live)
}

// Nodes 2 and 3 get the message after 10 ms, and each other's duplicate after 20 ms.
func TestADuplicateMakesALinkLazy(t *testing.T) {
	r := recordSeed1(t, "topology=full&num-nodes=3&protocol=plumtree&latency=10ms")
	assert.Equal(t, "tree", r.Overlay.Name)
	assert.Len(t, eagerAt(t, r, 19_999), 6)
	assert.Equal(t, map[[2]int]bool{{0, 1}: true, {1, 0}: true, {0, 2}: true, {2, 0}: true}, eagerAt(t, r, 20_000))
	assert.Len(t, r.Overlay.At, 8, "the PRUNEs change nothing more")
}

func TestTheFirstMessageLeavesASpanningTree(t *testing.T) {
	file := filepath.Join(t.TempDir(), "square.txt")
	require.NoError(t, os.WriteFile(file, []byte("a b\nb c\nc d\nd a\n"), 0o600))
	for name, query := range map[string]string{
		"grid":      "topology=grid&num-nodes=16",
		"rounds":    "topology=grid&num-nodes=16&synchronous=true",
		"hyparview": "num-nodes=12&membership=hyparview&until=200ms",
		"file":      "topology=file " + file,
	} {
		t.Run(name, func(t *testing.T) {
			r := recordSeed1(t, query+"&protocol=plumtree")
			assertSpanningTree(t, r, r.End)
		})
	}
}

// On a ring of 5, the link between 3 and 4 becomes lazy. After the crash of 2, node 3 grafts it.
func TestAGraftRepairsTheTree(t *testing.T) {
	r := recordSeed1(t,
		"topology=circular&num-nodes=5&protocol=plumtree&latency=10ms&messages=2&rate=5&fault=crash 2 at 100ms")
	assert.False(t, eagerAt(t, r, 200_000)[[2]int{2, 3}])
	assertSpanningTree(t, r, r.End, 1)
	p := r.Packets
	require.Len(t, p.News, 1)
	require.Len(t, p.Requested, 1)
	announcement, reply := p.News[0], p.Requested[0]
	assert.Equal(t, packetType{Verb: "IHAVE", Role: "announcement"}, p.Types[p.Type[announcement]])
	assert.Equal(t, packetType{Verb: "GRAFT", Role: "request"}, p.Types[p.Type[reply-1]])
	assert.Equal(t, []int{3, 2, 3, 2}, []int{p.From[announcement], p.To[announcement], p.From[reply], p.To[reply]})
	assert.Equal(t, FirstCopy, p.Kind[reply])
}

func TestARestartedNodeHasOnlyEagerPeers(t *testing.T) {
	r := recordSeed1(t, "topology=full&num-nodes=3&protocol=plumtree&latency=10ms&fault=crash 3 at 100ms for 100ms")
	assert.False(t, eagerAt(t, r, 100_000)[[2]int{2, 0}])
	assert.Len(t, eagerAt(t, r, 200_000), 6)
}

func TestMessagesFollowTheMeshAndAnnouncementsAvoidIt(t *testing.T) {
	r := recordSeed1(t, "topology=random 16&num-nodes=24&protocol=gossipsub&topic=news&until=1100ms")
	assert.Equal(t, "mesh", r.Overlay.Name)
	degrees := make([]int, len(r.IDs))
	for link := range eagerAt(t, r, 0) {
		degrees[link[0]]++
	}
	assert.GreaterOrEqual(t, slices.Min(degrees), 5, "d_low")
	assert.LessOrEqual(t, slices.Max(degrees), 12, "d_high")
	p, mesh := r.Packets, eagerAt(t, r, r.End)
	require.Equal(t, eagerAt(t, r, 0), mesh, "it has settled")
	require.Equal(t, []packetType{{Verb: "IHAVE", Role: "announcement"}}, p.Types)
	for i, kind := range p.Kind {
		assert.Equal(t, kind != Control, mesh[[2]int{p.From[i], p.To[i]}], "packet %d", i)
	}
}

func TestOnlyASimulationOfASplittingProtocolHasAnOverlay(t *testing.T) {
	assert.Nil(t, recordSeed1(t, "num-nodes=8&protocol=dedup").Overlay)

	const query = "num-nodes=8&protocol=plumtree&messages=2&rate=10"
	write, err := designOf(t, query+"&seed=1").Trace()
	require.NoError(t, err)
	var trace bytes.Buffer
	require.NoError(t, write(t.Context(), &trace))
	replayed, err := ReadTrace(&trace)
	require.NoError(t, err)
	assert.Nil(t, replayed.Overlay, "a trace does not have the state of the nodes")
	assert.Equal(t, replayed.Packets, recordSeed1(t, query).Packets, "reading the nodes changes no run")
}
