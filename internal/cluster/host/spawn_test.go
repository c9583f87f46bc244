package host

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

func TestCommandLineHasWeights(t *testing.T) {
	t.Parallel()
	s := record.Network{Network: "net", StartID: "token", MaxNodes: 64}
	line := nodeFlags(&s, record.Node{ID: 1, Addr: "127.0.0.1:7001"},
		[]wire.Peer{{ID: 2, Addr: "127.0.0.1:7002", Weight: 2.5}, {ID: 3, Addr: "127.0.0.1:7003"},
			{ID: 4, Addr: "[::1]:7004", Weight: 1e-6}})
	assert.Equal(t, []string{"--peer", "2=127.0.0.1:7002@2.5", "--peer", "3=127.0.0.1:7003", "--peer",
		"4=[::1]:7004@0.000001"}, line[len(line)-6:])
}

func TestNodesKeepToOneProcessorUnlessTold(t *testing.T) {
	t.Parallel()
	assert.Equal(t, []string{"A=1", "GOMAXPROCS=1"}, environment([]string{"A=1"}))
	assert.Equal(t, []string{"GOMAXPROCS=4", "A=1"}, environment([]string{"GOMAXPROCS=4", "A=1"}))
}
