package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// metricGroup holds the metrics that the same kinds of run report.
type metricGroup struct {
	title   string
	prefix  string // a prefix of the metrics' definitions that the title makes redundant
	metrics []measure.Metric
}

// metricGroups returns the metrics of the simulator, each in one group. It omits those of observers.
func metricGroups() []metricGroup {
	const (
		spreading = iota
		aggregation
		learning
		anyProtocol
		graph
		membership
		writes
		ownedByPlugin
	)
	groups := []metricGroup{
		spreading:     {title: "Protocols that spread messages"},
		aggregation:   {title: "Protocols that compute a mean or a median", prefix: "aggregation: "},
		learning:      {title: "Protocols that train a model", prefix: "learning: "},
		anyProtocol:   {title: "All protocols"},
		graph:         {title: "The graph of the live nodes and their peers, at the end of any run", prefix: "graph: "},
		membership:    {title: "Runs with a membership other than static", prefix: "membership: "},
		writes:        {title: "Runs that write shared state", prefix: "shared state: "},
		ownedByPlugin: {title: "Single protocols and memberships"},
	}

	for _, m := range measure.Metrics() {
		var group *metricGroup
		switch {
		case m.IsObserved():
			continue
		case m.Owner() != "":
			group = &groups[ownedByPlugin]
		case m.IsOfGraph() && !m.HasNeed(settings.Membership):
			group = &groups[graph]
		case m.HasNeed(settings.Membership):
			group = &groups[membership]
		case m.HasNeed(settings.Learning):
			group = &groups[learning]
		case m.HasNeed(settings.Writes):
			group = &groups[writes]
		case m.HasNeed(settings.Aggregation):
			group = &groups[aggregation]
		case m.HasNeed(settings.Spreading):
			group = &groups[spreading]
		default:
			group = &groups[anyProtocol]
		}

		m.Doc = strings.TrimPrefix(m.Doc, group.prefix)
		group.metrics = append(group.metrics, m)
	}
	return slices.DeleteFunc(groups, func(g metricGroup) bool { return g.metrics == nil })
}

func newMetricsTopic(c *cli) *cobra.Command {
	introduction := "The metrics that gossip simulate reports, with their units. Times are in seconds, or in rounds " +
		"with --synchronous. Live nodes are those that are alive at the end of the run. With several messages, a " +
		"per-message metric is the mean over the messages, but rmr, ldh and mean_hop take all deliveries " +
		"together. A metric has no value in a run in which its event does not occur, such as t_100 if a " +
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
	for _, group := range metricGroups() {
		parts = append(parts, "\n"+group.title+":\n\n")
		for _, m := range group.metrics {
			parts = append(parts, metricEntry(m))
		}
	}
	help := strings.Join(parts, "")
	return newTopic(c, "simulate-metrics", "The metrics that simulations report", help, measure.Metrics())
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
	definition := m.Doc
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
