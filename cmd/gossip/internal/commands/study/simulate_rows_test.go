package study

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

func TestRowsMergeAndRepeat(t *testing.T) {
	t.Chdir(t.TempDir())
	clitest.WriteFiles(t, map[string]string{"net.csv": "from,to\nNew York,Paris\nParis,Rome\n"})
	for _, flags := range testenv.Sample(7, []string{
		"-n 10,20 --per time",
		"-n 10 --protocol pushsum --synchronous --per time --metric estimate_sd",
		"-n 20 --protocol rumor --param k=1,2 --per node",
		"file net.csv --per node --metric hop",
		"-n 10 --messages 3 --per message --against rmr",
		"-n 10 --per run --metric t_95",
		"-n 10,20 --metric t_95 --against sent_bytes",
	}) {
		sweep := flags + " --runs 3 --seed 1"
		parts := makeParts(t, sweep, 2)
		for _, format := range []string{"text", "csv", "json", "markdown", "latex"} {
			whole, _ := simulateOutput(t, sweep+" -o "+format)
			merged, _ := simulateOutput(t, "--merge "+parts+" -o "+format)
			assert.Equal(t, whole, merged, "%s -o %s", flags, format)
		}

		first, _ := simulateOutput(t, sweep+" -o json")
		assert.True(t, json.Valid([]byte(first)), flags)
		clitest.WriteFiles(t, map[string]string{"results.json": first})
		again, _ := simulateOutput(t, "--scenario results.json -o json")
		assert.Equal(t, first, again, flags)
	}
}

func TestLongAMergeNeedsWhatTheShardsMeasured(t *testing.T) {
	testenv.Long(t)
	t.Chdir(t.TempDir())
	const sweep = "-n 10 --runs 2 --seed 1 "
	for _, c := range []struct{ shards, merge, want string }{
		{"", "--per time", "part1.json has no rows for --per time"},
		{"--per node --metric t", "--metric hop", "part1.json has no rows of hop"},
		{"", "--metrics t_95", "part1.json lacks t_95, which its shard did not measure"},
		{"", "--per node --metric rmr", "error: --per node: rmr is not a value that each node has"},
		{"--membership swim --per time --metrics coverage,view_accuracy", "--metrics coverage",
			"part1.json was sampled at the times that suit coverage and view_accuracy"},
	} {
		parts := makeParts(t, sweep+c.shards, 2)
		code, _, stderr := clitest.Execute(t, strings.Fields("simulate --merge "+parts+" "+c.merge)...)
		assert.Equal(t, exit.Usage, code, c.merge)
		assert.Contains(t, stderr, c.want)
	}

	all, _ := simulateOutput(t, "--merge --metrics all "+makeParts(t, sweep, 2))
	assert.Contains(t, all, "note: the shards did not measure t, hop, ")

	whole, _ := simulateOutput(t, sweep+"--per node --metrics hop -o csv")
	merged, _ := simulateOutput(t, "--merge --metrics hop -o csv "+makeParts(t, sweep+"--per node", 2))
	assert.Equal(t, whole, merged, "a merge can choose among the columns")
}
