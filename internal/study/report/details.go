package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/scenario"
)

// This file lists the details below the table of results: what the headline and the table do not say.

// details returns these lines. fixed lists the settings that the headline lacks, and shown names the metrics in the
// table.
func (r *Report) details(fixed []scenario.Setting, shown []string) *text.Details {
	var labels []string
	for _, s := range fixed {
		labels = append(labels, r.settingLabel(s))
	}
	labels = append(labels, r.queueLabels(r.settingLabel)...)

	origin := r.originRow(shown)
	if name, isFixed := r.fixedOrigin(shown); isFixed && origin == name { // a mere name needs no line of its own
		labels = append(labels, strings.ReplaceAll("from "+name, " ", text.NoBreak))
		origin = ""
	}

	var d text.Details
	d.Add("faults", strings.Join(r.design.TypedFaults(), "; "))
	d.Add("settings", strings.Join(labels, ", "))
	r.addParamRows(&d)
	r.addInputRows(&d)
	d.Add("origin", origin)
	d.Add("counted", r.countedRow(shown))
	if r.design.Scenario.ShowsAll || !r.hasUsualEnds(shown) {
		d.Add("ended", r.endsText())
	}
	return &d
}

// queueLabels returns a label for each parameter that is on because copies can wait, such as "backoff 4". If only some
// points have the parameter on, the label counts them.
func (r *Report) queueLabels(labelOf func(scenario.Setting) string) (labels []string) {
	points := make(map[string]int) // the number of points for each label
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if s.IsForQueues {
				points[labelOf(s)]++
			}
		}
	}

	for _, label := range slices.Sorted(maps.Keys(points)) {
		if count := points[label]; count < len(r.Points) {
			label += fmt.Sprintf(" at %d of %d points", count, len(r.Points))
		}
		labels = append(labels, label)
	}
	return labels
}

// hasUsualEnds reports whether each run has reached all nodes, or has stopped by itself at a coverage that is shown.
func (r *Report) hasUsualEnds(shown []string) bool {
	usual := 0
	for _, p := range r.Points {
		usual += p.Ends[trace.Covered]
		if hasFamily(shown, measure.Coverage) {
			usual += p.Ends[trace.Quiet]
		}
	}
	return usual == r.Made
}

// unsweptSettings lists the settings that have no column. It leaves out the parameters of a swept protocol, membership
// or topology, unless they are given for all points.
func (r *Report) unsweptSettings() []scenario.Setting {
	return slices.DeleteFunc(r.listedSettings(), func(s scenario.Setting) bool {
		return r.design.Sweeps(s.Name) || (r.design.Sweeps(s.Owner) && !r.isGivenForAll(s))
	})
}

// fixedSettings lists the settings that all points have in common, except the minor ones.
func (r *Report) fixedSettings() []scenario.Setting {
	isOmitted := func(s scenario.Setting) bool { return s.IsMinor || r.followsSweep(s) }
	return slices.DeleteFunc(r.unsweptSettings(), isOmitted)
}

// addParamRows adds the rows for the parameters that differ between the points, although they are not swept.
func (r *Report) addParamRows(d *text.Details) {
	var differing []string
	for _, s := range r.unsweptSettings() {
		if s.Owner != "topology" && r.followsSweep(s) {
			values := scenario.SomeDistinct(r.valuesOf(s.Name))
			differing = append(differing, r.nameOf(s.Name)+" ("+strings.Join(values, ", ")+")")
		}
	}
	if len(differing) > 0 {
		d.Add("params", "the rows also differ in "+text.And(differing))
	}

	if r.design.Sweeps("topology") {
		r.addTopologyFlagRows(d)
	}

	d.Add("preset", strings.Join(r.paramsOfSweptOwners(r.isFromPreset), ", "))
	d.Add("params", strings.Join(r.paramsOfSweptOwners(r.isGivenForSome), ", "))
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
func (r *Report) addTopologyFlagRows(d *text.Details) {
	var listed []string
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if !s.IsTopologyFlag() || r.design.Sweeps(s.Name) || slices.Contains(listed, s.Name) {
				continue
			}
			listed = append(listed, s.Name)
			values := strings.Join(scenario.SomeDistinct(r.valuesOf(s.Name)), ", ")
			d.Add("params", "for "+scenario.TopologyName(p.Setup.Topology.Kind)+": "+s.Name+" "+values)
		}
	}
}

// addInputRows adds the rows that say how the settings were adapted, and how names and input files were read.
func (r *Report) addInputRows(d *text.Details) {
	for _, adaptation := range r.design.Notes.Only(note.Default, note.Param) {
		d.Add("adapted", adaptation.String())
	}
	for _, reading := range r.design.Notes.Only(note.Arguments, note.Graph, note.Latency) {
		d.Add("input", reading.String())
	}
	if summary := r.design.Scenario.Data.Summary; summary != "" { // the note of the kind Data, without the path
		d.Add("data", text.Printable(summary))
	}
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
			values = append(values, valueLabel(name, p.Settings[i].Value))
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
func (r *Report) paramsOfSweptOwners(isChosen func(ownerName string, s scenario.Setting) bool) (params []string) {
	var listed []scenario.Setting       // each chosen parameter once
	owners := make(map[string][]string) // the names of the owners of each parameter
	for _, p := range r.design.Points {
		for _, s := range p.Settings {
			if !r.design.Sweeps(s.Owner) || r.design.Sweeps(s.Name) {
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
		entry := r.settingLabel(s)
		hasNewOwners := i == 0 || !slices.Equal(owners[s.Name], owners[listed[i-1].Name])
		if hasNewOwners {
			entry = "for " + text.And(owners[s.Name]) + ": " + entry
		}
		params = append(params, entry)
	}
	return params
}
