package recording

import (
	"cmp"
	"math"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/report"
)

// findings are the results of a whole run, as gossip simulate or gossip run reports them. A trace file and a run that
// is cut have only those of traceMeter.
type findings struct {
	Verdict  []string      `json:"verdict,omitempty"`  // the sentences on who believed that live members were dead
	Metrics  []finalMetric `json:"metrics,omitempty"`  // the rows of the table
	Timeline *timeline     `json:"timeline,omitempty"` // nil unless each node lists all members

	// FalseSuspicions is the metric false_suspicions, which the caption has even if the table lacks it.
	FalseSuspicions float64 `json:"false_suspicions"`

	// IgnoresMessage says that the run has a message only by default, and that the page leaves it out.
	IgnoresMessage bool `json:"ignores_message,omitempty"`
}

// timeline is what gossip simulate --plot draws for a single run; see report.MemberTimeline.
type timeline struct {
	Title  string      `json:"title"`
	Remark string      `json:"remark,omitempty"`
	Legend []gradeName `json:"legend"`
	Faults []faultBand `json:"faults,omitempty"`
	Rows   []memberRow `json:"rows,omitempty"`

	Deaths []poolDeath `json:"deaths,omitempty"` // the deaths that the metric pool_deaths counts
	Lead   *accusation `json:"lead,omitempty"`   // the accusation that the page follows; nil if there is none
}

type gradeName struct {
	Grade render.Grade `json:"grade"`
	Name  string       `json:"name"`
}

type faultBand struct {
	Label     string     `json:"label"`
	Intervals []interval `json:"intervals"`
}

type memberRow struct {
	Node int   `json:"node"`
	Bars []bar `json:"bars"`
}

type bar struct {
	Grade render.Grade `json:"grade"`
	interval
}

// accusation is a time in which some node suspects a member or lists it as dead.
type accusation struct {
	Node int `json:"node"`
	interval
}

type interval struct {
	From   int64 `json:"from"`
	To     int64 `json:"to"`
	IsOpen bool  `json:"is_open,omitempty"` // the run ends before the interval does
}

type poolDeath struct {
	Node int   `json:"node"`
	At   int64 `json:"at"`
}

// SetResult sets the table and the notes that the command prints for the first run of a design. Call it after SetGraph
// and PlaceInCities.
func (r *Recording) SetResult(design *experiment.Design, run experiment.Run) {
	first := report.NewFirstRun(design, run)
	r.Findings = &findings{Metrics: tableOf(first, run)}
	r.addDesignNotes(first.Notes())
}

// addMemberFindings adds what the report of a simulation says about its membership. Call it after SetResult.
func (r *Recording) addMemberFindings(design *experiment.Design, run experiment.Run) error {
	first := report.NewFirstRun(design, run)
	f := r.Findings
	f.Verdict = first.Verdict()
	f.IgnoresMessage = first.IgnoresMessage()
	f.FalseSuspicions, _ = run.Value("false_suspicions")

	if r.Members.FullView {
		members, bands, err := first.Timeline()
		if err != nil {
			return err
		}
		f.Timeline = newTimeline(members, bands, run.PoolDeaths, resultClock{roundOf(design.Points[0].Setup)})
	}

	if f.IgnoresMessage {
		r.AddNotes("the default message is not drawn, because the run is about the membership; " +
			`to see it, set messages to 1 in "All settings"`)
	}
	return nil
}

// tableOf returns the rows of the table that the command prints for a run.
func tableOf(first report.FirstRun, run experiment.Run) (rows []finalMetric) {
	for _, row := range first.Table() {
		metric := newFinding(row.Metric, &run.Result)
		metric.Text = row.Text
		rows = append(rows, metric)
	}
	return rows
}

func newFinding(m measure.Metric, result *measure.Result) finalMetric {
	return newFinalMetric(m, report.MetricLabel(m), m.Definition, result)
}

// newTimeline converts the node IDs and the times of a timeline to those of a recording.
func newTimeline(members report.MemberTimeline, bands []render.Band, deaths []measure.PoolDeath,
	clock resultClock) *timeline {
	t := &timeline{Title: report.TimelineTitle, Remark: members.Remark}

	for _, band := range bands {
		added := faultBand{Label: band.Label}
		for _, times := range band.Intervals {
			added.Intervals = append(added.Intervals, clock.interval(times[0], times[1], false))
		}
		t.Faults = append(t.Faults, added)
	}

	var allBars []render.Bar
	for _, member := range members.Members {
		row := memberRow{Node: member.Node - 1}
		for _, b := range member.Bars {
			row.Bars = append(row.Bars, bar{b.Grade, clock.interval(b.From, b.Until, b.IsOpen)})
		}
		t.Rows = append(t.Rows, row)
		allBars = append(allBars, member.Bars...)
	}
	for _, entry := range report.TimelineLegend(allBars) {
		t.Legend = append(t.Legend, gradeName{entry.Grade, entry.Name})
	}

	for _, death := range deaths {
		t.Deaths = append(t.Deaths, poolDeath{Node: death.Node - 1, At: clock.time(death.At)})
	}
	if lead := members.Lead; lead.Node != 0 {
		t.Lead = &accusation{lead.Node - 1, clock.interval(lead.From, lead.Until, lead.IsOpen)}
	}
	return t
}

// resultClock converts the times of a measure.Result, which are in seconds or in rounds, to those of a recording.
type resultClock struct {
	round time.Duration // 0 if the run has no rounds
}

// unit returns the unit of the times in the result.
func (c resultClock) unit() time.Duration { return cmp.Or(c.round, time.Second) }

func (c resultClock) time(inUnits float64) int64 {
	at := time.Duration(math.Round(inUnits * float64(c.unit())))
	return recordingTime(at, c.round)
}

func (c resultClock) interval(from, until float64, isOpen bool) interval {
	return interval{From: c.time(from), To: c.time(until), IsOpen: isOpen}
}
