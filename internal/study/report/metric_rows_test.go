package report

import (
	"context"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

// hasRows reports whether a run has rows of a metric. A curve must have a value before the end of the run.
func hasRows(run experiment.Run, m measure.Metric, per measure.Per) bool {
	if per == measure.PerTime {
		isSample := func(p measure.Point) bool { return p.Time < run.Time && !math.IsNaN(p.Value) }
		return slices.ContainsFunc(run.Series[m.Name], isSample)
	}
	return len(run.Rows[m.Name]) > 0
}

// scenarioFor returns the arguments of a small simulation that should have a value of a metric.
func scenarioFor(t *testing.T, m measure.Metric) []string {
	for _, words := range [][]string{
		wordsOf("-n 8 --runs 1 --messages 4 --urgent 50% --signed", "corrupt 3"),
		wordsOf("zones -n 12 --runs 1 --membership swim --until 40s", "crash 3 at 1s for 20s"),
		wordsOf("-n 8 --runs 1 --membership hyparview --until 5s"),
		wordsOf("-n 8 --runs 1 --protocol pushsum --until 3s", "lie 3 with 100"),
		wordsOf("-n 8 --runs 1 --protocol median --until 3s"),
		wordsOf("-n 8 --runs 1 --protocol learning --synchronous --until 12"),
		append(wordsOf("-n 8 --runs 1"), "--write", "set color green on 3"),
	} {
		words = append(words, "--metrics", m.Name)
		d, err := experiment.ParseDesign(words...)
		if err == nil && d.Points[0].Expects(m) && reportOf(t, d).hasMetric(m.Name) {
			return words
		}
	}
	require.Fail(t, "no run has a value; compute the metric, or add a scenario that meets its needs")
	return nil
}

func TestTheSimulatorComputesWhatEachRowDeclares(t *testing.T) {
	for _, m := range testenv.Sample(5, measure.Metrics()) {
		if m.Owner() != "" {
			continue // the conformance suite checks the metrics of plug-ins
		}

		t.Run(m.Name, func(t *testing.T) {
			words := scenarioFor(t, m)
			for _, per := range []measure.Per{measure.PerTime, measure.PerNode, measure.PerMessage} {
				if !m.HasRows(per) {
					continue
				}
				d, err := experiment.ParseDesign(append(words, "--per", string(per))...)
				require.NoError(t, err)
				assert.True(t, hasRows(reportOf(t, d).Points[0].Runs[0], m, per), "no rows for --per %s", per)
			}
		})
	}
}

func TestAMetricOnRequestIsNoDefaultColumn(t *testing.T) {
	for flags, want := range map[string][]string{"": {"end_time"}, "--metrics all": {"end_time", "load"}} {
		d := designOf(t, flags)
		d.Make = func(context.Context, *sim.Worker, runspec.Config) (run experiment.Run, _ error) {
			run.Set("end_time", 1)
			run.Set("load", 2)
			return run, nil
		}
		assert.Equal(t, want, scenario.MetricNames(reportOf(t, d).metrics()))
	}
}
