package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

func (i *Incident) writeDraft(page text.Page, d *Draft) {
	subject := "A draft of the incident"
	if i.plan.isShortened {
		subject = "A draft of the first " + roughly(maxLength)
	}
	if len(d.Nodes) > 0 {
		subject += " (" + nodeLegend(i.shortNames(d.Nodes...)) + ")"
	}

	page.Printf("\n")
	writeParagraph(page, subject+":")
	page.Printf("%s\n", text.Indent(text.FoldCommand(d.Command)))
	writeParagraph(page, strings.Join(i.draftRemarks(d), " "))
}

// draftRemarks says how to check a draft, how far to trust it, and what to do next.
func (i *Incident) draftRemarks(d *Draft) (sentences []string) {
	// The count needs all logs. And a simulation of crashes alone shows detection times instead of failed_probes.
	wasRunning := func(c Culprit) bool { return c.Kind != Crashed && c.Kind != Restarted }
	hasOnlyCrashes := len(i.Culprits) > 0 && !slices.ContainsFunc(i.Culprits, wasRunning)
	if i.Logs == i.Members && !hasOnlyCrashes {
		sentences = append(sentences, fmt.Sprintf(`Compare failed_probes with the %s "Suspect NAME has failed".`,
			text.Count(d.FailedProbes, "line")))
	}
	if slices.ContainsFunc(i.Culprits, func(c Culprit) bool { return c.Kind == Unknown }) {
		sentences = append(sentences, "The draft treats an unknown trouble as packet loss.")
	}

	hasLoss := slices.ContainsFunc(i.plan.faults, func(f plannedFault) bool { return f.observed != nil })
	if hasLoss && i.plan.hasOnlyTCP {
		sentences = append(sentences, "These agents gossip over TCP, so a replay of their loss is rough.")
	}
	return append(sentences, i.plan.howToTune)
}

// nodeLegend says which members the first nodes of a draft are.
func nodeLegend(names []string) string {
	if len(names) > shownCulprits {
		return fmt.Sprintf("nodes 1..%d are %s", len(names), someNames(names))
	}

	var parts []string
	for k, name := range names {
		parts = append(parts, fmt.Sprint(k+1, text.NoBreak, "=", text.NoBreak, printableName(name)))
	}
	return strings.Join(parts, ", ")
}
