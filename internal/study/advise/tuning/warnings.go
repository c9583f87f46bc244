package tuning

import (
	"cmp"
	"fmt"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
)

// describeChanges sets Changes, the block of configuration, and Warnings.
func (a *Advice) describeChanges() {
	y := a.net.system
	final := a.final().Settings
	a.Changes = final.changesFrom(a.Start.Settings)
	a.Warnings = a.warnings()
	if len(a.Changes) == 0 || y.isLibrary {
		return
	}

	configured := final.changesFrom(a.net.preset)
	for _, c := range configured {
		if y.key(c) == "" {
			a.Warnings = append(a.Warnings, fmt.Sprintf("The figures assume %s = %s, which %s cannot set; it uses %s.",
				cmp.Or(c.Memberlist, c.Param), c.New, y.name, c.Old))
		}
	}

	block := y.config(configured)
	if y.isYAML {
		a.LokiConfig = block
	} else {
		a.ConsulConfig = block
	}
	if block != "" && y.caveat != "" {
		a.Warnings = append(a.Warnings, y.caveat)
	}
}

// warnings returns the risks of the starting point and of the final settings.
func (a Advice) warnings() []string {
	final := a.final()
	warnings := []string{}
	for _, n := range a.modelNotes {
		warnings = append(warnings, text.Capitalized(n.String())+".")
	}

	if !a.Start.Fits {
		warnings = append(warnings, fmt.Sprintf("The starting point is too fast for a round trip of %s: the "+
			"timeout (%s) must cover one round trip, and the rest of the interval (%s) two, for indirect probes.",
			timeText(a.RoundTripMS), a.Start.Settings.value("timeout"), a.Start.Settings.value("interval")))
	}
	if final.Settings.Suspicion < lifeguardFrom {
		warnings = append(warnings, fmt.Sprintf("With a suspicion multiplier below %d, memberlist waits for no "+
			"confirmations, so one overloaded node can get healthy members declared dead.", lifeguardFrom))
	}
	// If refutations are reliable, a node survives a pause that is longer than the probe interval. So a shorter
	// prediction means that they are not; see model.longestPause.
	if a.net.unmodeled == nil && final.Predicted.PauseMS <= text.Milliseconds(final.Settings.Interval) {
		warnings = append(warnings, a.refutationWarning())
	}
	if growth := float64(final.Settings.Retransmit) / float64(a.Start.Settings.Retransmit); growth > 1 {
		warnings = append(warnings, "Each user event or other broadcast will also cost "+text.Rounded(growth)+
			" times as many copies.")
	}
	if warning := a.rejoinWarning(); warning != "" {
		warnings = append(warnings, warning)
	}
	return warnings
}

// rejoinWarning says what it takes for the pool to heal after a long outage. It returns "" if the system does that by
// itself. A replay that has healed is no reason to omit it, because the next outage may be longer.
func (a Advice) rejoinWarning() string {
	const risk = "a long outage splits the pool permanently."
	y := a.net.system
	final := a.final().Settings

	switch {
	case final.Reconnect == 0:
		return "With " + y.nameOfField(Settings{Reconnect: time.Second}) + " at 0s, " + risk
	case y.isLibrary:
		return "The figures assume that your program calls Join for a dead member every " + final.value("reconnect") +
			", which memberlist does not do by itself. Without that, " + risk
	}
	return ""
}

// helmNotes returns a note if the starting point has Loki's default for rejoining, which many installations replace.
func (n *network) helmNotes() []note.Note {
	_, isGiven := param.ByName(n.question.Params)[fullName("reconnect")]
	if !n.system.isYAML || isGiven {
		return nil
	}
	return []note.Note{{
		Text: "rejoin_interval is 0s by default, because rejoining is expensive with many seed nodes, but recent " +
			"Helm charts set it to 60s (Mimir) or 90s (Loki)",
		Hint: "give your value, like --param rejoin_interval=90s",
	}}
}

func (a Advice) refutationWarning() string {
	setting := a.net.system.nameOfField(Settings{Retransmit: 1})
	return "Refutations often fail to reach all nodes in time, so any pause that causes a suspicion risks a false " +
		"alarm. More retransmissions (" + setting + ") reduce that risk."
}

// Err returns a problem of the kind Missed if no settings meet the goals. Its hint says what is achievable.
func (a Advice) Err() error {
	if a.hasNoRemedy {
		hint := "detection times above " + timeText(a.detectLimitMS) + " were not tried; --detect allows them"
		if a.net.system.isYAML {
			hint = a.net.system.name + " cannot change how soon a silent member is declared dead"
		} else if a.hasGoals() {
			hint = "the other goals rule out some settings; relax them"
		}
		return &problem.Error{Kind: problem.Missed, Text: "found no settings that prevent all pool deaths", Hint: hint}
	}
	if !a.missesGoals() {
		return nil
	}

	if a.Closest == nil {
		intervals := fmt.Sprint("up to ", maxInterval)
		if a.net.system.isYAML {
			intervals = "that " + a.net.system.name + " allows"
		}
		return &problem.Error{
			Kind: problem.Missed,
			Text: fmt.Sprintf("no probe interval %s fits a round trip of %s", intervals, timeText(a.RoundTripMS)),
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
