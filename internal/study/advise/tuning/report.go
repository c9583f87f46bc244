package tuning

import (
	"cmp"
	"fmt"
	"strings"

	"gossip/internal/base/text"
)

// WriteText writes the verdict, the figures before and after the changes, the configuration, and one command.
func (a Advice) WriteText(page text.Page) error {
	page.Printf("%s, preset %s, round trips of up to %s, %s%% loss\n",
		text.Count(a.Nodes, "node"), a.Preset, timeText(a.RoundTripMS), text.Number(100*a.Loss))
	if a.Start.Incident != nil {
		writeParagraph(page, a.findings()...)
	}
	writeParagraph(page, a.conclusion()...)

	page.Printf("\n")
	a.table().Write(page)
	for _, caveat := range a.caveats() {
		writeParagraph(page, caveat)
	}

	if toCopy := cmp.Or(a.ConsulConfig, a.LokiConfig) + a.replayText(); toCopy != "" {
		page.Printf("\n%s", toCopy)
	}
	if a.theory {
		page.Printf("\n%s", formulas)
	}
	return nil
}

func writeParagraph(page text.Page, sentences ...string) {
	lines := text.Wrap(strings.Join(sentences, " "), text.Width)
	page.Printf("%s\n", strings.Join(lines, "\n"))
}

// caveats says what the figures do and do not show.
func (a Advice) caveats() (sentences []string) {
	r := a.final()
	if r.hasSilences() && r.Check.Outage.LongestMS > 0 {
		sentences = append(sentences, "A stall is not a network outage. Outages above "+
			timeText(r.Check.Outage.LongestMS)+" can cause pool deaths.")
	} else if a.Goals.PauseMS > 0 || r.hasSilences() {
		sentences = append(sentences, "A stall is not a network outage, which gets a node declared dead sooner.")
	}

	if a.showsPredictions() {
		sentences = append(sentences, "A figure with "+predictionMark+" is predicted by a formula.")
	}
	if r.Check != nil && !a.isSimulated(r) {
		sentences = append(sentences, "Crashes, stalls and outages were simulated with only "+
			text.Count(r.Check.Nodes, "node")+".")
	}
	if r.Check == nil && !a.theory {
		sentences = append(sentences, "Simulating a crash and a stall would take too long.")
	}
	if r.Verdicts.FalseAlarms == NotRefuted && a.isSimulated(r) {
		sentences = append(sentences, fmt.Sprintf("Confirming the goal for false alarms would take %s node-hours "+
			"without one.", countText(upperCount(0)/a.Goals.FalseAlarms)))
	}

	for _, warning := range a.Warnings {
		if a.isOnlyIncident() && warning == a.refutationWarning() {
			continue // the replay has counted these false alarms
		}
		sentences = append(sentences, warning)
	}
	return sentences
}

func (a Advice) showsPredictions() bool {
	var table strings.Builder
	a.table().Write(&table)
	return strings.Contains(table.String(), predictionMark)
}

// replayText returns the command of replay below a comment, or "" if there is none.
func (a Advice) replayText() string {
	what, s := a.replay()
	if what == "" {
		return ""
	}

	command := text.Printable(a.withOwnNames(s.Command))
	return "# To replay " + what + ":\n" + text.FoldCommand(command) + "\n"
}

// replay returns the simulation of the final settings that matters most for the question, and says what it simulates.
// It returns "" if there is none.
func (a Advice) replay() (what string, _ Simulation) {
	r := a.final()
	withChanges := ""
	if len(a.Changes) > 0 {
		withChanges = " with the new settings"
	}

	switch {
	case r.Incident != nil:
		return "the incident" + withChanges, r.Incident.Outcome.Simulation
	case r.Check == nil:
		return "", Simulation{}
	case a.Goals.PauseMS > 0:
		return "the stall" + withChanges, r.Check.Pause.Simulation
	case a.Goals.FalseAlarms > 0 && a.Goals.DetectMS == 0:
		return "the network without faults" + withChanges, r.Check.Idle.Simulation
	}
	return "the crash" + withChanges, r.Check.Crash.Simulation
}

// withOwnNames gives the parameters in a command the names that the users of the system know.
func (a Advice) withOwnNames(command string) string {
	for _, c := range a.final().Settings.changesFrom(a.net.preset) {
		command = strings.Replace(command, " --param "+c.Param+"=", " --param "+a.net.system.nameOf(c)+"=", 1)
	}
	return command
}

const formulas = `T is swim_interval, n the number of nodes, and a = 1 - loss.

suspicion timeout  S = swim_suspicion x max(1, log10 n) x T
spread of news     D = (ln n / ln(1+f) + ln n / f) x (G/2 + mean latency),
                   where a node reaches f members per gossip interval G
detection time     2T + S + D, or more if confirmations take longer than S
missed refutation  m = (n-1) e^(-aL) nodes, where a node sends it L times
longest pause      T + S - D, or T minus a round trip if m > 0.05
failed probe       q = (1-a^2) (1-a^4)^swim_indirect x the probability that
                   TCP, with its retransmissions, is too late
false alarms       q/T x m x the probability that nothing repairs the miss
`
