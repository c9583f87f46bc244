package scenario

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
)

// CanHave reports whether runs of the point can have a value of a metric.
func (p Point) CanHave(m sim.Metric) bool {
	return settings.Unmet(m.Needs(), "", &p.Setup.Network) == nil
}

// Expects reports whether runs of the point should have a value of a metric. For example, a run without a crash is not
// expected to have a detection time.
func (p Point) Expects(m sim.Metric) bool {
	return p.CanHave(m) && settings.Unmet(m.Wants(), "", &p.Setup.Network) == nil
}

// CheckMetrics refuses a chosen metric that no run can have.
func (w *Sweep) CheckMetrics() error {
	for _, m := range w.Scenario.Metrics {
		if err := w.checkMetric("--metrics", m); err != nil {
			return err
		}
	}

	if w.Scenario.Metric == "" {
		return nil
	}
	m, err := lookupMetric(w.Scenario.Metric)
	if err != nil {
		return problem.Usagef("--metric: %v", err)
	}
	w.Scenario.Metric = m.Name
	return w.checkMetric("--metric", m)
}

// checkMetric refuses a metric if no point meets its Needs. flag is the flag that has chosen the metric.
func (w *Sweep) checkMetric(flag string, m sim.Metric) error {
	points := w.networks()
	unmet, err := settings.CountUnmet(m.Needs(), flag+" "+m.Name, points)
	if unmet == len(points) {
		return err
	}
	return nil
}

// setMetrics parses the value of --metrics into the scenario, and returns the value unchanged.
func (s *Scenario) setMetrics(list string) (_ string, err error) {
	s.Metrics = nil
	s.ShowsAll = text.SameName(list, "all")
	if !s.ShowsAll {
		s.Metrics, err = parseMetrics(list)
	}
	return list, err
}

// parseMetrics reads names of metrics, separated by commas.
func parseMetrics(text string) ([]sim.Metric, error) {
	var chosen []sim.Metric
	for name := range strings.SplitSeq(text, ",") {
		m, err := lookupMetric(strings.TrimSpace(name))
		if err != nil {
			return nil, err
		}
		if slices.Contains(chosen, m) {
			return nil, fmt.Errorf("%s is listed twice", name)
		}
		chosen = append(chosen, m)
	}
	return chosen, nil
}

// MetricNames returns the name of each metric.
func MetricNames(metrics []sim.Metric) []string {
	var names []string
	for _, m := range metrics {
		names = append(names, m.Name)
	}
	return names
}

func lookupMetric(name string) (sim.Metric, error) {
	if m, found := sim.LookupMetric(name); found {
		return m, nil
	}

	names := MetricNames(sim.Metrics())
	if i := slices.Index(names, text.Respell(name, names)); i >= 0 {
		return sim.Metrics()[i], nil
	}
	hint := text.Suggest(name, names, "gossip help simulate-metrics lists the metrics")
	return sim.Metric{}, fmt.Errorf("unknown metric %q; %s", name, hint)
}

// MetricNamed returns a metric that is known to exist.
func MetricNamed(name string) sim.Metric {
	m, _ := lookupMetric(name)
	return m
}
