package tuning

import (
	"fmt"
	"math"
	"strconv"

	"gossip/internal/base/text"
)

// figure is a row of the table that compares the starting point with the changed settings.
type figure struct {
	name string
	cell func(Result) string
	goal string // the goal and its verdict; "" if there is none
}

// table returns the figures with a column for the starting point, one for the changed settings, and one for the goals.
func (a Advice) table() *text.Table {
	results := []Result{a.Start}
	header := []string{"FIGURE", "VALUE"}
	if len(a.Changes) > 0 {
		results = append(results, a.final())
		header = []string{"FIGURE", "OLD", "NEW"}
	}
	if a.hasGoals() {
		header = append(header, "GOAL")
	}

	var t text.Table
	t.Row(header...)
	for _, f := range append(a.incidentFigures(), a.generalFigures()...) {
		cells := []string{f.name}
		for _, r := range results {
			cells = append(cells, f.cell(r))
		}
		t.Row(append(cells, f.goal)...)
	}
	return &t
}

// incidentFigures returns the means of the replays. It omits the kinds of deaths that did not occur.
func (a Advice) incidentFigures() (all []figure) {
	if len(a.Faults) == 0 {
		return nil
	}

	add := func(name string, value func(Outcome) float64) {
		cell := func(r Result) string { return text.Rounded(value(r.Incident.Outcome)) }
		all = append(all, figure{name: name, cell: cell})
	}
	before, after := a.Start.Incident.Outcome, a.final().Incident.Outcome

	add("pool deaths per incident", func(o Outcome) float64 { return o.PoolDeaths })
	if before.PrivateDeaths+after.PrivateDeaths > 0 {
		add("deaths that only a few believed", func(o Outcome) float64 { return o.PrivateDeaths })
	}
	if a.StaysSplit || max(before.StillDead, after.StillDead) >= usualStillDead {
		add("still listed as dead at the end", func(o Outcome) float64 { return o.StillDead })
	}
	if len(a.Changes) > 0 {
		add("bytes/node/s in the incident", func(o Outcome) float64 { return o.Bandwidth })
	}
	return all
}

// generalFigures returns the figures that do not depend on an incident.
func (a Advice) generalFigures() (all []figure) {
	goals, verdicts := a.Goals, a.final().Verdicts
	hasIncident := len(a.Faults) > 0
	hasFigures := a.Start.Check != nil || a.net.unmodeled == nil
	hasSilences := a.Start.hasSilences() || a.final().hasSilences()

	if hasFigures {
		goal := goalText(timeText(goals.DetectMS), verdicts.Detect)
		all = append(all, figure{name: "time to detect a crash", cell: a.detectText, goal: goal})
	}
	if hasSilences {
		all = append(all,
			silenceFigure("stall", func(c *Check) SilenceCheck { return c.Stall }),
			silenceFigure("outage", func(c *Check) SilenceCheck { return c.Outage }))
	}
	if hasFigures && (a.net.showsPause() || !hasSilences) {
		goal := goalText(timeText(goals.PauseMS), verdicts.Pause)
		all = append(all, figure{name: "safe stall, with no false alarm", cell: a.pauseText, goal: goal})
	}
	if !hasIncident || goals.FalseAlarms > 0 {
		goal := goalText(rateText(goals.FalseAlarms), verdicts.FalseAlarms)
		all = append(all, figure{name: "false alarms/node/h", cell: a.alarmsText, goal: goal})
	}
	if !hasIncident {
		all = append(all, a.trafficFigure())
	}
	return all
}

func goalText(goal string, v Verdict) string {
	if v == "" {
		return ""
	}
	return goal + ": " + string(v)
}

// isSimulated reports whether the whole network was simulated with the settings of a result.
func (a Advice) isSimulated(r Result) bool { return r.Check != nil && r.Check.Nodes == a.Nodes }

const predictionMark = "~"

// predicted marks a figure as a prediction, or returns a dash if there is none.
func (a Advice) predicted(value string) string {
	if a.net.unmodeled != nil {
		return "-"
	}
	return predictionMark + value
}

func (a Advice) detectText(r Result) string {
	switch {
	case !a.isSimulated(r):
		return a.predicted(timeText(r.Predicted.DetectMS))
	case r.Check.Crash.Detected < r.Check.Crash.Runs:
		return fmt.Sprintf("%d of %d missed", r.Check.Crash.Runs-r.Check.Crash.Detected, r.Check.Crash.Runs)
	}
	return timeText(r.Check.Crash.MeanMS)
}

func (a Advice) pauseText(r Result) string {
	switch {
	case !a.isSimulated(r):
		return a.predicted(timeText(r.Predicted.PauseMS))
	case !r.Check.Pause.passed():
		return "below " + timeText(r.Check.Pause.PauseMS)
	}
	return timeText(r.Check.Pause.PauseMS)
}

// silenceFigure returns the row with the longest stall or outage.
func silenceFigure(kind string, checkOf func(*Check) SilenceCheck) figure {
	cell := func(r Result) string {
		switch {
		case !r.hasSilences():
			return "-"
		case checkOf(r.Check).LongestMS == 0:
			return "none"
		}
		return timeText(checkOf(r.Check).LongestMS)
	}
	return figure{name: "longest " + kind + " without a pool death", cell: cell}
}

// alarmsText returns the simulated rate if there were false alarms. Otherwise the formula says more than the runs.
func (a Advice) alarmsText(r Result) string {
	switch {
	case a.isSimulated(r) && r.Check.Idle.Count > 0:
		return rateText(r.Check.Idle.FalseAlarms)
	case a.isSimulated(r) && a.net.unmodeled != nil:
		return "below " + rateText(r.Check.Idle.FalseAlarmsHigh)
	}
	return a.predicted(rateText(r.Predicted.FalseAlarms))
}

// trafficFigure returns the simulated bytes if the network was simulated without faults, or else the predicted packets.
func (a Advice) trafficFigure() figure {
	hasBytes := func(r Result) bool { return a.isSimulated(r) && r.Check.Idle.Runs > 0 }
	if hasBytes(a.Start) && hasBytes(a.final()) {
		return figure{name: "bytes/node/s", cell: func(r Result) string { return text.Rounded(r.Check.Idle.Bandwidth) }}
	}

	packets := func(r Result) string { return a.predicted(text.Rounded(r.Predicted.Packets)) }
	return figure{name: "packets/node/s", cell: packets}
}

// timeText formats a time in milliseconds with about three significant digits.
func timeText(ms float64) string {
	if ms < 999.5 { // a longer time would be rounded to 1000ms
		return threeDigits(ms) + "ms"
	}
	return threeDigits(ms/1000) + "s"
}

func threeDigits(x float64) string {
	if x >= 100 {
		return text.Fixed(x, 0)
	}
	return strconv.FormatFloat(x, 'g', 3, 64)
}

// rateText formats a rate with two significant digits, which is more than the formulas can promise.
func rateText(x float64) string {
	if x >= 10 {
		return text.Fixed(x, 0)
	}
	return strconv.FormatFloat(x, 'g', 2, 64)
}

// countText formats a count, rounded up. A huge count gets an exponent.
func countText(x float64) string {
	if x >= 1e9 {
		return strconv.FormatFloat(x, 'g', 2, 64)
	}
	return text.Thousands(int(math.Ceil(x)))
}
