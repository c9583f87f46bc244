package realrun

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/model/link"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
)

// This file has the JSON fields of compare that exist only for scripts written for release 7dd5df4. No text
// output or exit code depends on them.

// singleRunComparison compares the real network with one simulated run, message by message.
type singleRunComparison struct {
	// LatencyMS is the latency of that run. It is nil if --latency is a distribution.
	//
	// Deprecated: Use Compared.Latency.
	LatencyMS *float64 `json:"latency_ms"`

	// Equal reports whether all of Must is equal.
	//
	// Deprecated: Use Compared.Agree.
	Equal bool `json:"equal"`

	// Must has the counts that must be equal on both sides.
	//
	// Deprecated: Use Compared.Metrics.
	Must []countCheck `json:"must"`

	// May has the figures that may differ.
	//
	// Deprecated: Use Compared.Metrics.
	May []figurePair `json:"may"`

	// Messages says how each message spread.
	//
	// Deprecated: Use Compared.Metrics.
	Messages []messagePair `json:"messages"`
}

type countCheck struct {
	Name        string   `json:"name"`
	Real        int      `json:"real"`
	Simulated   int      `json:"simulated"`
	Of          *int     `json:"of"` // the largest possible count; nil if there is none
	Equal       bool     `json:"equal"`
	Differences []string `json:"differences"`
}

type figurePair struct {
	Name      string   `json:"name"`
	Unit      string   `json:"unit"`
	Real      *float64 `json:"real"` // nil if that side has no value
	Simulated *float64 `json:"simulated"`
}

type messagePair struct {
	Text      string        `json:"text"`
	Origin    int           `json:"origin"`
	Real      messageSpread `json:"real"`
	Simulated messageSpread `json:"simulated"`
}

type messageSpread struct {
	Reached  int   `json:"reached"`
	LDH      int   `json:"ldh"`
	Hops     []int `json:"hops"`
	LastNS   int64 `json:"last_ns"`  // from the acceptance to the last delivery
	Arrivals []int `json:"arrivals"` // at node 1, 2, ...
}

// addSingleRun simulates one run, and fills the deprecated fields of a report that is otherwise complete.
// A measured latency is a constant in that run; measured is 0 if the latency was given.
func (r *Compared) addSingleRun(ctx context.Context, cfg sim.Config, real outcome, measured time.Duration) error {
	if measured > 0 {
		cfg.Network.Latency = link.Constant(measured)
	}
	cfg.Seed = r.Seed
	simulated, err := traceSimulation(ctx, cfg)
	if err != nil {
		return err
	}
	if constant, err := time.ParseDuration(cfg.Network.Latency.String()); err == nil {
		r.LatencyMS = new(text.Milliseconds(constant))
	}
	r.Messages = []messagePair{}
	for i, m := range real.messages[:min(len(real.messages), len(simulated.messages))] {
		r.Messages = append(r.Messages,
			messagePair{m.Text, m.Origin, spreadOf(m), spreadOf(simulated.messages[i])})
	}
	if cfg.Protocol.Info().Aggregates() {
		r.Must = []countCheck{checkEstimates(real, simulated)}
		if cfg.Protocol.Info().Statistic == gossip.Median {
			r.Must = []countCheck{} // the value that the nodes agree on depends on chance
		}
		r.May = []figurePair{pairOf("time to converge", "ms", real, simulated, timeToConverge)}
	} else if cfg.Protocol.Info().SpreadsMessages() {
		r.Must, r.May = r.checkCounts(real, simulated), spreadFigures(real, simulated)
	}
	r.Equal = !slices.ContainsFunc(r.Must, func(c countCheck) bool { return !c.Equal })
	return nil
}

// traceSimulation makes a run, and traces its messages as real nodes do. It only counts duplicates.
func traceSimulation(ctx context.Context, cfg sim.Config) (o outcome, err error) {
	index := make(map[gossip.Key]int)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		m := r.Packet.Message
		if r.Kind != trace.Delivered && (r.Kind != trace.Received || !r.Packet.Kind.Payload()) {
			return
		}
		if _, known := index[m.Key]; !known {
			index[m.Key] = len(o.messages)
			o.messages = append(o.messages,
				observe.Traced{AcceptedNS: int64(r.At), Living: make([]observe.Node, cfg.Graph.Len())})
		}
		traced := &o.messages[index[m.Key]]
		if node := &traced.Living[r.Node-1]; len(node.Arrivals) > 0 {
			node.WithoutPath++
		} else if r.Kind == trace.Delivered {
			node.Arrivals = []observe.Arrival{{Path: r.Packet.Path, At: r.At - time.Duration(traced.AcceptedNS)}}
		}
	})
	o.Result, err = sim.NewWorker().Run(ctx, cfg)
	for i, m := range o.messages {
		for k := range m.Living {
			m.Living[k].ID, m.Living[k].IsOutsider = k+1, !cfg.Subscribes(k+1)
		}
		o.messages[i].Origin = cfg.Messages[i].Origin
		o.messages[i].CountHonest(cfg.Byzantine())
	}
	return o, err
}

func spreadOf(m observe.Traced) messageSpread {
	s := messageSpread{Reached: m.Reached, LDH: m.LDH, Hops: m.Hops}
	if m.Reached > 0 {
		s.LastNS = m.Deliveries[m.Reached-1].TimeNS
	}
	for _, node := range m.Living {
		s.Arrivals = append(s.Arrivals, len(node.Arrivals)+node.WithoutPath)
	}
	return s
}

// checkCounts checks what the protocol promises, unless loss or a membership makes it a matter of chance.
func (r *Compared) checkCounts(real, simulated outcome) []countCheck {
	isDeterministic := func(metric string) bool {
		return slices.ContainsFunc(r.Metrics, func(m comparedMetric) bool {
			return m.Name == metric && (m.Verdict == equal || m.Verdict == different)
		})
	}
	checks := []countCheck{checkCount("messages accepted", len(real.messages), len(simulated.messages))}
	info, _ := catalog.LookupProtocol(r.Protocol) // the comparison has run it
	allForward := r.Byzantine == nil && r.Subscribers == nil
	if info.Reliable && r.Loss == 0 && allForward && isDeterministic("coverage") {
		checks = append(checks, checkDeliveries(r.NumNodes, real, simulated))
	}
	if !isDeterministic("payload_messages") {
		return checks
	}
	if r.Protocol == "flood" {
		checks = append(checks, checkArrivals(r.Messages))
	}
	if r.Protocol == "flood" || r.Protocol == "dedup" {
		inReal, _ := real.Value("payload_messages")
		inSimulated, _ := simulated.Value("payload_messages")
		checks = append(checks, checkCount("payload relays", int(inReal), int(inSimulated)))
	}
	return checks
}

func checkCount(name string, real, simulated int) countCheck {
	return countCheck{Name: name, Real: real, Simulated: simulated, Equal: real == simulated,
		Differences: []string{}}
}

// addDifference fails the check, and lists the first few reasons.
func (c *countCheck) addDifference(format string, args ...any) {
	const maxListed = 9
	c.Equal = false
	if len(c.Differences) < maxListed {
		c.Differences = append(c.Differences, fmt.Sprintf(format, args...))
	} else if len(c.Differences) == maxListed {
		c.Differences = append(c.Differences, "and more")
	}
}

// checkDeliveries requires all messages at all nodes.
func checkDeliveries(nodes int, real, simulated outcome) countCheck {
	c := checkCount("deliveries", 0, 0)
	count := func(side string, o outcome) (reached int) {
		for i, m := range o.messages {
			reached += m.Reached
			if len(m.Missing) > 0 {
				c.addDifference("%s: message %d did not reach %s", side, i+1, text.Nodes(m.Missing))
			}
		}
		return reached
	}
	c.Of, c.Real, c.Simulated = new(nodes*len(real.messages)), count("real", real), count("simulated", simulated)
	return c
}

// checkArrivals requires the same number of copies of each message at each node.
func checkArrivals(messages []messagePair) countCheck {
	c := checkCount("arrivals", 0, 0)
	for i, m := range messages {
		for node, real := range m.Real.Arrivals {
			simulated := m.Simulated.Arrivals[node]
			c.Real, c.Simulated = c.Real+real, c.Simulated+simulated
			if real != simulated {
				c.addDifference("message %d arrived %s at node %d, but %s in the simulator",
					i+1, text.Amount(real, "time"), node+1, text.Amount(simulated, "time"))
			}
		}
	}
	return c
}

// checkEstimates requires all estimates to be the mean of the node IDs. The simulator reports only its
// largest error, so its count is that of all nodes, or 0.
func checkEstimates(real, simulated outcome) countCheck {
	nodes := len(real.estimates)
	mean := float64(nodes+1) / 2
	c := checkCount(fmt.Sprintf("estimates within %g of the mean %g", meanTolerance, mean), nodes, nodes)
	c.Of = &nodes
	for i, estimate := range real.estimates {
		if math.Abs(estimate-mean)/mean > meanTolerance {
			c.Real--
			c.addDifference("real: node %d estimates %g", i+1, estimate)
		}
	}
	if worst, ok := simulated.Value("relative_error"); !ok || worst > meanTolerance {
		c.Simulated = 0
		c.addDifference("simulated: the maximum relative error is %g", worst)
	}
	return c
}

// sideFigure returns a figure of one side, and whether that side has it.
type sideFigure func(outcome) (float64, bool)

func pairOf(name, unit string, real, simulated outcome, of sideFigure) figurePair {
	valueOf := func(o outcome) *float64 {
		if value, ok := of(o); ok {
			return &value
		}
		return nil
	}
	return figurePair{name, unit, valueOf(real), valueOf(simulated)}
}

func timeToConverge(o outcome) (float64, bool) {
	worst, measured := o.Value("relative_error")
	seconds, _ := o.Value("end_time")
	return 1000 * seconds, measured && worst <= meanTolerance
}

func spreadFigures(real, simulated outcome) (pairs []figurePair) {
	add := func(name, unit string, of sideFigure) {
		pairs = append(pairs, pairOf(name, unit, real, simulated, of))
	}
	for _, percent := range []int{50, 90, 100} {
		add(fmt.Sprintf("time to %d %%", percent), "ms", meanOf(func(m observe.Traced) (float64, bool) {
			i := slices.IndexFunc(m.Milestones, func(s observe.Milestone) bool { return s.Percent == percent })
			if i < 0 {
				return 0, false
			}
			return m.Milestones[i].Time, true
		}))
	}
	add("last delivery hop", "hops",
		meanOf(func(m observe.Traced) (float64, bool) { return float64(m.LDH), m.Reached > 0 }))
	add("mean hop", "hops",
		meanOf(func(m observe.Traced) (float64, bool) { return observe.Tally(m.Summary).MeanHop() }))
	add("coverage", "fraction", meanOf(func(m observe.Traced) (float64, bool) { return m.Coverage, true }))
	add("redundancy (RMR)", "ratio",
		meanOf(func(m observe.Traced) (float64, bool) { return m.RMR, m.Coverage == 1 }))
	add("payload relays", "packets", sumOf("payload_messages"))
	add("control packets", "packets", sumOf("control_messages"))
	add("bytes on the wire", "bytes", sumOf("payload_bytes", "control_bytes"))
	return pairs
}

// meanOf returns the mean of a value over the messages. A side has it if all its messages do.
func meanOf(of func(observe.Traced) (float64, bool)) sideFigure {
	return func(o outcome) (sum float64, ok bool) {
		for _, m := range o.messages {
			value, ok := of(m)
			if !ok {
				return 0, false
			}
			sum += value
		}
		return sum / float64(len(o.messages)), len(o.messages) > 0
	}
}

// sumOf returns the sum of some metrics.
func sumOf(metrics ...string) sideFigure {
	return func(o outcome) (sum float64, ok bool) {
		for _, name := range metrics {
			value, ok := o.Value(name)
			if !ok {
				return 0, false
			}
			sum += value
		}
		return sum, true
	}
}
