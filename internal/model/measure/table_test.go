package measure

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// flawsOf returns what a completed row lacks, or where it contradicts itself.
func flawsOf(m Metric) (flaws []string) {
	isKnown := func(name string) bool { return name == "" || isListedMetric(name) }
	isAwaited := m.Final == WhenSet || (m.Unit == "time" && m.Final != NeverFinal)

	for flaw, isFlawed := range map[string]bool{
		"no Name":       m.Name == "",
		"no Family":     m.Family == 0,
		"no Unit":       m.Unit == "",
		"no Axis":       m.Axis == "",
		"no Source":     m.Source == "",
		"no Definition": m.Definition == "",
		"no scope":      m.scope == nil || !slices.Contains(Groups(), m.Group()),
		"no OverTime":   m.OverTime == 0,
		"no Real":       m.Real == 0,
		"no Final":      m.Final == 0,

		"no WhyMissing, although its event may not occur": isAwaited && m.WhyMissing == "",
		"a duration needs OverTime: NoCurve":              m.Unit == "time" && m.OverTime != NoCurve,
		"only a time has a Label":                         m.Unit != "time" && m.Label != "",
		"only a value of nodes has WhyNodeLacks":          m.WhyNodeLacks != "" && !m.IsNodeValue(),
		"RevealedBy names no metric":                      m.RevealedBy != Listings && !isKnown(m.RevealedBy),
		"ReferenceOf names no metric":                     !isKnown(m.ReferenceOf),
		"IdleVariant names no metric":                     !isKnown(m.IdleVariant),
	} {
		if isFlawed {
			flaws = append(flaws, flaw)
		}
	}
	return flaws
}

func TestEveryRowIsComplete(t *testing.T) {
	seen := make(map[string]bool)
	for _, m := range Metrics() {
		assert.Empty(t, flawsOf(m), "the row of %s", m.Name)
		assert.False(t, seen[m.Name], "%s has two rows", m.Name)
		seen[m.Name] = true
	}
}

func TestAnIncompleteRowIsRefused(t *testing.T) {
	row := Metric{Name: "member_x", Unit: "packets", Axis: "x", Source: common, Definition: "x"}
	assert.ElementsMatch(t, []string{"no Family", "no scope", "no OverTime", "no Real", "no Final"},
		flawsOf(row.completed()))

	row.Family = MemberCosts
	assert.Equal(t, []string{"no OverTime"}, flawsOf(row.completed()))
}

func TestTheJSONOfAMetricHasOnlyItsDescription(t *testing.T) {
	m, _ := LookupMetric("estimate")
	encoded, err := json.Marshal(m)
	require.NoError(t, err)

	var fields map[string]any
	require.NoError(t, json.Unmarshal(encoded, &fields))
	assert.Equal(t, []string{"axis", "doc", "name", "source", "unit"}, slices.Sorted(maps.Keys(fields)))
	assert.Equal(t, "aggregation: a node's estimate of true_value", fields["doc"])
}

func TestAStatisticFollowsItsValue(t *testing.T) {
	type facts struct {
		Family
		OverTime
		Real
		Final
		Scale
	}
	for name, want := range map[string]facts{
		"t_max":        {DeliveryTimes, NoCurve, AtEnd, WhenCovered, LogInSweeps},
		"t_95":         {Milestones, NoCurve, AtEnd, WhenSet, LogInSweeps},
		"coverage_min": {Coverage, Current, AtEnd, AtDeadlineOrCovered, LogInSweeps},
		"traffic_max":  {Copies, NoCurve, FromCounters, WhenQuiet, LogInSweeps},
		"estimate_sd":  {Estimates, Current, FromStatus, AtDeadlineOrLies, Decaying},
	} {
		m, _ := LookupMetric(name)
		assert.Equal(t, want, facts{m.Family, m.OverTime, m.Real, m.Final, m.Scale}, name)
	}
}
