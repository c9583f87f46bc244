package realrun

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/internal/core/param"
	"gossip/internal/model/filler"
	"gossip/internal/model/link"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/report"
	"gossip/internal/study/scenario"
)

// Compared is what compare prints with -o json.
type Compared struct {
	Topology   record.Topology   `json:"topology"`
	NumNodes   int               `json:"num_nodes"`
	Protocol   string            `json:"protocol"`
	Module     string            `json:"module,omitempty"` // see version.Module
	Membership string            `json:"membership"`
	Params     map[string]string `json:"params"`

	Seed    uint64 `json:"seed"`         // the seed of the graph and of the first simulated run
	Latency string `json:"latency"`      // in the syntax of --latency
	From    string `json:"latency_from"` // says in words where Latency comes from
	link.Texts
	Loss float64 `json:"loss"` // 0 to 1

	Agree   bool             `json:"agree"` // no metric has the verdict DIFFERENT
	Metrics []comparedMetric `json:"metrics"`
	FileIDs []int            `json:"file_ids,omitempty"` // see topology.Graph.FileIDs

	Byzantine   []int `json:"byzantine,omitempty"`
	Subscribers []int `json:"subscribers,omitempty"` // absent if all nodes subscribe

	Compress bool `json:"compress,omitempty"`
	Entropy  *int `json:"entropy,omitempty"` // the entropy of the texts in bits per byte, if they are random
	singleRunComparison

	Scenario map[string]string `json:"scenario"` // see settings.Network.Texts

	links       []param.Setting // the link settings, for the text output
	queueParams []param.Setting // the parameters with ZeroWithoutQueues that are on, for the text output
	published   int             // the number of messages in each run
	unconverged error           // set if the real nodes did not compute the mean in time
}

// comparedMetric holds the value of a metric in the real network and in the simulated runs. Simulated, Low and High
// are nil if the simulated runs lack the metric.
type comparedMetric struct {
	Name      string   `json:"name"`
	Unit      string   `json:"unit"`
	Real      float64  `json:"real"`
	Simulated *float64 `json:"simulated"` // the mean of the simulated runs
	Low       *float64 `json:"low"`       // 95 % of the runs are between Low and High
	High      *float64 `json:"high"`
	Verdict   verdict  `json:"verdict"`
}

// verdict says whether the real value of a metric could be the result of a simulated run.
type verdict string

// A metric is deterministic if the graph and the protocol alone determine it. Such a metric is equal or different;
// any other metric is inside or outside.
const (
	equal     verdict = "equal"     // the real value equals the simulated value
	different verdict = "DIFFERENT" // the real value differs from the simulated value, so something is wrong
	inside    verdict = "inside"    // the real value is within the range of 95 % of the simulated runs
	outside   verdict = "outside"   // the real value is outside that range, because of CPU time or by chance
)

// newCompared compares the real metrics with those of the simulated runs. simulated and irregular are results of
// Comparison.simulate, with the usual and with irregular latencies.
func newCompared(c *Comparison, real measure.Result, simulated, irregular map[string][]float64) Compared {
	r := Compared{
		Topology:    layout.TopologyOf(c.Topology),
		NumNodes:    c.Graph.Len(),
		FileIDs:     c.Graph.FileIDs(),
		Protocol:    c.Protocol.Info().Name,
		Params:      param.ByName(c.Protocol.Settings()),
		Membership:  c.Protocol.Membership().Name,
		Module:      version.Module(),
		Seed:        c.Topology.Seed,
		Latency:     c.Links.Latency.String(),
		From:        c.latencyFrom,
		Loss:        c.Links.Loss,
		Texts:       c.Links.Texts(),
		Scenario:    c.Texts(),
		links:       settings.LinkTexts(c.Links),
		Byzantine:   c.byzantine,
		Subscribers: c.subscribers,
		Compress:    c.Node.Compress,
		Entropy:     c.Load.Entropy,
	}

	if c.Protocol.Info().SpreadsMessages() {
		r.published = c.Load.Count
	}
	for _, p := range c.Protocol.Params() {
		if value := r.Params[p.Name]; p.ZeroWithoutQueues && value != "0" {
			r.queueParams = append(r.queueParams, param.Setting{Name: p.Name, Value: value})
		}
	}

	for metric, value := range real.Values {
		if metric.Comparison == measure.NotCompared {
			continue
		}

		m := comparedMetric{
			Name:    metric.Name,
			Unit:    strings.Replace(metric.ForJSON().Unit, "time", "s", 1), // the unit of time is a second here
			Real:    value,
			Verdict: outside, // unless one of the comparisons below changes it
		}
		m.compareWithRange(simulated[metric.Name])
		if c.canBeDeterministic(metric) {
			m.compareExactly(slices.Concat(simulated[metric.Name], irregular[metric.Name]))
		}
		r.Metrics = append(r.Metrics, m)
	}

	r.Agree = !slices.ContainsFunc(r.Metrics, func(m comparedMetric) bool { return m.Verdict == different })
	return r
}

// compareWithRange sets the mean and the range of the simulated runs. If the real value is in that range, it sets the
// verdict to inside. runs holds the value of each run, ascending.
func (m *comparedMetric) compareWithRange(runs []float64) {
	if len(runs) == 0 {
		return
	}

	m.Simulated = new(report.StatOf(runs).Mean)
	m.Low = &runs[len(runs)*25/1000]       // the 2.5th percentile
	m.High = &runs[(len(runs)-1)*975/1000] // the 97.5th percentile
	if m.Real >= *m.Low && m.Real <= *m.High {
		m.Verdict = inside
	}
}

// compareExactly sets the verdict to equal or different if the metric is deterministic. A metric is deterministic if
// it has the same value in all simulated runs, both with the usual and with irregular latencies.
func (m *comparedMetric) compareExactly(runs []float64) {
	isInAllRuns := len(runs) == 2*simulatedRuns // with both kinds of latencies
	if !isInAllRuns || !areAllEqual(runs) {
		return
	}

	m.Verdict = different
	if report.NearlyEqual(m.Real, runs[0]) {
		m.Verdict = equal
	}
}

func areAllEqual(values []float64) bool {
	return report.NearlyEqual(slices.Min(values), slices.Max(values))
}

// canBeDeterministic reports whether a metric may count as deterministic. For some metrics, real processes can differ
// even though all simulated runs have the same value.
func (c *Comparison) canBeDeterministic(metric measure.Metric) bool {
	switch {
	case c.Node.Compress && metric.Unit == "bytes":
		return false // the size of a frame depends on the digits of the times in it
	case c.Protocol.Info().Learns():
		return false // real nodes are asked at an arbitrary moment of a cycle
	case c.hasChance:
		// A rare outcome, such as a node that a rumor misses, can be absent from all simulated runs.
		return c.isGuaranteed(metric)
	}
	return true
}

// isGuaranteed reports whether a metric has the same value whatever the random choices are.
func (c *Comparison) isGuaranteed(metric measure.Metric) bool {
	if metric.Family == measure.Coverage {
		isLossless := !c.Links.LosesPackets() && len(c.byzantine) == 0
		return guaranteesCoverage(c.Protocol, isLossless)
	}
	return metric.Comparison == measure.Guaranteed
}

// Disagreement returns an error if a deterministic metric differs, or if the real nodes did not converge.
func (r Compared) Disagreement() error {
	if r.unconverged != nil {
		return r.unconverged
	}
	if r.Agree {
		return nil
	}
	return &problem.Error{
		Kind: problem.Missed,
		Text: "the real network differs from the simulator in a deterministic metric",
		Hint: "see the rows marked DIFFERENT; the same --seed generates the same topology again",
	}
}

func (r Compared) WriteText(p text.Page) error {
	if r.unconverged != nil {
		return nil // there are no metrics, and Disagreement says why
	}

	p.Printf("%s\n\n", strings.Join(text.Wrap(r.headline(), text.Width), "\n"))
	err := r.writeMetrics(p)
	r.writeSettings(p)
	return err
}

// headline says what ran, and how many messages the counts of packets and bytes cover.
func (r Compared) headline() string {
	protocols := r.Protocol
	if r.Membership != catalog.Static {
		protocols += " with " + r.Membership
	}

	totals := ""
	if r.published > 1 {
		totals = "totals of " + text.Count(r.published, "message") + ", "
	}

	graph := text.Printable(scenario.TopologyName(r.Topology.Kind))
	return fmt.Sprintf("%s on %s, %s; %sseed %d", protocols, text.Count(r.NumNodes, "node"), graph, totals, r.Seed)
}

// writeSettings writes the settings that the headline lacks.
func (r Compared) writeSettings(p text.Page) {
	var details text.Details
	details.Add("module", r.Module)
	r.addLinkRows(&details, p)
	for _, s := range r.queueParams {
		details.Add(s.Name, s.Value)
	}
	if r.Byzantine != nil {
		details.Add("Byzantine", text.Nodes(r.Byzantine)+", not counted")
	}
	if r.Subscribers != nil {
		details.Add("subscribers", text.Nodes(r.Subscribers))
	}
	if r.Compress {
		details.Add("compression", "on; bytes differ a little, because messages have other times")
	}
	if r.Entropy != nil {
		details.Add("texts", filler.Describe(*r.Entropy))
	}
	details.Write(p)
}

// addLinkRows adds the latency and the other link settings to the details.
func (r Compared) addLinkRows(details *text.Details, p text.Page) {
	latency := r.Latency
	isLatencyGiven := slices.ContainsFunc(r.links, func(s param.Setting) bool { return s.Name == "latency" })
	if isLatencyGiven {
		latency = p.AsTyped("latency", latency)
	}
	hasOnlyTable := r.Table != "" && latency == "0s"
	if !hasOnlyTable {
		details.Add("latency", latency+" ("+r.From+")")
	}
	if r.Table != "" {
		details.Add("latency table", text.Printable(r.Table))
	}

	nameToTitle := strings.NewReplacer(
		"latency-between", "between zones",
		"latency-", "",
		"-", " ",
	)
	for _, setting := range r.links {
		if setting.Name != "latency" {
			value := p.AsTyped(setting.Name, setting.Value)
			details.Add(nameToTitle.Replace(setting.Name), text.Printable(value))
		}
	}
}

// writeMetrics writes the table of metrics. It leaves out the units if the table would be too wide with them.
func (r Compared) writeMetrics(p text.Page) error {
	withUnits := text.Table{Keys: 1}
	withoutUnits := text.Table{Keys: 1}
	for _, row := range r.metricRows() {
		withUnits.Row(row...)
		withoutUnits.Row(row[:len(row)-1]...)
	}

	if withUnits.Fits() {
		return withUnits.Write(p)
	}
	return withoutUnits.Write(p)
}

// metricRows returns the cells of the table of metrics, beginning with its head. The last column has the units.
func (r Compared) metricRows() [][]string {
	rows := [][]string{{"METRIC", "REAL", "SIMULATED", "95% OF RUNS", "VERDICT", "UNIT"}}
	for _, m := range detectionFirst(r.Metrics) {
		format := text.FourDigits
		unit := m.Unit
		switch unit {
		case "s": // a time may be only microseconds, so each value gets its own unit
			format = func(s float64) string { return text.ShortTime(time.Duration(s * 1e9)) }
			unit = "time"
		case "fraction":
			format = report.Percentage
		case measure.TrafficUnitInJSON:
			unit = measure.TrafficUnit
		}

		simulated, between := "-", "-"
		if m.Simulated != nil {
			simulated = format(*m.Simulated)
			between = format(*m.Low) + " to " + format(*m.High)
		}
		rows = append(rows, []string{m.Name, format(m.Real), simulated, between, string(m.Verdict), unit})
	}
	return rows
}

// detectionFirst puts the metrics of failure detection before the others.
func detectionFirst(metrics []comparedMetric) []comparedMetric {
	var first, others []comparedMetric
	for _, m := range metrics {
		if isDetectionMetric(m.Name) {
			first = append(first, m)
		} else {
			others = append(others, m)
		}
	}
	return append(first, others...)
}

func isDetectionMetric(metric string) bool {
	return scenario.MetricNamed(metric).IsIn(measure.DetectionTimes, measure.Suspicions, measure.FalseDeaths)
}
