package realrun

import (
	"slices"
	"strconv"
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
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/report"
)

// Compared is what compare prints with -o json.
type Compared struct {
	Topology   record.Topology   `json:"topology"`
	NumNodes   int               `json:"num_nodes"`
	Protocol   string            `json:"protocol"`
	Module     string            `json:"module,omitempty"` // see version.Module
	Membership string            `json:"membership"`
	Params     map[string]string `json:"params"`
	Seed       uint64            `json:"seed"`    // of the graph and of the first simulated run
	Latency    string            `json:"latency"` // as --latency takes it
	From       string            `json:"latency_from"`
	link.Texts
	Loss    float64          `json:"loss"`  // 0 to 1
	Agree   bool             `json:"agree"` // no metric is different
	Metrics []comparedMetric `json:"metrics"`
	FileIDs []int            `json:"file_ids,omitempty"` // see topology.Graph.FileIDs

	Byzantine   []int `json:"byzantine,omitempty"`
	Subscribers []int `json:"subscribers,omitempty"` // absent if all nodes subscribe

	Compress bool `json:"compress,omitempty"`
	Entropy  *int `json:"entropy,omitempty"` // of the texts in bits per byte, if they are random
	singleRunComparison

	Scenario map[string]string `json:"scenario"` // see settings.Network.Texts

	links       []param.Setting
	unconverged error // set if the real nodes did not compute the mean in time
}

// comparedMetric is a metric of the real network beside those of the simulated runs, if they have it.
type comparedMetric struct {
	Name      string   `json:"name"`
	Unit      string   `json:"unit"`
	Real      float64  `json:"real"`
	Simulated *float64 `json:"simulated"` // the mean
	Low       *float64 `json:"low"`       // 95 % of the runs are between Low and High
	High      *float64 `json:"high"`
	Verdict   verdict  `json:"verdict"`
}

// verdict says whether the real metric could be that of a simulated run.
type verdict string

const (
	equal     verdict = "equal"     // to what the graph and the protocol determine
	different verdict = "DIFFERENT" // from that, so something is wrong
	inside    verdict = "inside"    // the range of most simulated runs
	outside   verdict = "outside"   // of that range: processors matter, or it is chance
)

// newCompared compares the real metrics with those of simulated runs, which are ascending. What is the same
// in all runs, also with irregular latencies, only the graph and the protocol determine.
func newCompared(c *Comparison, real sim.Result, simulated, irregular map[string][]float64) Compared {
	r := Compared{
		Topology: layout.TopologyOf(c.Topology), NumNodes: c.Graph.Len(), FileIDs: c.Graph.FileIDs(),
		Protocol: c.Protocol.Info().Name, Params: param.ByName(c.Protocol.Settings()),
		Membership: c.Protocol.Membership().Name, Module: version.Module(),
		Seed: c.Topology.Seed, Latency: c.Links.Latency.String(), From: c.latencyFrom,
		Loss: c.Links.Loss, Texts: c.Links.Texts(), Scenario: c.Texts(), links: settings.LinkTexts(c.Links),
		Byzantine: c.byzantine, Subscribers: c.subscribers, Compress: c.Node.Compress, Entropy: c.Load.Entropy,
	}
	for metric, value := range real.Values {
		if metric.Name == "node_hours" {
			continue // it says how long each side was watched, and nothing about the protocol
		}
		m := comparedMetric{Name: metric.Name, Unit: strings.Replace(metric.Unit, "time", "s", 1), Real: value,
			Verdict: outside}
		if runs := simulated[metric.Name]; len(runs) > 0 {
			m.Simulated = new(report.StatOf(runs).Mean)
			m.Low, m.High = &runs[len(runs)*25/1000], &runs[(len(runs)-1)*975/1000]
			if value >= *m.Low && value <= *m.High {
				m.Verdict = inside
			}
		}
		runs := slices.Concat(simulated[metric.Name], irregular[metric.Name])
		// No graph determines the links of a membership, but its promise holds.
		canBeFixed := !c.Protocol.HasMembership() || metric.Name == "components" ||
			metric.Name == "coverage" && c.Protocol.Info().Reliable
		if c.Node.Compress && strings.HasSuffix(metric.Name, "_bytes") {
			canBeFixed = false // the size of a frame depends on the digits of the times in it
		}
		if c.Protocol.Info().Learns() {
			canBeFixed = false // real nodes are asked at some moment of a cycle
		}
		if canBeFixed && len(runs) == 2*simulatedRuns &&
			report.NearlyEqual(slices.Min(runs), slices.Max(runs)) {
			m.Verdict = different
			if report.NearlyEqual(value, runs[0]) {
				m.Verdict = equal
			}
		}
		r.Metrics = append(r.Metrics, m)
	}
	r.Agree = !slices.ContainsFunc(r.Metrics, func(m comparedMetric) bool { return m.Verdict == different })
	return r
}

// Disagreement returns an error if a deterministic metric differs, or if the real nodes did not converge.
func (r Compared) Disagreement() error {
	if r.Agree || r.unconverged != nil {
		return r.unconverged
	}
	return &problem.Error{Kind: problem.Missed,
		Text: "the real network differs from the simulator in a deterministic metric",
		Hint: "see the rows marked DIFFERENT; the same --seed generates the same topology again"}
}

func (r Compared) WriteText(p text.Page) error {
	if r.unconverged != nil {
		return nil // there are no metrics, and Disagreement says why
	}
	var head text.Table
	head.Row("network", text.Printable(r.Topology.Kind)+", "+text.Amount(r.NumNodes, "node")+", seed "+
		strconv.FormatUint(r.Seed, 10))
	head.Row("protocol", r.Protocol)
	if r.Module != "" {
		head.Row("module", r.Module)
	}
	if r.Membership != catalog.Static {
		head.Row("membership", r.Membership)
	}
	if slices.ContainsFunc(r.links, func(s param.Setting) bool { return s.Name == "latency" }) { // it is not measured
		r.Latency = p.AsTyped("latency", r.Latency)
	}
	if r.Table == "" || r.Latency != "0s" {
		head.Row("latency", r.Latency+" ("+r.From+")")
	}
	if r.Table != "" {
		head.Row("latency table", text.Printable(r.Table))
	}
	titles := strings.NewReplacer("latency-between", "between zones", "latency-", "", "-", " ")
	for _, setting := range r.links {
		if setting.Name != "latency" {
			head.Row(titles.Replace(setting.Name), text.Printable(p.AsTyped(setting.Name, setting.Value)))
		}
	}
	if r.Byzantine != nil {
		head.Row("Byzantine", text.Nodes(r.Byzantine)+", not counted")
	}
	if r.Subscribers != nil {
		head.Row("subscribers", text.Nodes(r.Subscribers))
	}
	if r.Compress {
		head.Row("compression", "on; bytes differ a little, because messages have other times")
	}
	if r.Entropy != nil {
		head.Row("", "for "+filler.Describe(*r.Entropy))
	}
	head.Write(p)
	p.Printf("\n")
	var t text.Table
	t.Row("METRIC", "REAL", "SIMULATED", "95% OF RUNS", "", "UNIT")
	for _, m := range detectionFirst(r.Metrics) {
		format, unit := text.FourDigits, m.Unit
		if unit == "s" { // it may be microseconds
			format, unit = func(s float64) string { return text.ShortTime(time.Duration(s * 1e9)) }, "time"
		}
		simulated, between := "-", "-"
		if m.Simulated != nil {
			simulated, between = format(*m.Simulated), format(*m.Low)+" to "+format(*m.High)
		}
		t.Row(m.Name, format(m.Real), simulated, between, string(m.Verdict), unit)
	}
	return t.Write(p)
}

// detectionFirst puts the metrics of failure detection before the others.
func detectionFirst(metrics []comparedMetric) []comparedMetric {
	var first, others []comparedMetric
	for _, m := range metrics {
		if isOfDetection(m.Name) {
			first = append(first, m)
		} else {
			others = append(others, m)
		}
	}
	return append(first, others...)
}

func isOfDetection(metric string) bool {
	return strings.HasPrefix(metric, "detect_") || strings.HasPrefix(metric, "false_")
}
