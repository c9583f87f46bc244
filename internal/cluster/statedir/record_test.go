package statedir

import (
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

func sampleRecord() *record.Network {
	return &record.Network{Format: record.PlainFormat, Network: "net", StartID: "token", BootID: "boot",
		CreatedNS: 5, Host: "127.0.0.1", PortsOrigin: 7000, NextID: 5,
		Topology: record.Topology{Kind: "random", Seed: math.MaxUint64, Params: map[string]any{"degree": 3.0}},
		Protocol: "rumor", Params: map[string]string{"fanout": "2", "mode": "pull"},
		NodeArgs: []string{"--store-limit", "1MiB"},
		Nodes: []record.Node{
			{ID: 1, Addr: "127.0.0.1:7001", PID: 100, StartTime: 12345, Group: record.NoGroup},
			{ID: 4, Addr: "127.0.0.1:7004", PID: 101, StartTime: 12346, Group: 2}},
	}
}

func TestStateRoundTrip(t *testing.T) {
	t.Parallel()
	dir := NetworkDir{Root: t.TempDir(), Network: "net"}
	require.NoError(t, dir.create())
	_, err := dir.Read()
	require.ErrorIs(t, err, fs.ErrNotExist)

	want := sampleRecord()
	require.NoError(t, dir.Write(want))
	got, err := dir.Read()
	require.NoError(t, err)
	assert.Equal(t, *want, got.Record)
	assert.False(t, got.FromBackup)

	path := filepath.Join(dir.Path(), RecordFile)
	info, err := os.Stat(path)
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	assert.NoFileExists(t, path+".new")

	node, err := got.Record.Node(4)
	require.NoError(t, err)
	assert.Equal(t, 101, node.PID)
	_, err = got.Record.Node(2)
	assert.ErrorIs(t, err, problem.NoSuchNode)
}
