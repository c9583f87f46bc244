package record

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// FuzzStateFile checks that commands can use any network.json that Validate accepts, and can write it again.
func FuzzStateFile(f *testing.F) {
	paths, err := filepath.Glob(testenv.ProjectPath("cmd/gossip/cli/testdata/stored/*/network.json"))
	require.NoError(f, err)
	require.NotEmpty(f, paths)
	for _, path := range append(paths, "testdata/faults.json") {
		content, err := os.ReadFile(path)
		require.NoError(f, err)
		f.Add(content)
	}

	f.Fuzz(func(t *testing.T, content []byte) {
		var rec Network
		if json.Unmarshal(content, &rec) != nil || rec.Validate(rec.Network) != nil {
			return
		}
		readAsCommandsDo(&rec)

		written, err := json.Marshal(&rec)
		require.NoError(t, err)
		var again Network
		require.NoError(t, json.Unmarshal(written, &again))
		require.NoError(t, again.Validate(rec.Network))

		rewritten, err := json.Marshal(&again)
		require.NoError(t, err)
		assert.Equal(t, string(written), string(rewritten))
	})
}

// readAsCommandsDo calls the methods that interpret the fields of a record. None of them may panic or hang.
func readAsCommandsDo(rec *Network) {
	rec.ConvertUntold()
	rec.Settings()
	rec.Scenario()
	rec.LongestLatency()
	rec.Subscribers()
	rec.Byzantine()
	rec.HidesNodes(nil)
	_ = rec.CheckPeers()

	names := rec.Names()
	for _, f := range rec.Faults {
		f.TextWithNames(names)
	}

	for _, node := range rec.Nodes {
		names.Label(node.ID)
		rec.HostName(node.ID)
		rec.Tags(node.ID)
		rec.PendingTagChanges(node)
		rec.AcceptsLinks(node.ID)
		rec.PeersToSend(node.ID)
		rec.PeersAfterRestart(node.ID)
	}
}
