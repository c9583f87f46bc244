package diagnosis

import (
	"context"
	"fmt"
	"math"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
)

// A Draft is a simulation that resembles an incident.
type Draft struct {
	Incident  int      `json:"incident"`
	Command   string   `json:"command"`
	Arguments []string `json:"arguments"` // the words of the command after "simulate"
	Nodes     []string `json:"nodes"`     // the names of the nodes 1, 2 and so on

	// FailedProbes is what the logs have for the time that the draft covers. With all logs, the metric failed_probes of
	// the simulation should be close to it.
	FailedProbes int `json:"failed_probes"`
}

// AddDraft sets Draft, unless the shown incident has no known cause, or the setup is wrong, which no tuning corrects.
// It runs some small simulations.
func (r *Report) AddDraft(ctx context.Context) error {
	if r.shown == nil || r.has(ShowsWrongSetup) {
		return nil
	}

	p := r.shown.plan
	const maxFaults = 10 // a longer command would be no help
	if len(p.faults) == 0 || len(p.faults) > maxFaults {
		return nil
	}

	var faults []string
	for _, f := range p.faults {
		if f.observed == nil {
			faults = append(faults, f.what+" "+f.when)
			continue
		}

		percent, err := p.fitLoss(ctx, f)
		if err != nil {
			return fmt.Errorf("fit the loss of the draft: %w", err)
		}
		faults = append(faults, fmt.Sprintf("%s by %d%% %s", f.what, percent, f.when))
	}

	arguments := p.arguments(p.size, faults...)
	r.Draft = &Draft{
		Incident:     r.shown.Number,
		Command:      "gossip simulate " + text.ShellLine(arguments...),
		Arguments:    arguments,
		Nodes:        text.OrEmpty(p.nodes),
		FailedProbes: p.failedProbes,
	}
	return nil
}

func (p plan) arguments(size int, faults ...string) []string {
	arguments := []string{"--preset", p.preset, "-n", strconv.Itoa(size), "--latency", p.latency}
	if p.presetParam != "" {
		arguments = append(arguments, "--param", p.presetParam)
	}
	for _, fault := range faults {
		arguments = append(arguments, "--fault", fault)
	}
	return arguments
}

// fitLoss returns the loss, in percent, at which a simulation comes closest to the counts of the logs. No formula gives
// these counts, which also depend on TCP and on the agents' health. And one count is not enough: above some loss, fewer
// probes fail, because nobody probes a dead member.
func (p plan) fitLoss(ctx context.Context, f plannedFault) (percent int, err error) {
	percent, err = p.closestLoss(ctx, f, 10, 20, 30, 40, 50, 60, 70, 80, 90)
	if err != nil {
		return 0, err
	}
	return p.closestLoss(ctx, f, percent-5, percent, percent+5)
}

func (p plan) closestLoss(ctx context.Context, f plannedFault, losses ...int) (percent int, err error) {
	lowest := math.Inf(1)
	for _, loss := range losses {
		distance, err := p.distanceAt(ctx, f, loss)
		if err != nil {
			return 0, err
		}
		if distance < lowest {
			percent, lowest = loss, distance
		}
	}
	return percent, nil
}

// distanceAt simulates a loss, and returns how far the result is from the logs. The counts per member hardly depend on
// the size of the pool, so a small and short simulation is enough.
func (p plan) distanceAt(ctx context.Context, f plannedFault, loss int) (distance float64, err error) {
	const maxSize, intervals = 16, 150
	size := min(p.size, maxSize)
	ends, members := "1 <-> rest", 1
	if f.isEven {
		ends, members = "all <-> all", size
	}

	fault := fmt.Sprintf("cut %s by %d%% to %s", ends, loss, seconds(p.intervals(intervals)))
	arguments := append(p.arguments(size, fault), "--among", fmt.Sprint("1..", members), "--runs", "6", "--seed", "1",
		"--until", seconds(p.intervals(intervals)), "--messages", "0",
		"--metrics", "failed_probes,false_suspicions,pool_deaths")
	design, err := experiment.ParseDesign(arguments...)
	if err != nil {
		return 0, err
	}
	runs, err := design.MakeRuns(ctx, nil)
	if err != nil {
		return 0, err
	}

	// The square root of a count has about the same variance, however large the count is.
	for _, o := range f.observed {
		expected := meanOf(runs, o.metric) * o.exposure / float64(members*intervals)
		difference := math.Sqrt(expected) - math.Sqrt(float64(o.count))
		distance += difference * difference
	}
	return distance, nil
}

func meanOf(runs []*experiment.Run, metric string) float64 {
	sum := 0.0
	for _, run := range runs {
		value, _ := run.Value(metric)
		sum += value
	}
	return sum / float64(len(runs))
}
