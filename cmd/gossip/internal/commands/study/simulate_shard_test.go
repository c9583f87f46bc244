package study

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

// simulateOutput runs gossip simulate, which must succeed, and returns stdout and stderr.
func simulateOutput(t *testing.T, line string) (stdout, stderr string) {
	t.Helper()
	code, stdout, stderr := clitest.Execute(t, clitest.ShellWords("simulate "+line)...)
	require.Equal(t, exit.Done, code, "%s: %s", line, stderr)
	return stdout, stderr
}

// takeFile returns the content of a file, and removes the file.
func takeFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	require.NoError(t, os.Remove(name))
	return string(content)
}

// makeParts makes all shards of a sweep, and returns the names of their files, the last one first.
func makeParts(t *testing.T, sweep string, count int) string {
	t.Helper()
	var names []string
	for i := count; i > 0; i-- {
		part, _ := simulateOutput(t, fmt.Sprintf("%s --shard %d/%d", sweep, i, count))
		names = append(names, fmt.Sprintf("part%d.json", i))
		clitest.WriteFiles(t, map[string]string{names[len(names)-1]: part})
	}
	return strings.Join(names, " ")
}

func TestMergedShardsAreTheWhole(t *testing.T) {
	inputs := map[string]string{
		"graph.txt": "1 2 3\n2 5\n5 9 0.5\n9 1\n", "values.txt": "1\n-2\n3.5\n40\n",
		"sweep.toml": "topology = 'random 4'\nnum-nodes = [20, 30]\nprotocol = 'rumor'\nseed = 3\n" +
			"runs = 2\nevery-run = true\n[params]\nk = '1..2'\n",
	}
	for name, tt := range testenv.SampleByName(10, map[string]struct {
		sweep  string
		shards int
	}{
		"order of axes": {"--protocol rumor --param k=1..3 -n 20,40 --param fanout=2 --runs 3 --seed 1", 4},
		"curves":        {"-n 30 --protocol dedup,rumor --seed 18446744073709551615 --trace-hash", 3},
		"rounds":        {"line,full -n 12 --protocol rumor --synchronous --until 9 --seed 1", 3},
		"empty shards":  {"-n 10 --runs 2 --seed 1 --trace-hash --metrics ldh,t_100", 5},
		"one shard":     {"-n 10 --runs 1 --seed 0", 1},
		"faults": {"-n 20 --loss 0..20%:10% --loss 33.3333333333333333% --fault 'crash 2,3 at 5ms' " +
			"--fault 'crash 10% at 9ms' --latency normal:10ms,2ms,5ms --runs 2 --seed 1", 3},
		"aggregation": {"full -n 8,16 --protocol pushsum --values uniform --runs 2 --seed 1", 3},
		"memberships": {"random 4 -n 16 --membership static,hyparview,swim --fault 'crash 25%' " +
			"--runs 2 --seed 1", 4},
		"files":    {"file graph.txt --protocol pushsum --values values.txt --error 0.1,0.01 --seed 1", 3},
		"scenario": {"--scenario sweep.toml --param fanout=1,2", 5},
	}) {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			clitest.WriteFiles(t, inputs)
			displays := []string{"", "-o json", "-o csv", "--every-run", "--every-run -o json",
				"--every-run --metrics end_time,messages -o csv",
				"--plot x.svg --title 'A = B' --log-y"}
			show := func(line string) (all []string) {
				for _, display := range displays {
					stdout, stderr := simulateOutput(t, line+" "+display)
					all = append(all, stdout, stderr)
				}
				return append(all, takeFile(t, "x.svg"))
			}
			whole, parts := show(tt.sweep), makeParts(t, tt.sweep, tt.shards)
			again, _ := simulateOutput(t, fmt.Sprintf("%s -o json --shard 1/%d", tt.sweep, tt.shards))
			for name := range inputs {
				takeFile(t, name) // the merge needs none of them
			}
			assert.Equal(t, whole, show("--merge "+parts))
			assert.Equal(t, again, takeFile(t, "part1.json"))
		})
	}
}

func TestOnlyTheMergeDraws(t *testing.T) {
	t.Chdir(t.TempDir())
	const sweep = "num-nodes = [10, 20]\nruns = 2\nseed = 1\ntitle = 'Hops'\nmetric = 'ldh'\n" +
		"subtitle = ''\ncaption = 'c'\nx-label = 'x'\ny-label = 'y'\nlog-x = true\nlog-y = false\n"
	clitest.WriteFiles(t, map[string]string{"a.toml": sweep + "plot = 'out/x.svg'", "b.toml": sweep})
	parts := makeParts(t, "--scenario a.toml", 2) // there is no directory for the figure yet
	require.NoError(t, os.Mkdir("out", 0o700))
	table, _ := simulateOutput(t, "--scenario a.toml")
	figure := takeFile(t, "out/x.svg")
	merged, _ := simulateOutput(t, "--merge "+parts)
	assert.Equal(t, table, merged)
	assert.Equal(t, figure, takeFile(t, "out/x.svg"))
	simulateOutput(t, "--merge --plot y.svg --title Other "+parts)
	assert.Equal(t, strings.ReplaceAll(figure, "Hops", "Other"), takeFile(t, "y.svg"))
	simulateOutput(t, "--merge "+makeParts(t, "--scenario b.toml", 2)) // a title needs no figure
}

func TestOnlyTheFirstShardTraces(t *testing.T) {
	t.Chdir(t.TempDir())
	const sweep = "-n 10 --seed 1 --trace run.jsonl"
	simulateOutput(t, sweep+" --shard 2/2")
	assert.NoFileExists(t, "run.jsonl")
	simulateOutput(t, sweep+" --shard 1/2")
	trace := takeFile(t, "run.jsonl")
	simulateOutput(t, sweep)
	assert.Equal(t, takeFile(t, "run.jsonl"), trace)
}

func TestInterruptedShardPrintsNothing(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s := clitest.NewStreams(nil)
	s.Err, s.ErrTerminal = &tripwire{interrupt: cancel}, true
	args := strings.Fields("simulate --runs 400000 --seed 1 --shard 1/2")
	require.ErrorIs(t, clitest.Run(ctx, s, NewSimulate, args...), context.Canceled)
	assert.Empty(t, s.Stdout.String())
}

func TestBadShardsAndParts(t *testing.T) {
	old, err := os.ReadFile(testenv.ProjectPath("cmd/gossip/cli/testdata/stored/sweep-parts/part1.json"))
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	output := func(line string) string {
		stdout, _ := simulateOutput(t, "file graph --protocol pushsum --values values --runs 2 "+line)
		return stdout
	}
	files := map[string]string{"graph": "1 2\n2 3\n", "values": "1\n2\n3\n"}
	clitest.WriteFiles(t, files)
	a := output("--seed 1 --shard 1/2")
	files["a"], files["b"] = a, output("--seed 1 --shard 2/2")
	files["seed"], files["of9"] = output("--seed 2 --shard 2/2"), output("--seed 1 --shard 2/9")
	files["sweep"], files["whole"] = output("--seed 1 --loss 1% --shard 2/2"), output("--seed 1 -o json")
	for name, other := range map[string]string{"graph": "1 2 5\n2 3\n", "values": "1\n2\n4\n"} {
		clitest.WriteFiles(t, map[string]string{name: other})
		files["other-"+name] = output("--seed 1 --shard 2/2")
		clitest.WriteFiles(t, files)
	}
	clitest.WriteFiles(t, map[string]string{
		"empty": "", "cut": a[:len(a)/2], "null": "null", "list": "[1]", "both": a + files["b"],
		"old":    string(old),
		"edited": strings.Replace(a, `"living":3`, `"living":2`, 1),
		"x.toml": "shard = '1/2'", "y.toml": "merge = true",
	})
	for line, want := range testenv.SampleByName(5, map[string]string{
		"--seed 1 --shard 0/4":                    "I from 1 to N",
		"--seed 1 --shard 5/4":                    "I from 1 to N",
		"--seed 1 --shard x":                      "I from 1 to N",
		"--seed 1 --shard 1/99999999999999999999": "I from 1 to N",
		"--shard 1/2":                             "needs a seed",
		"--seed 1 --shard 1/2 -o csv":             "prints JSON, not csv",
		"--seed 1 --shard 1/2 --ui":               "cannot be used together",
		"--seed 1 --shard 1/2 --metric t_90":      "cannot be plotted over time",
		"--scenario x.toml":                       `unknown scenario key "shard"`,
		"--scenario y.toml":                       `unknown scenario key "merge"`,
		"--merge":                                 "needs the files",
		"--merge nowhere":                         "no such file",
		"--merge of9":                             "missing shards: 1, 3..9 (of 9)",
		"--merge a b a":                           "shard 1 is given twice",
		"--merge a of9":                           "one has 2 shards, the other 9",
		"--merge a seed":                          "seed=2",
		"--merge a sweep":                         "loss=1%",
		"--merge a other-graph":                   "different contents",
		"--merge a other-values":                  "different contents",
		"--merge old b":                           "old is from gossip 0.1.0 8fedcfef2f98, and b is from gossip",
		"--merge edited b":                        "edited is damaged",
		"--merge empty b":                         "empty is empty or truncated",
		"--merge cut b":                           "cut is empty or truncated",
		"--merge whole":                           "not the output of a single --shard",
		"--merge null":                            "not the output of a single --shard",
		"--merge list":                            "not the output of a single --shard",
		"--merge both":                            "not the output of a single --shard",
		"--merge a b --seed 1":                    "--seed cannot be used with --merge",
		"--merge a b --trace-hash":                "--trace-hash cannot be used with --merge",
		"--merge a b --scenario x.toml":           "cannot be used together",
		"--merge a b --shard 1/2":                 "cannot be used together",
		"--merge a b --title x":                   "--title requires --plot",
		"--merge a b --metrics coverage":          "does not apply",
	}) {
		code, stdout, stderr := clitest.Execute(t, slices.Insert(strings.Fields(line), 0, "simulate")...)
		assert.Equal(t, exit.Usage, code, line)
		assert.Empty(t, stdout, line)
		assert.Contains(t, stderr, want, line)
	}
	_, _, stderr := clitest.Execute(t, "run", "x.toml", "--shard", "1/2")
	assert.Contains(t, stderr, "does not support --shard, because")
}
