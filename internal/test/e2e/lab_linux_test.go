package e2e

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// lab is a test with a state directory.
type lab struct {
	*testing.T
	program, dir string
	name         string   // of its network; its processes are found by it
	placement    []string // further arguments for new networks
	env          []string
	wrapper      []string // a command that runs the program, such as unshare
}

// newLab returns a lab whose network is stopped at the end of the test.
func newLab(t *testing.T) *lab {
	l := &lab{T: t, program: testenv.Program(t), dir: t.TempDir(),
		name: fmt.Sprintf("lab-%x", rand.Uint64())}
	stop := l.command("stop-network")
	t.Cleanup(func() { _ = stop.Run() })
	return l
}

// sub runs a test in a lab of its own, in parallel with others.
func sub(t *testing.T, name string, test func(*lab)) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		l := newLab(t)
		defer l.command("stop-network").Run() // before the cleanups of the test end its slices
		test(l)
	})
}

func (l *lab) command(line string) *exec.Cmd {
	args := strings.Fields(line)
	if args[0] == "fault" {
		args = strings.SplitN(line, " ", 2)
	}
	if args[0] == "start-network" && !slices.Contains(args, "--resume") {
		args = append(args, l.placement...)
	}
	if !slices.Contains(args, "--all") {
		args = append(args, "-N", l.name)
	}
	args = slices.Concat(l.wrapper, []string{l.program}, args, []string{"--state-dir", l.dir})
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env = append(os.Environ(), l.env...)
	return cmd
}

// do runs a command that must succeed, and returns all that it prints.
func (l *lab) do(line string) string {
	l.Helper()
	out, err := l.command(line).CombinedOutput()
	require.NoError(l, err, "%s: %s", line, out)
	return string(out)
}

// start starts a network on reserved ports. Its seed is 1, unless the arguments have one.
func (l *lab) start(args string) string {
	if !strings.Contains(args, "--seed") {
		args += " --seed 1"
	}
	return l.do(fmt.Sprintf("start-network --ports-origin %d %s", testenv.ReservePorts(l), args))
}

func (l *lab) network() *cluster.Network {
	network, err := cluster.StateDir{Path: l.dir}.Open(l.name)
	require.NoError(l, err)
	return network
}

func (l *lab) node(id int) record.Node {
	rec := l.network().Record()
	node, err := rec.Node(id)
	require.NoError(l, err)
	return node
}

func (l *lab) status(id int) wire.Status {
	c := dialNode(l.T, l.network(), id)
	defer c.Close()
	s, err := c.Status(testenv.Patience(l.T))
	require.NoError(l, err)
	return s
}

// say sends lines to a node, and returns all that it answers.
func (l *lab) say(id int, lines string) string {
	conn := hostile(l.T, l.node(id).Addr)
	defer conn.Close()
	go func() {
		_, _ = io.WriteString(conn, lines)
		_ = conn.CloseWrite()
	}()
	answer, _ := io.ReadAll(conn)
	return string(answer)
}

// await waits until a command prints a text.
func (l *lab) await(line, text string) {
	l.Helper()
	testenv.Until(l.T, func() error {
		if out := l.do(line); !strings.Contains(out, text) {
			return fmt.Errorf("%s does not print %q: %s", line, text, out)
		}
		return nil
	})
}

// kill kills nodes, and waits for their end.
func (l *lab) kill(ids ...int) { l.end(unix.SIGKILL, ids...) }

// end sends nodes a signal, and waits for their end.
func (l *lab) end(signal unix.Signal, ids ...int) {
	network := l.network()
	rec := network.Record()
	for _, id := range ids {
		node, err := rec.Node(id)
		require.NoError(l, err)
		require.NoError(l, unix.Kill(node.PID, signal))
	}
	require.Eventually(l, func() bool { return !slices.ContainsFunc(ids, network.Alive) },
		time.Minute, time.Millisecond)
}

func (l *lab) needRoot() {
	if os.Geteuid() != 0 {
		l.Skip("only root can be another user, or mount a small disk")
	}
}

// fails runs a command that must end with an exit code, and returns all that it prints.
func (l *lab) fails(code int, line string) string {
	l.Helper()
	cmd := l.command(line)
	out, _ := cmd.CombinedOutput()
	require.Equal(l, code, cmd.ProcessState.ExitCode(), "%s: %s", line, out)
	return string(out)
}

// field returns a value in the JSON of a command, see testenv.LookUp.
func (l *lab) field(line, path string) string {
	l.Helper()
	out, err := l.command(line + " -o json").Output()
	require.NoError(l, err, line)
	var v any
	require.NoError(l, json.Unmarshal(out, &v))
	return testenv.LookUp(v, strings.Split(path, "."))
}

func (l *lab) awaitField(line, path, want string) {
	l.Helper()
	testenv.Until(l.T, func() error {
		if got := l.field(line, path); got != want {
			return fmt.Errorf("%s of %s is %s, not %s", path, line, got, want)
		}
		return nil
	})
}

func (l *lab) awaitProcesses(want int) {
	l.Helper()
	testenv.Until(l.T, func() error {
		if count := l.processes(); count != want {
			return fmt.Errorf("%d processes run, but %d should", count, want)
		}
		return nil
	})
}

func (l *lab) awaitStatus(id int, what string, isReached func(wire.Status) bool) {
	l.Helper()
	c := dialNode(l.T, l.network(), id)
	defer c.Close()
	testenv.Until(l.T, func() error {
		s, err := c.Status(testenv.Patience(l.T))
		if err == nil && !isReached(s) {
			err = fmt.Errorf("node %d: not %s: %+v", id, what, s)
		}
		return err
	})
}
