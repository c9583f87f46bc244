package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/test/testenv"
)

// TestHosts breaks the hosts of a network: slices on 127.0.0.1 to 127.0.0.3. slices.txtar has the commands.
func TestHosts(t *testing.T) {
	t.Parallel()
	for name, test := range testenv.SampleByName(7, map[string]func(*lab){
		"a host is silent":       (*lab).hostIsSilent,
		"a slice is killed":      (*lab).sliceIsKilled,
		"all slices are killed":  (*lab).allSlicesAreKilled,
		"the slices seem gone":   (*lab).slicesSeemGone,
		"a slice is named twice": (*lab).sliceIsNamedTwice,
		"a clock is ahead":       (*lab).clockIsAhead,
		"callers have no key":    (*lab).callersHaveNoKey,
	}) {
		sub(t, name, test)
	}
}

// labSlice is a running gossip slice.
type labSlice struct {
	*exec.Cmd
	addr string
}

func (l *lab) startSlice(addr string) labSlice {
	cmd := l.command("slice --listen " + addr)
	log, err := os.CreateTemp(l.dir, "slice")
	require.NoError(l, err)
	defer log.Close()
	cmd.Stderr = log
	require.NoError(l, cmd.Start())
	l.Cleanup(func() {
		_, _ = cmd.Process.Signal(unix.SIGCONT), cmd.Process.Signal(unix.SIGTERM) // it may have been killed
		_ = cmd.Wait()
	})
	testenv.Until(l.T, func() error {
		text, _ := os.ReadFile(log.Name())
		found := regexp.MustCompile(`"slice started".* addr=(\S+) `).FindSubmatch(text)
		if found == nil {
			return fmt.Errorf("the slice does not start: %s", text)
		}
		addr = string(found[1])
		return nil
	})
	return labSlice{cmd, addr}
}

// useSlices starts three slices, and makes new networks run on them.
func (l *lab) useSlices() (all []labSlice) {
	port := testenv.ReservePorts(l) + 1 // a slice that was killed needs it again
	var addrs []string
	for i := 1; i <= 3; i++ {
		all = append(all, l.startSlice(fmt.Sprintf("127.0.0.%d:%d", i, port)))
		addrs = append(addrs, all[i-1].addr)
	}
	l.placement = []string{"--slices", strings.Join(addrs, ",")}
	return all
}

func (l *lab) hostIsSilent() {
	slices := l.useSlices()
	l.start("full -n 6")
	l.do("fault partition 6")
	signalHost := func(nodes []record.Node, sig unix.Signal) {
		for _, pid := range []int{slices[2].Process.Pid, nodes[4].PID, nodes[5].PID} {
			require.NoError(l, unix.Kill(pid, sig))
		}
	}
	nodes := l.network().Record().Nodes
	signalHost(nodes, unix.SIGSTOP)
	const up, silent = "running,running,running,running,", "unreachable,unreachable"
	// They run at once, so that the test waits for the host only once.
	parallel.Each([]func(){
		func() { assert.Equal(l, up+silent, l.field("list-nodes", "nodes.*.state")) },
		func() { assert.Equal(l, "partly", l.field("list-networks", "networks.0.state")) },
		func() {
			assert.Contains(l, l.do("logs"), "some logs could not be fetched: host 127.0.0.3 does not answer")
		},
		func() {
			assert.Contains(l, l.fails(exitGoal, "send-message 1 hello --wait --timeout 1h"),
				"nodes 5, 6 are unreachable")
		},
		func() {
			assert.Contains(l, l.fails(exitTimedOut, "remove-node 5"),
				"nothing was changed: node 5 is unreachable")
		},
	}, func(check func()) error { check(); return nil })
	l.do("heal") // the silent nodes miss it

	signalHost(nodes, unix.SIGCONT)
	l.awaitField("list-nodes", "nodes.*.messages", "1,1,1,1,1,1")
	assert.Equal(l, 6, l.processes(), "nothing was started twice")

	// A stop is not forgotten while the host is silent.
	signalHost(nodes, unix.SIGSTOP)
	assert.Contains(l, l.fails(exitTimedOut, "stop-network"), "may still have processes on other hosts")
	assert.Equal(l, 2, l.processes())
	signalHost(nodes, unix.SIGCONT)
	l.fails(exitNotRunning, "list-nodes")
	assert.Zero(l, l.processes())
}

func (l *lab) sliceIsKilled() {
	slices := l.useSlices()
	l.start("full -n 6")
	l.do("send-message 1 hello --wait")
	l.do("fault pause 3") // it cannot notice by itself
	require.NoError(l, slices[1].Process.Kill())
	l.awaitProcesses(4)
	assert.Equal(l, "running,running,dead,dead,running,running", l.field("list-nodes", "nodes.*.state"))
	assert.Contains(l, l.fails(exitFailed, "restart-node 3"), "restart that slice")
	assert.NotEqual(l, "127.0.0.2", l.field("add-node --peers 1", "host"))
	l.do("remove-node 4")

	l.startSlice(slices[1].addr)
	l.do("restart-node 3")
	l.await("get-messages 3", "hello")
	require.NoError(l, slices[0].Process.Kill())
	l.do("stop-network")
	l.awaitProcesses(0)
}

func (l *lab) allSlicesAreKilled() {
	slices := l.useSlices()
	l.start("circular -n 6 --durable")
	l.do("send-message 1 hello --wait")
	for _, s := range slices {
		require.NoError(l, s.Process.Kill())
	}
	l.awaitProcesses(0)
	assert.Contains(l, l.fails(exitNotRunning, "list-nodes"), "--resume")
	l.fails(exitFailed, "start-network --resume")
	for _, s := range slices {
		l.startSlice(s.addr)
	}
	assert.NotContains(l, l.do("start-network --resume"), "damaged")
	assert.Equal(l, "1,1,1,1,1,1", l.field("list-nodes", "nodes.*.messages"))

	l.do("stop-network")

	// A network of that name in another state directory cannot know of the journals, and leaves them.
	other := *l
	other.dir = l.TempDir()
	other.start("circular -n 3 --key-file " + cluster.StateDir{Path: l.dir}.DefaultKeyFile(l.name))
	other.do("stop-network")
	l.do("start-network --resume")
	assert.Equal(l, "1,1,1,1,1,1", l.field("list-nodes", "nodes.*.messages"))
	l.do("stop-network")

	l.placement = nil
	l.start("circular -n 3")
	journals, err := filepath.Glob(filepath.Join(l.dir, ".slices", "*", l.name, "journals-*"))
	require.NoError(l, err)
	assert.Len(l, journals, len(slices), "a new network leaves them to the network that it sets aside")

	l.doAll("stop-network;start-network line -n 1 --durable --ports-origin 0;send-message 1 newer;stop-network")
	l.start("line -n 1")
	for _, dir := range journals {
		assert.NoDirExists(l, dir, "the next network that is set aside deletes them, wherever it has run")
	}
}

// Something between the command and the slices refuses connections for a while.
func (l *lab) slicesSeemGone() {
	l.useSlices()
	l.start("circular -n 3")
	path := filepath.Join(l.dir, l.name, "network.json")
	rec := l.network().Record()
	right := wire.AppendJSON(nil, rec)
	for i := range rec.Hosts {
		rec.Hosts[i].Addr = "127.0.0.1:1"
	}
	wrong := wire.AppendJSON(nil, rec)
	require.NoError(l, os.WriteFile(path, wrong, 0o600))
	l.fails(exitNotRunning, "list-nodes")
	now, err := os.ReadFile(path)
	require.NoError(l, err)
	require.Equal(l, wrong, now, "it is not recorded as dead")
	require.NoError(l, os.WriteFile(path, right, 0o600))
	l.do("send-message 1 hello --wait")
}

func (l *lab) sliceIsNamedTwice() {
	addr := l.startSlice("127.0.0.1:0").addr
	twice := addr + "," + strings.Replace(addr, "127.0.0.1", "[::ffff:127.0.0.1]", 1)
	assert.Contains(l, l.fails(exitBusy, "start-network -n 4 --slices "+twice), "listed twice")
}

// A slice goes on for a moment after its command has died, so the outcome is awaited.
func (l *lab) commandsOnHostsAreInterrupted() {
	for _, c := range changes() {
		sub(l.T, c.line, func(l *lab) {
			l.useSlices()
			before, after, took := l.try(c)
			random := rand.New(rand.NewPCG(1, 1))
			for i := range 12 {
				cmd := l.command(l.expand(c.line))
				require.NoError(l, cmd.Start())
				signal := []os.Signal{os.Kill, os.Kill, os.Interrupt}[i%3]
				timer := time.AfterFunc(time.Duration(random.Int64N(int64(took))),
					func() { _ = cmd.Process.Signal(signal) })
				failure := cmd.Wait()
				timer.Stop()
				var now string
				testenv.Until(l.T, func() error {
					now = l.picture()
					if now != after && (now != before || failure == nil) {
						return fmt.Errorf("before: %s\nafter:  %s\nnow:    %s", before, after, now)
					}
					return nil
				})
				if now == after {
					l.doAll(c.undo)
				}
			}
		})
	}
}

func (l *lab) clockIsAhead() {
	slices := l.useSlices()
	l.start("line -n 3")
	paths, err := filepath.Glob(filepath.Join(l.dir, ".slices", "*-"+slices[1].addr, l.name, "network.json"))
	require.NoError(l, err)
	data, err := os.ReadFile(paths[0])
	require.NoError(l, err)
	var rec record.Network
	require.NoError(l, json.Unmarshal(data, &rec))
	rec.BootNS += int64(time.Hour) // as if the clock of that machine had been an hour ahead
	require.NoError(l, os.WriteFile(paths[0], wire.AppendJSON(nil, rec), 0o600))
	l.do("restart-node 2")

	const plausible = time.Minute
	isPlausible := func(d time.Duration, what string) { assert.Less(l, d.Abs(), plausible, what) }
	for _, origin := range []string{"1", "2"} {
		took := l.field("send-message --wait "+origin+" from"+origin, "took_ms")
		tookMS, err := strconv.ParseFloat(took, 64)
		require.NoError(l, err)
		isPlausible(time.Duration(tookMS*1e6), "send-message")
		traced, err := observe.Trace(testenv.Patience(l.T), l.network(), "from"+origin)
		require.NoError(l, err)
		assert.InDelta(l, time.Hour, traced.Clocks.Spread, float64(plausible))
		isPlausible(time.Since(time.Unix(0, traced.AcceptedNS)), "accepted")
		for _, delivery := range traced.Deliveries {
			assert.GreaterOrEqual(l, delivery.At(), time.Duration(0))
			isPlausible(delivery.At(), "trace")
		}
	}
	seconds, err := strconv.ParseFloat(l.field("bench --messages 9", "seconds"), 64)
	require.NoError(l, err)
	isPlausible(time.Duration(seconds*1e9), "bench")

	ctx, stop := context.WithCancel(testenv.Patience(l.T))
	defer stop()
	var sender sync.WaitGroup
	defer sender.Wait()
	seen := make(map[int]bool)
	require.NoError(l, observe.Watch(ctx, l.network(), observe.WatchOptions{
		Query: wire.WatchRequest{Deliveries: true},
		Begun: func(int, []int) {
			sender.Go(func() {
				for ctx.Err() == nil { // the nodes may not be watched yet
					assert.NoError(l, l.command("send-message 2 watched --wait").Run())
				}
			})
		},
		Tell: func(events []observe.Event) error {
			for _, e := range events {
				isPlausible(time.Since(time.Unix(0, e.TimeNS)), "watch")
				isPlausible(e.SinceAccepted, "watch")
				seen[e.Node] = true
				if len(seen) == 3 {
					stop()
				}
			}
			return nil
		},
	}))
	assert.Len(l, seen, 3)
	sender.Wait()

	// Without its slice the clock of the origin cannot be measured.
	require.NoError(l, slices[1].Process.Kill())
	l.awaitProcesses(2)
	traced, err := observe.Trace(testenv.Patience(l.T), l.network(), "from2")
	require.NoError(l, err)
	isPlausible(time.Since(time.Unix(0, traced.AcceptedNS)), "accepted")
	assert.Contains(l, l.do("trace from2"), "times are relative to the first arrival")
}

func (l *lab) callersHaveNoKey() {
	slices := l.useSlices()
	l.start("line -n 3")
	for _, addr := range []string{slices[0].addr, l.node(1).Addr} {
		conn := hostile(l.T, addr)
		fmt.Fprintln(conn, `/STOP:{}`)
		answer, _ := bufio.NewReader(conn).ReadString('\n')
		assert.Contains(l, answer, "needs TLS")
		conn.Close()
	}
	key, err := os.ReadFile(cluster.StateDir{Path: l.dir}.DefaultKeyFile(l.name))
	require.NoError(l, err)
	for _, file := range []string{"cmdline", "environ"} {
		seen, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", l.node(1).PID, file))
		require.NoError(l, err)
		assert.NotContains(l, string(seen), string(key))
	}
	l.do("send-message 1 hello --wait")
}
