package judge

import (
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// Result is the verdict on a run, with its figures. Its fields are the JSON output; see doc/reference/judge.md.
type Result struct {
	Outcome Outcome `json:"verdict"`
	IsValid bool    `json:"valid"` // the run has no problems, which implies that all limits are met
	verdict.Verdict
	Limits []Check `json:"limits"`

	IsOverloaded bool `json:"overloaded"` // the report warns that the machine was overloaded

	Availability float64     `json:"availability"` // the fraction of the operations that succeeded
	Rate         Rate        `json:"rate"`
	Messages     Messages    `json:"messages"`
	Down         []int       `json:"down"`        // the nodes that are down at the end, and so have no final read
	RecoveryMS   float64     `json:"recovery_ms"` // how long the recovery took
	StaleReads   []StaleRead `json:"stale_reads,omitempty"`

	Cause *explain.Account `json:"cause,omitempty"` // what the record shows about the first problem that it can explain

	*Explanation          // nil for a workload without values
	Run          Settings `json:"run"`

	cfg          Config
	timeline     fault.Timeline
	end          time.Duration // when the run ended, counted from the start of the workload
	recoveryTook time.Duration
}

// Outcome is the verdict in one word.
type Outcome string

// A run with problems is inconclusive if the load of the machine may have caused all of them.
const (
	Valid        Outcome = "valid"
	Invalid      Outcome = "invalid"
	Inconclusive Outcome = "inconclusive"
)

// Rate is the rate of the workload, in operations per second. Final reads do not count.
type Rate struct {
	Target  float64 `json:"target"`
	Reached float64 `json:"reached"`
}

// Messages counts the messages without a client at either end. It includes dropped messages, and messages to and
// from services.
type Messages struct {
	Total        int     `json:"total"`
	Dropped      int     `json:"dropped"`
	Bytes        int64   `json:"bytes"`
	PerOperation float64 `json:"per_op"`

	ByType map[string]int `json:"by_type"` // the total, by the type field of the bodies
}

// Settings describes the configuration of the run.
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
	RecoveryMS float64  `json:"recovery_ms"` // the longest allowed recovery; see Config.Recovery

	Scenario map[string]string `json:"scenario"` // see settings.Network.Texts
}

// result judges a finished run.
func (h *host) result() *Result {
	cfg := h.cfg
	r := &Result{
		Verdict:      h.workload.judge(&h.history),
		Down:         []int{},
		RecoveryMS:   text.Milliseconds(h.recovery.took()),
		Run:          cfg.settings(),
		cfg:          cfg,
		timeline:     h.timeline,
		end:          h.elapsed(),
		recoveryTook: h.recovery.took(),
	}

	if h.recovery.isCutShort {
		r.KeepDefinite()
	}

	operations := float64(max(r.Operations.Total, 1)) // at least 1, to avoid a division by zero
	r.Availability = float64(r.Operations.OK) / operations
	begun, planned := float64(h.clients.next), float64(max(len(h.clients.plan), 1))
	r.Rate = Rate{Target: cfg.Rate, Reached: cfg.Rate * begun / planned}
	r.Messages = Messages{
		Total:        h.network.packets,
		Dropped:      h.network.dropped,
		Bytes:        h.network.bytes,
		PerOperation: float64(h.network.packets) / operations,
		ByType:       make(map[string]int),
	}
	for _, t := range h.history.Types {
		r.Messages.ByType[t.Name] += t.Count
	}
	for _, n := range h.nodes {
		if n.instance == nil {
			r.Down = append(r.Down, n.id)
		}
	}

	r.checkLimits(cfg.Limits)
	r.IsValid = len(r.Problems) == 0
	r.StaleReads = h.findStaleReads(r)
	isInconclusive := h.weighLoad(r)
	switch {
	case isInconclusive:
		r.Outcome = Inconclusive
	case r.IsValid:
		r.Outcome = Valid
	default:
		r.Outcome = Invalid
	}

	h.addWarnings(r)
	h.warnOfSplitTopology(r)
	if h.workload.hasValues() && len(h.history.Adds) > 0 {
		r.explain(&h.history)
		h.warnOfCrashedCopies(r)
	}
	r.Cause = h.findCause(r)
	return r
}

func (c *Config) settings() Settings {
	s := Settings{
		Program:    c.Program,
		Workload:   text.Respell(c.Workload, Workloads()),
		Topology:   c.Spec.Kind,
		Nodes:      c.Graph.Len(),
		Clients:    c.clientCount(),
		Seed:       c.Spec.Seed,
		Latency:    c.Network.Latency.String(),
		Texts:      c.Network.Texts(),
		Loss:       c.Network.Loss,
		Faults:     []string{},
		DurationMS: text.Milliseconds(c.Duration),
		RecoveryMS: text.Milliseconds(c.Recovery),
		Scenario:   (&settings.Network{Links: c.Network}).Texts(),
	}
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

// WasOverloaded reports whether the report warns of the load of the machine.
func (r *Result) WasOverloaded() bool { return r.IsOverloaded }

// Summarize returns a one-line summary of the result or the error that Run returned.
func Summarize(r *Result, err error) string {
	if err == nil {
		return r.Summary()
	}
	// The first line of an error may end with a colon that introduces a quoted line.
	line, _, _ := strings.Cut(err.Error(), "\n")
	return strings.TrimSuffix(line, ":")
}
