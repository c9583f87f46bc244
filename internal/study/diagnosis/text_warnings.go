package diagnosis

import (
	"fmt"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
)

// This file prints what the error lines mean.

// shownWarnings is the number of warnings that get their line and their remedy. The others become notes.
const shownWarnings = 3

// leadIn returns the words before the meaning of a warning.
func (w Warning) leadIn() string {
	switch {
	case w.Status == ShowsWrongSetup:
		return "Wrong setup"
	case w.Status == Harmless:
		return "Harmless"
	case w.Status == Transient:
		return "Earlier in the logs"
	case w.isLikelyCause():
		return "Likely cause"
	}
	return "Unresolved"
}

// isLikelyCause reports whether a warning suggests a cause that the logs cannot prove.
func (w Warning) isLikelyCause() bool {
	isOpen := w.Status == Persists || w.Status == DuringIncident
	return isOpen && !w.namesNoCause
}

// chooseWarnings returns the warnings to print in full, and those that get a note. Each cause appears once, although
// Consul's servers have it in two pools.
func (r *Report) chooseWarnings() (full, noted []Warning) {
	all := r.warnings()
	slices.SortStableFunc(all, byStatus)

	isKnown := make(map[string]bool)
	for _, w := range all {
		isExplained := w.hint.IsVague && slices.ContainsFunc(all, w.followsFrom)
		wouldDistract := w.isOverByJoin && r.Verdict == WrongSetup
		if isKnown[w.Cause] || isExplained || wouldDistract {
			continue
		}
		isKnown[w.Cause] = true

		if r.isPartOfAnswer(w) && len(full) < shownWarnings {
			full = append(full, w)
		} else {
			noted = append(noted, w)
		}
	}
	return full, noted
}

// followsFrom reports whether another warning names the cause of a vague one.
func (w Warning) followsFrom(other Warning) bool {
	isMoreDefinite := byStatus(other, w) < 0 && other.Status == ShowsWrongSetup
	isMoreExact := other.Status == w.Status && !other.hint.IsVague && w.hint.Class != agentlog.OfAgent
	return isMoreDefinite || isMoreExact
}

// isPartOfAnswer reports whether a warning decides the verdict, or is the best that the logs have.
func (r *Report) isPartOfAnswer(w Warning) bool {
	switch w.Status {
	case ShowsWrongSetup:
		return true
	case Persists:
		return r.Verdict == CannotTell
	case Harmless:
		return r.shown == nil && r.Verdict != WrongSetup
	case DuringIncident:
		return r.Verdict == CannotTell && !w.hint.IsVague
	}
	return r.Verdict == CannotTell && r.shown == nil && !r.has(Persists)
}

// write prints the meaning of a warning, one of its lines, and the remedy.
func (w Warning) write(page text.Page) {
	writeParagraph(page, w.leadIn()+": "+w.Meaning+".")

	page.Paragraph(w.origin + ":")
	const indent = "    "
	for _, line := range text.Wrap(text.Printable(w.Line), text.Width-len(indent)) {
		page.Printf("%s%s\n", indent, line)
	}

	if w.isOverByJoin {
		page.Paragraph("The " + w.laterJoin() + ".")
		return
	}
	page.Paragraph(w.focus + " " + w.Remedy)
}

// laterJoin returns the words for errors that a join has ended. Only those of a start are normal.
func (w Warning) laterJoin() string {
	if w.hint.Class == agentlog.OfStart {
		return "join succeeded later, which is normal"
	}
	return "join succeeded later"
}

// note returns a warning in one sentence.
func (w Warning) note() note.Note {
	lines := text.Count(w.Lines, "line")
	switch {
	case w.isOverByJoin:
		return note.Newf("the logs have %s with %q, but the %s", lines, w.Phrase, w.laterJoin())
	case w.hint.IsVague:
		return note.Newf("the logs have %s such as %q", lines, w.Line)
	}

	sentence := fmt.Sprintf("the logs have %s with %q: %s", lines, w.Phrase, w.Meaning)
	switch w.Status {
	case Transient:
		sentence += "; that has stopped"
	case Harmless:
		sentence += "; that is harmless"
	}
	return note.Newf("%s", sentence)
}
