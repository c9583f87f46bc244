package saved

import (
	"fmt"
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func TestAFileHasSortedListsWithoutConditions(t *testing.T) {
	dir := t.TempDir()
	_, err := Read(dir, 1)
	require.ErrorIs(t, err, fs.ErrNotExist)

	peers := []wire.Peer{
		{ID: 3, Addr: "b:3", Weight: 2.5, Conditions: wire.Conditions{Loss: 1}},
		{ID: 2, Addr: "a:2", Direction: wire.Inbound},
	}
	require.NoError(t, Write(dir, 1, File{StartID: "run", PID: 7, Current: NewLists(peers, []string{"b", "a", "b"})}))

	file, err := Read(dir, 1)
	require.NoError(t, err)
	assert.Equal(t, File{Format: 1, StartID: "run", PID: 7, Current: Lists{
		Peers:  []wire.Peer{{ID: 2, Addr: "a:2", Direction: wire.Inbound}, {ID: 3, Addr: "b:3", Weight: 2.5}},
		Topics: []string{"a", "b"},
	}}, file)
}

// The content of the file goes into the state file, which must stay valid.
func TestInvalidFilesAreRefused(t *testing.T) {
	for content, want := range map[string]string{
		``:             "it is damaged",
		`{"format":2}`: "it has format 2",
		`{"format":1,"current":{"peers":[{"id":1}]}}`:                  "peer 1 is invalid",
		`{"format":1,"current":{"peers":[{"id":2},{"id":2}]}}`:         "peer 2 is invalid",
		`{"format":1,"current":{"peers":[{"id":3},{"id":2}]}}`:         "peer 2 is invalid",
		`{"format":1,"current":{"peers":[{"id":2,"weight":-1}]}}`:      "peer 2 is invalid",
		`{"format":1,"current":{"peers":[{"id":2,"direction":"up"}]}}`: "peer 2 is invalid",
		`{"format":1,"current":{"topics":["a,b"]}}`:                    "it is damaged",
		`{"format":1,"current":{"topics":["b","a"]}}`:                  "malformed",
	} {
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(Path(dir, 1), []byte(content), 0o600))
		_, err := Read(dir, 1)
		assert.ErrorContains(t, err, want, content)
	}
}

func TestTheLimitsOfWeightsAndTopicsAreExact(t *testing.T) {
	withWeight := func(weight float64) Lists { return Lists{Peers: []wire.Peer{{ID: 2, Weight: weight}}} }
	assert.NoError(t, withWeight(wire.MinWeight).check(1))
	assert.NoError(t, withWeight(wire.MaxWeight).check(1))
	assert.Error(t, withWeight(2*wire.MaxWeight).check(1))

	var topics []string
	for i := range gossip.MaxTopics {
		topics = append(topics, fmt.Sprint("topic", i))
	}
	assert.NoError(t, NewLists(nil, topics).check(1))
	assert.Error(t, NewLists(nil, append(topics, "further")).check(1))
}

func TestAFileBelongsOnlyToTheProcessThatWroteIt(t *testing.T) {
	file := File{StartID: "run", PID: 7}
	assert.True(t, file.IsOf("run", 7))
	assert.False(t, file.IsOf("run", 8))
	assert.False(t, file.IsOf("later run", 7))
}

func TestAFailedWriteKeepsTheOldFile(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, Write(dir, 1, File{PID: 7}))

	temporary := Path(dir, 1) + ".new"
	require.NoError(t, os.Mkdir(temporary, 0o700)) // so it cannot be written
	assert.ErrorContains(t, Write(dir, 1, File{PID: 8}), "open "+temporary)
	assert.NoDirExists(t, temporary)

	file, err := Read(dir, 1)
	require.NoError(t, err)
	assert.Equal(t, 7, file.PID)
}
