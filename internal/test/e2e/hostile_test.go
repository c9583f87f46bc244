package e2e

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/cluster"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// memoryBound is far less than a node would need if it stored all that an attack sends.
const memoryBound = 128 << 20

// attack attacks node 1 of a small real network. The node must serve others during and after it, and its
// memory must stay bounded. args are for the nodes.
func attack(t *testing.T, name string, strike func(t *testing.T, addr string),
	args ...string) {
	t.Run(name, func(t *testing.T) {
		network := startReal(t, topology.Spec{Kind: "circular", N: 3}, args...)
		addr := network.Record().Nodes[0].Addr
		over := make(chan struct{})
		var watching sync.WaitGroup
		most := int64(0)
		watching.Go(func() { most = watchMemory(network, over) })
		strike(t, addr)
		close(over)
		watching.Wait()
		assert.Less(t, most, int64(memoryBound), "memory of the node")
		assert.Equal(t, testenv.IsLinux, most > 0, "only Linux tells the memory of a node")

		accepted, err := dialNode(t, network, 1).Publish(testenv.Patience(t), "still here", 1)
		require.NoError(t, err)
		id := accepted.ID
		require.NotEmpty(t, id)
		c := dialNode(t, network, 3)
		testenv.Until(t, func() error { return holdsPaths(t, c, 2) })
	})
}

// watchMemory returns the largest memory of node 1 during the attack.
func watchMemory(network *cluster.Network, over <-chan struct{}) (most int64) {
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		nodes, err := network.Nodes(ctx)
		cancel()
		if err == nil {
			most = max(most, nodes[0].PSSBytes)
		}
		select {
		case <-over:
			return most
		case <-tick.C:
		}
	}
}

func hostile(t *testing.T, addr string) *net.TCPConn {
	t.Helper()
	conn, err := dialAside(addr)
	require.NoError(t, err)
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	return conn.(*net.TCPConn)
}

// connectionsAtOnce returns ten thousand, or as many connections as this process may have open.
func connectionsAtOnce(t *testing.T) int {
	t.Helper()
	var limit unix.Rlimit
	require.NoError(t, unix.Getrlimit(unix.RLIMIT_NOFILE, &limit))
	const most, others = 10_000, 200
	return min(most, int(min(limit.Cur, 2*most))-others)
}

func TestLongARealNodeUnderHeavyAttack(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	attack(t, "a gigabyte without a newline", func(t *testing.T, addr string) {
		conn := hostile(t, addr)
		defer conn.Close()
		block := bytes.Repeat([]byte("x"), 1<<20)
		for range 1 << 10 {
			if _, err := conn.Write(block); err != nil {
				break // the node may close the connection
			}
		}
		_ = conn.CloseWrite()
		answer, _ := io.ReadAll(conn)
		assert.Contains(t, string(answer), "exceeds the limit")
	})

	most := connectionsAtOnce(t)
	attack(t, "ten thousand connections", func(t *testing.T, addr string) {
		var open []net.Conn
		defer func() {
			for _, conn := range open {
				_ = conn.Close()
			}
		}()
		for i := range most {
			conn, err := dialAside(addr)
			require.NoError(t, err, "connection %d", i)
			open = append(open, conn)
			if i%3 == 0 { // half a request and then nothing
				_, _ = io.WriteString(conn, "/PEERS")
			}
		}
		// The first connections are told that they were replaced, unless they had timed out before.
		for i, conn := range open {
			require.NoError(t, conn.SetReadDeadline(time.Now().Add(time.Minute)))
			answer, _ := io.ReadAll(conn)
			if strings.Contains(string(answer), "too many connections") {
				return
			}
			require.Contains(t, string(answer), "no complete line", "connection %d", i)
		}
		t.Error("nobody was told that there are too many connections")
	}, "--max-connections", strconv.Itoa(most/10))
}

func TestLongARealNodeUnderAttack(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	attack(t, "binary garbage", func(t *testing.T, addr string) {
		rng := rand.New(rand.NewPCG(1, 2))
		for range 300 {
			garbage := make([]byte, rng.IntN(5000))
			for i := range garbage {
				garbage[i] = byte(rng.Uint32())
			}
			conn := hostile(t, addr)
			_, _ = conn.Write(garbage)
			_ = conn.CloseWrite()
			_, _ = io.Copy(io.Discard, conn)
			_ = conn.Close()
		}
	})

	attack(t, "many long half lines", func(t *testing.T, addr string) {
		var open []net.Conn
		defer func() {
			for _, conn := range open {
				_ = conn.Close()
			}
		}()
		block := bytes.Repeat([]byte("x"), 4<<20)
		for range 100 { // 400 MB that no newline ever ends
			conn := hostile(t, addr)
			open = append(open, conn)
			_, _ = conn.Write(block)
		}
	})

	attack(t, "forged paths", func(t *testing.T, addr string) {
		conn := hostile(t, addr)
		defer conn.Close()
		answers := make(chan int)
		go func() {
			all, _ := io.ReadAll(conn)
			answers <- bytes.Count(all, []byte(`{"error":`))
		}()
		_, err := io.WriteString(conn, "/OPEN:{}\n")
		require.NoError(t, err)
		const forged = 20_000
		var lines bytes.Buffer
		for i := range forged {
			fmt.Fprintf(&lines, "/RELAY:1|[\"forged %d_%d\", [%d, 77]]\n", i, i+1, i+1)
		}
		_, err = conn.Write(lines.Bytes())
		require.NoError(t, err)
		require.NoError(t, conn.CloseWrite())
		assert.Equal(t, forged, <-answers, "each gets its error")
	})
}
