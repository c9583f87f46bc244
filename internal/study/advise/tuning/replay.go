package tuning

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/study/experiment"
	"gossip/internal/study/incident"
	"gossip/internal/study/scenario"
)

// IncidentCheck holds the results of the runs that replay the faults of the question. They outlast the incident by one
// suspicion timeout, so that settings cannot pass by only postponing a death.
type IncidentCheck struct {
	Simulation
	Healthy  int `json:"false_alarms_healthy"`  // the false alarms, in all runs, about the members that no fault names
	Affected int `json:"false_alarms_affected"` // the false alarms about the members that a fault names

	Bandwidth float64 `json:"member_bandwidth"` // bytes per node and second

	Outcome Outcome `json:"outcome"`
}

// Outcome is what the advice is based on. Its runs are those of the IncidentCheck, but they last recoveryTime longer if
// the pool is slow to recover. Its figures are the means of the metrics with the same names.
type Outcome struct {
	Simulation
	PoolDeaths    float64 `json:"pool_deaths"`
	PrivateDeaths float64 `json:"private_deaths"`
	StillDead     float64 `json:"still_dead"`
	Bandwidth     float64 `json:"member_bandwidth"`

	runs    []experiment.Run
	summary incident.Summary
}

// The limits of a replay. Its work is counted in events, so that the number of runs is the same on every machine.
const (
	incidentBudget                   = 3e7
	minIncidentRuns, maxIncidentRuns = 6, 40

	// To show that the old settings fail, a third of the budget is usually enough; see replayStart.
	firstBudget  = incidentBudget / 3
	minFirstRuns = 4

	// enoughDeaths is the number of runs with a pool death that show a failure. After fewer such runs, a useless change
	// passes its replay with a probability above 5%.
	enoughDeaths = 3

	// endlessFaultTime is how long a fault without an end is replayed, unless --until is given.
	endlessFaultTime = 5 * time.Minute

	// recoveryTime covers several attempts to reconnect, and the deaths that outdated news may cause after them.
	recoveryTime = 3 * time.Minute

	// usualStillDead is the mean of still_dead from which such deaths are usual, rather than a few late recoveries.
	usualStillDead = 0.5
)

// replayer simulates the incident of a question. It never scales the network down, because no formulas could
// extrapolate the result.
type replayer struct {
	net      *network
	question Question // the question of net, possibly about other members
	options  Options
	wording  incident.Context
	notes    []string // the notes on the faults that touch nothing in the first run

	runs      int              // the number of runs of a replay
	firstRuns int              // the number of runs with which the replay of the starting point begins
	startRuns []experiment.Run // the runs of the starting point that have been made so far

	members   []int           // the members to protect, in the first run
	length    time.Duration   // the length of the incident
	silences  []time.Duration // the different times for which faults that end make some nodes unreachable
	faultsEnd bool            // all faults end within length, so the pool can recover
}

// newReplayer checks the incident, and makes the first runs of the starting point. They show how many runs the budget
// allows.
func (n *network) newReplayer(ctx context.Context, whole *scenario.Sweep, o Options) (*replayer, error) {
	r := &replayer{net: n, question: n.question, options: o, faultsEnd: true}
	r.wording = incident.Context{Names: nodename.FromFile(whole.File), Unit: "s", HasAmong: n.question.Among != ""}
	for _, point := range whole.Points {
		cfg, err := point.Setup.Config(o.Seed)
		if err != nil {
			return nil, err
		}
		if err := r.addFaults(cfg); err != nil {
			return nil, err
		}
		r.members = cfg.Among
		if point.Setup.Faults.LargestDraw(n.nodes) > 0 {
			r.wording.DrawsNodes = true
		}
	}
	if r.members == nil {
		r.members = between(1, n.nodes)
	}

	c := n.newChecker(n.start, n.nodes, o)
	runs, err := c.run(ctx, "the incident", r.simulation(c, minFirstRuns))
	if err != nil {
		return nil, err
	}
	r.startRuns = runs

	atLastPoint := runs[len(runs)-minFirstRuns] // a list may begin with a value that does nothing
	for number, typed := range n.question.Faults {
		if reason, isIdle := atLastPoint.IdleFaults[number]; isIdle {
			r.notes = append(r.notes, reason.Note(typed))
		}
	}

	eventsPerRun := sumOf(runs, "events") / minFirstRuns
	affordable := func(budget float64) int { return min(int(budget/eventsPerRun), maxIncidentRuns) }
	r.runs = max(affordable(incidentBudget), minIncidentRuns, n.question.Runs)
	r.firstRuns = max(affordable(firstBudget), minFirstRuns, n.question.Runs)
	return r, nil
}

// addFaults extends length, silences and faultsEnd to the faults of a run. It fails if a fault begins too late.
func (r *replayer) addFaults(cfg runspec.Config) error {
	const endless = -1 // the Until of a span without an end
	var lastEnd time.Duration
	hasBegun := make(map[int]bool) // the key is the number of a fault
	for _, span := range cfg.Faults.Spans(endless) {
		// A fault that repeats has several spans. Only its first span must begin during the incident.
		isAfterIncident := cfg.Until > 0 && span.At >= cfg.Until
		if isAfterIncident && !hasBegun[span.Number] {
			return problem.Usagef("fault %q begins after the incident has ended", r.question.Faults[span.Number]).
				WithHint("raise --until, or omit it")
		}
		hasBegun[span.Number] = true

		hidesLiveNodes := span.Kind.HasEffect(fault.SuspendsNodes | fault.BlocksLinks)
		if span.Until == endless {
			span.Until = span.At + endlessFaultTime
		} else if hidesLiveNodes && !slices.Contains(r.silences, span.Until-span.At) {
			r.silences = append(r.silences, span.Until-span.At)
		}
		lastEnd = max(lastEnd, span.Until)
	}
	r.length = max(r.length, cmp.Or(cfg.Until, lastEnd))

	end, doEnd := cfg.Faults.LastEnd()
	hasLastingFault := len(cfg.Faults) > 0 && (!doEnd || end > r.length)
	r.faultsEnd = r.faultsEnd && !hasLastingFault
	return nil
}

// words returns the arguments of gossip simulate for the incident, with runs that last extra longer than usual.
func (r *replayer) words(c checker, extra time.Duration) []string {
	length := (r.length + extra).Seconds() + c.maxSuspicion()
	return append(r.question.incidentWords(), "--until", wholeSeconds(length))
}

// simulation returns the command that replays the incident with the settings of a checker.
func (r *replayer) simulation(c checker, runs int) Simulation {
	return c.simulation(runs, r.words(c, 0), "false_alarms", "member_bandwidth")
}

// replayStart simulates the incident with the starting point. It stops after the first runs if these show that the
// settings fail, because further runs would not change the advice. A rare lasting split would, so if the settings
// allow one, it makes all runs.
func (r *replayer) replayStart(ctx context.Context) (*IncidentCheck, error) {
	start := r.net.start
	if r.firstRuns == r.runs || start.reconnectsRarely() {
		return r.replay(ctx, start)
	}

	check, err := r.replayWith(ctx, r.net.newChecker(start, r.net.nodes, r.options), r.firstRuns)
	if err != nil || check.Outcome.summary.PoolRuns >= enoughDeaths {
		return check, err
	}
	return r.replay(ctx, start)
}

// replay simulates the incident with the given settings.
func (r *replayer) replay(ctx context.Context, s Settings) (*IncidentCheck, error) {
	return r.replayWith(ctx, r.net.newChecker(s, r.net.nodes, r.options), r.runs)
}

// try is like replay, but fails with errPoolDeath at the first pool death.
func (r *replayer) try(ctx context.Context, s Settings) (*IncidentCheck, error) {
	c := r.net.newChecker(s, r.net.nodes, r.options)
	c.fatalRuns = 1
	return r.replayWith(ctx, c, r.runs)
}

// run returns the runs of a command from r.simulation. It makes each run of the starting point only once.
func (r *replayer) run(ctx context.Context, c checker, what string, s Simulation) (_ []experiment.Run, err error) {
	if c.Settings != r.net.start || c.fatalRuns > 0 {
		return c.run(ctx, what, s)
	}
	r.startRuns, err = c.runMore(ctx, what, s, r.startRuns)
	return r.startRuns, err
}

// replayWith makes count runs of the incident with the settings of a checker.
func (r *replayer) replayWith(ctx context.Context, c checker, count int) (*IncidentCheck, error) {
	var changes []string
	for _, change := range c.changesFrom(r.net.start) {
		changes = append(changes, r.net.system.nameOf(change)+"="+change.New)
	}
	what := cmp.Or(strings.Join(changes, " "), "the incident")

	words := r.words(c, 0)
	check := &IncidentCheck{Simulation: r.simulation(c, count)}
	runs, err := r.run(ctx, c, what, check.Simulation)
	if err != nil {
		return nil, err
	}
	check.count(runs)

	// Unless a split is in question, a death that outlasts only a few runs is about to end.
	stillDead := meanOf(runs, "still_dead")
	mayLast := stillDead >= usualStillDead || (stillDead > 0 && r.net.start.reconnectsRarely())
	if r.faultsEnd && mayLast {
		words = r.words(c, recoveryTime)
		runs, err = c.run(ctx, what, c.simulation(count, words, "still_dead"))
		if err != nil {
			return nil, err
		}
	}

	metrics := metricWords("pool_deaths", "private_deaths", "still_dead", "member_bandwidth")
	check.Outcome = Outcome{
		Simulation:    c.command(count, words, c.runWords(count), metrics),
		PoolDeaths:    meanOf(runs, "pool_deaths"),
		PrivateDeaths: meanOf(runs, "private_deaths"),
		StillDead:     meanOf(runs, "still_dead"),
		Bandwidth:     meanOf(runs, "member_bandwidth"),
		runs:          runs,
		summary:       incident.Summarize(runs, r.wording),
	}
	return check, nil
}

// count sets the figures of the check, except for its Outcome.
func (c *IncidentCheck) count(runs []experiment.Run) {
	c.Bandwidth = meanOf(runs, "member_bandwidth")
	for _, run := range runs {
		for _, f := range run.Flaps {
			if f.IsAffected {
				c.Affected += f.Count
			} else {
				c.Healthy += f.Count
			}
		}
	}
}
