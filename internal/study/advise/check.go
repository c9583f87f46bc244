package advise

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/topology"
)

// Check compares a prediction with simulations.
type Check struct {
	Nodes     int         `json:"nodes"`            // fewer than in the question if that has too many
	Chosen    int         `json:"chosen,omitempty"` // the candidate's level, or a lower one
	Predicted Prediction  `json:"predicted"`
	Runs      int         `json:"runs"`
	Reached   int         `json:"reached_all"`     // runs that reached all nodes
	Low       float64     `json:"reliability_low"` // Wilson's interval of 95 %
	High      float64     `json:"reliability_high"`
	Coverage  report.Stat `json:"coverage"`
	Rounds    report.Stat `json:"rounds"`  // until the last delivery
	TimeMS    float64     `json:"time_ms"` // the mean
	Payload   report.Stat `json:"payload_packets"`
	Control   report.Stat `json:"control_packets"`
}

// simulate sets the commands and the checks of a candidate. If possible, a second check is at a lower level,
// where failures are frequent enough to count.
func (c *Candidate) simulate(ctx context.Context, o Options) error {
	small := c.forSimulation()
	c.Start = slices.Concat([]string{"gossip", "start-network"}, c.graphArgs(), c.protocolArgs())
	c.Repeat = small.checkCommand(o.Seed)
	c.RoundMS = text.Milliseconds(packetTime)
	if !c.asynchronous {
		protocol, err := catalog.NewProtocol(c.Protocol, c.Params)
		if err != nil {
			return err
		}
		c.RoundMS = text.Milliseconds(sim.RoundLength(protocol))
		for _, p := range protocol.Params() {
			if p.InRounds == param.ZeroByDefault { // rounds never slow down, so nodes must not
				c.Start = append(c.Start, "--param", p.Name+"=0")
			}
		}
	}
	c.Checks = []Check{}
	if o.Theory {
		return nil
	}
	levels := []Candidate{small}
	if lower, ok := small.lowerLevel(); ok && small.runs() >= minRunsForLowerLevel {
		levels = append(levels, lower)
	}
	for _, level := range levels {
		check, err := level.check(ctx, level.runs(), o)
		if err != nil {
			return err
		}
		check.TimeMS = math.Round(1e6*check.Rounds.Mean*c.RoundMS) / 1e6 // in whole ns
		c.Checks = append(c.Checks, check)
	}
	return nil
}

func (c *Candidate) graphArgs() []string {
	words := []string{topology.Full}
	if c.question.Topology != topology.Full {
		words = []string{topology.Random, strconv.Itoa(c.Degree)}
	}
	return append(words, "-n", strconv.Itoa(c.question.Nodes))
}

func (c *Candidate) protocolArgs() []string {
	words := []string{"--protocol", c.Protocol}
	for _, param := range c.params {
		words = append(words, "--param", param)
	}
	return words
}

// The limits of a check, so that advice takes seconds. If not even minRuns fit, the check simulates a smaller
// network.
const (
	packetBudget         = 1e6 // of a check; minRuns may exceed it
	maxPackets           = 3e6 // of minRuns runs
	minRuns              = 4
	minRunsForLowerLevel = 10 // with fewer runs we could not count failures there
	maxRuns              = 400
	maxSimulatedNodes    = 100_000
	maxSimulatedFull     = 500 // nodes of a complete graph
	minShrunkNodes       = 500 // smaller networks are not shrunk further
)

func (c *Candidate) runs() int {
	return int(min(max(packetBudget/max(1, c.Predicted.totalPackets), minRuns), maxRuns))
}

// forSimulation returns the candidate at the same level, for a network that is small enough to simulate.
func (c *Candidate) forSimulation() Candidate {
	q := c.question
	if q.Topology == topology.Full {
		q.Nodes = min(q.Nodes, maxSimulatedFull)
	}
	small := c.atLevel(q, c.Chosen)
	tooLarge := func() bool {
		return q.Nodes > maxSimulatedNodes || small.Predicted.totalPackets*minRuns > maxPackets
	}
	for q.Nodes > minShrunkNodes && tooLarge() {
		q.Nodes = max(minShrunkNodes, q.Nodes/20*2) // a tenth, and even
		small = c.atLevel(q, c.Chosen)
	}
	return small
}

// lowerLevel returns the candidate at the highest level where theory expects frequent failures, unless nearly
// all runs would fail there.
func (c *Candidate) lowerLevel() (Candidate, bool) {
	const minReliability, maxReliability = 0.01, 0.9
	minLevel, _ := c.levels(c.question)
	for level := c.Chosen - 1; level >= minLevel; level-- {
		lower := c.atLevel(c.question, level)
		if lower.Predicted.Reliability <= maxReliability && lower.Chosen < c.Chosen {
			return lower, lower.Predicted.Reliability >= minReliability
		}
	}
	return Candidate{}, false
}

// packetTime is the latency of packets in simulations without rounds.
const packetTime = 10 * time.Millisecond

// checkCommand returns the command that makes the runs of a check. Only runs that reach all nodes have a
// t_100.
func (c *Candidate) checkCommand(seed uint64) []string {
	q := c.question
	words := append([]string{"gossip", "simulate"}, c.graphArgs()...)
	start := "0" // in rounds
	if c.asynchronous {
		start = "0s"
		words = append(words, "--latency", packetTime.String())
	} else {
		words = append(words, "--synchronous")
	}
	if q.Loss > 0 {
		words = append(words, "--loss", fmt.Sprint(q.Loss))
	}
	if q.aliveChance() < 1 {
		words = append(words, "--fault", "crash "+q.crashed().String()+" at "+start)
	}
	words = append(words, c.protocolArgs()...)
	if c.buildsTree { // the first message builds the tree; the second one comes 1000 s later
		words = append(words, "--messages", "2", "--rate", "0.001", "--warmup", "1")
	}
	return append(words, "--metrics", "coverage,t_100,t_last,payload_messages,control_messages",
		"--runs", strconv.Itoa(c.runs()), "--seed", strconv.FormatUint(seed, 10))
}

// check simulates a candidate and compares the result with the prediction.
func (c *Candidate) check(ctx context.Context, runs int, o Options) (Check, error) {
	design, err := experiment.ParseDesign(c.checkCommand(o.Seed)[2:]...)
	if err != nil {
		return Check{}, fmt.Errorf("set up protocol %s: %w", c.Protocol, err)
	}
	design.Runs = runs
	if err := design.Fit(cmp.Or(o.Memory, math.MaxInt64)); err != nil {
		return Check{}, problem.WithHint(err, "use fewer nodes, or --theory to skip the simulations")
	}
	results, err := report.Run(ctx, design, func(done, total int, running float64) {
		if o.Progress != nil {
			o.Progress(c.Protocol, done, total, running)
		}
	})
	if err != nil {
		return Check{}, fmt.Errorf("simulate %s: %w", c.Protocol, err)
	}
	if results.Interrupted {
		return Check{}, ctx.Err()
	}
	measured := func(metric string, unit float64) report.Stat { // in this unit
		var values []float64
		for _, run := range results.Points[0].Runs {
			if value, ok := run.Value(metric); ok {
				values = append(values, value/unit)
			}
		}
		return report.StatOf(values)
	}
	round := 1.0
	if c.asynchronous {
		round = packetTime.Seconds()
	}
	reached := results.Points[0].RunsWith("t_100")
	low, high := wilson(reached, runs, 1.959963984540054)
	return Check{
		Nodes: c.question.Nodes, Chosen: c.Chosen, Predicted: c.Predicted,
		Runs: runs, Reached: reached, Low: low, High: high,
		Coverage: measured("coverage", 1), Rounds: measured("t_last", round),
		Payload: measured("payload_messages", 1), Control: measured("control_messages", 1),
	}, nil
}

// wilson returns the confidence interval of a probability, z standard errors to each side (E. B. Wilson
// 1927).
func wilson(succeeded, attempts int, z float64) (low, high float64) {
	k, n := float64(succeeded), float64(attempts)
	half := z * math.Sqrt(k*(n-k)/n+z*z/4)
	return (k + (z*z/2 - half)) / (n + z*z), (k + (z*z/2 + half)) / (n + z*z)
}

// meets reports whether theory predicts the reliability, and the first check does not contradict it.
func (c *Candidate) meets(reliability float64) bool {
	const unlikely = 0.0005 // not 5 %: with a check for each protocol, some would fail by chance
	if c.Predicted.Reliability < reliability {
		return false
	}
	if len(c.Checks) == 0 {
		return true
	}
	check := c.Checks[0]
	expected := min(reliability, check.Predicted.Reliability)
	return report.ChanceOfAtMost(check.Reached, check.Runs, expected) >= unlikely
}
