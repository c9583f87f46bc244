package report

import (
	"cmp"
	"slices"

	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// This file counts the members at each level, for the timeline of several runs and for the CSV of any timeline.

// A shownLevel says how a timeline shows a measure.Level.
type shownLevel struct {
	level measure.Level
	name  string // the name in the legend
	state string // the value of the CSV column "state"; no curve of splitPlots has it
	grade render.Grade
}

// levels is in the order of the legend.
var levels = []shownLevel{
	{measure.Suspected, "suspected", "only suspected", render.Mild},
	{measure.DeadForFew, "dead for a few nodes", "dead for a few nodes", render.Serious},
	{measure.DeadForPool, "dead for the pool", "dead for the pool", render.Severe},
}

const levelsMeaning = "A member is dead for the pool while most other running nodes list it as dead."

func levelNames() (names []string) {
	for _, shown := range levels {
		names = append(names, shown.name)
	}
	return names
}

func gradeOf(level measure.Level) render.Grade {
	for _, shown := range levels {
		if shown.level == level {
			return shown.grade
		}
	}
	return 0
}

// levelPlots plots how many members of a point are at each level. The suspected members have their own plot, because
// they can outnumber the dead by far. keys holds the swept values of the point.
func (f Figure) levelPlots(p Summary, keys []string, end float64) []render.Subplot {
	var curves []render.Series
	for _, shown := range levels {
		count := func(run experiment.Run) measure.Curve { return membersAt(shown.level, run.Periods) }
		curve := p.meanPeaks(count, end)
		curve.Name = f.legendName(shown.name)
		curve.Keys = slices.Concat(keys, []string{shown.state})
		curve.Grade = shown.grade
		curves = append(curves, curve)
	}

	return []render.Subplot{
		{Title: suspectedPlot, Series: curves[:1], Entries: []int{0}},
		{Title: deadPlot, Series: curves[1:], Entries: []int{1, 2}},
	}
}

// membersAt returns the number of members at a level over time. An open period stays in the count after the end of the
// run, so that the mean over runs of different lengths shows no recovery that did not happen.
func membersAt(level measure.Level, periods []measure.Period) measure.Curve {
	// Of the changes at one time, the ends come first, so that consecutive periods do not add up. Only a period without
	// a length ends last, so that it makes a peak.
	const ending, beginning, endingAtOnce = 0, 1, 2
	type change struct {
		at, step float64
		order    int
	}

	var changes []change
	for _, period := range periods {
		if period.Level != level {
			continue
		}
		changes = append(changes, change{period.From, +1, beginning})
		switch {
		case period.IsOpen:
		case period.Until == period.From:
			changes = append(changes, change{period.Until, -1, endingAtOnce})
		default:
			changes = append(changes, change{period.Until, -1, ending})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Or(cmp.Compare(a.at, b.at), a.order-b.order) })

	curve := measure.Curve{{}}
	count := 0.0
	for _, c := range changes {
		count += c.step
		curve = append(curve, measure.Point{Time: c.at, Value: count})
	}
	return curve
}
