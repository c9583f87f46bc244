package tuning

import (
	"context"
	"fmt"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Options are the options of Run.
type Options struct {
	Seed     uint64
	Theory   bool  // predict only, without simulations
	Memory   int64 // the bytes that the simulations may use; 0 means no limit
	Progress func(what string, done, total int, running float64)
}

// Advice is the answer to a question.
type Advice struct {
	Membership  string  `json:"membership"`
	Preset      string  `json:"preset"`
	Nodes       int     `json:"nodes"`
	Loss        float64 `json:"loss"`
	RoundTripMS float64 `json:"longest_round_trip_ms"`
	Goals       Targets `json:"goals"`
	Seed        uint64  `json:"seed"`

	Faults    []string   `json:"faults,omitempty"`
	Unhelpful []Settings `json:"unhelpful,omitempty"` // the settings that failed to protect the healthy members

	Start       Result   `json:"start"`
	Recommended *Result  `json:"recommended"` // equals Start if that meets the goals; null without goals
	Closest     *Result  `json:"closest"`     // set instead of Recommended if no settings meet the goals
	Rejected    []Result `json:"rejected"`    // the settings that met the goals in theory, but failed their checks
	Changes     []Change `json:"changes"`     // the changes from Start to Recommended or Closest

	// ConsulConfig is a block in HCL with the values of Recommended or Closest that differ from Consul's defaults.
	ConsulConfig string   `json:"consul_config"`
	Warnings     []string `json:"warnings"`

	Notes       []string `json:"-"` // notes on the source of the latencies, adapted parameters and idle faults
	isPreset    bool     // the starting point has the values of the preset
	theory      bool     // see Options.Theory
	hasNoRemedy bool     // no settings protect the healthy members from the faults
}

// maxAttempts is the number of candidates whose checks may fail before the search gives up.
const maxAttempts = 4

// Run reports what the starting point achieves, and searches for the least change that meets the goals. It fails
// with a *problem.Error if the question is invalid, or with the error of the context. See also Advice.Err.
func Run(ctx context.Context, q Question, o Options) (a Advice, err error) {
	if q, err = q.complete(); err != nil {
		return a, err
	}
	n, err := newNetwork(q)
	if err != nil {
		return a, err
	}

	a = n.newAdvice(o)
	var incident *replayer
	if len(q.Faults) > 0 {
		if incident, err = n.newReplayer(ctx, o); err != nil {
			return a, err
		}
		a.Notes = append(a.Notes, incident.notes...)
	}

	// assess predicts what settings achieve, simulates them, and compares the result with the goals.
	assess := func(s Settings) (r Result, err error) {
		r = Result{Settings: s, Fits: n.fits(s), Predicted: n.model(s, n.nodes).predict()}
		if !o.Theory {
			r.Check, err = n.check(ctx, s, a.Goals, o)
		}
		r.judge(a.Goals, n.nodes)
		return r, err
	}
	if a.Start, err = assess(n.start); err != nil {
		return a, err
	}

	switch {
	case !a.hasGoals(): // there is nothing to recommend
	case a.Start.acceptable():
		a.Recommended = new(a.Start)
	default:
		if err := a.search(n.candidates(), assess); err != nil {
			return a, err
		}
	}
	if incident != nil {
		if err := a.searchIncident(ctx, incident, assess); err != nil {
			return a, err
		}
	}

	err = a.describeChanges()
	return a, err
}

// newAdvice returns advice that describes the question, and has no results yet.
func (n *network) newAdvice(o Options) Advice {
	q := n.question
	return Advice{
		Membership:  Membership(),
		Preset:      q.Preset.Name,
		Nodes:       n.nodes,
		Loss:        q.Loss,
		RoundTripMS: text.Milliseconds(n.longestRoundTrip),
		Goals: Targets{
			DetectMS:    text.Milliseconds(q.Goals.Detect),
			FalseAlarms: q.Goals.FalseAlarms.perNodeHour(n.nodes),
			PauseMS:     text.Milliseconds(q.Goals.Pause),
		},
		Seed:     o.Seed,
		Faults:   q.Faults,
		Rejected: []Result{},
		Changes:  []Change{},
		Notes:    slices.Concat(n.sweep.NetworkNotes, n.sweep.ParamNotes),
		isPreset: n.start == n.preset,
		theory:   o.Theory,
	}
}

// search sets Recommended, or else Closest. It sets neither if there are no candidates.
func (a *Advice) search(candidates []*candidate, assess func(Settings) (Result, error)) error {
	tried := []Result{a.Start}
	assessOnce := func(s Settings) (Result, error) {
		if i := slices.IndexFunc(tried, func(r Result) bool { return r.Settings == s }); i >= 0 {
			return tried[i], nil
		}
		r, err := assess(s)
		tried = append(tried, r)
		return r, err
	}

	// The targets begin as the goals. After each failed check they become stricter, which selects another candidate.
	targets := a.Goals
	for range maxAttempts {
		s, found := firstMeeting(candidates, targets)
		if !found {
			break
		}

		r, err := assessOnce(s)
		if err != nil || r.acceptable() {
			a.Recommended = &r
			return err
		}
		if s != a.Start.Settings {
			a.Rejected = append(a.Rejected, r)
		}
		targets = r.tighten(targets, a.Goals)
	}

	if len(candidates) == 0 {
		return nil
	}
	r, err := assessOnce(closest(candidates, targets))
	if r.acceptable() { // the prediction was too cautious
		a.Recommended = &r
	} else {
		a.Closest = &r
	}
	return err
}

// final returns the result that the advice ends with: Recommended, or else Closest, or else Start.
func (a Advice) final() Result {
	switch {
	case a.Recommended != nil:
		return *a.Recommended
	case a.Closest != nil:
		return *a.Closest
	}
	return a.Start
}

// describeChanges sets Changes, ConsulConfig and Warnings.
func (a *Advice) describeChanges() error {
	// Consul has one block of settings for a LAN and one for a WAN, each with its own defaults.
	pool, preset := "gossip_lan", DefaultPreset
	if a.Preset == "consul-wan" {
		pool, preset = "gossip_wan", a.Preset
	}
	defaults, err := presetSettings(preset)
	if err != nil {
		return err
	}

	final := a.final()
	a.Changes = final.Settings.changesFrom(a.Start.Settings)
	a.Warnings = []string{}
	if !a.Start.Fits {
		a.Warnings = append(a.Warnings, fmt.Sprintf("The starting point is too fast for a round trip of %s: the "+
			"timeout (%s) must cover one round trip, and the rest of the interval (%s) two, for indirect probes.",
			timeText(a.RoundTripMS), a.Start.Settings.value("timeout"), a.Start.Settings.value("interval")))
	}
	if final.Settings.Suspicion < lifeguardFrom {
		a.Warnings = append(a.Warnings, fmt.Sprintf("With a suspicion multiplier below %d, memberlist waits for no "+
			"confirmations, so one overloaded node can get healthy members declared dead.", lifeguardFrom))
	}
	// If refutations are reliable, a node survives a pause that is longer than the probe interval. So a shorter
	// prediction means that they are not; see model.longestPause.
	if final.Predicted.PauseMS <= text.Milliseconds(final.Settings.Interval) {
		a.Warnings = append(a.Warnings, "Refutations often fail to reach all nodes in time, so any pause that causes "+
			"a suspicion risks a false alarm. More retransmissions (swim_retransmit) reduce that risk.")
	}

	if len(a.Changes) == 0 {
		return nil
	}
	inConsul := final.Settings.changesFrom(defaults)
	a.ConsulConfig = consulConfig(pool, inConsul)
	for _, c := range inConsul {
		if c.Consul == "" {
			a.Warnings = append(a.Warnings, fmt.Sprintf("The figures assume %s = %s, which Consul cannot set; it "+
				"uses %s.", c.Memberlist, c.New, c.Old))
		}
	}
	return nil
}

// hasGoals reports whether the question sets a goal for the detection time, the false alarms or the pause.
func (a Advice) hasGoals() bool { return a.Goals != Targets{} }

func (a Advice) missesGoals() bool { return a.Recommended == nil && a.hasGoals() }

// Err returns a problem of the kind Missed if no settings meet the goals. Its hint says what is achievable.
func (a Advice) Err() error {
	if a.hasNoRemedy {
		hint := "tuning does not help against these faults; repair the affected nodes, or stop them"
		if a.hasGoals() {
			hint = "relax the other goals, which rule out some settings"
		}
		return &problem.Error{
			Kind: problem.Missed,
			Text: "found no settings with which no healthy member is declared dead",
			Hint: hint,
		}
	}
	if !a.missesGoals() {
		return nil
	}

	if a.Closest == nil {
		return &problem.Error{
			Kind: problem.Missed,
			Text: fmt.Sprintf("no probe interval up to %v fits a round trip of %s",
				maxInterval, timeText(a.RoundTripMS)),
			Hint: "check the latencies and their unit",
		}
	}
	return &problem.Error{
		Kind: problem.Missed,
		Text: "found no settings that meet the goals",
		Hint: "relax a goal; the closest settings achieve " + text.And(a.achievable()),
	}
}

// achievable describes what the settings in Closest achieve, with one phrase for each goal that is set.
func (a Advice) achievable() (phrases []string) {
	// A simulation of the whole network overrides a prediction that was too optimistic.
	r := a.Closest
	detect, alarms, pause := r.Predicted.DetectMS, r.Predicted.FalseAlarms, r.Predicted.PauseMS
	if c := r.Check; c != nil && c.Nodes == a.Nodes {
		detect = max(detect, c.Crash.MeanMS)
		alarms = max(alarms, c.Idle.FalseAlarms)
		pause = c.Pause.PauseMS
	}

	if a.Goals.DetectMS > 0 {
		phrases = append(phrases, "a detection time of "+timeText(detect))
	}
	if a.Goals.FalseAlarms > 0 {
		phrases = append(phrases, rateText(alarms)+" false alarms per node and hour")
	}
	if a.Goals.PauseMS > 0 {
		if r.Check != nil && !r.Check.Pause.passed() {
			phrases = append(phrases, "no pause without false alarms")
		} else {
			phrases = append(phrases, "a pause of "+timeText(pause))
		}
	}
	return phrases
}
