package tuning

import (
	"context"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// Check holds the results of the simulations of one combination of settings.
type Check struct {
	Nodes     int        `json:"nodes"`              // the simulated nodes; a large network is scaled down
	Predicted Prediction `json:"predicted,omitzero"` // the prediction for the simulated number of nodes
	Crash     CrashCheck `json:"crash"`
	Idle      IdleCheck  `json:"idle"`
	Pause     PauseCheck `json:"pause"`

	// Only the first and the final settings have these checks; see measureSilences.
	Stall  SilenceCheck `json:"stall,omitzero"`
	Outage SilenceCheck `json:"outage,omitzero"`
}

// CrashCheck holds the results of the runs in which one node crashes.
type CrashCheck struct {
	Simulation
	Detected int     `json:"detected"`        // the runs in which the node was declared dead after its crash
	MeanMS   float64 `json:"detect_mean_ms"`  // the mean of the metric detect_last
	CI95MS   float64 `json:"detect_ci95_ms"`  // half the width of the mean's 95 % confidence interval
	WorstMS  float64 `json:"detect_worst_ms"` // the longest detection time of all runs
}

// IdleCheck holds the results of the runs without a fault. Its rates are per node and hour.
type IdleCheck struct {
	Simulation
	NodeHours       float64 `json:"node_hours"`
	Count           int     `json:"count"` // the false alarms in all runs together
	FalseAlarms     float64 `json:"false_alarms"`
	FalseAlarmsHigh float64 `json:"false_alarms_high"` // the 95 % upper confidence bound of FalseAlarms
	FalseSuspicions float64 `json:"false_suspicions"`
	Bandwidth       float64 `json:"member_bandwidth"` // bytes per node and second
}

// PauseCheck holds the results of the runs in which one node pauses.
type PauseCheck struct {
	Simulation
	PauseMS  float64 `json:"pause_ms"`
	Survived int     `json:"survived"` // the runs without a false alarm
}

func (p PauseCheck) passed() bool { return float64(p.Survived) >= pauseSurvival*float64(p.Runs) }

// The limits of a check, so that advice takes seconds. Work is counted in packets, and not in time, so that the
// number of runs is the same on every machine.
const (
	budget        = 1e6 // the work of each of the simulations of a check
	maxScaledWork = 7e6 // if a whole check needs more work, the network is scaled down
	maxWork       = 2e7 // if a check needs more work even after scaling down, it is skipped

	runStep      = 10 // the numbers of crash runs and pause runs are multiples of runStep
	minCrashRuns = 10
	minPauseRuns = 20 // with fewer runs, one unlucky run would fail the check
	maxCrashRuns = 100
	maxPauseRuns = 40
	idleRuns     = 2

	settleTime = 10 // the default of --settle, in periods
)

// checker simulates one combination of settings.
type checker struct {
	model
	Options
	budget   float64 // the work that one simulation may take
	workRate float64 // the work per simulated second

	// If fatalRuns is not 0, a simulation fails with errPoolDeath as soon as so many of its runs have had a pool death.
	fatalRuns int
}

func (n *network) newChecker(s Settings, nodes int, o Options) checker {
	const (
		updatesPerWork = 4   // simulating 4 updates takes as long as simulating one packet
		minWorkPerNode = 0.1 // the least work per node and second, however long the period is
	)

	m := n.model(s, nodes)
	suspicions := m.suspicionRate()
	_, updates := m.updateRates(suspicions)
	workPerNode := max(minWorkPerNode, m.packetRate(suspicions)+updates/updatesPerWork)
	return checker{model: m, Options: o, budget: budget, workRate: m.nodes * workPerNode}
}

// check simulates the settings, in a smaller network if necessary. It returns nil if even that would take too long.
func (n *network) check(ctx context.Context, s Settings, t Targets, o Options) (_ *Check, err error) {
	// Scale the network down step by step, as long as the check is too much work.
	c := n.newChecker(s, n.nodes, o)
	for _, size := range []int{5000, 2000, 1000, 500, 200, 100} {
		nodes := max(size, n.minNodes())
		if nodes < n.nodes && c.minWork() > maxScaledWork {
			c = n.newChecker(s, nodes, o)
		}
	}
	if c.minWork() > maxWork {
		return nil, nil
	}

	check := &Check{Nodes: int(c.nodes), Predicted: c.predict()}
	if check.Crash, err = c.crash(ctx); err != nil {
		return nil, err
	}
	if !o.IsBrief || n.showsIdle() {
		if check.Idle, err = c.idle(ctx, t.FalseAlarms); err != nil {
			return nil, err
		}
	}
	if !o.IsBrief || n.showsPause() {
		check.Pause, err = c.longestSurvivedPause(ctx, check.Predicted.PauseMS, t.PauseMS)
	}
	return check, err
}

// showsPause reports whether the text of the advice needs the PauseCheck. Its pause is a cautious one, and must cause
// no false alarm at all. So the text has it beside the longest stall and outage only if it is a goal.
func (n *network) showsPause() bool {
	return n.question.Goals.Pause > 0 || !n.question.measuresSilences()
}

// showsIdle reports whether the text of the advice needs the simulation without faults.
func (n *network) showsIdle() bool {
	q := n.question
	if q.Goals.FalseAlarms.PerHour > 0 {
		return true
	}

	// Without an incident, the text has false alarms and traffic. Predictions suffice if other figures are the goal.
	canPredict := q.Goals != Goals{} && n.unmodeled == nil
	return len(q.Faults) == 0 && !canPredict
}

// minWork returns the work of the shortest check that is meaningful.
func (c checker) minWork() float64 {
	crashWork := minCrashRuns * c.runWork(c.detectionTime())
	pauseWork := minPauseRuns * c.runWork(2*c.detectionTime())
	idleWork := idleRuns * 2 * c.maxSuspicion() * c.workRate // one timeout to warm up, and one to measure
	return crashWork + pauseWork + idleWork
}

// runWork returns the work of one run that lasts length seconds and has one fault. The fault makes all nodes spread a
// few updates.
func (c checker) runWork(length float64) float64 {
	const updates = 3
	return (settleTime*c.period+length)*c.workRate + updates*c.nodes*c.transmissions()
}

// runs returns how many runs of length seconds fit the budget, limited to the range from least to most.
func (c checker) runs(length float64, least, most int) int {
	count := int(c.budget / c.runWork(length))
	count = count / runStep * runStep
	return min(max(count, least), most)
}

// crash measures the time until all nodes know that one node has crashed.
func (c checker) crash(ctx context.Context) (check CrashCheck, err error) {
	words := []string{"--fault", "crash 1 node at 0s"}

	// A run should last until all nodes know of the crash, but by default it stops after 100 periods or an hour at the
	// latest. Extend it with --until if the expected detection time exceeds half of that limit.
	defaultLimit := min(100*c.period, 3600)
	if expected := c.detectionTime(); expected > defaultLimit/2 {
		words = append(words, "--until", wholeSeconds(2*expected))
	}

	count := c.runs(c.detectionTime(), minCrashRuns, maxCrashRuns)
	simulation, runs, err := c.simulate(ctx, "a crash", count, words, "detect_last")

	times := valuesOf(runs, "detect_last")
	check = CrashCheck{Simulation: simulation, Detected: len(times)}
	if len(times) > 0 {
		stat := report.StatOf(times)
		check.MeanMS = 1000 * stat.Mean
		check.WorstMS = 1000 * stat.Max
		if stat.CI95 != nil {
			check.CI95MS = 1000 * *stat.CI95
		}
	}
	return check, err
}

// idle counts the false alarms in a network without faults. The warm-up lasts one suspicion timeout, because no
// suspicion can expire earlier. goal is the highest acceptable number of false alarms per node and hour. If the budget
// makes the runs somewhat too short to confirm the goal, idle extends them.
func (c checker) idle(ctx context.Context, goal float64) (IdleCheck, error) {
	const (
		hour         = 3600 // in seconds, like all times here
		maxLength    = 24 * hour
		maxExtension = 3 // the largest factor by which a run is extended
	)

	settle := c.maxSuspicion()
	affordable := c.budget / idleRuns / c.workRate // the length of a run with its warm-up
	length := max(affordable-settle, settle)

	// needed is the length at which runs without any false alarm confirm the goal. It is +Inf if there is no goal (0).
	neededNodeSeconds := hour * upperCount(0) / goal
	needed := neededNodeSeconds / idleRuns / c.nodes
	if needed < maxExtension*length {
		length = max(length, needed)
	}
	length = math.Ceil(min(length, maxLength))

	words := []string{"--settle", wholeSeconds(min(settle, maxLength)), "--until", wholeSeconds(length)}
	simulation, runs, err := c.simulate(ctx, "an idle network", idleRuns, words,
		"false_alarms", "false_suspicions", "member_bandwidth")

	hours := idleRuns * c.nodes * length / hour
	count := sumOf(runs, "false_alarms")
	return IdleCheck{
		Simulation:      simulation,
		NodeHours:       hours,
		Count:           int(count),
		FalseAlarms:     count / hours,
		FalseAlarmsHigh: upperCount(count) / hours,
		FalseSuspicions: sumOf(runs, "false_suspicions") / hours,
		Bandwidth:       sumOf(runs, "member_bandwidth") / idleRuns,
	}, err
}

// upperCount returns the upper bound, with 95 % confidence, of the mean of a Poisson distributed count.
func upperCount(count float64) float64 { return distuv.Gamma{Alpha: count + 1, Beta: 1}.Quantile(0.95) }

// shorterPause scales down a predicted pause that nodes did not survive in the check.
const shorterPause = 0.8

// longestSurvivedPause checks whether nodes survive the predicted pause. If they do not, it checks one shorter pause,
// and returns that check even if it fails too. The shorter pause is the goal if the goal is below the prediction, and
// otherwise a fraction of the prediction.
func (c checker) longestSurvivedPause(ctx context.Context, predictedMS, goalMS float64) (PauseCheck, error) {
	check, err := c.pause(ctx, predictedMS)
	if err != nil || check.passed() {
		return check, err
	}

	if goalMS > 0 && goalMS < predictedMS {
		return c.pause(ctx, goalMS)
	}
	return c.pause(ctx, 10*math.Floor(shorterPause*predictedMS/10)) // rounded down to 10 ms
}

// pause counts the runs in which one node pauses for ms milliseconds without causing a false alarm.
func (c checker) pause(ctx context.Context, ms float64) (PauseCheck, error) {
	pause := max(time.Duration(ms*float64(time.Millisecond)), time.Millisecond)
	length := pause.Seconds() + c.detectionTime()
	count := c.runs(length, minPauseRuns, maxPauseRuns)
	fault := "pause 1 node at 0s for " + param.FormatDuration(pause)
	words := []string{"--fault", fault, "--until", wholeSeconds(length)}
	simulation, runs, err := c.simulate(ctx, "a pause", count, words, "false_alarms")

	check := PauseCheck{Simulation: simulation, PauseMS: text.Milliseconds(pause)}
	for _, alarms := range valuesOf(runs, "false_alarms") {
		if alarms == 0 {
			check.Survived++
		}
	}
	return check, err
}

// simulate simulates the cluster without messages, and with the extra arguments in more.
func (c checker) simulate(ctx context.Context, what string, runs int, more []string, metrics ...string) (
	Simulation, []experiment.Run, error) {
	s := c.simulation(runs, slices.Concat(noMessages, more), metrics...)
	made, err := c.run(ctx, what, s)
	return s, made, err
}
