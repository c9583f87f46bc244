package experiment

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// This file checks that the shards have measured what a merge asks for.

// partRequest says what the runs of a part were asked to measure, beyond the usual metrics.
type partRequest struct {
	Per     measure.Per `json:"per,omitempty"` // the kind of the rows that the runs have recorded
	Metrics []string    `json:"metrics,omitempty"`
}

func (d *Design) partRequest() (q partRequest) {
	if d.Scenario.HasRows() {
		q.Per = d.Scenario.Per
	}
	for _, p := range d.Points {
		for _, m := range p.Setup.Request.Metrics {
			if !slices.Contains(q.Metrics, m.Name) {
				q.Metrics = append(q.Metrics, m.Name)
			}
		}
	}
	return q
}

// checkRequests refuses a design that needs rows or metrics that some part lacks. --metrics all gets a note instead,
// because the metrics that the parts have are an answer to it.
func checkRequests(parts []*Part, d *Design) error {
	var unmeasured []string
	for _, p := range parts {
		p.dropLaterColumns(d)
		if err := p.checkRows(d); err != nil {
			return err
		}
		if err := p.checkObservation(d); err != nil {
			return err
		}

		lacking := p.unmeasured(d)
		if len(lacking) > 0 && !d.Scenario.ShowsAll {
			return problem.Usagef("%s lacks %s, which its shard did not measure", p.path, text.And(lacking)).
				WithHint("run the shards again with --metrics " + strings.Join(d.partRequest().Metrics, ","))
		}
		if len(lacking) > len(unmeasured) {
			unmeasured = lacking
		}
	}

	if len(unmeasured) > 0 {
		d.Notes.Add(note.Newf("the shards did not measure %s; give them --metrics all too", text.And(unmeasured)))
	}
	return nil
}

// dropLaterColumns removes the columns of --per that no flag names, and that the release of the part did not have.
func (p *Part) dropLaterColumns(d *Design) {
	s := d.Scenario
	if !s.HasRows() || s.Metrics != nil || s.Metric != "" {
		return
	}

	isUnknown := func(m measure.Metric) bool {
		return m.IsLastInCSV && m != d.Against.Metric && !slices.Contains(p.Request.Metrics, m.Name)
	}
	d.RowMetrics = slices.DeleteFunc(d.RowMetrics, isUnknown)
	for _, point := range d.Points {
		request := &point.Setup.Request
		request.Metrics = slices.DeleteFunc(request.Metrics, isUnknown)
	}
}

// checkRows refuses a part that lacks the rows that a design needs.
func (p *Part) checkRows(d *Design) error {
	if !d.Scenario.HasRows() {
		return nil
	}

	per := d.Scenario.Per
	hint := fmt.Sprintf("run the shards again with --per %s --metrics %s", per,
		strings.Join(scenario.MetricNames(d.RowMetrics), ","))
	if p.Request.Per != per {
		return problem.Usagef("%s has no rows for --per %s", p.path, per).WithHint(hint)
	}

	for _, name := range d.partRequest().Metrics {
		if !slices.Contains(p.Request.Metrics, name) {
			return problem.Usagef("%s has no rows of %s", p.path, name).WithHint(hint)
		}
	}
	if per == measure.PerTime && d.AnyPoint(p.hasOtherTick) {
		return problem.Usagef("%s was sampled at the times that suit %s, and not at those for these metrics", p.path,
			text.And(p.Request.Metrics)).WithHint("omit --metrics and --metric; or " + hint)
	}
	return nil
}

// checkObservation refuses a part whose metrics of the membership cover another time than those of the design. The
// other metrics do not depend on that time.
func (p *Part) checkObservation(d *Design) error {
	for _, r := range p.Runs {
		setup := d.Points[r.Index/d.Runs].Setup
		switch {
		case r.IsObserved == setup.ObservesMembership:
		case p.Version != version.Source(): // the report then finds from end_time whether the runs were too short
			setup.ObservesMembership = false
		case d.ShowsObservation():
			return problem.Usagef("%s has observed the membership for another time than these results need", p.path).
				WithHint("name only other metrics in --metrics, or run that shard again with the metrics to merge")
		}
	}
	return nil
}

// hasOtherTick reports whether the part has sampled a point at other times than the point's request needs.
func (p *Part) hasOtherTick(point scenario.Point) bool {
	var recorded measure.Request
	for _, name := range p.Request.Metrics {
		if m, isKnown := measure.LookupMetric(name); isKnown && point.CanHave(m) {
			recorded.Metrics = append(recorded.Metrics, m)
		}
	}

	s := point.Setup
	tickOf := func(q measure.Request) measure.Tick { return q.Tick(s.Protocol, s.Links, s.Rounds.Synchronous) }
	return tickOf(recorded) != tickOf(s.Request)
}

// unmeasured names the metrics of a design that runs of the part lack because they did not measure them.
func (p *Part) unmeasured(d *Design) (names []string) {
	for _, r := range p.Runs {
		for _, m := range d.Points[r.Index/d.Runs].Setup.Request.Metrics {
			_, hasValue := r.Metrics[m.Name]
			if !hasValue && p.mayHaveSkipped(m) && !slices.Contains(names, m.Name) {
				names = append(names, m.Name)
			}
		}
	}
	return names
}

// mayHaveSkipped reports whether the runs of the part can lack a metric for no other reason than that nobody asked.
func (p *Part) mayHaveSkipped(m measure.Metric) bool {
	mayBeUnknown := p.Version != version.Source() && m.IsAddedLater
	return (m.NeedsRequest() || mayBeUnknown) && !slices.Contains(p.Request.Metrics, m.Name)
}
