package tuning

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// WriteText writes the question, the changes, the figures before and after them, and the commands of the check.
func (a Advice) WriteText(page text.Page) error {
	page.Paragraph(a.questionText())
	page.Printf("\n")
	a.writeChanges(page)
	a.figures().Write(page)
	page.Printf("\n")
	for _, note := range a.notes() {
		page.Paragraph(note)
	}

	if a.ConsulConfig != "" {
		page.Printf("\nIn the configuration of every Consul agent:\n\n%s", a.ConsulConfig)
	}
	if incident := a.final().Incident; incident != nil {
		page.Printf("\nTo replay the incident; add --plot FILE for its timeline:\n\n%s\n",
			text.FoldCommand(text.Printable(incident.Command)))
	}
	if check := a.final().Check; check != nil {
		page.Printf("\nTo repeat the simulations with a crash, without faults, and with a pause:\n")
		for _, s := range []Simulation{check.Crash.Simulation, check.Idle.Simulation, check.Pause.Simulation} {
			page.Printf("\n%s\n", text.FoldCommand(text.Printable(s.Command)))
		}
	}
	if a.theory {
		page.Printf("\n%s", formulas)
	}
	return nil
}

func (a Advice) questionText() string {
	start := "preset " + a.Preset
	if !a.isPreset {
		start += " with the given parameters"
	}
	question := fmt.Sprintf("%s, round trips of up to %s, %s%% packet loss. Starting point: %s.",
		text.Count(a.Nodes, "node"), timeText(a.RoundTripMS), text.Number(100*a.Loss), start)

	var goals []string
	if len(a.Faults) > 0 {
		goals = append(goals, "no healthy member is declared dead in the incident")
	}
	if a.Goals.DetectMS > 0 {
		goals = append(goals, "all nodes know of a crash within "+timeText(a.Goals.DetectMS)+" on average")
	}
	if rate := a.Goals.FalseAlarms; rate > 0 {
		goals = append(goals, fmt.Sprintf("at most %s false alarms per node and hour (%s per day in the cluster)",
			rateText(rate), rateText(24*rate*float64(a.Nodes))))
	}
	if a.Goals.PauseMS > 0 {
		goals = append(goals, "a node survives a pause of "+timeText(a.Goals.PauseMS))
	}

	if goals == nil {
		return question
	}
	return question + " Goal: " + strings.Join(goals, "; ") + "."
}

// writeChanges writes the conclusion, and a table of the changed settings if there are any.
func (a Advice) writeChanges(page text.Page) {
	switch {
	case a.hasNoRemedy:
		page.Printf("No setting helps against this incident.\n\n")
	case !a.hasGoals() && len(a.Faults) == 0:
	// The question asks for no recommendation.
	case a.Recommended != nil && len(a.Changes) == 0:
		page.Printf("Recommended: change nothing.\n\n")
	case a.Recommended != nil:
		page.Printf("Recommended: change %s.\n\n", text.Count(len(a.Changes), "setting"))
		a.writeChangeTable(page)
	case len(a.Changes) == 0:
		page.Printf("Found no settings that meet the goal, or come closer than the starting point.\n\n")
	default:
		page.Printf("Found no settings that meet the goal. These come closest:\n\n")
		a.writeChangeTable(page)
	}
}

func (a Advice) writeChangeTable(page text.Page) {
	var t text.Table
	t.Row("PARAMETER", "MEMBERLIST", "CONSUL", "OLD", "NEW")
	for _, c := range a.Changes {
		t.Row(c.Param, c.Memberlist, cmp.Or(c.Consul, "-"), c.Old, c.New)
	}
	t.Write(page)
	page.Printf("\n")
}

// figures returns a table with a column for the starting point, and one for the changed settings.
func (a Advice) figures() *text.Table {
	results := []Result{a.Start}
	header := []string{"FIGURE", "VALUE"}
	if len(a.Changes) > 0 {
		results = append(results, a.final())
		header = []string{"FIGURE", "OLD", "NEW"}
	}

	var t text.Table
	t.Row(header...)

	// row adds a row to the table, unless cell returns "" for all results.
	row := func(name string, cell func(Result) string) {
		cells := []string{name}
		isEmpty := true
		for _, r := range results {
			value := cell(r)
			cells = append(cells, cmp.Or(value, "-"))
			if value != "" {
				isEmpty = false
			}
		}
		if !isEmpty {
			t.Row(cells...)
		}
	}

	row("incident: healthy declared dead", replayed(func(c *IncidentCheck) int { return c.Healthy }))
	row("  affected declared dead", replayed(func(c *IncidentCheck) int { return c.Affected }))
	row("  bytes/node/s", func(r Result) string {
		if r.Incident == nil {
			return ""
		}
		return text.Rounded(r.Incident.Bandwidth)
	})

	row("detection time, predicted", func(r Result) string { return timeText(r.Predicted.DetectMS) })
	row("  simulated mean", simulated(func(c *Check) string { return c.Crash.meanText() }))
	row("  worst run", simulated(func(c *Check) string { return c.Crash.worstText() }))
	row("  goal", func(r Result) string { return string(r.Verdicts.Detect) })

	row("false alarms/node/h, predicted", func(r Result) string { return rateText(r.Predicted.FalseAlarms) })
	row("  simulated", simulated(func(c *Check) string {
		return fmt.Sprintf("%s in %s node-h", text.Thousands(c.Idle.Count), text.Rounded(c.Idle.NodeHours))
	}))
	row("  95% upper bound", simulated(func(c *Check) string { return rateText(c.Idle.FalseAlarmsHigh) }))
	row("  goal", func(r Result) string { return string(r.Verdicts.FalseAlarms) })

	row("false suspicions/node/h, predicted", func(r Result) string { return rateText(r.Predicted.FalseSuspicions) })
	row("  simulated", simulated(func(c *Check) string { return rateText(c.Idle.FalseSuspicions) }))

	row("longest pause, predicted", func(r Result) string { return timeText(r.Predicted.PauseMS) })
	row("  survived in simulations", simulated(func(c *Check) string {
		return fmt.Sprintf("%s in %d of %d", timeText(c.Pause.PauseMS), c.Pause.Survived, c.Pause.Runs)
	}))
	row("  goal", func(r Result) string { return string(r.Verdicts.Pause) })

	row("packets/node/s, predicted", func(r Result) string { return text.Rounded(r.Predicted.Packets) })
	row("bytes/node/s, simulated", simulated(func(c *Check) string { return text.Rounded(c.Idle.Bandwidth) }))
	row("simulated nodes", simulated(func(c *Check) string {
		if c.Nodes == a.Nodes {
			return ""
		}
		return text.Thousands(c.Nodes)
	}))
	return &t
}

// replayed returns the cell function for a count of false alarms. The cell is empty for a result without an incident.
func replayed(count func(*IncidentCheck) int) func(Result) string {
	return func(r Result) string {
		if r.Incident == nil {
			return ""
		}
		return fmt.Sprintf("%s in %d runs", text.Thousands(count(r.Incident)), r.Incident.Runs)
	}
}

// simulated returns the cell function for a figure of a check. The cell is empty for a result without a check.
func simulated(cell func(*Check) string) func(Result) string {
	return func(r Result) string {
		if r.Check == nil {
			return ""
		}
		return cell(r.Check)
	}
}

func (c CrashCheck) meanText() string {
	if c.Detected == 0 {
		return "never"
	}
	if c.CI95MS == 0 { // too few runs have detected the crash, or all runs have the same detection time
		return timeText(c.MeanMS)
	}
	return timeText(c.MeanMS) + " ±" + timeText(c.CI95MS)
}

func (c CrashCheck) worstText() string {
	if c.Detected < c.Runs {
		return fmt.Sprintf("%d of %d undetected", c.Runs-c.Detected, c.Runs)
	}
	return fmt.Sprintf("%s of %d runs", timeText(c.WorstMS), c.Runs)
}

// notes returns the warnings, and what the figures do and do not show.
func (a Advice) notes() []string {
	notes := []string{"The detection time lasts from a crash until the last node has declared the node dead."}
	notes = append(notes, a.Warnings...)

	r := a.final()
	switch c := r.Check; {
	case c == nil && !a.theory:
		notes = append(notes, "These settings were not simulated, because that would take too long.")
	case c != nil && c.Nodes != a.Nodes:
		notes = append(notes, fmt.Sprintf("Simulating all nodes would take too long. For the %s that were simulated, "+
			"the formulas predict a detection time of %s and a pause of %s.", text.Count(c.Nodes, "node"),
			timeText(c.Predicted.DetectMS), timeText(c.Predicted.PauseMS)))
	case c != nil:
		if r.Verdicts.Detect == NotRefuted {
			notes = append(notes, "The goal for the detection time is within the 95% confidence interval of the mean.")
		}
		if r.Verdicts.FalseAlarms == NotRefuted {
			notes = append(notes, fmt.Sprintf("Only the formula supports the goal for false alarms: confirming it "+
				"would take %s node-hours without one.", countText(upperCount(0)/a.Goals.FalseAlarms)))
		}
	}

	for _, rejected := range a.Rejected {
		notes = append(notes, "Rejected by simulation: "+rejected.Settings.changeText(a.Start.Settings)+".")
	}
	switch {
	case len(a.Faults) > 0:
		notes = append(a.incidentNotes(), notes...)
	case !a.hasGoals():
		notes = append(notes, "For a recommendation, set a goal with --detect, --false-alarms or --pause.")
	case a.Goals.PauseMS == 0:
		notes = append(notes, "The false alarms are those from loss and latency. Most real ones come from nodes "+
			"that stall for longer than the longest pause; --pause sets a goal for it.")
	}
	return notes
}

const formulas = `T is swim_interval, n the number of nodes, and a = 1 - loss.

suspicion timeout  S = swim_suspicion x max(1, log10 n) x T
spread of news     D = (ln n / ln(1+f) + ln n / f) x (G/2 + mean latency),
                   where a node reaches f members per gossip interval G
detection time     2T + S + D, or more if confirmations take longer than S
missed refutation  m = (n-1) e^(-aL) nodes, where a node sends it L times
longest pause      T + S - D, or T minus a round trip if m > 0.05
failed probe       q = (1-a^2) (1-a^4)^swim_indirect x the probability that
                   TCP, with its retransmissions, is too late
false alarms       q/T x m x the probability that nothing repairs the miss
`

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
