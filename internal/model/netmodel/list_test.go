package netmodel

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

const statistics = "land1,land2,rtt_cnt,rtt_avg,rtt_std,rtt_min,rtt_max\na,b,3,30,1,29,31\nb,c,5,50,2,48,52\n"

func TestTheColumnsOfAList(t *testing.T) {
	const means, minima = "a|b|c: - 30 - / - - 50 / - - -", "a|b|c: - 29 - / - - 48 / - - -"
	for name, tc := range map[string]struct {
		content      string
		columns      Columns
		want, remark string
	}{
		"plain":                            {"from,to,rtt\na,b,30\nb,c,50\n", Columns{}, means, ""},
		"a place with the title of a time": {"ms b 30\nb ms 50\n", Columns{}, "ms|b: - 30 / 50 -", ""},
		"a doubtful title": {"from,to,rtt_std\na,b,30\nb,c,50\n", Columns{Time: "3"}, means,
			`read the times in column "rtt_std", and the places in "from" and "to"`},
		"statistics": {statistics, Columns{}, means,
			`read the times in column "rtt_avg", and the places in "land1" and "land2"`},
		"a column of remarks": {"u,v,rtt,note\na,b,30,ok\nb,c,50,ok\n", Columns{}, means,
			`read the times in column "rtt", and the places in "u" and "v"`},
		"a unit before the statistic": {"src,dst,rtt_s_min,rtt_s_avg\na,b,.029,.03\nb,c,.048,.05\n", Columns{}, means,
			`read the times in column "rtt_s_avg", and the places in "src" and "dst"`},
		"samples": {"source,dest,time,source_zone,dest_zone\na,b,29,N,S\nb,c,50,S,W\na,b,31,N,S\n", Columns{}, means,
			`read the times in column "time", and the places in "source" and "dest"; ` +
				"averaged the times of 1 repeated pair"},
		"failed samples do not count": {"a b -1\na b 20\na b 0\na b 20\nA B 50\nb a 7\nb a NA\n", Columns{},
			"a|b: - 30 / 7 -", "averaged the times of 1 repeated pair; skipped 3 missing times"},
		"missing times": {"from,to,rtt\na,a,0\na,b,30\nb,c,50\na,c,\n", Columns{}, means, "skipped 1 missing time"},
		"a chosen time": {statistics, Columns{Time: "RTT_MIN"}, minima,
			`read the times in column "rtt_min", and the places in "land1" and "land2"`},
		"chosen places": {"rtt,v,u,n\n30,2,1,9\n", Columns{Places: "u, v"}, "1|2: - 30 / - -",
			`read the times in column "rtt", and the places in "u" and "v"`},
		"numbers without a header": {"9 a b 29 30\n9 b c 48 50\n", Columns{Places: "2,3", Time: "4"}, minima,
			"read the times in column 4, and the places in 2 and 3"},
		"the time is the remaining column": {"30 a b\n50 b c\n", Columns{Places: "2,3"}, means,
			"read the times in column 1, and the places in 2 and 3"},
		"a list that could be a matrix": {"1 2 35\n1 3 40\n2 3 50\n", Columns{Time: "3"},
			"1|2|3: - 35 40 / - - 50 / - - -", ""},
	} {
		m, err := ReadMatrix(strings.NewReader(tc.content), 0, tc.columns)
		require.NoError(t, err, name)
		assert.Equal(t, tc.want, show(m), name)
		assert.Equal(t, tc.remark, strings.Join(m.remarks, "; "), name)
	}
}

func TestOnlyWholeWordsRuleOutATitle(t *testing.T) {
	for _, titles := range []string{
		"n,rtt_received", "n,latency_device_ms", "n,ping_country", "ping_sent,rtt", "rtt_stddev,rtt",
		"time,latency_admin",
	} {
		m, err := ReadMatrix(strings.NewReader("to,from,"+titles+"\nb,a,3,30\n"), 0, Columns{})
		require.NoError(t, err, titles)
		assert.Equal(t, "a|b: - 30 / - -", show(m), titles)
	}
}

func TestACountIsNoTime(t *testing.T) {
	for _, title := range []string{"rtt_count", "rtt_std", "loss"} {
		for _, columns := range []Columns{{}, {Places: "1,2"}} {
			_, err := ReadMatrix(strings.NewReader("from,to,"+title+"\na,b,3\n"), 0, columns)
			assert.ErrorContains(t, err, "says that the column has no latencies", title)
		}
	}
}

func TestSamplesInColumnsGetAStepWithoutFlags(t *testing.T) {
	_, err := ReadMatrix(strings.NewReader("from,to,Ping 1,Ping 2,Ping 3\na,b,3,4,5\n"), 0, Columns{})
	step, _, _ := strings.Cut(problem.HintOf(err), "\n")
	assert.Contains(t, step, "only one title of times")
	assert.NotContains(t, step, "--")
}

func TestTheHintOfAListNamesTheMissingFlag(t *testing.T) {
	const wide = "1,2,30,7\n2,3,40,8\n"
	both := Columns{Places: "1,2", Time: "3"}
	for _, test := range []struct {
		text           string
		given          Columns
		flag, unwanted string
	}{
		{wide, Columns{Places: "1,2"}, "--edge-column", "--node-columns"},
		{wide, Columns{Time: "3"}, "--node-columns", "--edge-column"},
		{"from,to,count\na,b,3\n", Columns{}, "--edge-column 3", "--node-columns"},
	} {
		_, err := ReadMatrix(strings.NewReader(test.text), 0, test.given)
		assert.Contains(t, problem.HintOf(err), test.flag)
		assert.NotContains(t, problem.HintOf(err), test.unwanted)

		_, err = ReadMatrix(strings.NewReader(test.text), 0, both)
		assert.NoError(t, err)
	}
}

func TestAmbiguousListsAreRefused(t *testing.T) {
	for name, content := range map[string]string{
		"a count is no time":     "src,dst,rtt_count,p50\na,b,3,9\n",
		"perhaps timestamps":     "src,dst,time,rtt_received\na,b,3,9\n",
		"two means":              "src,dst,rtt_mean,rtt_median\na,b,3,9\n",
		"two pairs of names":     "a,b,c,d,rtt\nu,v,p,q,3\nv,w,q,p,4\n",
		"IDs or zones":           "src_id,dst_id,src_zone,dst_zone,rtt\n1,2,N,S,3\n2,3,S,N,4\n",
		"no name in two columns": "a,b,rtt_avg,n\nmon,p,3,9\ntue,q,4,9\n",
	} {
		_, err := ReadMatrix(strings.NewReader(content), 0, Columns{})
		assert.ErrorContains(t, err, "a list needs exactly one column of times and two of places", name)
	}
}

func TestColumnsThatDoNotFit(t *testing.T) {
	for want, tc := range map[string]struct {
		content string
		columns Columns
	}{
		`--edge-column: line 1 has no column "p99"`: {statistics, Columns{Time: "p99"}},
		`--node-columns: line 1 has no column "8"`:  {statistics, Columns{Places: "1,8"}},
		"not in columns 1, 2 and 2":                 {statistics, Columns{Time: "land2"}},
		"not in columns 1, 1 and 4":                 {statistics, Columns{Places: "1,land1"}},
		`line 1 has several columns "t"`:            {"from,to,t,t\na,b,1,2\n", Columns{Time: "t"}},
		"does not say which of its 4 columns":       {regions, Columns{Time: "iad"}},
		"the file is JSON":                          {`{"a": {"b": 5}}`, Columns{Time: "b"}},
	} {
		_, err := ReadMatrix(strings.NewReader(tc.content), 0, tc.columns)
		assert.ErrorContains(t, err, want)
	}
}
