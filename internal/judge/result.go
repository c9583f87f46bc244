package judge

import (
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// Result is the verdict on a run, with its figures. Its fields are the JSON output; see doc/reference/judge.md.
type Result struct {
	Outcome Outcome `json:"verdict"`
	IsValid bool    `json:"valid"` // there are no problems, and so all limits are met
	verdict.Verdict
	Limits []Check `json:"limits"`

	Availability float64     `json:"availability"` // the fraction of the operations that succeeded
	Rate         Rate        `json:"rate"`
	Messages     Messages    `json:"messages"`
	Down         []int       `json:"down"`        // the nodes that are down at the end, and so have no final read
	RecoveryMS   float64     `json:"recovery_ms"` // how long the recovery took
	StaleReads   []StaleRead `json:"stale_reads,omitempty"`

	*Explanation          // nil for a workload without values
	Run          Settings `json:"run"`

	cfg           Config
	timeline      fault.Timeline
	end, recovery time.Duration
}

// Outcome is the verdict in one word.
type Outcome string

// A run with problems is inconclusive if the load of the machine may have caused all of them.
const (
	Valid        Outcome = "valid"
	Invalid      Outcome = "invalid"
	Inconclusive Outcome = "inconclusive"
)

// Rate is in operations per second, without the final reads.
type Rate struct {
	Target  float64 `json:"target"`
	Reached float64 `json:"reached"`
}

// Messages counts the messages without a client at either end, those of services and dropped ones included.
type Messages struct {
	Total        int     `json:"total"`
	Dropped      int     `json:"dropped"`
	Bytes        int64   `json:"bytes"`
	PerOperation float64 `json:"per_op"`
}

// Settings repeats what was run.
type Settings struct {
	Program  []string `json:"program"`
	Workload string   `json:"workload"`
	Topology string   `json:"topology"`
	Nodes    int      `json:"num_nodes"`
	Clients  int      `json:"concurrency"`
	Seed     uint64   `json:"seed"`
	Latency  string   `json:"latency"`
	link.Texts
	Loss       float64  `json:"loss"`
	Faults     []string `json:"faults"`
	DurationMS float64  `json:"duration_ms"`
	RecoveryMS float64  `json:"recovery_ms"`

	Scenario map[string]string `json:"scenario"` // see settings.Network.Texts
}

// result judges a finished run.
func (h *host) result() *Result {
	cfg, net := h.cfg, &h.network
	r := &Result{Verdict: h.workload.judge(&h.history), Down: []int{}, Run: cfg.settings(),
		cfg: cfg, timeline: h.timeline, end: h.elapsed(), recovery: h.recovery,
		RecoveryMS: text.Milliseconds(h.recovery)}
	operations := float64(max(r.Operations.Total, 1))
	r.Availability = float64(r.Operations.OK) / operations
	r.Rate = Rate{Target: cfg.Rate, Reached: cfg.Rate * float64(h.clients.next) / float64(len(h.clients.plan))}
	r.Messages = Messages{Total: net.packets, Dropped: net.dropped, Bytes: net.bytes,
		PerOperation: float64(net.packets) / operations}
	for _, n := range h.nodes {
		if n.instance == nil {
			r.Down = append(r.Down, n.id)
		}
	}
	r.checkLimits(cfg.Limits)
	r.IsValid, r.Outcome, r.StaleReads = len(r.Problems) == 0, Invalid, h.findStaleReads(r.Problems)
	if h.weighLoad(r) {
		r.Outcome = Inconclusive
	} else if r.IsValid {
		r.Outcome = Valid
	}
	h.addWarnings(r)
	h.warnOfIneffectiveFaults(r)
	h.warnOfSplitTopology(r)
	if h.workload.hasValues() && len(h.history.Adds) > 0 {
		r.explain(&h.history)
		h.warnOfCrashedCopies(r)
	}
	return r
}

func (c *Config) settings() Settings {
	s := Settings{Program: c.Program, Workload: text.Respell(c.Workload, Workloads()), Topology: c.Spec.Kind,
		Nodes: c.Graph.Len(), Clients: c.clients(), Seed: c.Spec.Seed,
		Latency: c.Network.Latency.String(), Texts: c.Network.Texts(),
		Loss: c.Network.Loss, Faults: []string{}, Scenario: (&settings.Network{Links: c.Network}).Texts(),
		DurationMS: text.Milliseconds(c.Duration), RecoveryMS: text.Milliseconds(c.Recovery)}
	for _, f := range c.Faults {
		s.Faults = append(s.Faults, f.String())
	}
	return s
}

// Summary returns the verdict in one line.
func (r *Result) Summary() string {
	if r.IsValid {
		return string(Valid)
	}
	return string(r.Outcome) + ": " + r.Problems[0].Text
}

// Summarize returns in one line what Run has returned.
func Summarize(r *Result, err error) string {
	if err == nil {
		return r.Summary()
	}
	line, _, _ := strings.Cut(err.Error(), "\n")
	return strings.TrimSuffix(line, ":")
}

// CommandLine returns a program and its arguments as a shell would take them.
func CommandLine(args []string) string {
	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = text.ShellWord(arg)
	}
	return strings.Join(words, " ")
}
