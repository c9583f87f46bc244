package ui

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

func TestAReplyHasTheResultAndThenTheRemarks(t *testing.T) {
	o := realProgram(t)
	gossipCommand(t, o, "start-network", "line", "-n", "4", "--ports-origin", "0")
	t.Cleanup(func() { gossipCommand(t, o, "stop-network") })
	do := func(words string) (output string) {
		reply := post(t, o, "/do", words)
		require.Equal(t, http.StatusOK, reply.Code, reply.Body.String())
		require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &output))
		return output
	}

	assert.Regexp(t, `^Injected "drop [1-4]" .*\nnote: drop makes 25% `, do(`["fault", "drop 25%"]`))
	assert.Regexp(t, `^Cleared "drop [1-4]"`, do(`["heal"]`))
	assert.Contains(t, do(`["remove-node", "2"]`), "\nwarning: the network is now split into 2 components")

	reply := post(t, o, "/do", `["fault", "crash 99"]`)
	assert.Equal(t, http.StatusBadRequest, reply.Code)
	assert.Contains(t, reply.Body.String(), "node 99")
}

func TestAFailedCommandKeepsItsWarningsAndItsHint(t *testing.T) {
	err := commandError("warning: w\nerror: no key \"hint: x\"\nhint: try\nhint: gossip get\n")

	assert.EqualError(t, err, "warning: w\nno key \"hint: x\"")
	assert.Equal(t, "try\ngossip get", problem.HintOf(err))
}
