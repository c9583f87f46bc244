package incident

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/files/nodename"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
)

func TestWhoNamesOnlyNodesThatStandOut(t *testing.T) {
	scattered := measure.Counts{}
	for id := 100; id < 140; id += 2 {
		scattered[id] = 1
	}
	var s Summary

	assert.Empty(t, s.Who(nil))
	assert.Equal(t, "nodes 1..3, 9", s.Who(measure.Counts{1: 4, 2: 3, 3: 2, 9: 1}))
	assert.Equal(t, "nodes 1, 2 (and less often 3 others)", s.Who(measure.Counts{1: 13, 2: 10, 3: 3, 4: 2, 9: 1}))
	assert.Equal(t, "node 7 (and less often 2 others)", s.Who(measure.Counts{7: 40, 2: 1, 3: 1}))
	assert.Equal(t, "20 different nodes", s.Who(scattered))

	assert.Equal(t, "4 different nodes", s.victims(measure.Counts{1: 1, 3: 1, 5: 1, 7: 1}))
	assert.Equal(t, "nodes 1..4", s.victims(measure.Counts{1: 1, 2: 1, 3: 1, 4: 1}))

	scattered[7] = 6
	assert.Equal(t, "node 7 (and less often 20 others)", s.Who(scattered))

	s.Names = nodename.Table{Names: []string{"oak", "yew"}}
	assert.Equal(t, "nodes oak and yew", s.Who(measure.Counts{1: 1, 2: 1}))
}

func TestBelieversAreNamedOnlyIfTheyAreFew(t *testing.T) {
	s := Summary{PoolSize: 6}
	believers := func(counts measure.Counts) string { return s.believers(measure.Deaths{Believers: counts}) }

	assert.Equal(t, "nodes 1..3", believers(measure.Counts{1: 1, 2: 1, 3: 1}))
	assert.Equal(t, "a minority", believers(measure.Counts{1: 1, 2: 1, 3: 1, 4: 1}))
	assert.Equal(t, "a minority, most often node 4,", believers(measure.Counts{1: 1, 2: 1, 3: 1, 4: 9}))
}

func TestSentences(t *testing.T) {
	runWith := func(deaths, stillDead measure.Deaths, recovery ...float64) (run experiment.Run) {
		run.Live = 7
		run.Deaths, run.StillDead = deaths, stillDead
		for _, seconds := range recovery {
			run.Set("t_recover", seconds)
		}
		return run
	}
	var none measure.Deaths
	ofPool := measure.Deaths{Pool: measure.Counts{7: 1}}
	private := measure.Deaths{Private: measure.Counts{1: 2, 2: 1}, Believers: measure.Counts{7: 3}}

	for name, c := range map[string]struct {
		runs       []experiment.Run
		drawsNodes bool
		want       []string
	}{
		"no death": {
			runs: []experiment.Run{runWith(none, none, 0)},
			want: []string{"The pool declared no live member dead."},
		},
		"a private opinion that ends during the faults": {
			runs: []experiment.Run{runWith(private, none, 0)},
			want: []string{
				"The pool declared no live member dead.",
				"Only node 7 believed that nodes 1, 2 had died (3 deaths).",
				"The pool had recovered fully when the last fault ended.",
			},
		},
		"a death that is refuted at once": {
			runs: []experiment.Run{runWith(measure.Deaths{Brief: measure.Counts{3: 1}}, none)},
			want: []string{
				"The pool declared no live member dead.",
				"A minority briefly believed that node 3 had died (1 death).",
				"At the end, no live member was listed as dead.",
			},
		},
		"one run does not recover": {
			runs: []experiment.Run{runWith(ofPool, ofPool), runWith(ofPool, none, 8), runWith(none, none, 0)},
			want: []string{
				"The pool declared node 7 dead (2 deaths in 2 of 3 runs).",
				"At the end of 1 of 3 runs, the pool still listed node 7 as dead.",
				"In the other runs, the pool recovered fully, 4 s after the last fault (at worst 8 s).",
			},
		},
		"random faults without an end": {
			runs:       []experiment.Run{runWith(ofPool, none), runWith(ofPool, none)},
			drawsNodes: true,
			want: []string{
				"The pool declared some nodes dead (1 death per run).",
				"At the end, no live member was listed as dead.",
				"The faults choose their nodes in each run, so only --runs 1 can name them.",
			},
		},
	} {
		assert.Equal(t, c.want, Summarize(c.runs, Context{Unit: "s", DrawsNodes: c.drawsNodes}).Sentences(), name)
	}
}
