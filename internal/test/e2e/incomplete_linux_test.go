package e2e

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/statedir"
	"gossip/internal/test/testenv"
)

func TestARestartUnderLossSaysWhatItHasFetched(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 2")
	send := l.command("send-message 1 - --wait")
	send.Stdin = strings.NewReader(strings.Repeat("text\n", 500))
	require.NoError(t, send.Run())
	l.kill(2)
	l.do("fault --loss=15%")

	said := l.do("restart-node 2")
	if l.status(2).Messages < 500 { // a second catch-up may bring the rest by chance
		assert.Regexp(t, `warning: node 2 has fetched only \d+ of 500 messages`, said)
	}
}

// The watch reaches the node through a proxy, which drops the connection.
func TestALostConnectionOfAWatchIsNoExit(t *testing.T) {
	t.Parallel()
	testenv.NeedLinux(t, identifiesCallers)
	l := newLab(t)
	l.start("line -n 1")

	proxy := testenv.Listen(t, "127.0.0.1:0")
	defer proxy.Close()
	dir := statedir.NetworkDir{Root: l.dir, Network: l.name}
	rec := l.network().Record()
	accepted := make(chan net.Conn, 16)
	go forward(proxy, rec.Nodes[0].Addr, accepted)

	defer func() { require.NoError(t, dir.Write(&rec)) }()
	throughProxy := rec.Clone()
	throughProxy.Nodes[0].Addr = proxy.Addr().String()
	require.NoError(t, dir.Write(&throughProxy))

	watch := l.command("watch --for 2m")
	output, err := watch.StdoutPipe()
	require.NoError(t, err)
	watch.Stderr = watch.Stdout
	require.NoError(t, watch.Start())
	defer func() { _, _ = watch.Process.Kill(), watch.Wait() }()

	lines := bufio.NewScanner(output)
	require.True(t, lines.Scan())
	require.Contains(t, lines.Text(), "watching 1 node")
	require.NoError(t, (<-accepted).Close())

	require.True(t, lines.Scan())
	assert.Contains(t, lines.Text(), "Gossip-Node-1  missed an unknown number of events")
}

// forward connects each caller of a listener to an address, and passes the caller's connection to accepted.
func forward(listener net.Listener, addr string, accepted chan<- net.Conn) {
	for {
		caller, err := listener.Accept()
		if err != nil {
			return
		}
		node, err := net.Dial("tcp", addr)
		if err != nil {
			panic(fmt.Sprint("the proxy cannot reach the node: ", err))
		}

		accepted <- caller
		go func() { _, _ = io.Copy(caller, node) }()
		go func() {
			_, _ = io.Copy(node, caller)
			_ = node.Close()
		}()
	}
}
