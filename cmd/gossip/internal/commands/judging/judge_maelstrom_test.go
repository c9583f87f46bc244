package judging

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/judge"
	"gossip/internal/test/testenv"
)

// translateTest returns the first run of a command line of maelstrom test.
func translateTest(t *testing.T, line string) *judgeOptions {
	t.Helper()
	c, cmd, m := clitest.NewCommand(), &cobra.Command{}, newMaelstromTest()
	m.addFlags(cmd, c)
	require.NoError(t, cmd.ParseFlags(strings.Fields(line)))
	topology, err := m.translate(cmd.Flags(), cmd.Flags().Args())
	require.NoError(t, err, line)
	require.NoError(t, m.complete(t.Context(), c, topology), line)
	m.Faults, err = judge.Nemesis{Kinds: m.nemesis, Interval: durationOfSeconds(m.interval)}.Draw(&m.Config)
	require.NoError(t, err)
	return m.judgeOptions
}

func TestMaelstromsUnitsAndDefaults(t *testing.T) {
	t.Parallel()
	const rest = ", 1m0s at 5, latency 0s, 1n"
	for flags, want := range map[string]string{
		"":                                "n1..n5 with 5 edges" + rest,
		"--node-count 3 --nodes a,b":      "n0..n2 with 2 edges" + rest,
		"--nodes a,b -n c --node d":       "a..d with 4 edges" + rest,
		"--topology total":                "n1..n5 with 10 edges" + rest,
		"--topology tree4 --node-count 1": "n0 with 0 edges" + rest,
		"--no-ssh --username root":        "n1..n5 with 5 edges" + rest,
		"--time-limit 20 --rate 0.5 --latency 100 --concurrency 2n": "n1..n5 with 5 edges, 20s at 0.5, latency 100ms, 2n",
		"--latency 50 --latency-dist uniform":                       "n1..n5 with 5 edges, 1m0s at 5, latency 0s..100ms, 1n",
		"--latency 50 --latency-dist exponential":                   "n1..n5 with 5 edges, 1m0s at 5, latency exp:50ms, 1n",
		"--latency-dist exponential":                                "n1..n5 with 5 edges" + rest,
	} {
		o := translateTest(t, "-w g-set --bin x "+flags)
		var ids []int
		edges := 0
		for id := range o.Graph.IDs() {
			ids, edges = append(ids, id), edges+len(o.Graph.NeighborIDs(id))
		}
		assert.Equal(t, want, fmt.Sprintf("%s with %d edges, %v at %v, latency %v, %v", o.Names.List(ids...), edges/2,
			o.Duration, o.Rate, o.Network.Latency, o.Concurrency), flags)
	}
	for name, children := range map[string]int{"line": 1, "tree": 2, "tree2": 2, "tree3": 3, "tree4": 4} {
		assert.Len(t, translateTest(t, "-w echo --bin x --node-count 9 --topology "+name).Graph.NeighborIDs(1), children)
	}
	o := translateTest(t, "-w echo --bin x --availability total -- a -b")
	assert.Equal(t, []string{"x", "a", "-b"}, o.Program)
	assert.InDelta(t, 1, *o.Limits.MinAvailability, 0)
}

// TestLongGlomersCommands runs the commands of the guide with gossip maelstrom, as far as that has their workloads.
func TestLongGlomersCommands(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	page := strings.ReplaceAll(clitest.ReadProjectFile(t, "doc/guides/own-node.md"), "\\\n", "")
	commands := regexp.MustCompile(`(?m)^gossip judge test (.*)`).FindAllStringSubmatch(page, -1)
	require.Len(t, commands, 8)
	for _, command := range commands {
		o := translateTest(t, command[1]+" --seed 1 -- maelstrom")
		assert.Equal(t, strings.Contains(command[1], "--nemesis"), o.HasFaults())
		if o.Workload == "g-counter" {
			o.Program = append(o.Program, "--counter")
		}
		if o.Workload == "g-counter" || o.HasValues() {
			assertValid(t, virtually(t, o))
		}
	}
}
