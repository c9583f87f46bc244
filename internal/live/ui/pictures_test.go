package ui

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/test/testenv"
	"gossip/internal/web/recording"
)

// A networkChange is what happens to a ring of 8 nodes after a message has spread from node 1.
type networkChange struct {
	commands string // separated by "; "
	flags    string // for the start
	dashed   []int  // the nodes that a plot has to draw dashed with flood, with which every node forwards

	isForFlood bool // with another protocol, several nodes may vanish from the pictures
}

var networkChanges = []networkChange{
	{commands: "remove-node 2", dashed: []int{2}},
	{commands: "restart-node 2", dashed: []int{2}},
	{commands: "fault --latency 1ms"},
	{commands: "list-nodes"},
	{commands: "remove-node 1", dashed: []int{1}},
	{commands: "remove-node 2 3 8", dashed: []int{2, 3, 8}},
	{commands: "restart-node 1", dashed: []int{1}},
	{commands: "restart-node 2", flags: "--durable"},
	{commands: "stop-network; start-network --resume", flags: "--durable"},
	{commands: "fault crash 2", dashed: []int{2}},
	{commands: "fault crash 2; heal all", dashed: []int{2}},
	{commands: "fault pause 2", dashed: []int{2}},
	{commands: "remove-node 5", dashed: []int{5}},
	{commands: "fault crash 4..6", dashed: []int{4, 5, 6}, isForFlood: true},
	{commands: "disconnect 3 4; restart-node 4", dashed: []int{4}},
	{commands: "restart-node 4..6", dashed: []int{4, 5, 6}},
	{commands: "disconnect 3 4; restart-node 4; add-node --peers 4", dashed: []int{4, 9}},
	{commands: "fault partition 2,3"},
	{commands: "fault corrupt 2"},
	{commands: "heal latency"},
	{commands: "add-node --peers 3,7"},
	{commands: "connect 1 5"},
	{commands: "disconnect 2 3"},
	{commands: "restructure-network star"},
	{commands: "subscribe all news"},
}

func TestLongPictures(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	t.Run("changes", TestPicturesKeepCauseAndEffectAfterEachChange)
}

// In a replay and in a plot, a copy leaves a node after it has arrived there, and every node that is not dashed has a
// path from the origin. After a change, a picture may show fewer first copies than before, but no others.
func TestPicturesKeepCauseAndEffectAfterEachChange(t *testing.T) {
	t.Parallel()
	protocols := []string{"flood", "hybrid"} // one forwards at once, and the other in cycles
	for _, number := range testenv.Cases(t, 1, len(protocols)*len(networkChanges)) {
		protocol, change := protocols[number/len(networkChanges)], networkChanges[number%len(networkChanges)]
		if change.isForFlood && protocol != "flood" {
			continue
		}

		t.Run(protocol+" "+change.flags+": "+change.commands, func(t *testing.T) {
			t.Parallel()
			o := realProgram(t)
			stopAtEnd(t, o)
			start := "start-network circular -n 8 --seed 1 --latency 30ms --protocol " + protocol + " " + change.flags
			runLines(t, o, start+" --ports-origin "+strconv.Itoa(testenv.ReservePorts(t)))
			runLines(t, o, "send-message 1 hello --wait")
			paths, firstCopies := awaitPaths(t, o, protocol)
			before := replayOfLatest(t, o)
			_, linksBefore := checkPlot(t, o)

			runLines(t, o, change.commands)
			r := replayOfLatest(t, o)
			checkReplay(t, r)
			assert.Subset(t, firstCopies, firstCopiesOf(r))

			dashedInPlot, links := checkPlot(t, o)
			isToAddedNode := func(link [2]string) bool { return link[1] == "9" }
			assert.Subset(t, linksBefore, slices.DeleteFunc(links, isToAddedNode))
			if protocol != "flood" { // the copies of other protocols depend on chance
				return
			}

			checkFloodedPaths(t, r, paths)
			assert.Equal(t, change.dashed, dashedInPlot)
			if change.dashed == nil && change.flags == "" {
				assert.Equal(t, before.Packets, r.Packets, "all copies are still reported, so the replay is the same")
			}
		})
	}
}

func TestNoPictureHasAFirstCopyAfterAllNodesHaveRestarted(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	stopAtEnd(t, o)
	runLines(t, o, "start-network circular -n 7 --ports-origin "+strconv.Itoa(testenv.ReservePorts(t)))
	runLines(t, o, "send-message 1 hello --wait; restart-node all")

	dashed, links := checkPlot(t, o)
	assert.Len(t, dashed, 7)
	assert.Empty(t, links)

	listed := ask[messagePage](t, o, "/network/messages", pageRequest{}).Messages[0]
	body, err := json.Marshal(listed.Source)
	require.NoError(t, err)
	assert.Contains(t, post(t, o, "/network/trace", string(body)).Body.String(), "no node knows any more")
}

// runLines runs commands that are separated by "; ". The words of a fault become one argument.
func runLines(t *testing.T, o Options, lines string) {
	for line := range strings.SplitSeq(lines, "; ") {
		args := strings.Fields(line)
		if args[0] == "fault" && !strings.HasPrefix(args[1], "-") {
			args = strings.SplitN(line, " ", 2)
		}
		gossipCommand(t, o, args...)
	}
}

// awaitPaths returns the paths of the copies, and the sender and receiver of each first copy. With flood, it waits
// until a copy has crossed each link both ways.
func awaitPaths(t *testing.T, o Options, protocol string) (paths [][]gossip.NodeID, firstCopies [][2]int) {
	network, err := o.StateDir.Open(o.Network)
	require.NoError(t, err)

	var traced observe.Traced
	testenv.Until(t, func() (err error) {
		traced, err = observe.Trace(t.Context(), network, "hello")
		if err == nil && protocol == "flood" && traced.Relays < 2*traced.Nodes {
			return fmt.Errorf("only %d copies have arrived", traced.Relays)
		}
		return err
	})

	for _, node := range traced.Live {
		for _, a := range node.Arrivals {
			paths = append(paths, a.Path.AppendIDs(nil))
		}
	}
	for _, delivery := range traced.Deliveries {
		firstCopies = append(firstCopies, [2]int{delivery.From, delivery.Node})
	}
	return paths, firstCopies
}

func replayOfLatest(t *testing.T, o Options) replay {
	listed := ask[messagePage](t, o, "/network/messages", pageRequest{}).Messages[0]
	return ask[replay](t, o, "/network/trace", listed.Source)
}

// firstCopiesOf lists the senders and receivers of the packets and deliveries that a replay draws as first copies.
func firstCopiesOf(r replay) (links [][2]int) {
	for i, kind := range r.Packets.Kind {
		if kind == recording.FirstCopy {
			links = append(links, [2]int{r.IDs[r.Packets.From[i]], r.IDs[r.Packets.To[i]]})
		}
	}
	for i, from := range r.Deliveries.From {
		if from >= 0 {
			links = append(links, [2]int{r.IDs[from], r.IDs[r.Deliveries.Node[i]]})
		}
	}
	return links
}

// checkReplay checks that each packet and each delivery follows a packet that has come from the origin.
func checkReplay(t *testing.T, r replay) {
	p := r.Packets
	require.NotEmpty(t, p.From)

	reachedAt := map[int]int64{r.Messages[0].Origin: 0}
	for i, from := range p.From { // they are ordered by their start
		at, isReached := reachedAt[from]
		assert.True(t, isReached && at <= p.Start[i], "node %d sends before it has the message", r.IDs[from])
		assert.LessOrEqual(t, p.Start[i], p.End[i])
		if earlier, wasReached := reachedAt[p.To[i]]; !wasReached || p.End[i] < earlier {
			reachedAt[p.To[i]] = p.End[i]
		}
	}

	for i, node := range r.Deliveries.Node {
		at, isReached := reachedAt[node]
		assert.True(t, isReached && at <= r.Deliveries.At[i], "node %d has the message from nowhere", r.IDs[node])
	}
}

// checkFloodedPaths checks that each copy leaves a node at the moment at which that very copy has arrived there.
func checkFloodedPaths(t *testing.T, r replay, paths [][]gossip.NodeID) {
	packetOf := make(map[[2]gossip.NodeID]int) // flood sends one copy over a link in each direction
	for i, from := range r.Packets.From {
		packetOf[[2]gossip.NodeID{gossip.NodeID(r.IDs[from]), gossip.NodeID(r.IDs[r.Packets.To[i]])}] = i
	}

	for _, path := range paths {
		n := len(path)
		if n < 3 {
			continue
		}
		if last, isShown := packetOf[[2]gossip.NodeID(path[n-2:])]; isShown {
			cause, isCauseShown := packetOf[[2]gossip.NodeID(path[n-3:])]
			require.True(t, isCauseShown, "the copy before %v", path)
			assert.Equal(t, r.Packets.End[cause], r.Packets.Start[last], "the copy %v", path)
		}
	}
}

var (
	plottedNode = regexp.MustCompile(`<circle class="node g(\d+)([ a-z]*)" data-id="(\d+)"`)
	plottedLink = regexp.MustCompile(`class="first"[^>]* data-a="(\d+)" data-b="(\d+)"`)
)

// checkPlot checks that each reached node of a plot has a colored link to a node of an earlier hop, and that only the
// origin has the hop 0. A dashed node may have no link. It returns the dashed nodes and the colored links.
func checkPlot(t *testing.T, o Options) (dashed []int, links [][2]string) {
	file := filepath.Join(t.TempDir(), "spread.svg")
	gossipCommand(t, o, "plot", file, "--message", "hello")
	svg, err := os.ReadFile(file)
	require.NoError(t, err)

	hopOf := make(map[string]int) // of the reached nodes, by ID
	for _, node := range plottedNode.FindAllStringSubmatch(string(svg), -1) {
		hop, classes, id := node[1], node[2], node[3]
		if classes != " hollow" {
			hopOf[id], _ = strconv.Atoi(hop)
		}
		if strings.HasSuffix(classes, "dashed") {
			number, _ := strconv.Atoi(id)
			dashed = append(dashed, number)
		}
	}
	require.GreaterOrEqual(t, len(hopOf), 7)
	assert.Equal(t, dashed != nil, strings.Contains(string(svg), "Dashed:"), "the subtitle explains the dashed nodes")

	hasCause := map[string]bool{"1": true}
	for _, link := range plottedLink.FindAllStringSubmatch(string(svg), -1) {
		a, b := link[1], link[2]
		links = append(links, [2]string{a, b})
		require.Subset(t, slices.Collect(maps.Keys(hopOf)), []string{a, b}, "both ends of a link are reached")
		hasCause[a] = hasCause[a] || hopOf[b] < hopOf[a]
		hasCause[b] = hasCause[b] || hopOf[a] < hopOf[b]
	}
	for id := range hopOf {
		number, _ := strconv.Atoi(id)
		hasLink := slices.ContainsFunc(links, func(link [2]string) bool { return slices.Contains(link[:], id) })
		isUnknown := slices.Contains(dashed, number) && !hasLink
		assert.True(t, hasCause[id] || isUnknown, "node %s has the message from nowhere", id)
	}
	return dashed, links
}
