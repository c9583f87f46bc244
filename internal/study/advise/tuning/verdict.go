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
	Met        Verdict = "met"         // the simulation shows it
	NotRefuted Verdict = "not refuted" // the formulas predict it, and the simulation is too small to show it
	Predicted  Verdict = "predicted"   // the formulas predict it, and there is no simulation
	Missed     Verdict = "missed"
)

// Verdicts has a verdict for each goal.
type Verdicts struct {
	Detect      Verdict `json:"detect,omitempty"`
	FalseAlarms Verdict `json:"false_alarms,omitempty"`
	Pause       Verdict `json:"pause,omitempty"`
}

// Result is what some settings achieve.
type Result struct {
	Settings  Settings   `json:"settings"`
	Fits      bool       `json:"fits_round_trips"` // the timeout and the period are long enough
	Predicted Prediction `json:"predicted"`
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
type evidence struct{ predicted, shown, refuted bool }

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
	detect, pause := evidence{predicted: p.DetectMS <= t.DetectMS}, evidence{predicted: p.PauseMS >= t.PauseMS}
	alarms := evidence{predicted: p.FalseAlarms <= t.FalseAlarms}
	if c := r.Check; c != nil {
		detect.refuted = c.Crash.Detected < c.Crash.Runs || c.Crash.MeanMS*r.detectScale() > t.DetectMS
		detect.shown = !detect.refuted && c.Crash.MeanMS+c.Crash.CI95MS <= t.DetectMS
		alarms.shown, alarms.refuted = c.Idle.FalseAlarmsHigh <= t.FalseAlarms, c.Idle.FalseAlarms > t.FalseAlarms
		pause.shown = c.Pause.passed() && c.Pause.PauseMS >= t.PauseMS
		pause.refuted = !c.Pause.passed() || c.Pause.PauseMS < min(t.PauseMS, c.Predicted.PauseMS)
	}
	r.Verdicts = Verdicts{verdict(t.DetectMS, detect), verdict(t.FalseAlarms, alarms), verdict(t.PauseMS, pause)}
}

// detectScale returns by which factor detection takes longer in the whole network than in the simulated one.
func (r Result) detectScale() float64 { return r.Predicted.DetectMS / r.Check.Predicted.DetectMS }

// tighten returns the targets for the next search, after a check has failed although its prediction met the
// targets. They ask for more than that prediction, by at least as much as the check fell short.
func (r Result) tighten(search, goals Targets) Targets {
	const margin = 0.97
	p, c := r.Predicted, r.Check
	if r.Verdicts.Detect == Missed {
		search.DetectMS = p.DetectMS * margin * min(1, goals.DetectMS/(c.Crash.MeanMS*r.detectScale()))
	}
	if r.Verdicts.FalseAlarms == Missed {
		const minRate = 1e-30 // 0 would mean no goal
		search.FalseAlarms = max(minRate, p.FalseAlarms*goals.FalseAlarms/c.Idle.FalseAlarmsHigh)
	}
	if r.Verdicts.Pause == Missed {
		search.PauseMS = p.PauseMS / shorterPause
	}
	return search
}
