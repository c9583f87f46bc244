package report

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/scenario"
)

// shortLine reaches its nodes after 0, 10, 20 and 30 ms.
const shortLine = "line -n 4 --protocol dedup --latency 10ms "

// csvColumns returns the cells of each column of a report's CSV, joined by spaces.
func csvColumns(t *testing.T, r *Report) map[string]string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, r.WriteCSV(&out))
	lines, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
	require.NoError(t, err)

	columns := make(map[string]string)
	for i, name := range lines[0] {
		require.NotContains(t, columns, name)
		var cells []string
		for _, line := range lines[1:] {
			cells = append(cells, line[i])
		}
		columns[name] = strings.Join(cells, " ")
	}
	return columns
}

// tableAndNotes returns the text of a report without its headline and details. Single bars separate the cells.
func tableAndNotes(t *testing.T, r *Report) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	_, rest, _ := strings.Cut(out.String(), "\n\n")
	rest = regexp.MustCompile(`\n(faults|settings|origin): `).Split(rest, 2)[0]
	return regexp.MustCompile("  +").ReplaceAllString(rest, "|")
}

func TestRowsInCSV(t *testing.T) {
	for _, c := range []struct {
		flags, fault string
		want         map[string]string
	}{
		{shortLine + "--per node --metrics t,hop", "", map[string]string{
			"run": "1 1 1 1 2 2 2 2", "node": "1 2 3 4 1 2 3 4", "t": "0 0.01 0.02 0.03 0 0.01 0.02 0.03",
			"num_nodes": "4 4 4 4 4 4 4 4",
		}},
		{shortLine + "--per node --metrics hop --runs 1", "crash 3 at 0s", map[string]string{
			"node": "1 2 4", "hop": "0 1 ", // node 4 is live, but not reached
		}},
		{shortLine + "--per node --metrics hop --runs 1 --among 2,4", "", map[string]string{
			"node": "2 4", "hop": "1 3",
		}},
		{shortLine + "--per message --messages 3 --warmup 1 --metrics ldh", "", map[string]string{
			"message": "2 3", "ldh_mean": "3 3", "ldh_runs": "2 2",
		}},
		{"line -n 4 --protocol dedup --synchronous --per time --metrics coverage", "", map[string]string{
			"time": "0 1 2 3", "coverage_mean": "0.25 0.5 0.75 1",
		}},
		{shortLine + "--per run --metrics ldh --messages 2", "", map[string]string{
			"run": "1 2", "ldh": "3 3", "param_messages": "2 2",
		}},
		{"random 3 --per run --metrics ldh", "", map[string]string{"degree": "3 3"}},
		{"random 3 --every-run", "", map[string]string{"degree": "3 3"}},
		{"random 3 --per run --metrics degree", "", map[string]string{"param_degree": "3 3"}},
	} {
		columns := csvColumns(t, reportOf(t, designOf(t, c.flags, c.fault)))
		for name, want := range c.want {
			assert.Equal(t, want, columns[name], "%s: %s", c.flags, name)
		}
	}
}

func TestPointsAreColumnsOverTime(t *testing.T) {
	r := reportOf(t, designOf(t, "line -n 2,4 --protocol dedup --synchronous --per time --metrics residue"))
	assert.Equal(t, `TIME [rounds]|RESIDUE [%]
|num_nodes 2|num_nodes 4
0|50|75
1|0|50
2|0|25
3|0|0
`, tableAndNotes(t, r))
}

func TestALongTableHasALongerStep(t *testing.T) {
	const flags = "line -n 101 --protocol dedup --latency 10ms --per time --metrics coverage,payload_messages"
	got := tableAndNotes(t, reportOf(t, designOf(t, flags)))
	assert.Contains(t, got, "TIME [ms]|COVERAGE [%]|PAYLOAD_MESSAGES [packets/s]\n"+
		"0|0.9901|-\n50|5.941|120\n100|10.89|100\n")
	assert.Contains(t, got, "\n1,000|100|80\n\nEach rate is the mean since the row above; -o csv has all rows.\n")
}

func TestNodesAreSummedUpByTheValueOfAgainst(t *testing.T) {
	const star = "star -n 20 --protocol dedup --latency 10ms --from 2 "
	r := reportOf(t, designOf(t, star+"--per node --metrics t --against hop"))
	const want = "HOP|NODES|T [ms]\n0|2|0\n1|2|10\n2|36|20\n\n" +
		"The table sums up 40 nodes of 2 runs; -o csv has all rows.\n"
	assert.Equal(t, want, tableAndNotes(t, r))
}

func TestRunsOfVeryDifferentLengthsHaveTheirOwnSteps(t *testing.T) {
	r := reportOf(t, designOf(t, "line -n 3,101 --protocol dedup --synchronous --per time --metrics coverage"))
	assert.Contains(t, tableAndNotes(t, r),
		"NUM_NODES|TIME [rounds]|COVERAGE [%]\n3|0|33.33\n3|1|66.67\n3|2|100\n101|0|")
}

func TestConstantStretchesTakeTwoLines(t *testing.T) {
	r := reportOf(t, designOf(t, shortLine+"--per message --messages 500 --metrics ldh"))
	const want = "MESSAGE|LDH\n1|3\n500|3\n\nRepeated rows are not shown; -o csv has all rows.\n"
	assert.Equal(t, want, tableAndNotes(t, r))
}

func TestManyNodesBecomeADistribution(t *testing.T) {
	r := reportOf(t, designOf(t, "line -n 40 --protocol dedup --per node --metrics hop --runs 1", "crash 31 at 0s"))
	assert.Equal(t, `STATISTIC|HOP
mean|14.5
standard deviation|8.803
minimum|0
5th percentile|1
25th percentile|7
median|14
75th percentile|22
95th percentile|28
maximum|29
nodes without a value|9
nodes in [0, 5)|5
nodes in [5, 10)|5
nodes in [10, 15)|5
nodes in [15, 20)|5
nodes in [20, 25)|5
nodes in [25, 30)|5

The table sums up 39 nodes of 1 run; -o csv has all rows.

note: no value for hop in some nodes: no message reached them
`, tableAndNotes(t, r))
}

func TestHistogram(t *testing.T) {
	for _, c := range []struct {
		values []float64
		want   string
	}{
		{[]float64{2, 2, 4}, "runs with 2: 2, runs with 3: 0, runs with 4: 1"},
		{[]float64{0.1, 0.3, 1}, "runs in [0.1, 0.2): 1, runs in [0.2, 0.3): 0, runs in [0.3, 0.4): 1, " +
			"runs in [0.4, 0.5): 0, runs in [0.5, 0.6): 0, runs in [0.6, 0.7): 0, runs in [0.7, 0.8): 0, " +
			"runs in [0.8, 0.9): 0, runs in [0.9, 1]: 1"},
		{[]float64{0.5, 0.5}, ""},
		{nil, ""},
	} {
		d := distribution{population: population{values: c.values}}
		var bins []string
		for _, bin := range histogramOf([]distribution{d}, "runs") {
			bins = append(bins, bin.title+": "+bin.text(d))
		}
		assert.Equal(t, c.want, strings.Join(bins, ", "))
	}
}

func TestDefaultTablesOfRowsAreShort(t *testing.T) {
	for _, per := range []string{"time", "node", "message", "run"} {
		for _, flags := range []string{"", "--protocol rumor --param k=1..5", "--latency 1ms,70ms --messages 2,40"} {
			r := reportOf(t, designOf(t, flags+" --per "+per))
			assert.LessOrEqual(t, len(r.rowTable().lines), maxLines, "%s --per %s", flags, per)
			assert.True(t, r.textOf(r.rowTable()).Fits(), "%s --per %s", flags, per)
		}
	}
}

func TestNotesFitTheRows(t *testing.T) {
	const early = shortLine + "--until 15ms "
	for _, c := range []struct{ flags, fault, want string }{
		{early + "--per time --metrics messages", "", ""},
		{early + "--per run --metrics messages", "", "the time limit cut short messages; raise --until"},
		{early + "--metrics t_95", "", "no value for t_95: the time limit ended the run first; raise --until"},
		{early + "--metrics t_40", "", ""},
		{shortLine + "--metrics hop_95", "crash 3 at 0s", "no value for hop_95: the coverage stayed too low"},
		{shortLine + "--metrics t_max", "crash 3 at 0s",
			"times count only the nodes reached, and some runs had a coverage below 95%"},
		{shortLine + "--per node --metrics t", "crash 1 at 0s", "no value for t: the origin, node 1, was down"},
		{shortLine + "--per message --messages 2 --rate 1 --metrics t_100", "cut 2 -> 3 at 500ms",
			"no value for t_100 in some messages: the coverage stayed too low"},
		{"line -n 9 --protocol pushsum --synchronous --until 2 --metrics estimate_max,true_value", "", ""},
	} {
		r := reportOf(t, designOf(t, c.flags, c.fault))
		assert.Equal(t, c.want, strings.Join(slices.Concat(r.Result().Notes, caveatWarnings(r)), "\n"), c.flags)
	}
}

// caveatWarnings returns the notes that the JSON has in other words.
func caveatWarnings(r *Report) (texts []string) {
	for _, n := range r.caveats(r.shownMetrics()) {
		if n.isRestated {
			texts = append(texts, n.String())
		}
	}
	return texts
}

func TestTheMetricOfAgainstIsAColumn(t *testing.T) {
	r := reportOf(t, designOf(t, "-n 10,20 --metrics coverage --against t_95"))
	assert.Equal(t, []string{"coverage", "t_95"}, r.shownMetrics())

	r = reportOf(t, designOf(t, "-n 10,20 --loss 0,1% --protocol dedup,rumor --against t_95"))
	assert.Contains(t, r.shownMetrics(), "t_95")
	assert.Contains(t, scenario.MetricNames(r.metrics()), "t_95")
}

func TestTheEstimateStandsBesideTheTrueValue(t *testing.T) {
	r := reportOf(t, designOf(t, "full -n 1001,2002 --protocol averaging --synchronous --runs 1"))
	assert.Regexp(t, `\|ESTIMATE\|TRUE_VALUE\n.*\n.*\|501\|501\n.*\|1,001.5\|1,001.5\n`, tableAndNotes(t, r))
}
