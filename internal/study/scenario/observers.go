package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// This file decides which of a user's observers the runs measure, and with which parameters.

// checkObservable returns an error if the scenario rules out all observers. what names the thing that needs one.
func (s *Scenario) checkObservable(what string) error {
	switch {
	case s.Command != settings.Simulate:
		return problem.Usagef("%s, which measures only simulations", what).WithHint("omit it, or " + simulateHint)
	case s.Text("among") != "":
		return problem.Usagef("%s, which sees all nodes, so --among cannot apply", what).
			WithHint("omit one of them; the observer can choose its nodes with a parameter")
	case s.Per == measure.PerNode, s.Per == measure.PerMessage:
		return problem.Usagef("%s, which measures the whole network, so --per %s cannot apply", what, s.Per).
			WithHint("omit one of them, or use --per time or --per run")
	}
	return nil
}

// observerParamAxis returns the axis for a given parameter of an observer.
func (s *Scenario) observerParamAxis(given param.Setting) (Axis, error) {
	observer, declared := catalog.ObserverWithParam(given.Name)
	if err := s.checkObservable(given.Name + " is a parameter of observer " + observer); err != nil {
		return Axis{}, err
	}
	return s.paramAxis(given, declared, "observer "+observer)
}

// setObservers gives a point the observers that it can have, with the values of their parameters.
func (s *Scenario) setObservers(setup *Setup, values Combination) error {
	if len(catalog.Observers()) == 0 || s.checkObservable("") != nil {
		return nil
	}

	given := make(map[string]string)
	for _, p := range s.Params {
		given[p.Name] = values[s.paramKey(p.Name)].Text
	}

	for _, info := range catalog.Observers() {
		parsed, err := info.Parse(given)
		if err != nil {
			return problem.AsUsage(err)
		}
		setup.Observers = append(setup.Observers, measure.Observer{ObserverInfo: info, Values: parsed})
	}
	return nil
}

// observerSettings lists the parameters of the observers.
func (s *Scenario) observerSettings(values Combination, observers []measure.Observer) (all []Setting) {
	for _, o := range observers {
		for _, used := range o.Values.Settings() {
			key := observerParamPrefix + used.Name
			all = append(all, Setting{
				Name:    key,
				Value:   paramValue(o.Params[param.Index(o.Params, used.Name)], used.Value, values[key]),
				Owner:   "observer",
				IsMinor: !s.Params.Has(used.Name) && !s.ShowsAll,
			})
		}
	}
	return all
}

// DefaultObserved returns the metrics of observers that the results show although no flag names them. Those of an
// observer with a swept parameter come first.
func (w *Sweep) DefaultObserved() []measure.Metric {
	s := w.Scenario
	choosesColumns := s.Metrics != nil || (s.Per != "" && s.Metric != "" && !s.ShowsAll)
	if choosesColumns || s.isInternal {
		return nil
	}

	var ofSwept, ofOthers []measure.Metric
	for _, o := range w.Points[0].Setup.Observers {
		if w.sweptParamOf(o.ObserverInfo) != "" {
			ofSwept = append(ofSwept, metricsOf(o.ObserverInfo)...)
		} else {
			ofOthers = append(ofOthers, metricsOf(o.ObserverInfo)...)
		}
	}
	return append(ofSwept, ofOthers...)
}

func metricsOf(o gossip.ObserverInfo) (metrics []measure.Metric) {
	for _, m := range o.Metrics {
		metrics = append(metrics, MetricNamed(m.Name))
	}
	return metrics
}

// sweptParamOf returns the name of the first swept parameter of an observer, or "" if it has none.
func (w *Sweep) sweptParamOf(o gossip.ObserverInfo) string {
	for _, p := range o.Params {
		if w.Sweeps(observerParamPrefix + p.Name) {
			return p.Name
		}
	}
	return ""
}

// checkObserved refuses the metric of an observer if the scenario rules out observers.
func (w *Sweep) checkObserved(metrics ...measure.Metric) error {
	i := slices.IndexFunc(metrics, measure.Metric.IsObserved)
	if i < 0 {
		return nil
	}
	return w.Scenario.checkObservable(metrics[i].Name + " is a metric of " + metrics[i].Owner())
}

// checkObserverParams looks for given parameters of observers that have none of the requested metrics. It refuses a
// sweep over such a parameter, whose points would all be equal, and adds a note for a single value.
func (w *Sweep) checkObserverParams(requested []measure.Metric) error {
	for _, o := range catalog.Observers() {
		if slices.ContainsFunc(requested, func(m measure.Metric) bool { return o.HasMetric(m.Name) }) {
			continue
		}

		reason := "the results show no metric of observer " + o.Name
		if name := w.sweptParamOf(o); name != "" {
			return problem.Usagef("the sweep over %s has no effect, because %s", name, reason).
				WithHint("add " + text.Or(MetricNames(metricsOf(o))) + " to --metrics")
		}
		for _, p := range o.Params {
			if w.Scenario.Params.Has(p.Name) {
				w.warnUnused(fmt.Sprintf("%s has no effect, because %s", p.Name, reason))
			}
		}
	}
	return nil
}
