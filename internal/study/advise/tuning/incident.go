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

// IncidentCheck holds the results of the runs that replay the faults of the question. A member is affected if a fault
// names it, and otherwise healthy.
type IncidentCheck struct {
	Simulation
	Healthy  int `json:"false_alarms_healthy"`  // the false alarms about healthy members, in all runs together
	Affected int `json:"false_alarms_affected"` // the false alarms about the members that a fault names

	Bandwidth float64 `json:"member_bandwidth"` // bytes per node and second
}

// The limits of a replay. Its work is counted in events, so that the number of runs is the same on every machine.
const (
	incidentBudget                   = 3e7
	minIncidentRuns, maxIncidentRuns = 6, 40

	// endlessFaultTime is how long a fault without an end is replayed, unless --until is given.
	endlessFaultTime = 5 * time.Minute
)

// errFlapped ends the replay of a candidate early. A flap is a false alarm: a live member is declared dead.
var errFlapped = errors.New("a healthy member was declared dead")

// replayer simulates the incident of a question. It never scales the network down, because no formulas could
// extrapolate the result.
type replayer struct {
	net     *network
	options Options
	length  time.Duration // the length of the incident
	runs    int
	notes   []string // the notes on the faults that touch nothing in the first run
}

// newReplayer checks the incident, and makes one run to see how many runs the budget allows.
func (n *network) newReplayer(ctx context.Context, o Options) (*replayer, error) {
	length, err := n.incidentLength(o.Seed)
	if err != nil {
		return nil, err
	}

	r := &replayer{net: n, options: o, length: length, runs: 1}
	_, runs, err := r.simulate(ctx, n.start, false)
	if err != nil {
		return r, err
	}
	for number, typed := range n.question.Faults {
		if reason, isIdle := runs[0].IdleFaults[number]; isIdle {
			r.notes = append(r.notes, reason.Note(typed))
		}
	}

	affordable := int(incidentBudget / sumOf(runs, "events"))
	r.runs = min(max(affordable, minIncidentRuns), maxIncidentRuns)
	return r, nil
}

// incidentLength returns the value of --until, or else the time at which the last fault ends. It fails if the faults
// select hubs or leave no healthy member, or if a fault begins too late.
func (n *network) incidentLength(seed uint64) (time.Duration, error) {
	if n.setup.Faults.HasHubs() {
		return 0, problem.Usagef("advise cannot select hubs, because all members of its cluster are alike").
			WithHint("select members by ID, or at random, as in '2 nodes'")
	}

	timeline, err := n.setup.Faults.Timeline(n.nodes, seed)
	if err != nil {
		return 0, err
	}
	if len(n.setup.Faults.Affected(timeline)) == n.nodes {
		return 0, problem.Usagef("the faults name all nodes, so there is no healthy member to protect").
			WithHint("in a cut, write rest for the healthy side; for stalls of all nodes, set the goal --pause")
	}

	const endless = -1 // the Until of a span without an end
	until := n.setup.Until
	var lastEnd time.Duration
	hasBegun := make(map[int]bool) // the key is the number of a fault
	for _, span := range timeline.Spans(endless) {
		// A fault that repeats has several spans. Only its first span must begin during the incident.
		isAfterIncident := until > 0 && span.At >= until
		if isAfterIncident && !hasBegun[span.Number] {
			return 0, problem.Usagef("fault %q begins after the incident has ended", n.question.Faults[span.Number]).
				WithHint("raise --until, or omit it")
		}
		hasBegun[span.Number] = true

		if span.Until == endless {
			span.Until = span.At + endlessFaultTime
		}
		lastEnd = max(lastEnd, span.Until)
	}
	return cmp.Or(until, lastEnd), nil
}

// replay counts the false alarms that the incident causes with the given settings. If stopsAtFlap is true, it fails
// with errFlapped at the first false alarm about a healthy member.
func (r *replayer) replay(ctx context.Context, s Settings, stopsAtFlap bool) (*IncidentCheck, error) {
	simulation, runs, err := r.simulate(ctx, s, stopsAtFlap)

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

// simulate makes the runs of a replay. Each run outlasts the incident by one suspicion timeout, so that settings
// cannot pass by only postponing a false alarm.
func (r *replayer) simulate(ctx context.Context, s Settings, stopsAtFlap bool) (Simulation, []experiment.Run, error) {
	// what names the runs. Settings other than the starting point are named by their changes, without "swim_".
	what := "the incident"
	if s != r.net.start {
		prefix := fullName("")
		what = strings.ReplaceAll(s.changeText(r.net.start), prefix, "")
	}

	c := r.net.newChecker(s, r.net.nodes, r.options)
	c.makeRun = func(ctx context.Context, w *sim.Worker, cfg sim.Config) (run experiment.Run, err error) {
		run.Result, err = w.Run(ctx, cfg)
		isAboutHealthy := func(f sim.Flap) bool { return !f.IsAffected }
		if stopsAtFlap && slices.ContainsFunc(run.Flaps, isAboutHealthy) {
			err = errFlapped
		}
		return run, err
	}

	length := r.length.Seconds() + c.maxSuspicion()
	words := append(r.net.question.faultWords(), "--until", wholeSeconds(length))
	return c.simulate(ctx, what, r.runs, words, "false_alarms", "member_bandwidth")
}

// remedies returns the settings to try against an incident. The first remedy is base itself, which meets the other
// goals. Each other remedy multiplies one or more of four settings that Consul has: the suspicion multiplier, the
// interval, the retransmissions and the fanout. These remedies are sorted with the least change first.
func (n *network) remedies(base Settings) []Settings {
	all := []Settings{base}

	// add adds the remedy that multiplies the four settings of base by the given factors.
	add := func(suspicion, interval, retransmit, fanout float64) {
		s := base
		s.Suspicion = scaleUp(s.Suspicion, suspicion, maxSuspicionMultiplier)
		s.Fanout = scaleUp(s.Fanout, fanout, maxFanout)
		s.Retransmit = scaleUp(s.Retransmit, retransmit, maxRetransmit)
		intervalMS := scaleUp(int(s.Interval.Milliseconds()), interval, int(maxInterval.Milliseconds()))
		s.Interval = time.Duration(intervalMS) * time.Millisecond
		s.Timeout = n.timeoutFor(s.Interval)
		if n.fits(s) && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}

	// Remedies of equal rank keep this order, so the ones that cost no detection time come first.
	for _, factor := range []float64{1.5, 2, 3, 5} {
		add(1, 1, factor, 1)
		add(1, 1, 1, factor)
		add(factor, 1, 1, 1)
		add(1, factor, 1, 1)
		add(1, 1, factor, factor)
		add(factor, 1, factor, 1)
		add(1, factor, factor, 1)
	}
	add(1.25, 1, 1, 1)
	add(2, 2, 2, 2)
	add(3, 3, 3, 3)

	slices.SortStableFunc(all[1:], func(a, b Settings) int {
		x, y := rankOf(a, n.start), rankOf(b, n.start)
		return slices.Compare(x[:], y[:])
	})
	return all
}

// scaleUp multiplies a value by a factor, and rounds up. The result is at most limit, but never below the value.
func scaleUp(value int, factor float64, limit int) int {
	scaled := int(math.Ceil(float64(value) * factor))
	return max(value, min(scaled, limit))
}

// searchIncident replays the incident, and sets Recommended to the first remedy that causes no false alarm about a
// healthy member and meets the other goals. The search for the other goals must have run, because the remedies are
// based on its result.
func (a *Advice) searchIncident(ctx context.Context, r *replayer, assess func(Settings) (Result, error)) (err error) {
	n := r.net
	base := a.final().Settings
	if a.Start.Incident, err = r.replay(ctx, n.start, false); err != nil {
		return err
	}
	if a.missesGoals() {
		return nil
	}
	if base == n.start && a.Start.Incident.Healthy == 0 {
		a.Recommended = new(a.Start)
		return nil
	}

	a.Recommended = nil
	for _, s := range n.remedies(base) {
		if s == n.start { // the starting point was replayed above
			continue
		}
		mayMeetGoals := s == base || a.Goals.areMetBy(n.model(s, n.nodes).predict()) // base is known to meet them
		if !mayMeetGoals {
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
		result.Incident = check
		if err != nil {
			a.Recommended = &result
			return err
		}
		if result.acceptable() {
			a.Recommended = &result
			return nil
		}
		a.Rejected = append(a.Rejected, result)
	}

	a.hasNoRemedy = true
	return nil
}

// incidentNotes says what the advice costs, and what the replays do and do not show.
func (a Advice) incidentNotes() (notes []string) {
	notes = []string{
		"Only the first three rows are from the incident. Its runs go on for one suspicion timeout after it.",
	}

	if r := a.Recommended; r != nil {
		if len(a.Changes) > 0 {
			before, after := timeText(a.Start.detectMS(a.Nodes)), timeText(r.detectMS(a.Nodes))
			if before == after {
				notes = append(notes, "Cost: none in detection time, which stays at "+after+".")
			} else {
				notes = append(notes, "Cost: the detection time goes from "+before+" to "+after+".")
			}
		}

		upperBound := upperCount(0) / float64(r.Incident.Runs)
		notes = append(notes, fmt.Sprintf("No healthy member was declared dead in %d runs. "+
			"With 95%% confidence, such an incident has fewer than %s of these false alarms on average.",
			r.Incident.Runs, rateText(upperBound)))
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

// detectMS returns the simulated detection time if all nodes were simulated, and otherwise the predicted time.
func (r Result) detectMS(nodes int) float64 {
	if c := r.Check; c != nil && c.Nodes == nodes && c.Crash.Detected > 0 {
		return c.Crash.MeanMS
	}
	return r.Predicted.DetectMS
}
