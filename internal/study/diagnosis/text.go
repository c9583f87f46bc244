package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
)

// The limits that keep the text on one screen. The JSON has everything.
const (
	shownCulprits  = 4
	shownIncidents = 6
	shownNames     = 12 // of a side of a partition, or of the culprits with one kind of trouble
)

// WriteText prints what the error lines mean, and then the incident to show. Several incidents are listed first.
func (r *Report) WriteText(page text.Page) error {
	if len(r.Incidents) > 1 {
		if err := r.writeIncidents(page); err != nil {
			return err
		}
	}
	r.writeHeadings(page)

	full, noted := r.chooseWarnings()
	for _, w := range full {
		page.Printf("\n")
		w.write(page)
	}

	isCurrent := func(w Warning) bool { return w.Status != Transient }
	switch {
	case r.shown != nil:
		r.shown.write(page, slices.ContainsFunc(full, Warning.isLikelyCause))
	case r.Verdict == Healthy || !slices.ContainsFunc(full, isCurrent):
		r.writeQuiet(page)
	}
	if r.Draft != nil {
		r.shown.writeDraft(page, r.Draft)
	}

	r.writeRemarks(page, noted)
	return nil
}

// writeHeadings prints the size and the time of the shown incident, or else of each pool.
func (r *Report) writeHeadings(page text.Page) {
	switch {
	case r.shown == nil:
		for _, p := range r.Pools {
			writeParagraph(page, heading(p.Logs, p.Members, p.Name, p.From, p.Until))
		}
	case len(r.Incidents) > 1:
		writeParagraph(page, fmt.Sprintf("Incident %d: %s", r.shown.Number, r.shown.heading()))
	default:
		writeParagraph(page, r.shown.heading())
	}
}

// writeQuiet prints the verdict for logs without an incident.
func (r *Report) writeQuiet(page text.Page) {
	leaves := 0
	for _, p := range r.Pools {
		leaves = max(leaves, p.Leaves)
	}

	facts := "no probe failed, and no member was declared failed."
	if leaves > 0 {
		facts = fmt.Sprintf("members were shut down in good order (%s). Apart from that, %s", times(leaves), facts)
	}

	page.Printf("\n")
	if r.Verdict == Healthy {
		writeParagraph(page, "Nothing is wrong in these logs: "+facts)
		return
	}

	writeParagraph(page, "Cannot tell: too few members have a log that would show a failed probe. In these logs, "+
		facts+" The trouble may also lie outside gossip, where this command does not look.")
	writeFetch(page, r.Pools[0].Fetch)
}

func heading(logs, members int, pool string, from, until time.Time) string {
	sizes := fmt.Sprintf("%s of %s (%s)", text.Count(logs, "log"), text.Count(members, "member"), pool)
	switch {
	case members == 0:
		sizes = fmt.Sprintf("Error lines (%s)", pool)
	case logs == 0:
		sizes = fmt.Sprintf("Lines of unknown agents about %s (%s)", text.Count(members, "member"), pool)
	}
	if from.IsZero() {
		return sizes
	}

	end := until.Format(time.DateTime)
	if from.Format(time.DateOnly) == until.Format(time.DateOnly) {
		end = until.Format(time.TimeOnly)
	}

	period := from.Format(time.DateTime)
	if period != until.Format(time.DateTime) {
		period += " to " + end
	}
	period += " " + zoneOf(from)
	return sizes + ", " + strings.ReplaceAll(period, " ", text.NoBreak)
}

func (i *Incident) heading() string { return heading(i.Logs, i.Members, i.Pool, i.From, i.Until) }

// headline returns the verdict in one or two sentences.
func (i *Incident) headline() string {
	if i.Verdict == HasCulprits {
		return "At fault: " + causes(i.Culprits, shownCulprits) + "."
	}
	return i.Reason
}

// write prints an incident. Below a likely cause, it says only why the logs prove no more.
func (i *Incident) write(page text.Page, hasLikelyCause bool) {
	page.Printf("\n")
	if i.Verdict == WrongSetup {
		writeParagraph(page, "This explains "+i.consequences()+". No tuning helps, so correct the setup first.")
		return
	}

	if hasLikelyCause {
		writeParagraph(page, i.doubt)
	} else {
		writeParagraph(page, i.Reason)
	}
	i.writeCulprits(page)
	i.writeSides(page)
	if i.Verdict == CannotTell || len(i.Fetch) > 0 {
		i.writeNextStep(page)
	}

	page.Printf("\n")
	facts := i.deathSentences()
	if i.needsTimeline() {
		i.writeTimeline(page)
		page.Printf("\n")
	} else if i.Accusations > 0 {
		facts = slices.Insert(facts, 0, i.accusationSentence())
	}
	writeParagraph(page, strings.Join(facts, " "))
}

// consequences returns words such as "12 failed probes, and why members were declared failed (3 times)".
func (i *Incident) consequences() string {
	var parts []string
	if i.Accusations > 0 {
		parts = append(parts, text.Count(i.Accusations, "failed probe"))
	}
	if len(i.Deaths) > 0 {
		parts = append(parts, "why members were declared failed ("+times(len(i.Deaths))+")")
	}
	return strings.Join(parts, ", and ")
}

// kinds has the words for each kind of trouble: for one culprit, for several, and what to do.
var kinds = []struct {
	kind                 Kind
	one, several, advice string
}{
	{LosesPackets, "loses packets", "lose packets", "Long delays look the same, and logs do not show a direction."},
	{NoUDP, "has no UDP", "have no UDP", "Check the firewall and the advertised address."},
	{Stalls, "stalls", "stall", "Check CPU, swap and VM pauses."},
	{Crashed, "crashed", "crashed", ""},
	{Restarted, "restarted", "restarted", ""},
	{Unknown, "does not answer", "do not answer",
		"Only an agent's own log of that time, at the level INFO, shows why."},
}

// writeCulprits gives the evidence for each culprit. Several with one kind of trouble share an item instead.
func (i *Incident) writeCulprits(page text.Page) {
	for _, k := range kinds {
		culprits := slices.DeleteFunc(slices.Clone(i.Culprits), func(c Culprit) bool { return c.Kind != k.kind })
		names := namesOf(culprits)

		switch {
		case len(names) == 1:
			claim := fmt.Sprintf("%s %s. %s", printableName(names[0]), k.one, culprits[0].Evidence)
			writeItem(page, claim+" "+k.advice+" "+addressSentence(culprits))
		case len(names) > 1:
			claim := fmt.Sprintf("%s %s.", firstNames(names, shownNames), k.several)
			writeItem(page, claim+" "+k.advice+" "+addressSentence(culprits))
		}
	}

	if i.Verdict == HasCulprits && len(i.Leads) > 0 {
		writeParagraph(page, fmt.Sprintf("Also check %s, for which the evidence is not enough.", someNames(i.Leads)))
	}
}

// addressSentence says which addresses some culprits advertise. It is empty unless the logs have all of them.
func addressSentence(culprits []Culprit) string {
	var addresses []string
	for _, c := range culprits {
		addresses = append(addresses, c.Address)
	}

	switch {
	case slices.Contains(addresses, ""):
		return ""
	case len(addresses) == 1:
		return "It advertises " + someNames(addresses) + "."
	}
	return "They advertise " + firstNames(addresses, shownNames) + "."
}

func (i *Incident) writeSides(page text.Page) {
	unplaced := i.Members
	for _, side := range i.Sides {
		writeItem(page, text.Count(len(side), "member")+": "+firstNames(i.shortNames(side...), shownNames))
		unplaced -= len(side)
	}

	if len(i.Sides) > 0 && unplaced > 0 {
		writeItem(page, text.Count(unplaced, "member")+": on an unknown side")
	}
}

func writeParagraph(page text.Page, paragraph string) {
	page.Printf("%s\n", strings.Join(text.Wrap(paragraph, text.Width), "\n"))
}

// writeItem prints an indented paragraph, whose further lines are indented more.
func writeItem(page text.Page, paragraph string) {
	const indent = 4
	lines := text.Wrap(paragraph, text.Width-indent)
	page.Printf("  %s\n", strings.Join(lines, "\n    "))
}

func (i *Incident) writeNextStep(page text.Page) {
	switch {
	case i.Logs == 0:
		writeParagraph(page, "Keep a file for each agent, or lines with a prefix that names the agent.")
	case len(i.Fetch) > 0:
		writeFetch(page, i.Fetch)
	case i.Logs < i.Members || i.Logs == 1:
		writeFetch(page, nil)
	}
}

func writeFetch(page text.Page, names []string) {
	if len(names) == 0 {
		writeParagraph(page, "Fetch the logs of more members, at the level INFO, or debug for Alertmanager.")
		return
	}
	writeParagraph(page, "Fetch next: the logs of "+firstNames(names, maxNames)+".")
}

// writeRemarks prints some warnings as notes, and the notes about the input.
func (r *Report) writeRemarks(page text.Page, warnings []Warning) {
	var remarks note.List
	for _, w := range warnings {
		remarks = append(remarks, w.note())
	}
	remarks.AddTexts(note.General, r.Notes...)

	if len(remarks) > 0 {
		page.Printf("\n%s\n", strings.Join(remarks.Paragraphs(), "\n"))
	}
}
