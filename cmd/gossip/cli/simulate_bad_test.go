package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// ofSimulations are wrong command lines of simulate, for TestBadCommandLines. None of them may start a
// simulation: the test would take much longer.
func ofSimulations() []badLine {
	line := func(name, error, hint string, args ...string) badLine {
		return badLine{"simulate, " + name, append([]string{"simulate"}, args...), error, hint}
	}
	return []badLine{
		line("no topology", `there is no topology ""`, "the topologies are circular", ""),
		line("nothing in a list of topologies", `TOPOLOGY: "" is not a topology`, "like line,full", "line,"),
		line("latency of nothing", "it must be a latency like 10ms", "", "--latency", ""),
		line("no truth", `invalid value "yes" for --synchronous: it must be true or false`, "",
			"--synchronous=yes"),
		line("trace to nothing", `invalid value "" for --trace: it must be a file name`, "",
			"--trace", ""),
		line("figure to nothing", `invalid value "" for --plot: it must be a file name`, "",
			"--plot", ""),
		line("scenario of nothing", `invalid value "" for --scenario: it must be a file name`, "",
			"--scenario", ""),
		line("values of nothing",
			`invalid value "" for --values: it must be ids, uniform, a number, or the name of a file`, "",
			"--protocol", "pushsum", "--values", ""),
		line("metric of nothing", `invalid value "" for --metric: it must be the name of a metric`, "",
			"--metric", ""),
		line("until nothing",
			`invalid value "" for --until: it must be a time like 30s, or a number of rounds`, "",
			"--until", ""),
		line("unknown topology", `there is no topology "randm"`, `did you mean "random-regular"?`, "randm"),
		line("unknown topology in a list", `there is no topology "fll"`, `did you mean "full"?`, "line,fll"),
		line("degree no number", `random-regular: degree: it must be a whole number`, "number of neighbors per node",
			"random", "x"),
		line("odd product", "15 x 3 = 45 is odd", "14 or 16 nodes", "random", "3", "-n", "15"),
		line("huge network with a dense default topology", "of memory", "using the topology full",
			"--protocol", "bimodal", "-n", "10000000", "--messages", "1000"),
		line("odd product somewhere in a sweep", "5 x 3 = 15 is odd", "4 or 6 nodes", "random", "2,3",
			"-n", "4..8"),
		line("a parameter in a list for a kind without one", "line takes no argument", "random,line -n 3",
			"random,line", "3"),
		line("unknown topology with a parameter", `there is no topology "randm"`, `did you mean "random-regular"?`,
			"randm 4,full"),
		line("a default listed twice", "random is listed twice: random 3 is the same", "", "random,random 3"),
		line("a file in a list", "a list of topologies cannot have a file", "the only topology", "full,file a.txt"),
		line("a parameter too many", `but also got "4"`, "", "random", "3", "4"),
		line("no such parameter", "circular takes no argument", "circular -n 3", "circular", "3"),
		line("flag of another topology", "topology full has no edge probability", "choose the topology erdos",
			"full", "--edge-probability", "0.5"),
		line("no such file", "nowhere.txt", "use a file with one edge per line", "file", "nowhere.txt"),
		line("no nodes", "it must be a whole number from 1 to 10000000", "", "-n", "0"),
		line("downwards", "the range 5..1 is descending; write 1..5", "", "-n", "5..1"),
		line("no step", "0..0.5 needs a step, like 0..0.5:0.05", "", "--loss", "0..0.5"),
		line("twice", "1000 is listed twice", "", "-n", "1000,1e3"),
		line("loss twice", "0.1 is listed twice: 0.10 is the same", "", "--loss", "0.1,0.10,1e-1"),
		line("param twice in two units", "50ms is listed twice: 0.05s is the same", "", "--protocol", "rumor",
			"--param", "interval=50ms,0.05s"),
		line("latency twice", "10ms is listed twice: 0.01s is the same", "", "--latency", "10ms,0.01s"),
		line("latency twice among others", "normal:10ms,2ms is listed twice: normal:0.01s,2000us is the same",
			"", "--latency", "normal:10ms,2ms,5ms,normal:0.01s,2000us"),
		line("bandwidth twice", "is listed twice", "", "--bandwidth", "1KiB,1024"),
		line("degree twice", "3 is listed twice", "", "random", "3,3e0"),
		line("from twice", "7 is listed twice: Gossip-Node-7 is the same", "", "--from", "7,Gossip-Node-7"),
		line("too many points", "more than 10000 combinations", "fewer values", "-n", "1..200",
			"--loss", "0..1:0.01"),
		line("too many runs", "2,000,000 runs (1,000,000 per point, 2 points)", "a smaller --runs",
			"full", "-n", "1,2", "--runs", "1000000"),
		line("no runs", "an integer from 1 to 1000000", "", "--runs", "0"),
		line("loss", "it must be a fraction (like 0.02 or 2%) from 0 to 1", "", "--loss", "1.5"),
		line("loss in a list", `"1.5" is not a fraction`, "", "--loss", "0,1.5"),
		line("duplicate", "it must be a fraction (like 0.02 or 2%) from 0 to 1", "", "--duplicate", "-0.1"),
		line("latency without a unit", `"5" is missing a unit, as in 5ms`, "", "--latency", "5"),
		line("latency downwards", "write 5ms..20ms", "", "--latency", "20ms..5ms"),
		line("unknown latency", `unknown latency distribution "pareto"`, "", "--latency", "pareto:5ms"),
		line("latency per node", "it must be message or link", "", "--latency-per", "node"),
		line("bandwidth", "a rate like 10MB or 50Mbit", "", "--bandwidth", "0"),
		line("latency in rounds", "--latency cannot be used with --synchronous", "omit one of the two flags",
			"--latency", "5ms", "--synchronous"),
		line("bandwidth in rounds", "--bandwidth cannot be used with --synchronous", "",
			"--bandwidth", "1MiB", "--synchronous"),
		line("datagrams in rounds", "--datagrams cannot be used with --synchronous", "",
			"--datagrams", "--synchronous"),
		line("limit in time", "--connection-limit applies only to synchronous rounds", "add --synchronous",
			"--connection-limit", "1"),
		line("hunt without a limit", "--hunt needs a connection limit", "--connection-limit 1",
			"--hunt", "1", "--synchronous", "--protocol", "rumor"),
		line("limit of who never dials",
			"protocol flood does not contact peers periodically, so --connection-limit does not apply",
			"choose --protocol rumor, antientropy, ",
			"--connection-limit", "1", "--synchronous"),
		line("hunt of who never dials",
			"protocol plumtree does not contact peers periodically, so --connection-limit",
			"choose --protocol rumor",
			"--connection-limit", "1", "--hunt", "1", "--synchronous", "--protocol", "rumor,plumtree"),
		line("limit of pairs that are drawn",
			"protocol averaging with pairing=matching chooses the pairs centrally, so --connection-limit "+
				"does not apply", "gossip describe-protocol averaging",
			"--connection-limit", "1", "--synchronous", "--protocol", "averaging",
			"--param", "pairing=matching"),
		line("unknown protocol", `no protocol "rumr"`, "did you mean rumor?", "--protocol", "rumr"),
		line("unknown protocol in a list", `no protocol "rumr"`, "did you mean rumor?",
			"--protocol", "flood,rumr"),
		line("empty protocol", "cannot be empty", "the protocols are flood", "--protocol", ""),
		line("unknown param", `flood has no parameter "k"`, "k=1..3 --protocol rumor", "--param", "k=1..3"),
		line("linger in rounds", "linger cannot be used with --synchronous", "already sent together",
			"--synchronous", "--param", "linger=5ms"),
		line("param of no protocol", `dedup has no parameter "k"`, "", "--protocol", "dedup,flood",
			"--param", "k=1..3"),
		line("param out of bounds", "k of protocol rumor must be 1 to 1000000", "the default is k=5",
			"--protocol", "rumor", "--param", "k=0..3"),
		line("param no number", "--param k: it must be a whole number", "k of protocol rumor is 1 to 1000000",
			"--protocol", "rumor", "--param", "k=x"),
		line("param no choice", `"pll" is not one of push, pull, pushpull`, "", "--protocol", "rumor",
			"--param", "mode=push,pll"),
		line("fanout 0 of pull", "fanout of protocol rumor must be 1 to 1024", "", "--protocol", "rumor",
			"--param", "mode=pull", "--param", "fanout=0"),
		line("param twice", "k is given twice", "--param k=A,B", "--protocol", "rumor", "--param", "k=1",
			"--param", "k=2"),
		line("jitter in rounds", "jitter=10 cannot be used with --synchronous", "omit jitter",
			"--protocol", "rumor", "--param", "jitter=10", "--synchronous"),
		line("pairs in time", "averaging with pairing=matching needs synchronous rounds", "add --synchronous",
			"--protocol", "averaging", "--param", "pairing=matching"),
		line("messages of aggregation", "spreads no messages, so --messages", "another --protocol",
			"--protocol", "pushsum", "--messages", "3"),
		line("values of messages", "computes no mean, so --values", "pushsum, averaging or median",
			"--values", "uniform"),
		line("values of messages, as they would be", "computes no mean, so --values", "pushsum, averaging or median",
			"--values", "ids"),
		line("error of messages", "computes no mean, so --error", "", "--error", "0.1"),
		line("no values", "--values: open nowhere.txt", "one number per line", "--protocol", "pushsum",
			"--values", "nowhere.txt"),
		line("from", `invalid value "x" for --from: it must be all, random, hubs, or a node ID`, "",
			"--from", "x"),
		line("from downwards", "the range 3..1 is descending; write 1..3", "", "--from", "3..1"),
		line("from a range of words", `"all" is not a whole number`, "", "--from", "all..3"),
		line("from nobody in a range", "--from 4: node IDs range from 1 to 3", "",
			"full", "-n", "3", "--from", "all,2..5"),
		line("from nobody", "--from 1001: node IDs range from 1 to 1000", "all, random, or hubs", "--from", "1001"),
		line("from nobody in a sweep", "--from 50: node IDs range from 1 to 10", "", "--from", "50",
			"-n", "100,10"),
		line("negative messages", "from 0 to 1000000", "", "--messages", "-1"),
		line("relays", "from 1 to 64", "", "-r", "65"),
		line("size", "from 1 to 1048576", "", "--size", "2MiB"),
		line("rate", "from 0.001 to", "", "--rate", "0"),
		line("a rate too slow", "10,000 messages at a rate of 0.001 take longer than the run", "raise --rate",
			"--rate", "0.001", "--messages", "10000"),
		line("until", "like 30s", "a number of rounds, add --synchronous", "--until", "30"),
		line("until in rounds", "a number of rounds from 1", "", "--until", "30s", "--synchronous"),
		line("unknown fault", `no fault "explode"`, "the kinds of fault are", "--fault", "explode 3 at 1s"),
		line("fault at no node", "node 2000", "1 to 1000", "--fault", "partition 1..5 | 2000 from 1s"),
		line("fault in rounds", "counts time in rounds", "", "--fault", "crash 1 at 2s",
			"--synchronous"),
		line("slow in rounds", `the fault "slow 10% by 10 from 1" cannot be used with --synchronous`,
			"omit the fault or --synchronous",
			"--fault", "crash 1 at 1", "--fault", "slow 10% by 10 from 1", "--synchronous"),
		line("unknown metric", `unknown metric "covrage"; did you mean coverage?`, "",
			"--metrics", "residue,covrage"),
		line("metric of aggregation",
			"protocol dedup spreads messages and computes no mean, so --metrics mass_error does not apply",
			"choose --protocol pushsum",
			"--protocol", "dedup,flood", "--metrics", "rmr,mass_error"),
		line("metric of spreading",
			"protocol pushsum computes a mean and spreads no messages, so --metrics t_last does not apply",
			"another --protocol",
			"--protocol", "pushsum", "--metrics", "t_last"),
		line("bytes that nobody counts",
			"aggregation bytes are not counted in a network of 20,000 nodes, so --metrics control_bytes",
			"fewer nodes",
			"--protocol", "pushsum", "-n", "20000", "--metrics", "control_bytes"),
		line("figure of a metric of aggregation",
			"protocol flood spreads messages and computes no mean, so --metric variance_factor",
			"choose --protocol",
			"full", "--metric", "variance_factor", "--plot", "x.svg", "-n", "1,2"),
		line("metric without plot", "--metric needs --plot", "--metrics", "--metric", "coverage"),
		line("unknown metric of a figure", `unknown metric "x"; gossip help simulate-metrics lists`, "",
			"full", "--metric", "x", "--plot", "x.svg", "-n", "1,2"),
		line("metric without a sweep", "t_90 describes a whole run", "--per run", "--metric", "t_90",
			"--plot", "x.svg"),
		line("figure of words and aggregation", "no common default plot", "--per time",
			"--protocol", "dedup,pushsum", "--plot", "x.svg"),
		line("metric of a figure of words", "t_90 describes a whole run", "--against topology",
			"line,full", "--metric", "t_90", "--plot", "x.svg"),
		line("endless title", "it must have at most 2000 characters", "", "--title", strings.Repeat("x", 2001)),
		line("title without plot", "--title requires --plot", "--plot FILE", "--title", "Residue"),
		line("too many curves", "would have 30 curves", "fewer values",
			"full", "-n", "1,2", "--loss", "0..0.29:0.01", "--plot", "x.svg"),
		line("figure format", `cannot plot to "x.doc"`, ".svg, .png or .pdf", "--plot", "x.doc"),
		line("figure nowhere", "directory no/where", "an existing, writable directory", "--plot",
			filepath.Join("no", "where", "x.svg")),
		line("output", "it must be text, json, csv, latex or markdown", "", "-o", "yaml"),
		line("memory", "of memory, but only", "use fewer nodes", "random", "20", "-n", "1e7",
			"--messages", "100000"),
		line("scenario without an end", "--scenario: /dev/zero: the file is larger than 1048576 bytes",
			"path of a TOML file", "--scenario", "/dev/zero"),
		line("scenario with nothing in it", "--scenario /dev/null: the file is empty", "omit --scenario",
			"--scenario", "/dev/null"),
		line("scenario of a directory", "is a directory", "path of a TOML file", "--scenario", "."),
		line("values without an end", "--values /dev/zero: line 1 is too long to be a number",
			"one number per line", "--protocol", "pushsum", "--values", "/dev/zero"),
		line("values of a directory", "is a directory", "one number per line", "--protocol", "pushsum",
			"--values", "."),
		line("no scenario", "--scenario: open nowhere.toml", "path of a TOML file",
			"--scenario", "nowhere.toml"),
	}
}

func TestBadScenarios(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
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
		{"no topology", "topology = \" \"\n", "topology must be a non-empty string", "random 3"},
		{"no trace", "trace = \"\"\n", "line 1: trace: it must be a file name", ""},
		{"a list in a list", "num-nodes = [[10]]\n", "line 1: num-nodes must be a number, a string", ""},
		{"a param in a list in a list", "protocol = \"rumor\"\n[params]\nk = [[1]]\n",
			"line 3: k must be a number, a string", ""},
		{"topology", "topology = []\n", "topology must be a non-empty string", "random 3"},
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
	} {
		t.Run(tt.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "s.toml")
			require.NoError(t, os.WriteFile(path, []byte(tt.text), 0o600))
			code, stdout, stderr := execute(t, "simulate", "--scenario", path)
			assert.Equal(t, exitUsage, code, stderr)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, tt.error)
			assert.Contains(t, stderr, tt.hint)
		})
	}
}

func TestBadValues(t *testing.T) {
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
			code, stdout, stderr := execute(t, "simulate", "full", "-n", "3", "--protocol", "pushsum", "--values",
				path)
			assert.Equal(t, exitUsage, code, stderr)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, tt.error)
		})
	}
}

// The hint proposes another number of nodes, unless it was given or comes from a file.
func TestTooFewValues(t *testing.T) {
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
			code, _, stderr := execute(t, append([]string{"simulate", "--protocol", "pushsum", "--values",
				path}, tt.args...)...)
			assert.Equal(t, exitUsage, code)
			assert.Contains(t, stderr, tt.want)
		})
	}
}
