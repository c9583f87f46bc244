package cluster

import (
	"context"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/real/proc"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// ring returns a cycle of n nodes; one or two nodes form a line.
func ring(n int) (*topology.Graph, error) {
	var edges [][2]int32
	for i := 1; i < n; i++ {
		edges = append(edges, [2]int32{int32(i), int32(i + 1)})
	}
	if n > 2 {
		edges = append(edges, [2]int32{int32(n), 1})
	}
	return topology.NewGraph(n, edges)
}

func mustRing(t *testing.T, n int) *topology.Graph {
	t.Helper()
	g, err := ring(n)
	require.NoError(t, err)
	return g
}

// patience is how long a test waits for anything. What works needs a small part of it, even on a busy
// machine and under the race detector.
const patience = 3 * time.Minute

// within returns a context for a whole test.
func within(t *testing.T, d time.Duration) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

// forget makes one node forget a peer, without recording it.
func forget(ctx context.Context, t *testing.T, c *client.Client, id int) {
	t.Helper()
	peers, err := c.Peers(ctx)
	require.NoError(t, err)
	_, err = c.SetPeers(ctx, slices.DeleteFunc(peers, func(p wire.Peer) bool { return p.ID == id }))
	require.NoError(t, err)
}

// lab is a state directory for networks with names of their own, by which their processes can be found.
type lab struct {
	StateDir
	name string
}

// newLab returns a lab. At the end of the test it checks that no process is left running.
func newLab(t *testing.T) lab {
	t.Helper()
	l := lab{StateDir: StateDir{Path: filepath.Join(t.TempDir(), "state"), LockWait: patience}}
	l.name = fmt.Sprintf("lab-%d-%d", os.Getpid(), time.Now().UnixNano())
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		all, err := l.Networks(ctx)
		assert.NoError(t, err)
		for _, s := range all {
			if n, err := l.Open(s.Network); err == nil {
				assert.NoError(t, n.Stop(ctx))
			}
		}
		assert.Empty(t, l.processes(), "nothing is left running")
	})
	return l
}

// options returns options for a network on reserved ports.
func (l lab) options(t *testing.T, n int) StartOptions {
	t.Helper()
	return StartOptions{
		Seed:    new(uint64(1)),
		Network: l.name, Graph: mustRing(t, n), ReadyTimeout: patience, PortsOrigin: testenv.ReservePorts(t),
		Spec: topology.Spec{Kind: topology.Circular, N: n, Seed: 7},
	}
}

// start starts a ring of n nodes.
func (l lab) start(t *testing.T, n int) *Network {
	t.Helper()
	network, err := l.Start(within(t, patience), l.options(t, n))
	require.NoError(t, err)
	return network
}

// processes lists the processes of the lab's networks.
func (l lab) processes() []int {
	var pids []int
	eachProcess(func(pid int, dir string) {
		cmdline, _ := os.ReadFile(filepath.Join(dir, "cmdline"))
		if strings.Contains(string(cmdline), "\x00"+l.name) {
			pids = append(pids, pid)
		}
	})
	return pids
}

// zombies lists ended children of this process that nobody has collected.
func zombies() []int {
	var pids []int
	eachProcess(func(pid int, dir string) {
		line, _ := os.ReadFile(filepath.Join(dir, "stat"))
		fields := strings.Fields(string(line[strings.LastIndexByte(string(line), ')')+1:]))
		if len(fields) > 1 && fields[0] == "Z" && fields[1] == strconv.Itoa(os.Getpid()) {
			pids = append(pids, pid)
		}
	})
	return pids
}

// eachProcess visits /proc; where there is none, it visits nothing.
func eachProcess(visit func(pid int, dir string)) {
	entries, _ := os.ReadDir("/proc")
	for _, e := range entries {
		if pid, err := strconv.Atoi(e.Name()); err == nil {
			visit(pid, filepath.Join("/proc", e.Name()))
		}
	}
}

// eventually is testenv.Until for a condition with a description.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	testenv.Until(t, func() error {
		if !holds() {
			return fmt.Errorf("it is still not true that %s", what)
		}
		return nil
	})
}

// health maps the nodes of a network to their states.
func health(t *testing.T, n *Network) map[int]NodeStatus {
	t.Helper()
	nodes, err := n.Nodes(within(t, patience))
	require.NoError(t, err)
	states := make(map[int]NodeStatus)
	for _, info := range nodes {
		states[info.ID] = info.State
	}
	return states
}

// edges lists the edges of the running network.
func edges(t *testing.T, n *Network) [][2]int {
	t.Helper()
	g, _, err := n.Graph(within(t, patience))
	require.NoError(t, err)
	list := [][2]int{}
	for a, b := range g.Pairs() {
		list = append(list, [2]int{a, b})
	}
	return list
}

// nodeOf returns the recorded state of one node.
func nodeOf(t *testing.T, n *Network, id int) record.Node {
	t.Helper()
	s := n.Record()
	node, err := s.Node(id)
	require.NoError(t, err)
	return node
}

// rerun runs the test binary as another program; see TestMain.
func rerun(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	program, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(program, args...)
	require.NoError(t, cmd.Start())
	return cmd
}

// sleeper starts a process that does nothing, and returns the state of a node with this process.
func sleeper(t *testing.T) record.Node {
	t.Helper()
	cmd := exec.Command("sleep", "60")
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	start, err := proc.StartTime(cmd.Process.Pid)
	require.NoError(t, err)
	return record.Node{ID: 1, PID: cmd.Process.Pid, StartTime: start}
}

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

// dir returns the directory of the lab's network.
func (l lab) dir() statedir.NetworkDir { return l.dirOf(l.name) }

func alive(node record.Node) bool { return statedir.ProcessOf(node).Inspect().Alive }

func suspended(node record.Node) bool { return statedir.ProcessOf(node).Inspect().Suspended }
