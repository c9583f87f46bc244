package study

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

func hashOf(content string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(content))) }

func TestLongResultsRepeat(t *testing.T) {
	testenv.Long(t)
	t.Chdir(t.TempDir())
	clitest.WriteFiles(t, map[string]string{"my net.csv": "from,to,latency\nNew York,Paris,40\nParis,Rome,9\n",
		"rtt.csv": ",a,b\na,2,30\nb,30,4\n", "values.txt": "1\n2\n3\n4\n"})
	const withoutSeed = "-n 20" // the results must hold the seed that was drawn
	for _, line := range []string{
		withoutSeed,
		"-n 9 --seed 18446744073709551615 --every-run --trace-hash",
		"line,ring --param k=2,1 --param mode=Push --loss 10%,0 -n 8,9 --protocol rumor --synchronous --runs 2",
		"-n 9 --fault 'crash 0..20%:10% at 5ms' --size 1KB,2KB --fault 'cut 1,2 -> rest' --baseline size=1KB --runs 2",
		"-n 20 --upload '20%=1Gbit,rest=50Mbit;1MB' --latency normal:9ms,1ms,5ms --baseline upload=20%=1Gbit,rest=50Mbit",
		"--preset consul-lan -n 8 --fault 'crash 7 at 1s' --param suspicion_mult=4,2 --runs 2",
		"-n 20 --messages 10 --runs 2", // the recorded default latency must not add a note
		"--preset consul-lan -n 8 --protocol serf --fault 'crash 7 at 1s' --loss 50% --until 1100ms --runs 2",
		"--preset bitcoin -n 30,40 --runs 2",
		"--preset ethereum -n 20 --protocol dedup,gossipsub --param d=3 --metrics t_50 --runs 2",
		"--protocol push,pull -n 8 --runs 2",
		"-n 8 --membership hyparview --write 'set a 1' --write 'set b 2' --runs 2",
		"file 'my net.csv' --latency edges --from 'New York,Rome' --runs 2",
		"full -n 6 --rtt-matrix rtt.csv --runs 2",
		"full -n 4 --protocol pushsum --values values.txt --runs 2",
	} {
		if line != withoutSeed && !strings.Contains(line, "--seed") {
			line += " --seed 1"
		}
		first, _ := simulateOutput(t, line+" -o json")
		clitest.WriteFiles(t, map[string]string{"results.json": first})
		again, stderr := simulateOutput(t, "--scenario results.json -o json")
		assert.Equal(t, first, again, line)
		assert.NotContains(t, stderr, "results.json", line)
	}
}

func TestNotesRepeatInAnotherDirectory(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("dir", 0o700))
	clitest.WriteFiles(t, map[string]string{"dir/rtt.csv": roundTrips, "dir/s.toml": "rtt-matrix = 'rtt.csv'"})
	first, _ := simulateOutput(t, "--scenario dir/s.toml -n 4 --runs 1 --seed 1 -o json")
	assert.Contains(t, first, `"readings":["rtt.csv: `)

	t.Chdir("dir")
	clitest.WriteFiles(t, map[string]string{"results.json": first})
	again, _ := simulateOutput(t, "--scenario results.json -o json")
	assert.Equal(t, first, again)
}

func TestLongRepeatingChecksTheInputs(t *testing.T) {
	testenv.Long(t)
	t.Chdir(t.TempDir())
	const graph = "1 2\n2 3\n"
	require.NoError(t, os.Mkdir("dir", 0o700))
	clitest.WriteFiles(t, map[string]string{
		"dir/g.txt":  graph,
		"dir/s.toml": "topology = 'file g.txt'\nseed = 1\nruns = 1",
	})
	results, _ := simulateOutput(t, "--scenario dir/s.toml -o json")
	assert.Contains(t, results, `"command":"simulate","scenario":{"topology":["file","g.txt"],"latency":"5ms..20ms",`+
		`"protocol":"flood","runs":"1","seed":"1"},"inputs":[{"key":"topology","path":"g.txt","sha256":"`+hashOf(graph))
	clitest.WriteFiles(t, map[string]string{"r.json": results,
		"old.json": strings.Replace(results, `"version":"`, `"version":"old `, 1)})
	again, _ := simulateOutput(t, "--scenario r.json -o json")
	assert.Equal(t, results, again)
	_, stderr := simulateOutput(t, "--scenario old.json -o json")
	assert.Contains(t, stderr, "note: old.json is from gossip old ")

	refusal := func(args ...string) string {
		code, _, stderr := clitest.Execute(t, append([]string{"simulate", "--scenario"}, args...)...)
		assert.Equal(t, exit.Usage, code, args)
		return stderr
	}
	clitest.WriteFiles(t, map[string]string{"dir/g.txt": graph + "3 4\n"})
	assert.Contains(t, refusal("r.json"), `"dir/g.txt" is not the file from which the results were made`)
	changed, _ := simulateOutput(t, "--scenario r.json file dir/g.txt -o json")
	assert.Contains(t, changed, `"num_nodes":4`)
	_, _, stderr = clitest.Execute(t, "run", "r.json") // it takes no topology as an argument
	assert.Contains(t, stderr, `remove its entry from "inputs"`)
	takeFile(t, "dir/g.txt")
	assert.Contains(t, refusal("r.json"),
		"there is no file \"g.txt\"\nhint: copy it beside r.json, or add the arguments file FILE")

	part, _ := simulateOutput(t, "-n 4 --seed 1 --shard 1/2")
	for content, want := range map[string]string{
		part:                                     "is a part of a sweep",
		results[:100]:                            "is not valid JSON",
		`{"points":[],"seed":1}`:                 "earlier versions did not record it",
		`{"scenario":{"protocol":"flood"}}`:      "has no results of gossip simulate",
		`{"datacenter":"dc1"}`:                   "is a configuration of Consul",
		`{"points":[],"scenario":{"run":1}}`:     `unknown scenario key "run"`,
		`{"points":[],"scenario":{"runs":null}}`: "runs must be a number",
		`{"points":[],"scenario":{"params":{"k":1},"params":2}}`: "params must be a table",

		`{"points":[],"scenario":{"values":"/dev/stdin"},"inputs":[{"key":"values","path":"/dev/stdin"}]}`: "was a pipe",
	} {
		clitest.WriteFiles(t, map[string]string{"bad.json": content})
		assert.Contains(t, refusal("bad.json"), want)
	}
}
