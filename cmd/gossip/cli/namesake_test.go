package cli

import (
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/model/flags"
	"gossip/internal/test/testenv"
	"gossip/protocol"
)

// These tests check that no name of gossip, present or future, is taken away from a user's protocol.

// adder floods, and measures a fixed number.
type adder struct {
	protocol.Base
	sum float64
}

func (adder) Delivered(e protocol.Env, from protocol.NodeID, i int) { e.Flood(from, i) }

func (a adder) Measure(protocol.Oracle, string) float64 { return a.sum }

// newAdder returns a protocol whose metrics are 100 plus the sum of its parameters.
func newAdder(name string, params []string, metrics ...protocol.Metric) protocol.Protocol {
	p := protocol.Protocol{Name: name, Metrics: metrics}
	for _, param := range params {
		p.Params = append(p.Params, protocol.Param{Name: param, Default: 0})
	}
	p.Prepare = func(v protocol.Values) (protocol.Setup, error) {
		sum := 100
		for _, param := range params {
			sum += v.Int(param)
		}
		return protocol.Setup{New: func() protocol.Behavior { return adder{sum: float64(sum)} }}, nil
	}
	return p
}

// namesakeProtocols returns a protocol with these parameters, and protocols whose metrics are named like built-in ones.
func namesakeProtocols(params []string) []protocol.Protocol {
	ratio := protocol.Metric{Name: "hop", Ratio: [2]string{"a", "a"}}
	return []protocol.Protocol{
		newAdder("namesake", params, protocol.Metric{Name: "sum"}, protocol.Metric{Name: "sum_max"}),
		newAdder("max", nil, protocol.Metric{Name: "load"}),
		newAdder("path", nil, protocol.Metric{Name: "length"}),
		newAdder("delivery", nil, protocol.Metric{Name: "ratio"}, protocol.Metric{Name: "reliability"}),
		newAdder("t", nil, protocol.Metric{Name: "urgent"}),
		newAdder("mean", nil, protocol.Metric{Name: "a"}, ratio),
	}
}

// namesakes returns the names of all flags of simulate and start-network, and other names that results use.
func namesakes() []string {
	names := strings.Fields(`per against topology params module path faults writes degree k topology_k crash_count
		run runs_planned end living end_quiet coverage namesake_sum namesake_sum_mean param_messages
		curve label low high time node message t hop sent_bytes estimate true_value datacenter with-hyphen`)

	root := newRootCommand(clitest.NewCommand(), commandGroups(nil))
	for _, command := range []string{"simulate", "start-network"} {
		cmd, _, _ := root.Find([]string{command})
		cmd.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, flags.ParamName(f.Name)) })
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// lab runs the program lab, whose protocol namesake has these parameters, and returns its standard output.
func lab(t *testing.T, params []string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "lab", args...)
	cmd.Env = append(os.Environ(), "LAB_NAMESAKES="+strings.Join(params, " "))
	cmd.Stderr = &stderr

	stdout, err := cmd.Output()
	require.NoError(t, err, "%v: %s", args, &stderr)
	return string(stdout)
}

// columnsOf returns the columns of a CSV by their names, which must be distinct.
func columnsOf(t *testing.T, table string) map[string][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	require.NoError(t, err)

	columns := make(map[string][]string)
	for i, name := range rows[0] {
		require.NotContains(t, columns, name, "the column is there twice")
		for _, row := range rows[1:] {
			columns[name] = append(columns[name], row[i])
		}
	}
	return columns
}

// columnOfParam returns the column of a user's parameter.
func columnOfParam(columns map[string][]string, name string) []string {
	for _, prefix := range []string{"protocol.", "param_"} {
		if cells, exists := columns[prefix+name]; exists {
			return cells
		}
	}
	return columns[name]
}

func writeTemporary(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

var namesakeRun = strings.Fields("simulate smallworld -n 8 --protocol namesake --runs 1 --seed 1")

// All parameters are set at once, beside some flags. The runs are those of a protocol without parameters.
func TestLongParamsNamedLikeSettingsChangeNoSetting(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	names := namesakes()
	args := append(slices.Clone(namesakeRun), "--loss", "10%", "--messages", "2", "--fault", "crash 1,2 nodes")

	file, sum := "[params]\n", 100
	var params []string
	for i, name := range names {
		file += fmt.Sprintf("%s = %d\n", name, 1000+i)
		params = append(params, fmt.Sprintf("--param=%s=%d", name, 1000+i))
		sum += 1000 + i
	}
	scenarioFlag := []string{"--scenario", writeTemporary(t, "s.toml", file)}

	for _, format := range [][]string{{"-o", "csv"}, {"-o", "csv", "--every-run"}} {
		table := lab(t, names, slices.Concat(args, format, params)...)
		fromFile := lab(t, names, slices.Concat(args, format, scenarioFlag)...)
		assert.Equal(t, table, fromFile)

		columns := columnsOf(t, table)
		for i, name := range names {
			assert.Equal(t, strconv.Itoa(1000+i), columnOfParam(columns, name)[0], name)
		}
		for name, cells := range columnsOf(t, lab(t, []string{"unused"}, slices.Concat(args, format)...)) {
			if name == "rewire_probability" { // the parameters of topologies give way to those of protocols
				name = "topology_" + name
			}
			if name != "unused" && !strings.HasPrefix(name, "namesake_") {
				assert.Equal(t, cells, columns[name], name)
			}
		}
	}

	results := lab(t, names, slices.Concat(args, params, []string{"-o", "json"})...)
	point := gjson.Get(results, "points.0")
	assert.EqualValues(t, sum, point.Get("metrics.namesake_sum.mean").Int())
	assert.Equal(t, 0.1, point.Get("params.loss").Num)
	assert.EqualValues(t, 1000+slices.Index(names, "loss"), point.Get(`params.protocol\.loss`).Int())

	repeated := lab(t, names, "simulate", "--scenario", writeTemporary(t, "r.json", results), "-o", "json")
	assert.Equal(t, results, repeated)
}

func TestNamesakesCanBeSwept(t *testing.T) {
	t.Parallel()
	names := "per against loss topology protocol path from runs low time namesake_sum with-hyphen"
	sweepNamesakes(t, testenv.Sample(4, strings.Fields(names)))
}

func TestLongEachNamesakeCanBeSwept(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	sweepNamesakes(t, namesakes())
}

// sweepNamesakes sweeps a parameter with each of the names, in a process of its own.
func sweepNamesakes(t *testing.T, names []string) {
	for _, name := range names {
		plot := filepath.Join(t.TempDir(), "plot.csv")
		table := lab(t, []string{name}, append(slices.Clone(namesakeRun), "--param", name+"=3,5",
			"--baseline", name+"=3", "--metric", "namesake_sum", "--plot", plot, "-o", "csv")...)

		columns := columnsOf(t, table)
		assert.Equal(t, []string{"3", "5"}, columnOfParam(columns, name), name)
		assert.Equal(t, []string{"", "2"}, columns["namesake_sum_diff_mean"], name)

		points, err := os.ReadFile(plot)
		require.NoError(t, err)
		columns = columnsOf(t, string(points))
		assert.Equal(t, []string{"3", "5"}, columnOfParam(columns, name), name)
		assert.Equal(t, []string{"103", "105"}, columns["namesake_sum"], name)
	}
}

// A command that does not use a flag has no column for it, so a new flag or metric renames no parameter. If this test
// fails, scripts that read the results of users' protocols would fail too.
func TestParamsKeepTheirColumns(t *testing.T) {
	t.Parallel()
	names := namesakes()
	renamed := func(args ...string) (prefixed []string) {
		header, _, _ := strings.Cut(lab(t, names, slices.Concat(namesakeRun, args)...), "\n")
		isPlain := func(column string) bool {
			isPrefixed := strings.HasPrefix(column, "protocol.") || strings.HasPrefix(column, "param_")
			return !isPrefixed
		}
		return slices.DeleteFunc(strings.Split(header, ","), isPlain)
	}

	// These are the settings that the results list even if they are not given, and the other columns of each table.
	const settings = "protocol.num_nodes protocol.topology protocol.topology_k protocol.protocol protocol.latency "
	const ofPoints = "protocol.runs protocol.runs_planned protocol.end_quiet protocol.namesake_sum_mean param_messages"
	const ofRuns = "protocol.run protocol.runs_planned protocol.seed protocol.end protocol.living " +
		"protocol.messages protocol.param_messages param_coverage param_namesake_sum"
	assert.ElementsMatch(t, strings.Fields(settings+ofPoints), renamed("-o", "csv"))
	assert.ElementsMatch(t, strings.Fields(settings+ofRuns), renamed("-o", "csv", "--every-run"))
}

func TestParamAndFlagOfOneNameAreSweptTogether(t *testing.T) {
	t.Parallel()
	args := append(slices.Clone(namesakeRun), "--param", "topology=1,2", "--loss", "0,1", "--param", "loss=10,20")
	names := []string{"topology", "loss"}

	table := lab(t, names, append(args, "--baseline", "loss=0,protocol.loss=10", "--metrics", "namesake_sum")...)
	assert.Regexp(t, `(?m)^PROTOCOL.TOPOLOGY +PROTOCOL.LOSS +LOSS +NAMESAKE_SUM`, table)
	assert.Regexp(t, `(?m)^2 +20 +100% +122$`, table)
	assert.Contains(t, table, "Difference from protocol.loss 10, loss 0%")
}

func TestUsersMetricsReplaceBuiltInOnes(t *testing.T) {
	t.Parallel()
	params := []string{"a"}
	for metric, want := range testenv.SampleByName(4, map[string]float64{
		"max_load": 100, "path_length": 100, "t_urgent": 100, "mean_hop": 1, "namesake_sum_max": 100,
		"delivery_ratio": 100, "delivery_reliability": 100,
	}) {
		name, _, _ := strings.Cut(metric, "_")
		args := strings.Fields("simulate line -n 6 --runs 1 --seed 1 --protocol dedup," + name + " --metrics " + metric)
		shard := lab(t, params, append(args, "--shard", "1/1")...)
		results := lab(t, params, "simulate", "--merge", writeTemporary(t, "part.json", shard), "-o", "json")

		assert.Equal(t, results, lab(t, params, append(args, "-o", "json")...))
		assert.False(t, gjson.Get(results, "points.0.metrics."+metric).Exists(), "dedup has no %s", metric)
		assert.Equal(t, want, gjson.Get(results, "points.1.metrics."+metric+".mean").Num, metric)
	}
}

// The built-in delivery_ratio is a default column if nodes restart.
func TestAUsersMetricReplacesADefaultColumn(t *testing.T) {
	t.Parallel()
	simulate := func(flags string) string {
		args := strings.Fields("simulate full -n 6 --runs 1 --seed 1 " + flags)
		return lab(t, []string{"a"}, append(args, "--fault", "crash 2 from 1s to 2s")...)
	}

	table := simulate("--protocol delivery")
	assert.Regexp(t, `(?m)^delivery_ratio +100\b`, table)
	assert.Equal(t, 1, strings.Count(table, "delivery_ratio"), table)
	assert.Regexp(t, `(?m)^coverage `, table)

	columns := columnsOf(t, simulate("--protocol delivery -o csv"))
	assert.Equal(t, []string{"100"}, columns["delivery_ratio_mean"])

	table = simulate("--protocol dedup")
	assert.NotContains(t, table, "delivery_ratio")
	assert.Regexp(t, `(?m)^coverage `, table)
}
