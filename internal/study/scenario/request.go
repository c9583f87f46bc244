package scenario

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
)

// This file turns --metrics, --metric, --per and --against into what the runs must measure.

// Against is what --against puts on the x axis. At most one field is set.
type Against struct {
	Setting string // the name of a swept axis
	Metric  measure.Metric
}

// HasRows reports whether --per asks for rows that each run must record: times, nodes or messages.
func (s *Scenario) HasRows() bool { return s.Per != "" && s.Per != measure.PerRun }

// ListsRuns reports whether the results have a row for each run.
func (s *Scenario) ListsRuns() bool {
	return s.Per == measure.PerRun || (s.Per == "" && s.IsOn("every-run"))
}

// MetricIsColumn reports whether --metric chooses a column of the results, and not only what a plot shows.
func (s *Scenario) MetricIsColumn() bool { return s.Per != "" || s.against != "" }

// setRequests tells the runs of each point what to measure.
func (w *Sweep) setRequests() (err error) {
	s := w.Scenario
	if w.Against, err = w.findAgainst(); err != nil {
		return err
	}

	requested := w.namedMetrics()
	if err := w.checkObserved(requested...); err != nil {
		return err
	}
	if s.HasRows() {
		if w.RowMetrics, err = w.chooseRowMetrics(requested); err != nil {
			return err
		}
		requested = w.RowMetrics
	}
	if err := w.checkRealRows(requested); err != nil {
		return err
	}
	if s.ShowsAll && !s.HasRows() {
		requested = appendNew(requested, measure.Metrics()...)
	}
	requested = appendNew(slices.Clip(requested), w.listingMetrics()...)
	requested = appendNew(requested, w.DefaultObserved()...)

	for _, p := range w.Points {
		p.Setup.Request = w.requestOf(p, requested, s.Per)
	}
	return w.checkObserverParams(requested)
}

// RequestCurves makes the runs record some metrics over time for a plot. The results get no rows from that.
func (w *Sweep) RequestCurves(metrics []measure.Metric) error {
	for _, m := range metrics {
		if reason := w.whyNotReal(m, measure.PerTime); reason != "" {
			return problem.Usagef("gossip run cannot plot %s over time, because %s", m.Name, reason).
				WithHint(simulateHint)
		}
	}

	for _, p := range w.Points {
		requested := appendNew(slices.Clip(p.Setup.Request.Metrics), metrics...)
		p.Setup.Request = w.requestOf(p, requested, measure.PerTime)
	}
	return nil
}

// RequestOnlyTable lets the runs omit costly figures that a table does not show; see measure.Request.IsForTable.
func (w *Sweep) RequestOnlyTable() {
	for _, p := range w.Points {
		p.Setup.Request.IsForTable = true
	}
}

// requestOf returns the request for those of the metrics that the runs of a point can have.
func (w *Sweep) requestOf(p Point, metrics []measure.Metric, per measure.Per) measure.Request {
	possible := slices.DeleteFunc(slices.Clone(metrics), func(m measure.Metric) bool { return !p.CanHave(m) })
	q := measure.Request{Metrics: possible, Per: per}
	if slices.ContainsFunc(possible, measure.Metric.IsObserved) {
		q.Observers = p.Setup.Observers
	}
	q.MinTick = w.minTick(p, q)
	return q
}

// findAgainst looks up the name of --against. A name such as degree can be both a swept setting and a metric. It then
// means the metric if each time, node or message of --per has its own value of it, and otherwise the setting.
func (w *Sweep) findAgainst() (Against, error) {
	s := w.Scenario
	name := s.against
	if name == "" {
		return Against{}, nil
	}

	m, err := lookupMetric(name)
	isPossible := err == nil && w.AnyPoint(func(p Point) bool { return p.CanHave(m) })
	isInRows := isPossible && s.HasRows() && m.HasRows(s.Per)
	if axis, isSwept := w.sweptAxis(name); isSwept && !isInRows {
		return Against{Setting: axis.Name}, nil
	}
	if err == nil {
		return Against{Metric: m}, w.checkMetric("--against", m)
	}

	isSetting := func(axis Axis) bool { return text.SameName(name, axis.Name) }
	if slices.ContainsFunc(w.axes, isSetting) || s.Flag(name) != nil {
		return Against{}, problem.Usagef("--against %s: this setting has only one value", name).
			WithHint("give it a list or a range, or name a metric")
	}

	var names []string
	for _, axis := range w.Swept {
		names = append(names, s.AsTyped(axis.Name))
	}
	names = append(names, MetricNames(measure.Metrics())...)
	return Against{}, problem.Usagef("--against: %q is neither a swept setting nor a metric", name).
		WithHint(text.Suggest(name, names, "gossip help simulate-metrics lists the metrics"))
}

// namedMetrics returns the metrics that the flags name: those of --metrics, --metric and --against, in this order.
func (w *Sweep) namedMetrics() []measure.Metric {
	named := slices.Clone(w.Scenario.Metrics)
	if name := w.Scenario.Metric; name != "" {
		if m, err := lookupMetric(name); err == nil { // otherwise CheckMetrics refuses the name
			named = appendNew(named, m)
		}
	}
	if m := w.Against.Metric; m.Name != "" {
		named = appendNew(named, m)
	}
	return named
}

// chooseRowMetrics returns the value of Sweep.RowMetrics. named is the result of namedMetrics.
func (w *Sweep) chooseRowMetrics(named []measure.Metric) ([]measure.Metric, error) {
	s := w.Scenario
	if s.IsOn("every-run") {
		return nil, problem.Usagef("--every-run and --per %s ask for different rows", s.Per).
			WithHint("omit one of them")
	}
	if w.Baseline != nil {
		return nil, problem.Usagef("--baseline compares whole runs, and not the rows of --per %s", s.Per).
			WithHint("omit one of the two flags, or use --per run")
	}
	if s.Per == measure.PerMessage && !w.AnyPoint(Point.Publishes) {
		return nil, problem.Usagef("--per message: the runs have no messages").
			WithHint("use --per time, node or run")
	}
	for _, m := range named {
		if !m.HasRows(s.Per) {
			return nil, w.noRowsError(m)
		}
	}

	switch {
	case s.ShowsAll:
		return appendNew(w.withRows(measure.Metrics()), named...), nil
	case s.Metrics == nil && s.Metric == "":
		return appendNew(w.withRows(w.defaultRowMetrics()), named...), nil
	}
	return named, w.CheckMetrics() // without a valid name, the rows would have no column
}

// listingMetrics returns the metrics that the runs must add to RowMetrics, so that the rows include the nodes without a
// value. Each node that counts has a value of these metrics.
func (w *Sweep) listingMetrics() (metrics []measure.Metric) {
	if w.Scenario.Per != measure.PerNode {
		return nil
	}

	for _, m := range w.RowMetrics {
		switch {
		case m.IsOfDeliveries():
			metrics = append(metrics, MetricNamed("coverage"))
		case m.WhyNodeLacks != "":
			metrics = append(metrics, MetricNamed("load"))
		}
	}
	return w.withRows(metrics)
}

// withRows returns those of the metrics that have rows in some runs of the sweep.
func (w *Sweep) withRows(metrics []measure.Metric) []measure.Metric {
	return slices.DeleteFunc(metrics, func(m measure.Metric) bool {
		isExpected := w.AnyPoint(func(p Point) bool { return p.Expects(m) })
		return !isExpected || !m.HasRows(w.Scenario.Per) || w.whyNotReal(m, w.Scenario.Per) != ""
	})
}

// defaultRowMetrics returns the metrics of the rows if the user names none, most important first. The caller drops
// those that do not apply.
func (w *Sweep) defaultRowMetrics() (metrics []measure.Metric) {
	hasOverlay := w.AnyPoint(func(p Point) bool {
		return p.Setup.Protocol.HasOverlay() && !p.Setup.Protocol.Membership().FullView
	})
	isAboutMembership := !w.AnyPoint(Point.Publishes) || !w.Scenario.IsGiven("protocol")

	var ofMembership, ofWork []string
	switch w.Scenario.Per {
	case measure.PerTime:
		ofMembership = []string{"view_accuracy", "member_bandwidth"}
		if hasOverlay {
			ofMembership = []string{"in_degree_sd", "clustering", "view_accuracy"}
		}
		ofWork = []string{"agreement", "test_error", "estimate", "true_value", "relative_error", "coverage"}
		if !w.isReal() { // real nodes would have to be polled for it, which makes the steps too long for the coverage
			ofWork = append(ofWork, "traffic")
		}
	case measure.PerNode:
		ofMembership = []string{"view_accuracy"}
		if hasOverlay {
			ofMembership = []string{"in_degree", "view_accuracy"}
		}
		ofWork = []string{"test_error", "estimate", "t", "hop"}
	case measure.PerMessage:
		ofWork = []string{"t_last", "t_avg", "coverage", "rmr"}
		if w.AnyPoint(Point.NeedsDeliveryRatio) {
			ofWork = []string{"t_last", "t_avg", "delivery_ratio", "coverage", "rmr"}
		}
	}

	names := ofWork
	if isAboutMembership && w.AnyPoint(Point.HasMembership) && w.AnyPoint(Point.spreads) {
		names = append(ofMembership, ofWork...)
	}
	if w.Scenario.Per == measure.PerNode {
		names = append(names, "degree", "sent_bytes")
	}

	metrics = w.DefaultObserved()
	for _, name := range names {
		metrics = appendNew(metrics, MetricNamed(name))
	}
	if len(w.withRows(slices.Clone(metrics))) == 0 { // the nodes have neither work nor a membership
		return []measure.Metric{MetricNamed("messages")}
	}
	return metrics
}

// noRowsError returns the error for a metric that has no meaning for the rows of --per.
func (w *Sweep) noRowsError(m measure.Metric) error {
	per := w.Scenario.Per
	reason := map[measure.Per]string{
		measure.PerTime:    "describes a whole run, and has no value at a moment",
		measure.PerNode:    "is not a value that each node has",
		measure.PerMessage: "is not a value that each message has",
	}[per]

	const maxListed = 12
	hint := "gossip help simulate-metrics says which metrics have such rows"
	switch possible := MetricNames(w.withRows(measure.Metrics())); {
	case per != measure.PerTime && len(possible) <= maxListed, per == measure.PerMessage:
		hint = "these runs have " + text.And(possible)
	case m.HasNeed(settings.Spreading) && m.Unit == "time":
		hint = "use coverage, or --per message"
	case m.Family == measure.DetectionTimes:
		hint = "use view_accuracy"
	}
	return problem.Usagef("--per %s: %s %s", per, m.Name, reason).WithHint(hint)
}
