package ui

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/filler"
	"gossip/internal/test/testenv"
	"gossip/internal/web"
	"gossip/internal/web/recording"
)

// patience is how long a test waits for anything.
const patience = 2 * time.Minute

func TestMain(m *testing.M) { os.Exit(testenv.Run(m)) }

// realProgram returns options with the gossip program and an empty state directory.
func realProgram(t testing.TB) Options {
	t.Helper()
	dir := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state"), Executable: testenv.Program(t)}
	return Options{StateDir: dir, Network: "test", Page: web.Options{Token: "secret"}}
}

// gossipCommand runs a command like somebody at a terminal.
func gossipCommand(t testing.TB, o Options, args ...string) (output string) {
	t.Helper()
	args = append(args, "-N", o.Network, "--state-dir", o.StateDir.Path)
	out, err := exec.Command(o.StateDir.Executable, args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return string(out)
}

// stopAtEnd stops the network when the test ends, if it runs then.
func stopAtEnd(t testing.TB, o Options) {
	t.Cleanup(func() {
		out, err := exec.Command(o.StateDir.Executable, "stop-network", "--all", "--state-dir", o.StateDir.Path).
			CombinedOutput()
		assert.NoError(t, err, "%s", out)
	})
}

// listen is listenFor for the state and for recordings, whose fields the state has too.
func listen(t *testing.T, o Options) (await func(part string, wanted func(networkState) bool) networkState) {
	t.Helper()
	return listenFor[networkState](t, o)
}

// listenFor returns a function that waits for the next line of POST /network with a part that is as wanted.
func listenFor[Report any](t *testing.T, o Options) (await func(part string, wanted func(Report) bool) Report) {
	t.Helper()
	server := httptest.NewServer(NewHandler(o))
	t.Cleanup(server.Close)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, server.URL+"/network", nil)
	require.NoError(t, err)
	r.Header.Set("Authorization", "Bearer "+o.Page.Token)
	reply, err := server.Client().Do(r)
	require.NoError(t, err)
	t.Cleanup(func() { reply.Body.Close() })
	lines := bufio.NewReader(reply.Body)
	return func(part string, wanted func(Report) bool) Report {
		t.Helper()
		for {
			line, err := lines.ReadBytes('\n')
			require.NoError(t, err, "no such %s", part)
			var parts map[string]json.RawMessage
			require.NoError(t, json.Unmarshal(line, &parts))
			if parts[part] == nil {
				continue
			}
			var found Report
			require.NoError(t, json.Unmarshal(parts[part], &found))
			if wanted(found) {
				return found
			}
		}
	}
}

func TestTheRunningNetworkIsSeenAndCommanded(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	whatever := func(networkState) bool { return true }
	await := listen(t, o)
	await("ended", whatever) // none runs yet

	origin := strconv.Itoa(testenv.ReservePorts(t))
	gossipCommand(t, o, "start-network", "random", "3", "-n", "16", "--seed", "7", "--ports-origin", origin)
	t.Cleanup(func() { gossipCommand(t, o, "stop-network") })
	state := await("state", whatever)
	assert.Len(t, state.IDs, 16)
	assert.Len(t, state.Edges, 48)

	reply := post(t, o, "/do", `["send-message", "--", "1", "-5 degrees"]`)
	require.JSONEq(t, `"Message sent to Gossip-Node-1\n"`, reply.Body.String())
	spread := await("recording", whatever)
	assert.Equal(t, []recording.Message{{Text: "-5 degrees", Origin: 0, At: 0}}, spread.Messages)
	assert.Len(t, spread.Deliveries.Node, 16)
	duplicates := slices.DeleteFunc(spread.Packets.Kind, func(k recording.PacketKind) bool {
		return k == recording.FirstCopy
	})
	assert.Len(t, spread.Packets.From, 15+len(duplicates), "one first copy for each node but the origin")
	assert.NotEmpty(t, duplicates, "flood sends it over each link both ways")

	gossipCommand(t, o, "fault", "crash 5")
	state = await("state", func(s networkState) bool { // its three peers report that the link is down
		return s.States[4] == cluster.NodeDead && len(s.Changes.Node) == 1+3
	})
	assert.Equal(t, 4, state.Changes.Node[slices.Index(state.Changes.Peer, -1)])

	reply = post(t, o, "/do", `["fault", "pause 6 for 5s"]`)
	assert.Contains(t, reply.Body.String(), `Injected \"pause 6\" at `, "the answer does not wait for the end")
	await("state", func(s networkState) bool { return s.States[5] == cluster.NodeStalled })
	await("state", func(s networkState) bool { return s.States[5] == cluster.NodeRunning })

	gossipCommand(t, o, "fault", "pause 7")
	gossipCommand(t, o, "send-message", "1", "for all")
	spread = await("recording", whatever)
	assert.Len(t, spread.Deliveries.Node, 14, "5 is dead")
	gossipCommand(t, o, "heal")
	late := await("recording", func(s networkState) bool { return slices.Contains(s.Deliveries.Node, 6) })
	assert.Negative(t, late.Messages[0].At)
	at := late.Deliveries.At
	assert.Equal(t, []bool{true, false}, []bool{at[0] == 0, at[len(at)-1] == 0}, "only the last ones are new")
	assert.Equal(t, -1, late.Deliveries.From[1], "an earlier copy is not shown on a link of the present")

	reply = post(t, o, "/do", `["remove-node", "99"]`)
	assert.Equal(t, http.StatusBadRequest, reply.Code)
	assert.Contains(t, reply.Body.String(), `"hint":"its nodes are 1..16"`)
	reply = post(t, o, "/do", `["stop-network"]`)
	assert.Contains(t, reply.Body.String(), "the web UI cannot run the command")
}

func TestThePageGetsCommandsForItsOwnNetwork(t *testing.T) {
	o := realProgram(t)
	want := "to start it: gossip start-network -N test --state-dir " + o.StateDir.Path

	for route, request := range map[string]string{
		"/do":               `["heal"]`,
		"/network/messages": `{}`,
	} {
		assert.Contains(t, post(t, o, route, request).Body.String(), want, route)
	}
}

func TestARunInRealProcesses(t *testing.T) {
	o := realProgram(t)
	reply := post(t, o, "/run", url.Values{"topology": {"circular"}, "num-nodes": {"8"},
		"protocol": {"flood"}, "fault": {"crash 3 at 100ms"}, "processes": {"true"}}.Encode())
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	var r recording.Recording
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	assert.Equal(t, "real processes", r.Title)
	assert.Equal(t, "coverage", r.Findings.Metrics[0].Name, "the table of gossip run")
	assert.NotEmpty(t, r.Findings.Metrics[0].Text)
	assert.Len(t, r.Edges, 16)
	assert.Len(t, r.Deliveries.Node, 8, "node 3 had it, too: it has passed it on")
	assert.Equal(t, recording.Changes{Node: []int{2}, Peer: []int{-1}, At: []int64{100_000}, Up: []bool{false}},
		r.Changes)
}

// Node 2 has ended, but is on the path of node 3.
func TestTracedPathsBecomeCopies(t *testing.T) {
	arrival := func(ms int, path ...gossip.NodeID) observe.Arrival {
		return observe.Arrival{Path: gossip.NewPath(path), At: time.Duration(ms) * time.Millisecond}
	}
	r := recording.Recording{IDs: []int{1, 2, 3, 4}}
	addTraced(&r, []observe.Traced{{Text: "late", AcceptedNS: 5e6, Summary: observe.Summary{Origin: 4},
		Live: []observe.Node{{ID: 4, Arrivals: []observe.Arrival{arrival(0, 4)}}}},
		{Text: "m", AcceptedNS: 1e6, Summary: observe.Summary{Origin: 1}, Live: []observe.Node{
			{ID: 1, Arrivals: []observe.Arrival{arrival(-1, 1), arrival(9, 1, 2, 3, 1)}},
			{ID: 3, Arrivals: []observe.Arrival{arrival(8, 1, 2, 3)}},
		}}}, 0, time.Second)
	assert.Equal(t, []recording.Message{{Text: "m", Origin: 0, At: 0}, {Text: "late", Origin: 3, At: 4000}}, r.Messages)
	assert.Equal(t, recording.Deliveries{Node: []int{0, 1, 3, 2}, From: []int{-1, 0, -1, 1},
		At: []int64{0, 4000, 4000, 8000}, Hop: []int{0, 1, 0, 2}, Message: []int{0, 0, 1, 0}}, r.Deliveries)
	assert.Equal(t, recording.Packets{From: []int{0, 1, 2}, To: []int{1, 2, 0}, Start: []int64{0, 4000, 8000},
		End:     []int64{4000, 8000, 9000},
		Kind:    []recording.PacketKind{recording.FirstCopy, recording.FirstCopy, recording.Duplicate},
		Message: []int{0, 0, 0}}, r.Packets)
	assert.EqualValues(t, 9000, r.End)
}

func TestABurstIsOverWhenNoMoreDeliveriesCome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b burst
		settled := func(latency time.Duration) int {
			messages, _ := b.takeIfEnded(2, latency)
			return len(messages)
		}
		deliver := func(node int, accepted time.Time) {
			id := fmt.Sprintf("m_%d", accepted.UnixNano())
			e := wire.Event{Node: node, TimeNS: time.Now().UnixNano(), ID: id}
			require.NoError(t, b.add([]observe.Event{{Event: e, SinceAccepted: time.Since(accepted)}}))
		}
		for range 100 { // under load
			accepted := time.Now()
			deliver(1, accepted)
			time.Sleep(100 * time.Millisecond)
			deliver(2, accepted)
			require.Zero(t, settled(0))
		}
		assert.EqualValues(t, 100, b.takeSlowest())
		assert.Zero(t, b.takeSlowest())
		time.Sleep(time.Second)
		assert.Zero(t, settled(time.Second), "further copies may be on their way")
		assert.Equal(t, maxTraced, settled(0))
		assert.Zero(t, settled(0))

		deliver(1, time.Now())
		time.Sleep(time.Second)
		assert.Zero(t, settled(0), "node 2 may still get it")
		time.Sleep(2 * time.Second)
		assert.Equal(t, 1, settled(0))
	})
}

func TestALoadStartsNoReplay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b burst
		deliver := func(text string) {
			e := wire.Event{Node: 1, ID: fmt.Sprintf("%s_%d", text, time.Now().UnixNano())}
			require.NoError(t, b.add([]observe.Event{{Event: e, SinceAccepted: time.Second}}))
			time.Sleep(time.Minute)
		}

		for _, size := range []int{filler.MinMarkedSize, 100} {
			deliver(filler.BenchText("run", 1, size))
			messages, _ := b.takeIfEnded(1, 0)
			assert.Empty(t, messages)
			assert.EqualValues(t, 1000, b.takeSlowest(), "the charts count the message")
		}

		deliver("bench press")
		messages, _ := b.takeIfEnded(1, 0)
		assert.Len(t, messages, 1)
	})
}

// On a busy machine, the origin can report a message after a peer has. The message must still begin at time 0.
func TestABurstStartsWithItsEarliestDelivery(t *testing.T) {
	const accepted = int64(time.Hour)
	id := fmt.Sprintf("m_%d", accepted)
	var b burst
	for _, e := range []wire.Event{
		{Node: 2, From: 1, ID: id, TimeNS: accepted + int64(5*time.Millisecond)},
		{Node: 1, ID: id, TimeNS: accepted},
	} {
		require.NoError(t, b.add([]observe.Event{{Event: e}}))
	}
	_, start := b.takeIfEnded(2, 0)
	r := recording.Recording{IDs: []int{1, 2}}
	addTraced(&r, []observe.Traced{{Text: "m", AcceptedNS: accepted, Summary: observe.Summary{Origin: 1}}}, start, 0)
	assert.Equal(t, []recording.Message{{Text: "m", Origin: 0, At: 0}}, r.Messages)
}
