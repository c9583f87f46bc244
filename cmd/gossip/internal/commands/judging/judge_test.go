package judging

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/judge"
	"gossip/internal/model/fault"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestJudgeRefusesBadInput(t *testing.T) {
	t.Parallel()
	program := filepath.Join(t.TempDir(), "node.sh")
	require.NoError(t, os.WriteFile(program, []byte("exit 1\n"), 0o600))
	for _, tt := range testenv.Sample(8, []struct{ args, fault, want string }{
		{"python3 node.py", "", "needs a PROGRAM after --"},
		{"grid --", "", "needs a PROGRAM after --"},
		{"random 3 sh -- sh", "", `unexpected argument "sh"`},
		{"-- no-such-program", "", "not found in PATH"},
		{"gird -- sh", "", "grid"},
		{"-w paxos -- sh", "", "the workloads are broadcast, g-set"},
		{"-w kafka -- sh", "", "the workload kafka needs Maelstrom"},
		{"--bin sh", "", "--bin is a flag of gossip judge test"},
		{"--concurrency 0 -- sh", "", "such as 2n"},
		{"--concurrency 5000n -- sh", "", "at most 10,000 clients, not 25,000"},
		{"--crashes -- sh", "", "--crashes needs --search"},
		{"--search=0 -- sh", "", "--search"},
		{"test -w echo --bin sh --search 0", "", `invalid value "0" for --search`},
		{"test -w echo --bin sh --time-limit 1 --duration 1s", "", "cannot be used together"},
		{"--search --max-latency 1s -- sh", "", "does not take --max-latency"},
		{"--search --latency world -- sh", "", "does not take --latency world"},
		{"--search --repeat 3 -- sh", "", "does not take --repeat"},
		{"--repeat 0 -- sh", "", "--repeat"},
		{"--search -- sh", "crash 1", "does not take --fault"},
		{"--search -- no-such-program", "", "not found in PATH"},
		{"--search --logs " + program + " -- sh", "", "cannot keep logs"},
		{"test --bin sh", "", "needs -w"},
		{"test -w echo", "", "needs --bin"},
		{"test -w lin-kv", "", "the workload lin-kv needs Maelstrom"},
		{"test -w txn-list-append --bin sh --consistency-models serializable", "", "needs Maelstrom"},
		{"test -w echo --bin sh --latency 100ms", "", "a number of milliseconds"},
		{"test -w echo --bin sh --time-limit 0", "", "a number of seconds"},
		{"test -w echo --bin sh --latency-dist normal", "", "exponential"},
		{"test -w echo --bin sh --topology ring", "", "tree4"},
		{"test -w echo --bin sh --nemesis partition,clock", "", `unknown --nemesis "clock"`},
		{"test -w echo --bin sh --nemesis kill --nemesis-interval 0.01", "", "more than 500 faults"},
		{"test -w echo --bin sh --availability all", "", "total"},
		{"test -w echo --bin sh -n 5", "", "--node-count takes a number"},
		{"test -w echo --bin sh --nodes a,../b", "", `"../b" cannot be the name`},
		{"test -w echo --bin sh --nodes a,c1", "", "a client or a service has it"},
		{"test -w echo --bin sh --nodes a,a", "", "two nodes have the name"},
		{"test -w echo --bin sh --nodes-file no-such-file", "", "--nodes-file"},
		{"test -w echo --bin sh --search --nemesis-interval 2", "", "does not take --nemesis-interval"},
		{"test -w echo --bin sh --search --latency-dist uniform", "", "--latency-dist needs --latency"},
		{"test -w echo --bin sh --search --availability total", "", "does not take --availability"},
		{"-w g-countr -- sh", "", "gossip judge -w g-counter -- sh"},
		{"-n 1001 -- sh", "", "--num-nodes"},
		{"--rate 0 -- sh", "", "less than one operation"},
		{"--rate NaN -- sh", "", "--rate"},
		{"--rate 1e6 -- sh", "", "more than 1,000,000 operations"},
		{"--duration 20 -- sh", "", "needs a unit"},
		{"--recovery -1s -- sh", "", "must be a time from 0s"},
		{"--max-latency 600 -- sh", "", "needs a unit"},
		{"--min-availability 99 -- sh", "", "99%"},
		{"--probe 1us -- sh", "", "more than 1,000,000 reads"},
		{"--value 5 -- sh", "", "clients submit the values 1000000 to"},
		{"-w echo --ui -- sh", "", "the echo workload has no values to follow"},
		{"-w g-counter --max-latency 1s -- sh", "", "--max-latency"},
		{"--no-browser -- sh", "", "need --ui"},
		{"--latency-between 1s -- sh", "", "has no zones"},
		{"--processing-delay 1s -- sh", "", "does not support --processing-delay"},
		{"--trace - -- sh", "", "standard output"},
		{"--trace " + program + " -- sh " + program, "", "would overwrite"},
		{"-- sh", "crash n5", "n5"},
		{"-- sh", "crash 6", "6"},
		{"-- sh", "crash all", "no live node"},
		{"-- sh", "partition 50% from 20s", "would have no effect"},
		{"-- sh", "pause 1 for 1000h", "lasts longer than"},
	}) {
		args := append([]string{"judge"}, strings.Fields(tt.args)...)
		if tt.fault != "" {
			args = append([]string{"judge", "--fault", tt.fault}, args[1:]...)
		}
		code, stdout, stderr := clitest.Execute(t, args...)
		assert.Equal(t, exit.Usage, code, args)
		assert.Contains(t, stderr, tt.want, args)
		assert.Empty(t, stdout, args)
	}
}

func TestJudgeTakesBothKindsOfNames(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cities.txt")
	require.NoError(t, os.WriteFile(path, []byte("n1 n2\nn2 rome\n"), 0o600)) // numbered by name
	graph, err := topology.Generate(topology.Spec{Kind: topology.File, Path: path})
	require.NoError(t, err)
	o := judgeOptions{Config: judge.Config{Graph: graph}}
	for words, node := range map[string]int{"crash rome": 3, "crash n1": 2, "crash name:n1": 1, "crash 2": 2} {
		f, err := o.parseFault(words)
		require.NoError(t, err)
		line, err := fault.Plan{f}.Timeline(3, 0)
		require.NoError(t, err)
		assert.Equal(t, []int{node}, line[0].Nodes, words)
	}
}

// TestJudgeLeavesNoProcess has nodes that ignore signals and have children of their own.
func TestJudgeLeavesNoProcess(t *testing.T) {
	t.Parallel()
	for signal, code := range map[syscall.Signal]int{syscall.SIGINT: exit.Interrupted, syscall.SIGKILL: -1} {
		list := filepath.Join(t.TempDir(), "pids")
		cmd := exec.Command(testenv.Program(t), "judge", "-n", "3", "--init-timeout", "10m", "--",
			"sh", "-c", `trap "" INT TERM HUP; sleep 600 & echo $$ $! >>"$0"; wait`, list)
		require.NoError(t, cmd.Start())
		var pids []string
		testenv.Until(t, func() error {
			written, _ := os.ReadFile(list)
			if pids = strings.Fields(string(written)); len(pids) < 6 {
				return fmt.Errorf("only the processes %v have started", pids)
			}
			return nil
		})
		require.NoError(t, cmd.Process.Signal(signal))
		require.Error(t, cmd.Wait())
		assert.Equal(t, code, cmd.ProcessState.ExitCode())
		testenv.Until(t, func() error {
			for _, word := range pids {
				if pid, _ := strconv.Atoi(word); testenv.IsRunning(pid) {
					return fmt.Errorf("process %d runs after %v", pid, signal)
				}
			}
			return nil
		})
	}
}
