package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/idset"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// This file plots the distribution of a metric over the nodes or over the runs.

// distributionSteps limits the steps of a distribution function. A curve with more values keeps their quantiles.
const distributionSteps = 500

// distributionChart has a distribution function for each point. Over the nodes, it is the mean of those of the runs.
func (r *Report) distributionChart(f Figure) (render.Chart, error) {
	members := string(r.distributedOver()) + "s"
	label, _ := r.metricLabel(f.metric)
	c := render.Chart{
		Title:    fmt.Sprintf("%s: distribution over the %s (CDF)", text.Capitalized(label), members),
		Subtitle: r.subtitle(),
		Shares:   true,
		Steps:    true,
		Keys:     r.curveKeys(""),
		X:        r.metricAxis(f.metric),
		Y:        newAxis("fraction_of_"+members, members+" up to this value", true),
	}

	var empty []string // the names of the points without any value
	for _, p := range r.pointsAlong(f) {
		if curve := r.distributionCurve(f, p); hasPoint(curve) {
			c.Series = append(c.Series, curve)
		} else if len(p.Runs) > 0 {
			empty = append(empty, f.curveName(r.design, p.Values, ""))
		}
	}
	if c.Series == nil {
		return c, r.noPointError(f.metric)
	}

	xs, _ := coordinates(c.Series)
	isSqueezed := f.metric.Scale != measure.Linear && hasLongTail(c.Series)
	c.X.Log = isSqueezed || (decays(f.metric) && wideRange(xs))
	r.dropIntervals(f, c.Series)
	c.Caption = r.distributionCaption(f, c.Series, empty)
	return c, nil
}

// distributedOver says whether a distribution is over the nodes or over the runs.
func (r *Report) distributedOver() measure.Per { return cmp.Or(r.design.Scenario.Per, measure.PerRun) }

func (r *Report) distributionCurve(f Figure, p Summary) render.Series {
	var populations []population
	var steps []float64
	for _, each := range r.populations(p, f.metric) {
		if each.size > 0 {
			populations = append(populations, each)
			steps = append(steps, stepsOf(each.values)...)
		}
	}
	slices.Sort(steps)

	curve := r.newCurve(f, p)
	for _, x := range stepsOf(steps) {
		var fractions []float64
		for _, each := range populations {
			fractions = append(fractions, each.fractionUpTo(x))
		}
		addMean(&curve, x, new(StatOf(fractions)), measure.Metric{Unit: "fraction"})
	}

	if len(populations) == 1 {
		curve.Low, curve.High = nil, nil
	}
	r.markIfCutShort(&curve, p, f.metric.Name)
	return curve
}

// populations returns the runs of a point, or the nodes of each of its runs.
func (r *Report) populations(p Summary, m measure.Metric) (all []population) {
	if r.distributedOver() == measure.PerRun {
		return []population{r.populationOf(p, m)}
	}

	for i, run := range p.Runs {
		nodes := r.populationOf(Summary{Point: p.Point, Runs: p.Runs[i : i+1]}, m)
		nodes.size = countedNodesOf(run, m)
		all = append(all, nodes)
	}
	return all
}

// countedNodesOf returns how many nodes of a run have a value of a metric, or lack it because no message reached them.
func countedNodesOf(run experiment.Run, m measure.Metric) int {
	if !m.IsOfDeliveries() {
		return len(run.Rows[m.Name])
	}

	// The runs measure the coverage for this purpose. It has the live nodes, and m also those that crashed later.
	var counted idset.Set
	for _, cell := range slices.Concat(run.Rows[m.Name], run.Rows["coverage"]) {
		counted.Add(cell.ID)
	}
	return counted.Len()
}

// stepsOf returns the values at which a distribution function rises, given all values in ascending order. If these are
// too many, it returns evenly spaced quantiles, including the minimum and the maximum.
func stepsOf(ascending []float64) []float64 {
	distinct := slices.Compact(slices.Clone(ascending))
	if len(distinct) <= distributionSteps {
		return distinct
	}

	var quantiles []float64
	for i := range distributionSteps + 1 {
		quantiles = append(quantiles, ascending[i*(len(ascending)-1)/distributionSteps])
	}
	return slices.Compact(quantiles)
}

// distributionCaption returns the text below a distribution. empty names the points that have no curve.
func (r *Report) distributionCaption(f Figure, curves []render.Series, empty []string) string {
	sentences := []string{"Each curve is the distribution of " + r.runsText() + "."}
	lacking := "runs without a value"
	if r.distributedOver() == measure.PerNode {
		sentences = []string{r.explainMeans(r.runsText(), curves)}
		lacking = "nodes that no message has reached"
	}

	endsEarly := func(s render.Series) bool { return !NearlyEqual(s.Y[len(s.Y)-1], 1) }
	if slices.ContainsFunc(curves, endsEarly) {
		sentences = append(sentences, "The gap to 100% is the share of the "+lacking+".")
	}
	if empty != nil {
		sentences = append(sentences, "There is no value for "+strings.Join(empty, "; ")+".")
	}

	caption := strings.Join(sentences, " ")
	if r.distributedOver() == measure.PerRun {
		return caption
	}

	counted := 0
	for _, p := range r.pointsAlong(f) {
		for _, run := range p.Runs {
			counted += countedNodesOf(run, f.metric)
		}
	}
	return caption + r.omittedRowsText(f, counted)
}
