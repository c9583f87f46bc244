package ui

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web/recording"
)

func TestARecordingHasTheNotesOfSimulate(t *testing.T) {
	for settings, want := range map[string]string{
		"membership=swim&messages=0&until=5s&fault=drop+3": "^drop makes nodes withhold messages, but they answer .*$",

		"protocol=plumtree": "^with protocol plumtree, messages are flooded .*$",
		"fault=crash+0%25":  `^fault "crash 0%" .*$`,
		"protocol=flood":    "^$",
	} {
		reply := post(t, Options{}, "/run", "num-nodes=16&seed=1&"+settings)
		require.Equal(t, http.StatusOK, reply.Code, reply.Body)

		var r recording.Recording
		require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
		assert.Regexp(t, want, r.Note, settings)
	}
}

func showEachNoteApart(p tab) {
	showRun(p, "num-nodes=16&seed=1&protocol=plumtree&fault=crash+0%25")
	p.wait("document.querySelectorAll('#notes .note').length === 2")
	assert.Regexp(p, `^Note: with protocol plumtree, .* under "All settings"\.$`, p.text("#notes .note:last-child"))
}
