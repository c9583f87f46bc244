package diagnosis

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/study/render"
	"gossip/internal/study/report"
)

// Chart returns the timeline of the shown incident, in the form that a simulation of one run has.
func (r *Report) Chart() render.Chart {
	if r.shown != nil {
		return r.shown.chart()
	}

	p := r.Pools[0]
	quiet := Incident{Pool: p.Name, From: p.From, Until: p.Until, Members: p.Members, Logs: p.Logs}
	if r.Verdict == WrongSetup {
		full, _ := r.chooseWarnings()
		quiet.Reason = setupReason(full[0].hint)
	}

	quiet.picture = picture{start: p.From, length: max(1, p.Until.Sub(p.From).Seconds())}
	return quiet.chart()
}

func (i *Incident) chart() render.Chart {
	p := i.picture
	rows := &render.Rows{End: p.length}
	for _, r := range p.rows {
		if len(r.bars) > 0 {
			rows.All = append(rows.All, render.Row{Label: i.labelOf(r), Bars: r.bars})
		}
	}

	plot := render.Subplot{Rows: rows}
	switch {
	case p.omitted > 0:
		plot.Title = text.Count(p.omitted, "member") + " with fewer accusations left out."
	case rows.All == nil:
		plot.Title = "No member was suspected."
	}

	return render.Chart{
		Title:    report.TimelineTitle,
		Subtitle: i.heading(),
		Caption:  i.caption(),
		X:        render.Axis{Label: "time (" + zoneOf(p.start) + ")", Marks: clockMarks(p.start, p.length)},
		Y:        render.Axis{Label: "member"},
		Series:   p.legend(),
		Panels:   []render.Panel{{Plots: []render.Subplot{plot}}},
	}
}

func (p picture) legend() []render.Series {
	var bars []render.Bar
	for _, r := range p.rows {
		bars = append(bars, r.bars...)
	}

	entries := report.TimelineLegend(bars)
	if p.hasViews {
		return entries
	}

	// Without Serf, the logs do not show how many agents believe a death.
	entries = slices.DeleteFunc(entries, func(s render.Series) bool { return s.Grade == render.Serious })
	for k, entry := range entries {
		if entry.Grade == render.Severe {
			entries[k].Name = "declared dead"
		}
	}
	return entries
}

func (i *Incident) caption() string {
	caption := i.headline()
	if i.picture.hasViews {
		caption += " A member is dead for the pool while most other logs list it as failed."
	}

	for _, r := range i.picture.rows {
		if slices.ContainsFunc(r.bars, func(b render.Bar) bool { return b.IsOpen }) {
			return caption + " A pointed bar outlasts the incident."
		}
	}
	return caption
}

// clockMarks returns ticks at round times of the day, for an axis of so many seconds.
func clockMarks(start time.Time, seconds float64) (marks []render.Mark) {
	const maxMarks, day = 6, 24 * time.Hour
	length := time.Duration(seconds * float64(time.Second))
	step := (length/maxMarks/day + 1) * day
	for _, shorter := range []time.Duration{12 * time.Hour, 6 * time.Hour, 3 * time.Hour, time.Hour, 30 * time.Minute,
		10 * time.Minute, 5 * time.Minute, 2 * time.Minute, time.Minute, 30 * time.Second, 10 * time.Second,
		5 * time.Second, 2 * time.Second, time.Second} {
		if length/shorter < maxMarks {
			step = shorter
		}
	}

	midnight := time.Date(start.Year(), start.Month(), start.Day(), 0, 0, 0, 0, start.Location())
	first := midnight.Add((start.Sub(midnight)/step + 1) * step)
	for at := first; at.Sub(start) <= length; at = at.Add(step) {
		marks = append(marks, render.Mark{At: at.Sub(start).Seconds(), Label: at.Format(clockLayout(length))})
	}
	return marks
}

// clockLayout returns the layout for times within a span of some length.
func clockLayout(length time.Duration) string {
	if length > 12*time.Hour {
		return "01-02 15:04"
	}
	return time.TimeOnly
}

// zoneOf returns a name such as UTC or UTC+02:00.
func zoneOf(t time.Time) string {
	if _, offset := t.Zone(); offset != 0 {
		return fmt.Sprint("UTC", t.Format("-07:00"))
	}
	return "UTC"
}
