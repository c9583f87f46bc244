package record

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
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
	for _, path := range append(paths, "testdata/faults.json", "testdata/zones.json") {
		content, err := os.ReadFile(path)
		require.NoError(f, err)
		f.Add(content, uint8(0), int64(LatestFormat))
	}

	f.Fuzz(func(t *testing.T, content []byte, place uint8, number int64) {
		var rec Network
		if json.Unmarshal(withNumber(content, int(place), number), &rec) != nil || rec.Validate(rec.Network) != nil {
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

var integer = regexp.MustCompile(`-?\b\d+\b`)

// withNumber replaces the integer at a place of a text, counted from 0. Random bytes rarely leave valid JSON.
func withNumber(content []byte, place int, number int64) []byte {
	found := integer.FindAllIndex(content, place+1)
	if len(found) <= place {
		return content
	}
	start, end := found[place][0], found[place][1]
	return slices.Concat(content[:start], strconv.AppendInt(nil, number, 10), content[end:])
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
