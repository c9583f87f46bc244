package nodecmd

import (
	"context"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/version"
	"gossip/internal/core/wire"
)

func TestCommandLinesOfTheNodeProgram(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	ended, cancel := context.WithCancel(t.Context())
	cancel() // a node that starts stops at once
	const node = "--id 1 --listen 127.0.0.1:0 --open "
	for line, want := range map[string]struct {
		code           int
		stdout, stderr string
	}{
		node:                                 {0, "", "node stopped"},
		"--version":                          {0, "gossip-node " + version.Current().String() + "\n", ""},
		"--help":                             {0, "--listen address", ""},
		"":                                   {2, "", "error: gossip-node needs --id\nhint: gossip-node --help\n"},
		"--id 1":                             {2, "", "needs --listen"},
		"--id x":                             {2, "", `invalid argument "x" for "--id"`},
		"--colour":                           {2, "", "unknown flag: --colour"},
		node + "start":                       {2, "", `unexpected argument "start"`},
		node + "-N ../x":                     {2, "", "the name of a network"},
		node + "--protocol floood":           {2, "", "hint: did you mean flood?"},
		node + "--protocol learning --id 17": {0, "", "warning: this node gets no training rows"},
		node + "--listen " + taken.Addr().String(): {11, "", "hint: choose another port"},
	} {
		var stdout, stderr strings.Builder
		assert.Equal(t, want.code, Main(ended, strings.Fields(line), &stdout, &stderr), line)
		assert.Contains(t, stdout.String(), want.stdout, line)
		assert.Contains(t, stderr.String(), want.stderr, line)
	}
}

func TestPeerFlag(t *testing.T) {
	var o Options
	for _, text := range []string{
		"2=127.0.0.1:9002", "3=[::1]:9003@2.5", "4=localhost:9004@0.000001", "5=h:1,outbound", "6=h:1@2,inbound",
	} {
		require.NoError(t, o.addPeer(text), text)
	}
	want := []wire.Peer{
		{ID: 2, Addr: "127.0.0.1:9002"}, {ID: 3, Addr: "[::1]:9003", Weight: 2.5},
		{ID: 4, Addr: "localhost:9004", Weight: 1e-6}, {ID: 5, Addr: "h:1", Direction: wire.Outbound},
		{ID: 6, Addr: "h:1", Weight: 2, Direction: wire.Inbound},
	}
	assert.Equal(t, want, o.Peers)
	for _, text := range []string{
		"", "2", "2=", "2=localhost", "0=h:1", "x=h:1", "2=h:1@", "2=h:1@0", "2=h:1@-1", "2=h:1@x",
		"2=h:1@NaN", "2=h:1@Inf", "2=h:1,", "2=h:1,3=h:2",
		"2=h:1@1e7", "2=h:1@1e-7", "2=h:1@1@1",
	} {
		assert.Error(t, o.addPeer(text), text)
	}
	assert.Equal(t, want, o.Peers)
}
