package tuning

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/incident"
)

// This file has the sentences above the table: what happened, and what to do.

// findings says what happens in the incident with the starting point, and whether any setting prevents that.
func (a Advice) findings() []string {
	summary := a.Start.Incident.Outcome.summary
	sentences := []string{summary.PoolSentence()}
	if private := summary.PrivateSentence(); private != "" && len(a.Changes) == 0 {
		sentences = append(sentences, private) // with changes, only the table shows these deaths
	}
	if a.hasNoRemedy {
		sentences = append(sentences, "No setting prevents the pool deaths"+a.triedText()+".")
	}
	if a.StaysSplit {
		sentences = append(sentences, "The pool stays split after the faults.")
	}
	return sentences
}

// conclusion says what to do.
func (a Advice) conclusion() []string {
	switch {
	case a.hasNoRemedy:
		return a.withoutRemedy()
	case a.Recommended != nil && a.Recommended.Incident != nil:
		return a.withRemedy()
	case !a.hasGoals():
		return []string{"For a recommendation, set a goal with --detect, --false-alarms or --pause."}
	case a.Recommended != nil:
		return []string{"Recommended: change " + a.changesText() + "."}
	case len(a.Changes) > 0:
		return []string{"No settings meet the goals. To come closest, change " + a.changesText() + "."}
	}
	return []string{"No settings meet the goals, or come closer than these."}
}

// withRemedy is the conclusion for an incident in which the recommended settings leave no pool death.
func (a Advice) withRemedy() (sentences []string) {
	summary := a.Recommended.Incident.Outcome.summary
	areOpinionsUsual := 2*summary.PrivateRuns > summary.Runs
	change := a.changeSentence()

	switch {
	case len(a.Repair) > 0 && len(a.Changes) == 0:
		sentences = []string{"Recommended: repair " + a.who(a.Repair) + ".", "No setting needs to change."}
	case len(a.Repair) > 0 && areOpinionsUsual:
		sentences = []string{change, "Also repair " + a.who(a.Repair) + " to end the private deaths."}
	default:
		sentences = []string{change}
	}

	if a.Among != "" {
		sentences = append(sentences, "This protects only the members of --among, and longer faults were not tried.")
	}
	return append(sentences, a.doubts()...)
}

// changeSentence recommends the changes for an incident. It says if they heal a lasting split.
func (a Advice) changeSentence() string {
	sentence := "Recommended: change " + a.changesText()
	if a.StaysSplit && a.final().Incident.Outcome.StillDead == 0 {
		sentence += ", which heals the split"
	}
	return sentence + "."
}

// doubts returns a sentence if the runs are too few to rely on the recommendation.
func (a Advice) doubts() []string {
	const (
		enoughRuns = 20
		nextStep   = "; to confirm it, raise --runs in the command below."
	)
	before := a.Start.Incident.Outcome.summary
	runs := a.Recommended.Incident.Runs

	switch {
	case before.PoolRuns > 0 && before.PoolRuns < enoughDeaths:
		return []string{fmt.Sprintf("This rests on %d runs, too few for such rare deaths", runs) + nextStep}
	case runs < enoughRuns:
		return []string{fmt.Sprintf("This rests on only %d runs", runs) + nextStep}
	}
	return nil
}

// withoutRemedy is the conclusion for an incident in which all settings leave pool deaths.
func (a Advice) withoutRemedy() (sentences []string) {
	if len(a.Changes) > 0 {
		sentences = []string{a.changeSentence(), "Also " + a.repairText() + "."}
	} else {
		sentences = []string{"Recommended: " + a.repairText() + "."}
	}

	const maxSelectionLength = 40
	if others := selection(a.Protectable); len(others) > maxSelectionLength {
		sentences = append(sentences, "To protect only the others, list them in --among.")
	} else if others != "" {
		sentences = append(sentences, "To protect only the others, add --among "+others+".")
	}
	return sentences
}

// repairText says what to do about pool deaths that no setting prevents.
func (a Advice) repairText() string {
	switch {
	case len(a.Repair) == 0:
		return "remove the cause of the faults, because no node stands out"
	case len(a.Repair) > 1 && a.isMutual:
		return "repair " + a.who(a.Repair) + " or their connection to the others"
	}
	return "repair or remove " + a.who(a.Repair)
}

// triedText names the settings that the search has raised in vain, in parentheses. It returns "" if there are none.
func (a Advice) triedText() string {
	var names []string
	for _, s := range a.Unhelpful {
		s.Timeout = a.Start.Settings.Timeout // the timeout only follows the interval
		s.Reconnect = a.Start.Settings.Reconnect
		for _, c := range s.changesFrom(a.Start.Settings) {
			names = append(names, a.net.system.nameOf(c))
		}
	}
	if names == nil {
		return ""
	}

	slices.Sort(names)
	return " (tried: " + text.And(slices.Compact(names)) + ")"
}

// changesText lists the changes, as in "suspicion_mult from 4 to 8". It returns "nothing" if there are none.
func (a Advice) changesText() string {
	if len(a.Changes) == 0 {
		return "nothing"
	}

	var phrases []string
	for _, c := range a.Changes {
		phrases = append(phrases, fmt.Sprintf("%s from %s to %s", a.net.system.nameOf(c), c.Old, c.New))
	}
	return text.And(phrases)
}

// who names nodes as the findings do. Unlike these, it lists many nodes too, and nodes beside faults at random nodes.
func (a Advice) who(ids []int) string {
	const maxNamed, maxLength = 5, 100
	if len(ids) > maxNamed {
		return text.Excerpt(text.Nodes(ids), maxLength)
	}

	counts := measure.Counts{}
	for _, id := range ids {
		counts[id] = 1
	}
	return incident.Summary{Context: a.Start.Incident.Outcome.summary.Context}.Who(counts)
}
