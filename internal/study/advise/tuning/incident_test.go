package tuning

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/incident"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

// advised returns the advice for a question, and its text with single spaces. The text must fit one screen.
func advised(t *testing.T, q Question) (Advice, string) {
	t.Helper()
	a, err := ask(t.Context(), q, Options{Seed: 1, IsBrief: true})
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, a.WriteText(text.Page{Writer: &out}))
	assert.LessOrEqual(t, strings.Count(out.String(), "\n"), 24, out.String())
	assert.NotRegexp(t, `.{81}`, out.String())
	assert.NotRegexp(t, `.Recommended:`, out.String(), "the recommendation begins its own line")
	return a, strings.Join(strings.Fields(out.String()), " ")
}

func TestAnIncidentThatDoesNotFitIsRefused(t *testing.T) {
	q := Question{Nodes: 1000, Faults: []string{"pause 1 for 1s"}}
	_, err := ask(t.Context(), q, Options{Memory: 1 << 20})
	assert.ErrorContains(t, err, "but only 1.0 MiB is available")
}

func TestAnIdleFaultOfAnIncidentGetsANote(t *testing.T) {
	t.Parallel()
	const idle = "cut all <-> rest for 1s"
	a, out := advised(t, Question{Nodes: 4, Faults: []string{"pause all for 1s", idle}})
	assert.Equal(t, []string{fault.EmptySide.Note(idle)}, a.Notes.Strings())
	assert.Contains(t, out, "The pool declared no live member dead. Recommended: change nothing.")
}

func TestLongStallsGetTheLeastSettingThatOutlastsThemWithAMargin(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, out := advised(t, Question{Nodes: 10, Faults: []string{"pause 7 for 12s"}})
	require.NoError(t, a.Err())
	assert.Contains(t, out, "change probe_interval from 1s to 3s.") // with 2.5s, a stall of 12.5s would be the limit
	assert.Zero(t, a.Recommended.Incident.Outcome.PoolDeaths)
	assert.NotContains(t, out, "/h")
	assert.Equal(t, 1, strings.Count(out, "gossip simulate"))
	assert.Zero(t, a.Start.Check.Idle.Runs, "the text has no figure of an idle network")
	assert.Zero(t, a.Start.Check.Pause.Runs, "the text has no figure of false alarms")
	assert.Equal(t, 15_000.0, a.Recommended.Check.Stall.LongestMS)
}

func TestLongALongCutNamesTheNodeHoweverItIsSpelled(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	var verdicts []string
	for _, cut := range []string{"cut 5 <-> rest for 2m", "cut 1..4 <-> 5 for 2m"} {
		a, out := advised(t, Question{Nodes: 5, Faults: []string{cut}})
		assert.ErrorContains(t, a.Err(), "found no settings that prevent all pool deaths")
		assert.Contains(t, problem.HintOf(a.Err()), "detection times above 60s were not tried")
		assert.Nil(t, a.Recommended)
		assert.Contains(t, out, "Recommended: repair or remove node 5. To protect only the others, add --among 1..4.")

		verdict, _, _ := strings.Cut(out, "gossip simulate")
		verdicts = append(verdicts, verdict)
	}
	assert.Equal(t, verdicts[0], verdicts[1])
}

func TestFalseAlarmsOfOneNodeCallForARepairAndNoSetting(t *testing.T) {
	t.Parallel()
	a, out := advised(t, Question{Nodes: 5, Faults: []string{"cut rest -> 5"}, Until: "1m", Among: "1..4"})
	require.NoError(t, a.Err())
	assert.Empty(t, a.Changes)
	assert.Equal(t, []int{5}, a.Repair)
	assert.Contains(t, out, "Only node 5 believed")
	assert.Contains(t, out, "Recommended: repair node 5. No setting needs to change.")
}

func TestStalledNodesAreNotBlamedOnTheirConnection(t *testing.T) {
	t.Parallel()
	_, out := advised(t, Question{Nodes: 5, Faults: []string{"pause 1,2 for 2m"}})
	assert.Contains(t, out, "Recommended: repair or remove nodes 1, 2.")
}

func TestBriefDeathsAreReportedAndBlameNobody(t *testing.T) {
	t.Parallel()
	run := experiment.Run{Result: measure.Result{Deaths: measure.Deaths{Brief: measure.Counts{3: 1}}}}
	outcome := Outcome{runs: slices.Repeat([]experiment.Run{run}, 20)}
	outcome.summary = incident.Summarize(outcome.runs, incident.Context{})
	result := Result{Incident: &IncidentCheck{Simulation: Simulation{Runs: 20}, Outcome: outcome}}

	r := replayer{net: &network{nodes: 10}}
	a := Advice{Start: result, Recommended: &result, Repair: r.culprits(outcome, believers)}
	assert.Contains(t, a.findings(), "A minority briefly believed that node 3 had died (1 death per run).")
	assert.Equal(t, []string{"Recommended: change nothing."}, a.conclusion())
}

func TestLongTheLongestStallAndOutageHaveOneCriterion(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const pair = "longest stall without a pool death 25s longest outage without a pool death 17s"
	q := Question{Nodes: 7, Preset: preset(t, "loki")}
	_, out := advised(t, q)
	assert.Contains(t, out, pair+" false alarms/node/h")

	q.Goals.Pause = 4 * time.Second
	_, out = advised(t, q)
	assert.Contains(t, out, pair+" safe stall, with no false alarm 4.9s 4s: met")
}

func TestANodeWithOneFalseAlarmIsNoCulprit(t *testing.T) {
	t.Parallel()
	var outcome Outcome
	for _, counts := range []measure.Counts{{1: 1, 9: 3}, {1: 1}, {2: 1}, {2: 1}, {}, {}} {
		outcome.runs = append(outcome.runs, experiment.Run{
			Result: measure.Result{Deaths: measure.Deaths{Believers: counts}},
		})
	}

	r := replayer{net: &network{nodes: 10}}
	assert.Equal(t, []int{1, 2}, r.culprits(outcome, believers))
	r.wording.DrawsNodes = true
	assert.Empty(t, r.culprits(outcome, believers))
}

func TestLongASplitOfLokiGetsRejoinInterval(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, out := advised(t, Question{Nodes: 7, Preset: preset(t, "loki"), Faults: []string{"cut 1..3 <-> rest for 7m"}})
	assert.Contains(t, out, "The pool stays split after the faults. "+
		"Recommended: change rejoin_interval from 0s to 30s, which heals the split.")
	assert.Contains(t, out, "Also repair nodes 1..3 or their connection to the others.")
	assert.Contains(t, out, "longest stall without a pool death 25s 25s longest outage without a pool death 17s 17s")
	assert.NotContains(t, out, "false alarm")
	assert.Contains(t, out, "(tried: gossip_nodes and retransmit_factor)")
	assert.Equal(t, "memberlist:\n  rejoin_interval: 30s\n", a.LokiConfig)
	assert.Empty(t, a.ConsulConfig)
	assert.Equal(t, 7.0, a.Start.Incident.Outcome.StillDead)
	assert.Zero(t, a.Closest.Incident.Outcome.StillDead)
}

func TestLongOnlySettingsOfTheSystemAreChanged(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, want := range map[string][]string{
		"consul-lan": {"probe_interval", "probe_timeout", "suspicion_mult", "retransmit_mult", "gossip_interval"},
		"loki":       {"retransmit_factor", "gossip_interval"},
	} {
		n := networkOf(t, Question{Nodes: 50, Preset: preset(t, name)})
		changed := make(map[string]bool)
		for _, c := range n.candidates() {
			for _, change := range c.changesFrom(n.start) {
				changed[n.system.nameOf(change)] = true
			}
		}
		assert.ElementsMatch(t, want, slices.Collect(maps.Keys(changed)), name)
	}
}

func TestRemediesKeepConfirmationsAndABearableDetectionTime(t *testing.T) {
	t.Parallel()
	n := networkOf(t, Question{Nodes: 11})
	longest := func(goals Targets) (ms float64) {
		for _, s := range n.remedies(n.start, goals, []time.Duration{5 * time.Minute}) {
			assert.LessOrEqual(t, s.Suspicion, 11)
			ms = max(ms, n.model(s, n.nodes).predict().DetectMS)
		}
		return ms
	}
	assert.LessOrEqual(t, longest(Targets{}), 60_000.0)
	assert.Greater(t, longest(Targets{DetectMS: 600_000}), 300_000.0)
}

func TestAdviceSaysIfItsRunsAreTooFew(t *testing.T) {
	t.Parallel()
	doubts := func(runs, runsWithDeaths int) string {
		check := &IncidentCheck{Simulation: Simulation{Runs: runs}}
		check.Outcome.summary.PoolRuns = runsWithDeaths
		a := Advice{Start: Result{Incident: check}, Recommended: &Result{Incident: check}}
		return strings.Join(a.doubts(), " ")
	}
	assert.Empty(t, doubts(40, 3))
	assert.Contains(t, doubts(40, 2), "40 runs, too few")
	assert.Contains(t, doubts(6, 6), "only 6 runs; to confirm it, raise --runs")
}

func TestLongAPauseGoalSaysThatOutagesMustBeShorter(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, out := advised(t, Question{Nodes: 10, Goals: Goals{Pause: 30 * time.Second}})
	check := a.Recommended.Check
	assert.Equal(t, Met, a.Recommended.Verdicts.Pause)
	assert.InDelta(t, 22_000, check.Outage.LongestMS, 1000) // the suspicion timeout is 28s, and a period 7s
	assert.Contains(t, out, "A stall is not a network outage. Outages above 2")
}

func TestTheWarningAboutRefutationsHasTheNameOfTheSystem(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"consul-lan": "(retransmit_mult)", "loki": "(retransmit_factor)"} {
		a := Advice{net: &network{system: systemOf(name)}}
		assert.Contains(t, a.refutationWarning(), want)
	}
}

func TestSettingsWithoutFormulasGetNoPredictions(t *testing.T) {
	t.Parallel()
	q := Question{Nodes: 4, Params: paramsOf("swim_health=false"), Faults: []string{"pause 1 for 1s"}}
	a, out := advised(t, q)
	assert.Zero(t, a.Start.Predicted)
	assert.Contains(t, out, "--param swim_health=false")

	q.Faults = nil
	_, err := ask(t.Context(), q, Options{Theory: true})
	assert.EqualError(t, err, "--theory has no formulas for swim_health")
}

func TestTheFormulasCoverProbesWithoutTCP(t *testing.T) {
	t.Parallel()
	n := networkOf(t, Question{Nodes: 100, Loss: 0.1, Params: paramsOf("swim_tcp=false")})
	assert.Nil(t, n.unmodeled)
	assert.InDelta(t, 0.19*0.3439*0.3439*0.3439, n.model(n.start, 100).suspicionRate(), 1e-9)
}

func TestAProtocolThatEndsItsRunsIsLeftOut(t *testing.T) {
	t.Parallel()
	s := scenario.Simulation()
	require.NoError(t, s.FlagSet.Parse([]string{"--protocol=pushsum", "--error=0.1", "--settle=5s", "--fault=pause 1"}))
	q, notes, err := QuestionOf(s)
	require.NoError(t, err)
	assert.Equal(t, []string{"--settle", "5s", "--fault", "pause 1"}, q.incidentWords())
	assert.Len(t, notes, 1)
}

func TestLongAPauseInASmallPoolGetsABearableDetectionTime(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, err := ask(t.Context(), Question{Nodes: 8, Goals: Goals{Pause: 20 * time.Second}}, Options{Theory: true})
	require.NoError(t, err)
	assert.Equal(t, 5*time.Second, a.Recommended.Settings.Interval) // the interval alone would have to be 25s
	assert.Equal(t, 5, a.Recommended.Settings.Retransmit)
}
