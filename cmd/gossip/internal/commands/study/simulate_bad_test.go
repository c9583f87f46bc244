package study

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

func TestBadScenarios(t *testing.T) {
	t.Parallel()
	for _, tt := range testenv.Sample(5, []struct {
		name, text, error, hint string
	}{
		{"unknown key", "seed = 1\n\nnum_nodes = 3\n",
			", line 3: unknown scenario key \"num_nodes\"", "did you mean num-nodes?"},
		{"nothing near", "xyzzyx = 3\n", `line 1: unknown scenario key "xyzzyx"`,
			"see gossip help scenarios"},
		{"a flag that is no setting", "output = \"json\"\n", `unknown scenario key "output"`, ""},
		{"deep tables", "seed = 1\na = " + strings.Repeat("{a=", 10_000),
			"line 2: values are nested more than 16 levels deep", "help scenarios"},
		{"CR line ends", "seed = 1\r\rnum_nodes = 3\r", "line 3: unknown scenario key", ""},
		{"no such file", "values = 'v.txt'\n", `line 1: values: there is no file "`, "working directory"},
		{"no TOML", "a = [\n", "line 1: ", ""},
		{"bad value", "\nloss = \"much\"\n",
			"line 2: loss: it must be a fraction (like 0.02 or 2%) from 0 to 1", "gossip help simulate"},
		{"bad value in a list", "loss = [0.1, 3]\n", `line 1: loss: "3" is not a fraction`, ""},
		{"a table for a number", "[loss]\na = 1\n", "line 1: loss must be a number, a string", ""},
		{"a date", "seed = 2020-01-01\n", "seed must be a number, a string", ""},
		{"bad truth", "synchronous = \"perhaps\"\n", "line 1: synchronous: it must be true or false",
			"gossip help simulate"},
		{"no topology", "topology = \" \"\n", "topology must be a non-empty string", "random-regular 3"},
		{"no trace", "trace = \"\"\n", "line 1: trace: it must be a file name", ""},
		{"a list in a list", "num-nodes = [[10]]\n", "line 1: num-nodes must be a number, a string", ""},
		{"a param in a list in a list", "protocol = \"rumor\"\n[params]\nk = [[1]]\n",
			"line 3: k must be a number, a string", ""},
		{"topology", "topology = []\n", "topology must be a non-empty string", "random-regular 3"},
		{"unknown topology", "topology = \"rndom\"\n", `no topology "rndom"`, "random"},
		{"params no table", "params = 3\n", "line 1: params must be a table", "[params]"},
		{"unknown param", "protocol = \"rumor\"\n[params]\nkk = 3\n", `rumor has no parameter "kk"`,
			"its parameters are fanout"},
		{"param of a table", "protocol = \"rumor\"\n[params]\n[params.k]\n", "k must be a number", ""},
		{"fault of a number", "fault = 3\n", "line 1: a fault must be a string", "crash 30%"},
		{"fault in a list of lists", "fault = [[\"crash 1 at 1s\"]]\n", "a fault must be a string", ""},
		{"fault as a table", "seed = 1\n[[fault]]\nkind = \"crash\"\n",
			`line 2: fault table 1: crash needs the key "nodes"`, "targets of crash"},
		{"second fault table", "[[fault]]\nkind = 'crash'\nnodes = 3\n[[fault]]\nkind = 'crash'\nnode = 3\n",
			`line 4: fault table 2: unknown key "node"`, "valid keys are kind, nodes, "},
		{"slow in rounds", "synchronous = true\nfault = \"slow 3 by 2\"\n",
			`cannot be used with --synchronous`, "omit the fault or --synchronous"},
		{"fault in vain", "fault = \"crash 5000 at 1s\"\n", "5000", ""},
	}) {
		t.Run(tt.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "s.toml")
			require.NoError(t, os.WriteFile(path, []byte(tt.text), 0o600))
			code, stdout, stderr := clitest.Execute(t, "simulate", "--scenario", path)
			assert.Equal(t, exit.Usage, code, stderr)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, tt.error)
			assert.Contains(t, stderr, tt.hint)
		})
	}
}

func TestBadFilesOfValuesAreRefused(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ name, text, error string }{
		{"too few", "1\n2\n", "has 2 values for 3 nodes"},
		{"words", "1\n\nmany\n3\n", `line 3: "many" is not a number`},
		{"infinite", "1\nInf\n3\n", `line 2: "Inf" is not a number`},
		{"no number", "1\nNaN\n3\n", `line 2: "NaN" is not a number`},
		{"nothing", "\n\n", "the file contains no numbers"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "values.txt")
			require.NoError(t, os.WriteFile(path, []byte(tt.text), 0o600))
			code, stdout, stderr := clitest.Execute(t, "simulate", "full", "-n", "3", "--protocol", "pushsum",
				"--values", path)
			assert.Equal(t, exit.Usage, code, stderr)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, tt.error)
		})
	}
}

// The hint proposes another number of nodes, unless it was given or comes from a file.
func TestTooFewValuesAreRefusedWithAFittingHint(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "values.txt")
	require.NoError(t, os.WriteFile(path, []byte("1\n2\n3\n"), 0o600))
	edges := filepath.Join(t.TempDir(), "edges.txt")
	require.NoError(t, os.WriteFile(edges, []byte("1 2\n"), 0o600))
	for name, tt := range map[string]struct {
		args []string
		want string
	}{
		"nothing given": {nil,
			"has 3 values for 1000 nodes\nhint: add -n 3, or give one number per line and node, " +
				"starting with node 1\n"},
		"-n given": {[]string{"full", "-n", "5"},
			"has 3 values for 5 nodes\nhint: give one number per line and node, starting with node 1\n"},
		"a file": {[]string{"file", edges},
			"has 3 values for 2 nodes\nhint: give one number per line and node, starting with node 1\n"},
	} {
		t.Run(name, func(t *testing.T) {
			code, _, stderr := clitest.Execute(t, append([]string{"simulate", "--protocol", "pushsum", "--values",
				path}, tt.args...)...)
			assert.Equal(t, exit.Usage, code)
			assert.Contains(t, stderr, tt.want)
		})
	}
}
