package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gossip/internal/base/text"
)

// This file prints who accused whom and who declared whom failed.

const (
	shownRows  = 6
	labelWidth = 24
)

// needsTimeline reports whether an incident has more to show than a sentence can say.
func (i *Incident) needsTimeline() bool {
	hasVerdictOfSeveralLogs := i.Verdict != CannotTell && i.Logs > 1
	return hasVerdictOfSeveralLogs || i.Accusations >= fewAccusations
}

// accusationSentence says who was accused.
func (i *Incident) accusationSentence() string {
	var accused []string
	for _, c := range i.Counts {
		if c.Accused > 0 {
			accused = append(accused, c.Name)
		}
	}

	names := someNames(i.shortNames(accused...))
	return fmt.Sprintf("%s made against %s.", text.CountWere(i.Accusations, "accusation"), names)
}

// writeTimeline prints the counts of the most involved members, each with its row of the timeline.
func (i *Incident) writeTimeline(page text.Page) {
	p := i.picture
	count := min(shownRows, len(p.rows))
	var labels []string
	width := len("MEMBER")
	for _, r := range p.rows[:count] {
		label := shortened(i.labelOf(r))
		labels = append(labels, label)
		width = max(width, utf8.RuneCountInString(label))
	}

	writeRow := func(label, accused, accuses, marks string) {
		line := fmt.Sprintf("%-*s  %-7s  %-7s  %s", width, label, accused, accuses, marks)
		page.Printf("%s\n", strings.TrimRight(line, " "))
	}

	length := time.Duration(p.length * float64(time.Second))
	from, until := p.start.Format(clockLayout(length)), p.start.Add(length).Format(clockLayout(length))
	writeRow("MEMBER", "ACCUSED", "ACCUSES", fmt.Sprintf("%s%*s", from, timelineWidth-len(from), until))
	for k, label := range labels {
		c := i.Counts[k]
		accuses := text.Thousands(c.Accuses)
		if !c.HasLog && c.Accuses == 0 {
			accuses = "no log"
		}
		writeRow(label, text.Thousands(c.Accused), accuses, p.rows[k].marks)
	}

	legend := fmt.Sprintf("%c failed for a few agents   %c for most", deadForFew, deadForMost)
	if !p.hasViews {
		legend = fmt.Sprintf("%c declared failed", deadForMost)
	}
	if omitted := len(p.rows) + p.omitted - count; omitted > 0 {
		page.Printf("and %s more\n", text.Thousands(omitted))
	}
	page.Printf("%c accused: a probe of it failed   %s\n", accusedMark, legend)
}

// shortNames returns names without the domain that all members share.
func (i *Incident) shortNames(names ...string) (short []string) {
	for _, name := range names {
		short = append(short, strings.TrimSuffix(name, i.picture.domain))
	}
	return short
}

// labelOf returns the printable short name of a row.
func (i *Incident) labelOf(r row) string { return text.Printable(i.shortNames(r.name)[0]) }

// shortened cuts the middle out of a long label. The names of pods differ at their ends.
func shortened(label string) string {
	runes := []rune(label)
	if len(runes) <= labelWidth {
		return label
	}

	const head = labelWidth / 3
	return string(runes[:head]) + "…" + string(runes[len(runes)-(labelWidth-head-1):])
}

// deathSentences says who declared whom failed, and when. The deaths that have the same agents share a sentence.
func (i *Incident) deathSentences() (sentences []string) {
	if len(i.Deaths) == 0 {
		return []string{"No member was declared failed."}
	}

	if i.Verdict == Partition {
		return []string{fmt.Sprintf("The sides declared each other failed %s.", i.timeOfDeaths(i.Deaths))}
	}

	const maxSentences = 3
	groups := i.deathsBySubject()
	for k, g := range groups {
		if k == maxSentences-1 && len(groups) > maxSentences {
			return append(sentences, i.deathSentence("Others", mergedDeaths(groups[k:])))
		}
		sentences = append(sentences, i.deathSentence(g.subject, g.deaths))
	}
	return sentences
}

// A deathGroup has the deaths that one sentence is about.
type deathGroup struct {
	subject string
	deaths  []Death
}

const mostAgents = "Most agents"

// deathsBySubject groups the deaths by who declared them. Most agents come first, then the largest group.
func (i *Incident) deathsBySubject() (groups []deathGroup) {
	index := make(map[string]int)
	for _, d := range i.Deaths {
		subject := i.subjectOf(d)
		if _, isKnown := index[subject]; !isKnown {
			index[subject] = len(groups)
			groups = append(groups, deathGroup{subject: subject})
		}
		g := &groups[index[subject]]
		g.deaths = append(g.deaths, d)
	}

	weight := func(g deathGroup) int {
		if g.subject == mostAgents {
			return len(i.Deaths) + 1
		}
		return len(g.deaths)
	}
	slices.SortStableFunc(groups, func(a, b deathGroup) int { return weight(b) - weight(a) })
	return groups
}

func (i *Incident) subjectOf(d Death) string {
	switch {
	case i.Logs == 0:
		return "Unknown agents"
	case slices.Equal(d.By, []string{theWriter}):
		return text.Capitalized(theWriter)
	case d.Agents > 1 && !i.picture.hasViews: // only the agents whose timers have expired log the death
		return "Several agents"
	case d.ByMost:
		return mostAgents
	case d.Agents > 1:
		return "A few agents"
	case i.Logs > 1 && i.picture.hasViews:
		return "Only " + someNames(i.shortNames(d.By...))
	}
	return someNames(i.shortNames(d.By...))
}

func mergedDeaths(groups []deathGroup) (deaths []Death) {
	for _, g := range groups {
		deaths = append(deaths, g.deaths...)
	}
	slices.SortStableFunc(deaths, func(a, b Death) int { return a.At.Compare(b.At) })
	return deaths
}

func (i *Incident) deathSentence(subject string, deaths []Death) string {
	var names []string
	isNamed := make(map[string]bool)
	for _, d := range deaths {
		if !isNamed[d.Name] {
			names = append(names, d.Name)
			isNamed[d.Name] = true
		}
	}

	when := i.timeOfDeaths(deaths)
	if len(deaths) > len(names) {
		when = times(len(deaths)) + " " + when
	}
	if d := deaths[0]; len(deaths) == 1 && !d.Until.IsZero() {
		when += ", for " + roughly(max(time.Second, d.Until.Sub(d.At)))
	}
	return fmt.Sprintf("%s declared %s failed %s.", subject, someNames(i.shortNames(names...)), when)
}

// timeOfDeaths returns words such as "between 13:07:16 and 13:09:38".
func (i *Incident) timeOfDeaths(deaths []Death) string {
	layout := clockLayout(i.Until.Sub(i.From))
	first, last := deaths[0].At.Format(layout), deaths[len(deaths)-1].At.Format(layout)
	if last == first {
		return "at " + first
	}
	return fmt.Sprintf("between %s and %s", first, last)
}
