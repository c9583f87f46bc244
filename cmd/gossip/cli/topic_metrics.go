package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/plugin/catalog"
)

func newMetricsTopic(c *cli) *cobra.Command {
	metrics := measure.Metrics()
	var pooled []string
	for _, m := range metrics {
		if m.IsPooled {
			pooled = append(pooled, m.Name)
		}
	}

	introduction := "The metrics that gossip simulate reports, with their units. Times are in seconds, or in rounds " +
		"with --synchronous. Tables show short times in ms or µs, and fractions in percent; JSON and CSV do not. " +
		"Live nodes are those that are alive at the end of the run. With several messages, a " +
		"per-message metric is the mean over the messages that have a value, but " + text.And(pooled) + " take all " +
		"deliveries together. A metric has no value in a run in which its event does not occur, such as t_100 if a " +
		"node is never reached. With -o json, each metric also has the source of its definition.\n\n" +
		"After its unit, each metric lists the rows that it can have besides --per run. With --per time, a metric " +
		"has the value that a run would report if it ended then, and packets and bytes are rates.\n\n" +
		"A metric with rows per node is a value of nodes. Its name gives the mean over the live nodes. Add _min, " +
		"_max, _sd or a percentile for another statistic, as in estimate_min, sent_bytes_max or t_95.\n\n" +
		"For failure detection, see detect_first, detect_dead, detect_last, false_positives and " +
		"false_alarm_rate under \"Runs with a membership other than static\".\n"

	parts := []string{introduction}
	for _, observer := range catalog.Observers() {
		parts = append(parts, observerHelp(observer))
	}
	for _, group := range measure.Groups() {
		parts = append(parts, "\n"+group.Title+":\n\n")
		for _, m := range metrics {
			if m.Group() == group {
				parts = append(parts, metricEntry(m))
			}
		}
	}
	help := strings.Join(parts, "")
	return newTopic(c, "simulate-metrics", "The metrics that simulations report", help, metrics)
}

// observerHelp lists the metrics and the parameters of an observer.
func observerHelp(observer gossip.ObserverInfo) string {
	help := "\nObserver " + observer.Name + ", which measures the whole network in any simulation:\n\n"
	for _, declared := range observer.Metrics {
		m, _ := measure.LookupMetric(declared.Name)
		help += metricEntry(m)
	}

	if len(observer.Params) > 0 {
		help += "\nIts parameters, for --param:\n\n"
	}
	for _, p := range observer.Params {
		help += entry(p.Name, fmt.Sprintf("%s; %s (default %s)", p.Doc, p.Bounds(), p.Default))
	}
	return help
}

func metricEntry(m measure.Metric) string {
	definition := m.Definition
	if m.Unit != "" {
		definition += " [" + m.Unit + "]"
	}
	return entry(m.Name, definition+rowsText(m))
}

// rowsText lists the kinds of rows that a metric has, as in " (per time, node)".
func rowsText(m measure.Metric) string {
	var kinds []string
	for _, per := range []measure.Per{measure.PerTime, measure.PerNode, measure.PerMessage} {
		if m.HasRows(per) {
			kinds = append(kinds, string(per))
		}
	}

	if kinds == nil {
		return ""
	}
	return " (per " + strings.Join(kinds, ", ") + ")"
}
