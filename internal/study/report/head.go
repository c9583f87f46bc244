package report

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

// This file lists the settings above the table of results.

// head lists what varies, and what all points have in common.
func (r *Report) head() *text.Table {
	var t text.Table
	varies := make(map[string]bool)
	for _, axis := range r.design.Swept {
		varies[axis.Name] = true
		t.Row("varies", r.nameOf(axis.Name)+" "+axis.Listed())
	}
	var fixed []string
	for _, s := range r.Points[0].Settings {
		if !varies[s.Name] && !varies[s.Owner] && !s.IsMinor && !r.followsSweep(s) {
			fixed = append(fixed, r.nameOf(s.Name)+text.NoBreak+text.Printable(s.Value.Shown()))
		}
	}
	t.Row("fixed", strings.Join(fixed, ", "))
	for _, s := range r.Points[0].Settings {
		if isParam := s.Owner == "protocol" || s.Owner == "membership"; isParam && !varies[s.Name] &&
			!varies[s.Owner] && r.followsSweep(s) {
			t.Row("follows", r.nameOf(s.Name)+" "+strings.Join(scenario.SomeDistinct(r.valuesOf(s.Name)), ", "))
		}
	}
	if params := r.ownParams(varies, r.isFromPreset); len(params) > 0 {
		t.Row("preset", strings.Join(params, ", "))
	}
	if params := r.ownParams(varies, r.isGivenForSome); len(params) > 0 {
		t.Row("params", strings.Join(params, ", "))
	}
	if summary := r.design.Scenario.Data.Summary; summary != "" {
		t.Row("data", text.Printable(summary))
	}
	model := "asynchronous, times in seconds"
	if r.design.Scenario.IsSynchronous() {
		model = "synchronous, times in rounds"
	}
	if r.design.Scenario.Command == settings.Run {
		model = "real processes, times in seconds"
	}
	t.Row("model", model)
	for _, f := range r.design.TypedFaults() {
		t.Row("fault", f)
	}
	if counted := countedNodes(r.design); counted != "" {
		t.Row("counted", "only the "+counted)
	}
	runs := text.Amount(r.design.Runs, "run")
	if len(r.design.Points) > 1 {
		runs += " per point"
	}
	if r.design.Scenario.Runs == 0 {
		runs += " (--runs for more)"
	}
	t.Row("runs", runs+", seed "+strconv.FormatUint(r.design.Scenario.Seed.Value, 10))
	t.Row("ended", r.endsText())
	return &t
}

// followsSweep reports whether a parameter differs between the points because it depends on a swept one.
func (r *Report) followsSweep(s scenario.Setting) bool {
	return s.Owner != "" && r.design.AnyPoint(func(p scenario.Point) bool {
		return slices.ContainsFunc(p.Settings, func(other scenario.Setting) bool {
			return other.Name == s.Name && other.Value.Text != s.Value.Text
		})
	})
}

// valuesOf returns the values of a setting at all points that have it.
func (r *Report) valuesOf(name string) (values []string) {
	for _, p := range r.design.Points {
		if i := slices.IndexFunc(p.Settings, func(s scenario.Setting) bool { return s.Name == name }); i >= 0 {
			values = append(values, p.Settings[i].Value.Text)
		}
	}
	return values
}

func (r *Report) isFromPreset(owner string, s scenario.Setting) bool {
	preset := r.design.Scenario.Preset
	isSet := owner == preset.Flag(s.Owner) && preset.HasParam(s.Name) || preset.SetsParamOf(owner, s.Name)
	return isSet && !r.isGivenForSome(owner, s)
}

// isGivenForSome reports whether --param sets a parameter that not all protocols of the sweep have.
func (r *Report) isGivenForSome(_ string, s scenario.Setting) bool {
	return s.Owner == "protocol" && r.design.Scenario.Params.Has(s.Name) &&
		r.design.AnyPoint(func(p scenario.Point) bool {
			return !slices.ContainsFunc(p.Settings, func(other scenario.Setting) bool { return other.Name == s.Name })
		})
}

// ownParams lists chosen parameters that only some points have, because their owner varies.
func (r *Report) ownParams(varies map[string]bool,
	isChosen func(owner string, s scenario.Setting) bool) (params []string) {
	var listed []scenario.Setting
	owners := make(map[string][]string) // by parameter
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			owner := p.Values[s.Owner].Text
			if !varies[s.Owner] || varies[s.Name] || slices.Contains(owners[s.Name], owner) || !isChosen(owner, s) {
				continue
			}
			if owners[s.Name] = append(owners[s.Name], owner); len(owners[s.Name]) == 1 {
				listed = append(listed, s)
			}
		}
	}
	for i, s := range listed {
		entry := r.nameOf(s.Name) + text.NoBreak + s.Value.Shown()
		if i == 0 || !slices.Equal(owners[s.Name], owners[listed[i-1].Name]) {
			entry = "for " + text.And(owners[s.Name]) + ": " + entry
		}
		params = append(params, entry)
	}
	return params
}
