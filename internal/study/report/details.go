package report

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

// This file lists the settings above the table of results.

// head returns the table above the results. It lists what varies, and what all points have in common. shown
// names the metrics in the table of results.
func (r *Report) head(shown []string) *text.Table {
	var t text.Table
	r.addSettingRows(&t)
	r.addInputRows(&t)
	r.addRunRows(&t, shown)
	return &t
}

// addSettingRows adds the rows for the swept settings, the fixed settings, and the parameters whose values depend on a
// swept setting.
func (r *Report) addSettingRows(t *text.Table) {
	varies := make(map[string]bool)
	for _, axis := range r.design.Swept {
		varies[axis.Name] = true
		t.Row("varies", r.nameOf(axis.Name)+" "+axis.Listed())
	}

	var fixed, following []string
	for _, s := range r.listedSettings() {
		// The parameters of a swept protocol, membership or topology have other rows, unless they are given for all.
		if varies[s.Name] || (varies[s.Owner] && !r.isGivenForAll(s)) {
			continue
		}

		follows := r.followsSweep(s)
		isParam := s.Owner != "topology"
		switch {
		case follows && isParam:
			values := scenario.SomeDistinct(r.valuesOf(s.Name))
			following = append(following, r.nameOf(s.Name)+" "+strings.Join(values, ", "))
		case !follows && !s.IsMinor:
			fixed = append(fixed, r.nameOf(s.Name)+text.NoBreak+text.Printable(s.Value.Shown()))
		}
	}
	t.Row("fixed", strings.Join(fixed, ", "))
	for _, entry := range following {
		t.Row("follows", entry)
	}
	if varies["topology"] {
		r.addTopologyFlagRows(t)
	}

	if params := r.paramsOfSweptOwners(varies, r.isFromPreset); len(params) > 0 {
		t.Row("preset", strings.Join(params, ", "))
	}
	if params := r.paramsOfSweptOwners(varies, r.isGivenForSome); len(params) > 0 {
		t.Row("params", strings.Join(params, ", "))
	}
}

// listedSettings returns the settings of the first point, and the given parameters that apply only to later points.
func (r *Report) listedSettings() []scenario.Setting {
	listed := slices.Clone(r.Points[0].Settings)
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if r.isGiven(s) && !hasSetting(listed, s.Name) {
				listed = append(listed, s)
			}
		}
	}
	return listed
}

func hasSetting(all []scenario.Setting, name string) bool {
	return slices.ContainsFunc(all, func(s scenario.Setting) bool { return s.Name == name })
}

// addTopologyFlagRows adds a row for each parameter of the swept topologies that their column does not show.
func (r *Report) addTopologyFlagRows(t *text.Table) {
	var listed []string
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if !s.IsTopologyFlag() || r.design.Sweeps(s.Name) || slices.Contains(listed, s.Name) {
				continue
			}
			listed = append(listed, s.Name)
			values := strings.Join(scenario.SomeDistinct(r.valuesOf(s.Name)), ", ")
			t.Row("params", "for "+p.Setup.Topology.Kind+": "+s.Name+" "+values)
		}
	}
}

// addInputRows adds the rows that say how the settings were adapted, and how names and input files were read.
func (r *Report) addInputRows(t *text.Table) {
	for _, adaptation := range r.design.Notes.Only(note.Default, note.Param) {
		t.Row("adapted", adaptation.String())
	}
	for _, reading := range r.design.Notes.Only(note.Arguments, note.Graph, note.Latency) {
		t.Row("input", reading.String())
	}
	if summary := r.design.Scenario.Data.Summary; summary != "" { // the note of the kind Data, without the path
		t.Row("data", text.Printable(summary))
	}
}

// addRunRows adds the rows that say how the runs were made, and how they ended.
func (r *Report) addRunRows(t *text.Table, shown []string) {
	model := "asynchronous, times in seconds"
	if r.design.Scenario.IsSynchronous() {
		model = "synchronous, times in rounds"
	}
	if r.design.Scenario.Command == settings.Run {
		model = "real processes, times in seconds"
	}
	t.Row("model", model)

	if origin := r.originRow(shown); origin != "" {
		t.Row("origin", origin)
	}
	for _, f := range r.design.TypedFaults() {
		t.Row("fault", f)
	}
	if counted := r.countedRow(shown); counted != "" {
		t.Row("counted", counted)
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
}

// countedRow says which nodes the shown metrics count, or returns "" if they leave none out.
func (r *Report) countedRow(shown []string) string {
	isObserved := func(name string) bool { return scenario.MetricNamed(name).IsObserved() }
	others := slices.DeleteFunc(slices.Clone(shown), isObserved)
	counted := countedNodes(r.design)
	switch {
	case counted == "" || len(others) == 0:
		return ""
	case len(others) < len(shown):
		return "only the " + counted + ", but observers get all nodes"
	}
	return "only the " + counted
}

// followsSweep reports whether a parameter differs between the points because it depends on a swept setting.
func (r *Report) followsSweep(s scenario.Setting) bool {
	hasOtherValue := func(other scenario.Setting) bool {
		return other.Name == s.Name && other.Value.Text != s.Value.Text
	}
	isOfFixedTopology := s.Owner == "topology" && !r.design.Sweeps("topology")
	differs := func(p scenario.Point) bool {
		isUnset := isOfFixedTopology && !hasSetting(p.Settings, s.Name) // see topology.Random
		return isUnset || slices.ContainsFunc(p.Settings, hasOtherValue)
	}
	return s.Owner != "" && r.design.AnyPoint(differs)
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

// isFromPreset reports whether the preset sets the parameter s. ownerName is the name of the protocol, membership or
// topology that has the parameter, such as gossipsub. --param takes precedence over the preset.
func (r *Report) isFromPreset(ownerName string, s scenario.Setting) bool {
	preset := r.design.Scenario.Preset
	presetChoosesOwner := preset.Flag(s.Owner) == ownerName // s.Owner, such as "protocol", is also the name of a flag
	name := scenario.ParamName(s.Name)
	isSet := (presetChoosesOwner && preset.HasParam(name)) || preset.SetsParamOf(ownerName, name)
	return isSet && !r.isGiven(s)
}

// isGiven reports whether --param or the scenario file sets the parameter s.
func (r *Report) isGiven(s scenario.Setting) bool {
	isParam := s.Owner != "" && s.Owner != "topology"
	return isParam && r.design.Scenario.IsGivenParam(s.Name)
}

// isGivenForAll reports whether s is a given parameter that all points have.
func (r *Report) isGivenForAll(s scenario.Setting) bool {
	return r.isGiven(s) && allPoints(r.design, func(p scenario.Point) bool { return hasSetting(p.Settings, s.Name) })
}

// isGivenForSome reports whether s is a given parameter that some points lack. The first argument exists only so that
// the function fits paramsOfSweptOwners.
func (r *Report) isGivenForSome(_ string, s scenario.Setting) bool {
	return r.isGiven(s) && !r.isGivenForAll(s)
}

// paramsOfSweptOwners lists the parameters that only some points have, because their protocol, membership or topology
// is swept. It takes only the parameters that isChosen accepts, and writes them as in "for gossipsub: d 8".
func (r *Report) paramsOfSweptOwners(varies map[string]bool,
	isChosen func(ownerName string, s scenario.Setting) bool) (params []string) {
	var listed []scenario.Setting       // each chosen parameter once
	owners := make(map[string][]string) // the names of the owners of each parameter
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if !varies[s.Owner] || varies[s.Name] {
				continue
			}
			ownerName := p.Values[s.Owner].Text // for example, gossipsub if s.Owner is "protocol"
			if slices.Contains(owners[s.Name], ownerName) || !isChosen(ownerName, s) {
				continue
			}

			if len(owners[s.Name]) == 0 {
				listed = append(listed, s)
			}
			owners[s.Name] = append(owners[s.Name], ownerName)
		}
	}

	// Consecutive parameters with the same owners share one "for ...:".
	for i, s := range listed {
		entry := r.nameOf(s.Name) + text.NoBreak + s.Value.Shown()
		hasNewOwners := i == 0 || !slices.Equal(owners[s.Name], owners[listed[i-1].Name])
		if hasNewOwners {
			entry = "for " + text.And(owners[s.Name]) + ": " + entry
		}
		params = append(params, entry)
	}
	return params
}
