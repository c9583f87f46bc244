package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/plugin/catalog"
)

// metricsIntroduction is a format whose argument lists the metrics that pool the deliveries of all messages.
const metricsIntroduction = `
These are the metrics that gossip simulate reports. Choose them with --metrics, as in --metrics coverage,t_last.
Each definition ends with the unit in brackets, and with the values of --per that the metric supports besides run.

Times are in seconds, or in rounds with --synchronous. Tables show short times in ms or µs, and fractions in percent;
JSON and CSV do not. Live nodes are those that are alive at the end of the run, and honest nodes are those without
the fault drop, corrupt or lie.

A metric has no value in a run in which its event does not occur, such as t_100 if a node is never reached. If a run
has several messages, a metric of messages is the mean over those that have a value. The exceptions are %s, which
take all deliveries together.

If a metric supports --per node, each node has its own value, and the plain name gives the mean over the live nodes.
Add _min, _max, _sd or a percentile for another statistic, as in estimate_min, sent_bytes_max or t_95.

With --per time, each row has the value that the run would report if it ended at that time. Packets and bytes are
then given as rates.

For failure detection, see detect_first, detect_dead, detect_last, false_positives and false_positive_rate under "Runs
with a membership other than static". With -o json, this help also gives the source of each definition.
`

func newMetricsTopic(c *running.Command) *cobra.Command {
	metrics := measure.Metrics()
	var pooled []string
	for _, m := range metrics {
		if m.IsPooled {
			pooled = append(pooled, m.Name)
		}
	}

	introduction := fmt.Sprintf(metricsIntroduction, text.And(pooled))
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

	var inJSON []measure.Metric
	for _, m := range metrics {
		inJSON = append(inJSON, m.ForJSON())
	}
	return newTopic(c, "simulate-metrics", "The metrics that simulations report", help, inJSON)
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
		help += helppage.Entry(p.Name, fmt.Sprintf("%s; %s (default %s)", p.Doc, p.Bounds(), p.Default))
	}
	return help
}

func metricEntry(m measure.Metric) string {
	definition := m.Definition
	if m.Unit != "" {
		definition += " [" + m.Unit + "]"
	}
	return helppage.Entry(m.Name, definition+rowsText(m))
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
