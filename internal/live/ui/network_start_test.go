package ui

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/topology"
)

func statusOf(t *testing.T, o Options) (s networkStatus) {
	t.Helper()
	require.NoError(t, json.Unmarshal(post(t, o, "/network/status", "").Body.Bytes(), &s))
	return s
}

func TestThePageStartsAndStopsANetwork(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	assert.False(t, statusOf(t, o).Running)
	assert.Equal(t, []string{"-N", "test", "--state-dir", o.StateDir.Path}, statusOf(t, o).Flags)

	stopAtEnd(t, o)
	reply := post(t, o, "/network/start", `{"topology": "circular", "nodes": 5, "protocol": "plumtree"}`)
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	assert.True(t, statusOf(t, o).Running)
	network, err := o.StateDir.Open("test")
	require.NoError(t, err)
	assert.Len(t, network.Record().Nodes, 5)
	assert.Equal(t, "circular", network.Record().Topology.Kind)
	assert.Equal(t, "plumtree", network.Record().Protocol)
	assert.Empty(t, network.Record().Faults, "the request has asked for no latency")

	assert.Contains(t, post(t, o, "/network/start", `{}`).Body.String(), "is already running, with 5 nodes")
	require.Equal(t, http.StatusOK, post(t, o, "/network/stop", "").Code)
	assert.False(t, statusOf(t, o).Running)
}

func TestChoicesBecomeACommandLine(t *testing.T) {
	words, err := startChoices{}.words(false)
	require.NoError(t, err)
	assert.Equal(t, "start-network random-regular --num-nodes 16 --protocol flood --membership static "+
		"--ports-origin 0 --open=false --quiet", strings.Join(words, " "))
	words, err = startChoices{Topology: "turan", Nodes: new(64), Membership: "sampling"}.words(true)
	require.NoError(t, err)
	assert.Equal(t, "start-network turan 3 --num-nodes 64 --protocol hybrid --membership sampling "+
		"--ports-origin 0 --open=true --quiet", strings.Join(words, " "))

	words, err = startChoices{LatencyMS: 10}.words(false)
	require.NoError(t, err)
	assert.Equal(t, "start-network random-regular --num-nodes 16 --protocol flood --membership static "+
		"--ports-origin 0 --open=false --quiet --latency 10ms", strings.Join(words, " "))
}

func TestEachTopologyHasItsPictureAndAllowsAllSizesOfTheSlider(t *testing.T) {
	edges := make(map[string]int)
	for _, choice := range statusOf(t, Options{}).Topologies {
		edges[strings.Join(choice.Words, " ")] = len(choice.Edges)
		assert.Len(t, choice.X, exampleNodes)

		kind, err := topology.Lookup(choice.Name)
		require.NoError(t, err)
		spec := topology.Spec{Kind: kind.Name}
		require.NoError(t, spec.SetArgument(kind, choice.Words))
		for spec.N = choice.MinNodes; spec.N <= maxStartNodes; spec.N++ {
			_, err := topology.Generate(spec)
			assert.NoError(t, err)
		}
	}
	assert.Equal(t, map[string]int{"circular": 12, "random-regular": 18, "power-law 2": 20, "turan 3": 48}, edges)
}

func TestBadChoicesStartNothing(t *testing.T) {
	for body, want := range map[string]string{
		`{"nodes": -1}`:              "from 1 to 64 nodes, not -1",
		`{"nodes": 0}`:               "from 1 to 64 nodes, not 0",
		`{"nodes": 65}`:              "from 1 to 64 nodes, not 65",
		`{"nodes": "8 --durable"}`:   "cannot read the choices",
		`{"latency_ms": "1 -n9"}`:    "cannot read the choices",
		`{"latency_ms": -1}`:         "cannot read the choices",
		`{"program": "sh"}`:          `unknown field \"program\"`,
		`["--durable"]`:              "cannot read the choices",
		`{"topology": "file x"}`:     "it has circular, random-regular, power-law, turan",
		`{"protocol": "--durable"}`:  "there is no protocol",
		`{"membership": "swim -n9"}`: "there is no membership",

		`{"protocol": "flood", "membership": "sampling"}`: "needs persistent links",
	} {
		reply := post(t, Options{}, "/network/start", body) // there is no program to run
		assert.Equal(t, http.StatusBadRequest, reply.Code, body)
		assert.Contains(t, reply.Body.String(), want)
	}
}

func TestLongThePageSetsAsideADurableNetwork(t *testing.T) {
	testenv.Long(t)
	o := realProgram(t)
	gossipCommand(t, o, "start-network", "line", "-n", "2", "--ports-origin", "0", "--durable")
	gossipCommand(t, o, "send-message", "1", "hello")
	gossipCommand(t, o, "stop-network")
	stopAtEnd(t, o)
	resume := "gossip start-network --resume --ports-origin 0 -N test-previous --state-dir " + o.StateDir.Path
	assert.Contains(t, post(t, o, "/network/start", `{}`).Body.String(), resume)
	assert.True(t, statusOf(t, o).Running)
}
