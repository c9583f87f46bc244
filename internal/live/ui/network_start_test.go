package ui

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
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
	reply := post(t, o, "/network/start", `{"nodes": 5, "protocol": "plumtree"}`)
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	assert.True(t, statusOf(t, o).Running)
	network, err := o.StateDir.Open("test")
	require.NoError(t, err)
	assert.Len(t, network.Record().Nodes, 5)
	assert.Equal(t, "plumtree", network.Record().Protocol)

	assert.Contains(t, post(t, o, "/network/start", `{}`).Body.String(), "is already running, with 5 nodes")
	require.Equal(t, http.StatusOK, post(t, o, "/network/stop", "").Code)
	assert.False(t, statusOf(t, o).Running)
}

func TestChoicesBecomeACommandLine(t *testing.T) {
	words, err := startChoices{}.words(false)
	require.NoError(t, err)
	assert.Equal(t, "start-network --num-nodes 16 --protocol flood --membership static --ports-origin 0 "+
		"--open=false --quiet", strings.Join(words, " "))
	words, err = startChoices{Nodes: new(64), Membership: "sampling"}.words(true)
	require.NoError(t, err)
	assert.Equal(t, "start-network --num-nodes 64 --protocol hybrid --membership sampling --ports-origin 0 "+
		"--open=true --quiet", strings.Join(words, " "))
}

func TestBadChoicesStartNothing(t *testing.T) {
	for body, want := range map[string]string{
		`{"nodes": -1}`:              "from 1 to 64 nodes, not -1",
		`{"nodes": 0}`:               "from 1 to 64 nodes, not 0",
		`{"nodes": 65}`:              "from 1 to 64 nodes, not 65",
		`{"nodes": "8 --durable"}`:   "cannot read the choices",
		`{"program": "sh"}`:          `unknown field \"program\"`,
		`["--durable"]`:              "cannot read the choices",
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
	assert.Contains(t, post(t, o, "/network/start", `{}`).Body.String(), "--resume -N "+o.Network+"-previous")
	assert.True(t, statusOf(t, o).Running)
}
