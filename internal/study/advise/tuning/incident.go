package tuning

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// IncidentCheck has the runs that replay the faults of the question.
type IncidentCheck struct {
	Simulation
	Healthy  int `json:"false_alarms_healthy"`  // in all runs together
	Affected int `json:"false_alarms_affected"` // about the nodes that a fault names

	Bandwidth float64 `json:"member_bandwidth"` // bytes per node and second
}

// The limits of a replay. Its work is counted in events, so that the number of runs is the same on every machine.
const (
	incidentBudget                   = 3e7
	minIncidentRuns, maxIncidentRuns = 6, 40

	// endlessFaultTime is how long a fault without an end is replayed, unless --until is given.
	endlessFaultTime = 5 * time.Minute
)

// errFlapped ends the replay of a candidate.
var errFlapped = errors.New("a healthy member was declared dead")

// replayer simulates the incident of a question. There are no formulas for that, so it never scales the network down.
type replayer struct {
	net     *network
	options Options
	length  time.Duration // of the incident
	runs    int
}

// newReplayer makes one run, to see how many the budget allows.
func (n *network) newReplayer(ctx context.Context, o Options) (*replayer, error) {
	line, err := n.setup.Faults.Timeline(n.nodes, o.Seed)
	if err != nil {
		return nil, err
	}
	if len(n.setup.Faults.Affected(line)) == n.nodes {
		return nil, problem.Usagef("the faults name all nodes, so there is no healthy member to protect").
			WithHint("in a cut, write rest for the healthy side; for stalls of all nodes, set the goal --pause")
	}
	r := &replayer{net: n, options: o, runs: 1}
	hasBegun := make(map[int]bool) // by the number of the fault
	for _, span := range line.Spans(-1) {
		if until := n.setup.Until; until > 0 && span.At >= until && !hasBegun[span.Number] {
			return nil, problem.Usagef("fault %q begins after the incident has ended", n.question.Faults[span.Number]).
				WithHint("raise --until, or omit it")
		}
		hasBegun[span.Number] = true
		if span.Until < 0 {
			span.Until = span.At + endlessFaultTime
		}
		r.length = max(r.length, span.Until)
	}
	r.length = cmp.Or(n.setup.Until, r.length)
	_, runs, err := r.simulate(ctx, n.start, false)
	if err == nil {
		r.runs = min(max(int(incidentBudget/sumOf(runs, "events")), minIncidentRuns), maxIncidentRuns)
	}
	return r, err
}

// replay counts the false alarms with some settings. With givesUp, the first about a healthy member is errFlapped.
func (r *replayer) replay(ctx context.Context, s Settings, givesUp bool) (*IncidentCheck, error) {
	simulation, runs, err := r.simulate(ctx, s, givesUp)
	check := &IncidentCheck{Simulation: simulation, Bandwidth: sumOf(runs, "member_bandwidth") / float64(r.runs)}
	for _, run := range runs {
		for _, f := range run.Flaps {
			if f.IsAffected {
				check.Affected += f.Count
			} else {
				check.Healthy += f.Count
			}
		}
	}
	return check, err
}

// simulate lets the runs outlast the incident by a suspicion: settings must not pass by only postponing a death.
func (r *replayer) simulate(ctx context.Context, s Settings, givesUp bool) (Simulation, []experiment.Run, error) {
	c, what := r.net.newChecker(s, r.net.nodes, r.options), "the incident"
	if s != r.net.start {
		what = strings.ReplaceAll(s.changeText(r.net.start), fullName(""), "")
	}
	c.makeRun = func(ctx context.Context, w *sim.Worker, cfg sim.Config) (run experiment.Run, err error) {
		cfg.EndsAtHealthyAlarm = givesUp
		run.Result, err = w.Run(ctx, cfg)
		if givesUp && slices.ContainsFunc(run.Flaps, func(f sim.Flap) bool { return !f.IsAffected }) {
			err = errFlapped
		}
		return run, err
	}
	words := append(r.net.question.faultWords(), "--until", wholeSeconds(r.length.Seconds()+c.maxSuspicion()))
	return c.simulate(ctx, what, r.runs, words, "false_alarms", "member_bandwidth")
}

// remedies returns the settings to try against an incident, the least change first: four settings of Consul alone, and
// then some together. They begin with base, which meets the other goals.
func (n *network) remedies(base Settings) []Settings {
	all := []Settings{base}
	scale := func(suspicion, interval, retransmit, fanout float64) {
		times := func(value int, factor float64, most int) int {
			return max(value, min(int(math.Ceil(float64(value)*factor)), most))
		}
		s := base
		s.Suspicion, s.Fanout = times(s.Suspicion, suspicion, maxSuspicion), times(s.Fanout, fanout, maxFanout)
		s.Retransmit = times(s.Retransmit, retransmit, maxRetransmit)
		s.Interval = time.Duration(times(int(s.Interval.Milliseconds()), interval, int(maxInterval.Milliseconds()))) *
			time.Millisecond
		if s.Timeout = n.timeoutFor(s.Interval); n.fits(s) && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	for _, factor := range []float64{1.5, 2, 3, 5} {
		scale(1, 1, factor, 1) // of equal changes, those come first that cost no detection time
		scale(1, 1, 1, factor)
		scale(factor, 1, 1, 1)
		scale(1, factor, 1, 1)
		scale(1, 1, factor, factor)
		scale(factor, 1, factor, 1)
		scale(1, factor, factor, 1)
	}
	scale(1.25, 1, 1, 1)
	scale(2, 2, 2, 2)
	scale(3, 3, 3, 3)
	slices.SortStableFunc(all[1:], func(a, b Settings) int {
		x, y := rankOf(a, n.start), rankOf(b, n.start)
		return slices.Compare(x[:], y[:])
	})
	return all
}

// searchIncident replays the incident, and sets Recommended to the first remedy that also meets the other goals.
func (a *Advice) searchIncident(ctx context.Context, r *replayer, assess func(Settings) (Result, error)) (err error) {
	n, base := r.net, a.final().Settings
	if a.Start.Incident, err = r.replay(ctx, n.start, false); err != nil || a.missesGoals() {
		return err
	}
	if a.Recommended = nil; base == n.start && a.Start.Incident.Healthy == 0 {
		a.Recommended = new(a.Start)
		return nil
	}
	for _, s := range n.remedies(base) {
		if s == n.start || s != base && a.Goals.shortfalls(n.model(s, n.nodes).predict()) != [3]float64{1, 1, 1} {
			continue
		}
		check, err := r.replay(ctx, s, true)
		if errors.Is(err, errFlapped) {
			a.Unhelpful = append(a.Unhelpful, s)
			continue
		}
		if err != nil {
			return err
		}
		result, err := assess(s)
		if result.Incident = check; err != nil || result.acceptable() {
			a.Recommended = &result
			return err
		}
		a.Rejected = append(a.Rejected, result)
	}
	a.hasNoRemedy = true
	return nil
}

// incidentNotes says what the advice costs, and what the replays do and do not show.
func (a Advice) incidentNotes() (notes []string) {
	notes = []string{"Only the first three rows are from the incident. Its runs go on for one suspicion timeout after it."}
	if r := a.Recommended; r != nil {
		switch before, after := timeText(a.Start.detectMS(a.Nodes)), timeText(r.detectMS(a.Nodes)); {
		case len(a.Changes) == 0:
		case before == after:
			notes = append(notes, "Cost: none in detection time, which stays at "+after+".")
		default:
			notes = append(notes, "Cost: the detection time goes from "+before+" to "+after+".")
		}
		notes = append(notes, fmt.Sprintf("No healthy member was declared dead in %d runs. With 95%% confidence, such an "+
			"incident has fewer than %s of these false alarms on average.", r.Incident.Runs,
			rateText(upperCount(0)/float64(r.Incident.Runs))))
		if r.Incident.Affected > 0 {
			notes = append(notes, "Members that a fault names are still declared dead. The replay names them.")
		}
	}
	if count := len(a.Unhelpful); count > 0 {
		notes = append(notes, fmt.Sprintf("Healthy members were still declared dead with %s; the last was %s.",
			text.Count(count, "other change"), a.Unhelpful[count-1].changeText(a.Start.Settings)))
	}
	return notes
}

// detectMS returns the detection time: the simulated one, if all nodes were simulated.
func (r Result) detectMS(nodes int) float64 {
	if c := r.Check; c != nil && c.Nodes == nodes && c.Crash.Detected > 0 {
		return c.Crash.MeanMS
	}
	return r.Predicted.DetectMS
}
