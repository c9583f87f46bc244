package report

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/render"
)

// This file plots the rows of --per node, message or run against a setting or a metric.

const (
	scatterSample = 4000 // the size of the random sample of a plot that has more rows
	scatterGrid   = 30   // the number of columns and rows of the grid of a dotSampler
	mostLargeDots = 100  // with more rows, the markers are small
)

// A dot is a row that has a value on both axes.
type dot struct {
	x, y float64
	run  int // the number of the run, from 1; not set for a message, which is a mean over the runs
	id   int // the ID of the node, or the number of the message; not set for a run
}

// scatterChart has a point for each row, or for a sample of the rows if they are too many.
func (r *Report) scatterChart(f Figure) (render.Chart, error) {
	per := r.design.Scenario.Per
	points := r.pointsAlong(f)
	sampler := newDotSampler()
	for _, p := range points {
		r.visitDots(f, p, sampler.count)
	}
	if sampler.total == 0 {
		return render.Chart{}, r.noPointError(f.metrics()...)
	}

	c := r.chartAgainst(f)
	c.PointKeys = dotKeys(c, per, r.design.Scenario.ColumnName(f.x), "run", string(per))
	for _, p := range points {
		curve := r.curveOf(&c, f, p)
		curve.Apart = true
		r.visitDots(f, p, func(d dot) {
			if !sampler.keeps(d) {
				return
			}
			keys := dotKeys(c, per, p.keyOf(f.x), strconv.Itoa(d.run), strconv.Itoa(d.id))
			curve.X = append(curve.X, d.x)
			curve.Y = append(curve.Y, d.y)
			curve.PointKeys = append(curve.PointKeys, keys)
		})
	}

	c.Dense = sampler.kept > mostLargeDots
	r.chooseLogAxes(&c, f)
	c.Caption = r.scatterCaption(f, sampler)
	return c, nil
}

// dotKeys returns those of three CSV cells that are needed to identify a dot of a chart.
func dotKeys(c render.Chart, per measure.Per, setting, run, id string) (keys []string) {
	if c.X.Names != nil { // the x column has only the position of the name
		keys = append(keys, setting)
	}
	if per != measure.PerMessage {
		keys = append(keys, run)
	}
	if per != measure.PerRun {
		keys = append(keys, id)
	}
	return keys
}

// visitDots calls visit for each row of a point that has a value on both axes.
func (r *Report) visitDots(f Figure, p Summary, visit func(dot)) {
	for each := range r.rowsOf(p, f.metrics()) {
		if slices.Contains(each.values, nil) {
			continue
		}

		d := dot{y: each.values[0].Mean, id: each.id}
		if f.x == "" {
			d.x = each.values[1].Mean
		} else {
			d.x = p.placeOn(sweptAxis(r.design, f.x))
		}
		if each.run != nil {
			d.run = each.run.Number + 1
		}
		visit(d)
	}
}

func (r *Report) scatterCaption(f Figure, sampler *dotSampler) string {
	caption := map[measure.Per]string{
		measure.PerNode:    "Each point is a node of one run.",
		measure.PerMessage: "Each point is a message, as a mean of " + r.runsText() + ".",
		measure.PerRun:     "Each point is a run.",
	}[r.design.Scenario.Per]

	if sampler.kept < sampler.total {
		caption += fmt.Sprintf(" The plot has %s of the %s points: a random sample, and the outliers.",
			text.Thousands(sampler.kept), text.Thousands(sampler.total))
	}
	return caption + r.omittedRowsText(f, sampler.total)
}

// A dotSampler chooses the dots to draw. A random sample shows where dots are dense, but would miss rare ones, such as
// the hubs of a graph. So it also keeps the first dot in each cell of a grid.
type dotSampler struct {
	total, kept int
	low, high   dot // the corners of the grid
	filled      map[[2]int]bool
	random      *rand.Rand
}

func newDotSampler() *dotSampler {
	return &dotSampler{filled: make(map[[2]int]bool), random: rand.New(rand.NewPCG(1, 1))}
}

// count must be called for all dots before keeps is called for any.
func (s *dotSampler) count(d dot) {
	if s.total == 0 {
		s.low, s.high = d, d
	}
	s.low.x, s.low.y = min(s.low.x, d.x), min(s.low.y, d.y)
	s.high.x, s.high.y = max(s.high.x, d.x), max(s.high.y, d.y)
	s.total++
}

// keeps reports whether a dot is drawn.
func (s *dotSampler) keeps(d dot) bool {
	cell := [2]int{gridCell(d.x, s.low.x, s.high.x), gridCell(d.y, s.low.y, s.high.y)}
	isSampled := s.random.IntN(s.total) < scatterSample
	if !isSampled && s.filled[cell] {
		return false
	}

	s.filled[cell] = true
	s.kept++
	return true
}

func gridCell(v, low, high float64) int {
	if low == high {
		return 0
	}
	return int(scatterGrid * (v - low) / (high - low))
}
