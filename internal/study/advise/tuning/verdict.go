package tuning

import "slices"

// Targets are the Goals in the units of a Prediction.
type Targets struct {
	DetectMS    float64 `json:"detect_ms,omitempty"`
	FalseAlarms float64 `json:"false_alarms,omitempty"` // per node and hour
	PauseMS     float64 `json:"pause_ms,omitempty"`
}

// Verdict says whether settings meet one goal. It is "" if that goal is not set.
type Verdict string

// The verdicts.
const (
	Met        Verdict = "met"         // the simulation shows that the goal is met
	NotRefuted Verdict = "not refuted" // the formulas meet the goal, and the simulation is too small to decide
	Predicted  Verdict = "predicted"   // the formulas meet the goal, and there is no simulation
	Missed     Verdict = "missed"
)

// Verdicts has a verdict for each goal.
type Verdicts struct {
	Detect      Verdict `json:"detect,omitempty"`
	FalseAlarms Verdict `json:"false_alarms,omitempty"`
	Pause       Verdict `json:"pause,omitempty"`
}

// Result is what one combination of settings achieves.
type Result struct {
	Settings  Settings   `json:"settings"`
	Fits      bool       `json:"fits_round_trips"` // the timeout and the period are long enough
	Predicted Prediction `json:"predicted,omitzero"`
	Check     *Check     `json:"check"` // null without a simulation
	Verdicts  Verdicts   `json:"verdicts"`

	Incident *IncidentCheck `json:"incident,omitempty"`
}

// acceptable reports whether the settings fit the round trips and miss no goal.
func (r Result) acceptable() bool {
	v := r.Verdicts
	return r.Fits && !slices.Contains([]Verdict{v.Detect, v.FalseAlarms, v.Pause}, Missed)
}

// evidence is what is known about one goal.
type evidence struct {
	predicted bool // the formulas predict that the goal is met
	shown     bool // the simulation shows that the goal is met
	refuted   bool // the simulation shows that the goal is missed
}

// judge sets the verdicts. A simulation of fewer nodes can refute a goal, but not show that it is met.
func (r *Result) judge(t Targets, nodes int) {
	verdict := func(goal float64, e evidence) Verdict {
		switch {
		case goal == 0:
			return ""
		case e.shown && r.Check.Nodes == nodes:
			return Met
		case e.refuted || !e.predicted:
			return Missed
		case r.Check == nil:
			return Predicted
		}
		return NotRefuted
	}

	p := r.Predicted
	detect := evidence{predicted: p.DetectMS <= t.DetectMS}
	alarms := evidence{predicted: p.FalseAlarms <= t.FalseAlarms}
	pause := evidence{predicted: p.PauseMS >= t.PauseMS}
	if c := r.Check; c != nil {
		missesCrashes := c.Crash.Detected < c.Crash.Runs
		detect.refuted = missesCrashes || c.Crash.MeanMS*r.detectScale() > t.DetectMS
		detect.shown = !detect.refuted && c.Crash.MeanMS+c.Crash.CI95MS <= t.DetectMS

		alarms.shown = c.Idle.FalseAlarmsHigh <= t.FalseAlarms
		alarms.refuted = c.Idle.FalseAlarms > t.FalseAlarms

		// The check tries the predicted pause first, and a shorter pause only if that fails; see longestSurvivedPause.
		// So a passed check still refutes the goal if its pause is shorter than both the prediction and the goal.
		pause.shown = c.Pause.passed() && c.Pause.PauseMS >= t.PauseMS
		pause.refuted = !c.Pause.passed() || c.Pause.PauseMS < min(t.PauseMS, c.Predicted.PauseMS)
	}

	r.Verdicts = Verdicts{
		Detect:      verdict(t.DetectMS, detect),
		FalseAlarms: verdict(t.FalseAlarms, alarms),
		Pause:       verdict(t.PauseMS, pause),
	}
}

// detectScale returns the factor by which detection takes longer in the whole network than in the simulated network.
func (r Result) detectScale() float64 { return r.Predicted.DetectMS / r.Check.Predicted.DetectMS }

// tighten returns the targets for the next search. The prediction of r has met the current targets, but the check of r
// has missed some of the user's goals. For each missed goal, the new target is stricter than the prediction of r, by at
// least as much as the check fell short.
func (r Result) tighten(targets, goals Targets) Targets {
	const margin = 0.97 // makes the target for the detection time another 3 % stricter
	p, c := r.Predicted, r.Check
	if r.Verdicts.Detect == Missed {
		simulatedMS := c.Crash.MeanMS * r.detectScale()
		targets.DetectMS = p.DetectMS * margin * min(1, goals.DetectMS/simulatedMS)
	}
	if r.Verdicts.FalseAlarms == Missed {
		const minRate = 1e-30 // 0 would mean no goal
		targets.FalseAlarms = max(minRate, p.FalseAlarms*goals.FalseAlarms/c.Idle.FalseAlarmsHigh)
	}
	if r.Verdicts.Pause == Missed {
		targets.PauseMS = p.PauseMS / shorterPause
	}
	return targets
}
