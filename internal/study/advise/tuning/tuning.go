package tuning

import (
	"context"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/study/scenario"
)

// Options are the options of Run.
type Options struct {
	Seed     uint64
	Theory   bool  // predict only, without simulations
	IsBrief  bool  // make only the simulations that Advice.WriteText needs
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

	Faults     []string   `json:"faults,omitempty"`
	Among      string     `json:"among,omitempty"`
	Unhelpful  []Settings `json:"unhelpful,omitempty"`   // the settings that left pool deaths
	StaysSplit bool       `json:"stays_split,omitempty"` // Start reconnects too rarely to recover from the incident

	// Repair lists the nodes that the pool declares dead whatever the settings. If there is a recommendation, it lists
	// the nodes that still believe in deaths that the pool does not.
	Repair []int `json:"repair,omitempty"`
	// Protectable lists the other members, if no settings protect all members, but some settings protect these.
	Protectable []int `json:"protectable,omitempty"`

	Start       Result   `json:"start"`
	Recommended *Result  `json:"recommended"` // equals Start if that meets the goals; null without goals
	Closest     *Result  `json:"closest"`     // set instead of Recommended if no settings meet the goals
	Rejected    []Result `json:"rejected"`    // the settings that met the goals in theory, but failed their checks
	Changes     []Change `json:"changes"`     // the changes from Start to Recommended or Closest

	// ConsulConfig is a block in HCL with the values of Recommended or Closest that differ from Consul's defaults. For
	// the preset loki, LokiConfig has such a block in YAML instead. The library memberlist gets neither.
	ConsulConfig string   `json:"consul_config"`
	LokiConfig   string   `json:"loki_config,omitempty"`
	Warnings     []string `json:"warnings"`

	Notes note.List `json:"-"` // the notes on the scenario, and on settings and faults that do nothing

	net           *network
	modelNotes    note.List // the notes on where the model differs from the real system; Warnings has them
	theory        bool      // see Options.Theory
	hasNoRemedy   bool      // no settings prevent the pool deaths of the incident
	isMutual      bool      // the nodes of Repair, which the pool declares dead, list the others as dead too
	detectLimitMS float64   // the longest detection time that the search for a remedy allowed
}

// maxAttempts is the number of candidates whose checks may fail before the search gives up.
const maxAttempts = 4

// A Task is a valid question whose input files have been read.
type Task struct {
	question Question
	network  *network
	whole    *scenario.Sweep // the scenario of the whole network
}

// NewTask checks a question, and simulates nothing. It fails with a *problem.Error. theory is the value that
// Options.Theory will have.
func NewTask(q Question, theory bool) (*Task, error) {
	q, err := q.complete()
	if err != nil {
		return nil, err
	}
	n, err := newNetwork(q)
	if err != nil {
		return nil, err
	}

	whole, err := n.wholeScenario()
	if err != nil {
		return nil, err
	}
	if theory && n.unmodeled != nil {
		return nil, problem.Usagef("--theory has no formulas for %s", text.And(n.unmodeled)).
			WithHint("omit --theory to simulate the network")
	}
	return &Task{question: q, network: n, whole: whole}, nil
}

// Run reports what the starting point achieves, and searches for the least change that meets the goals. It fails
// with a *problem.Error if the network cannot be simulated, or with the error of the context. See also Advice.Err.
func (t *Task) Run(ctx context.Context, o Options) (a Advice, err error) {
	q, n, whole := t.question, t.network, t.whole

	a = n.newAdvice(o)
	a.modelNotes = whole.Notes.Only(note.Model)
	a.Notes = whole.Notes.Without(note.Model)
	a.Notes.Add(n.helmNotes()...)
	for _, sentence := range q.unusedNotes() {
		a.Notes.Add(note.Note{Text: sentence, Kind: note.Unused, Importance: note.Warning})
	}
	var incident *replayer
	if len(q.Faults) > 0 {
		if incident, err = n.newReplayer(ctx, whole, o); err != nil {
			return a, err
		}
		a.Notes.AddTexts(note.General, incident.notes...)
	}

	assess := n.assessor(ctx, a.Goals, o)
	if err := a.searchGoals(assess); err != nil {
		return a, err
	}
	if incident != nil {
		if err := a.searchIncident(ctx, incident, assess); err != nil {
			return a, err
		}
	}
	if q.measuresSilences() {
		if err := a.measureSilences(ctx, o); err != nil {
			return a, err
		}
	}

	if n.unmodeled != nil {
		a.dropPredictions()
	}
	a.describeChanges()
	return a, nil
}

// assessor predicts what settings achieve, simulates them, and compares the result with the goals.
type assessor func(Settings) (Result, error)

// assessor returns an assessor that simulates the same settings only once.
func (n *network) assessor(ctx context.Context, goals Targets, o Options) assessor {
	known := make(map[Settings]Result)
	return func(s Settings) (r Result, err error) {
		if r, isKnown := known[s]; isKnown {
			return r, nil
		}

		r = Result{Settings: s, Fits: n.fits(s), Predicted: n.model(s, n.nodes).predict()}
		if !o.Theory {
			r.Check, err = n.check(ctx, s, goals, o)
		}
		r.judge(goals, n.nodes)
		known[s] = r
		return r, err
	}
}

// searchGoals sets Start, and searches for settings that meet the goals, regardless of an incident.
func (a *Advice) searchGoals(assess assessor) (err error) {
	if a.Start, err = assess(a.net.start); err != nil {
		return err
	}

	hasEvidence := a.Start.Check != nil || a.net.unmodeled == nil
	switch {
	case !hasEvidence && !a.isOnlyIncident():
		return problem.Usagef("advise has no formulas for %s, and simulating %s would take too long",
			text.And(a.net.unmodeled), text.Count(a.Nodes, "node")).WithHint("use fewer nodes, or omit that setting")
	case !a.hasGoals(): // there is nothing to recommend
		return nil
	case a.Start.acceptable():
		a.Recommended = new(a.Start)
		return nil
	}
	return a.search(a.net.candidates(), assess)
}

// dropPredictions removes the predictions from all results. If the formulas do not cover a setting, they can still
// choose what to simulate, but their figures may be wrong.
func (a *Advice) dropPredictions() {
	results := []*Result{&a.Start, a.Recommended, a.Closest}
	for i := range a.Rejected {
		results = append(results, &a.Rejected[i])
	}

	for _, r := range results {
		if r == nil {
			continue
		}
		r.Predicted = Prediction{}
		if r.Check != nil {
			r.Check.Predicted = Prediction{}
		}
	}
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
		Among:    q.Among,
		Rejected: []Result{},
		Changes:  []Change{},
		net:      n,
		theory:   o.Theory,
	}
}

// search sets Recommended, or else Closest. It sets neither if there are no candidates.
func (a *Advice) search(candidates []*candidate, assess assessor) error {
	// The targets begin as the goals. After each failed check they become stricter, which selects another candidate.
	targets := a.Goals
	for range maxAttempts {
		s, found := firstMeeting(candidates, targets)
		if !found {
			break
		}

		r, err := assess(s)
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
	r, err := assess(closest(candidates, targets))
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

// hasGoals reports whether the question sets a goal for the detection time, the false alarms or the pause.
func (a Advice) hasGoals() bool { return a.Goals != Targets{} }

// isOnlyIncident reports whether the only goal is that of an incident.
func (a Advice) isOnlyIncident() bool { return len(a.Faults) > 0 && !a.hasGoals() }

func (a Advice) missesGoals() bool { return a.Recommended == nil && a.hasGoals() }
