package report

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
)

// This file collects the notes of a report, and chooses those that each format shows.

// importance orders the notes. The most important kind comes first.
type importance int

const (
	explainsEmpty  importance = iota // the note says why a value is missing, or why a fault did nothing
	changesReading                   // without the note, a reader could draw a wrong conclusion
	background                       // the note adds a fact that few readers need
)

// A cellNote is a sentence about the results. A note with cells is a caveat about these cells alone.
type cellNote struct {
	text       string
	hint       string // what to do next; "" if there is nothing to add to the text
	importance importance
	cells      []cell
	isWarning  bool // the JSON has the note in its field "warnings", and not in "notes"
}

// A cell is one metric at one point.
type cell struct {
	point  int // the index in Report.Points
	metric string
}

// String returns the text of the note with its hint.
func (n cellNote) String() string {
	if n.hint == "" {
		return n.text
	}
	return n.text + "; " + n.hint
}

// points returns the indexes of the points that the note has cells of, ascending.
func (n cellNote) points() (indexes []int) {
	for _, c := range n.cells {
		indexes = append(indexes, c.point)
	}
	return slices.Compact(indexes)
}

// metricsText names the metrics of some cells, as in "t_avg and t_last". It shortens a long list.
func metricsText(cells []cell) string {
	var metrics []string
	for _, c := range cells {
		if !slices.Contains(metrics, c.metric) {
			metrics = append(metrics, c.metric)
		}
	}

	const maxNamed = 3
	if len(metrics) > maxNamed {
		return fmt.Sprintf("%s and %d other metrics", metrics[0], len(metrics)-1)
	}
	return text.And(metrics)
}

// newNotes makes a note of each text.
func newNotes(level importance, texts ...string) (notes []cellNote) {
	for _, each := range texts {
		notes = append(notes, cellNote{text: text.Printable(each), importance: level})
	}
	return notes
}

// notes returns all notes for a reader of the shown metrics, the most important first.
func (r *Report) notes(shown []string) []cellNote {
	d := r.design
	notes := slices.Concat(
		r.missingValueNotes(shown),
		newNotes(explainsEmpty, r.idleFaultNotes()...),
		r.caveats(shown),
		newNotes(changesReading, r.noEffectNotes()...),
		newNotes(changesReading, r.missingHubsNotes()...),
		r.settingNotes(),
		newNotes(changesReading, d.CompressionNotes()...),
		newNotes(background, r.backgroundNotes(shown)...),
	)
	slices.SortStableFunc(notes, func(a, b cellNote) int { return int(a.importance - b.importance) })
	return notes
}

// settingNotes returns the notes that follow from the settings alone.
func (r *Report) settingNotes() []cellNote {
	d := r.design
	texts := slices.Concat(d.UnusedNotes, d.Notes, d.ParamWarnings)
	notes := newNotes(changesReading, texts...)
	for i := range notes {
		notes[i].isWarning = slices.Contains(d.ModelNotes, texts[i])
	}
	return notes
}

// notesWithoutHead is like notes, for the formats that lack the head of the text. It adds what the head says about the
// origin.
func (r *Report) notesWithoutHead(shown []string) []cellNote {
	notes := r.notes(shown)
	return slices.Insert(notes, countExplanations(notes), r.originNotes(shown)...)
}

// countExplanations counts the notes that explain empty results. They come first in a sorted list.
func countExplanations(notes []cellNote) (count int) {
	for _, n := range notes {
		if n.importance == explainsEmpty {
			count++
		}
	}
	return count
}

// isAboutSomePoints reports whether a note is a caveat about some points with runs, but not about all of them.
func (r *Report) isAboutSomePoints(n cellNote) bool {
	withRuns := 0
	for _, p := range r.Points {
		if len(p.Runs) > 0 {
			withRuns++
		}
	}
	return len(n.cells) > 0 && len(n.points()) < withRuns
}

// unmarkedText returns a note for a format without marks. It says how many points a caveat concerns. With rows,
// which never have marks, it names a single point.
func (r *Report) unmarkedText(n cellNote) string {
	if !r.isAboutSomePoints(n) {
		return n.String()
	}
	if points := n.points(); len(points) == 1 && r.design.Scenario.Per != "" {
		return fmt.Sprintf("with %s, %v", r.pointName(r.Points[points[0]]), n)
	}
	return fmt.Sprintf("at %d of %d points, %v", len(n.points()), len(r.Points), n)
}

// footnotes are the caveats about some rows of a table. The mark of each is a letter: a, b and so on.
type footnotes []cellNote

// splitFootnotes separates the notes that become footnotes from the others.
func (r *Report) splitFootnotes(notes []cellNote) (marked footnotes, others []cellNote) {
	if r.design.Scenario.Per != "" { // a mark would be repeated in every row of its point
		return nil, notes
	}

	const letters = 26
	for _, n := range notes {
		if r.isAboutSomePoints(n) && len(marked) < letters {
			marked = append(marked, n)
		} else {
			others = append(others, n)
		}
	}
	return marked, others
}

// markOf returns the mark of the footnote with an index.
func markOf(index int) string { return string(rune('a' + index)) }

// marks returns the marks of each cell that has any, such as "ac".
func (f footnotes) marks() map[cell]string {
	marks := make(map[cell]string)
	for i, n := range f {
		for _, c := range n.cells {
			marks[c] += markOf(i)
		}
	}
	return marks
}

// write prints a line for each footnote.
func (f footnotes) write(page text.Page) {
	if len(f) == 0 {
		return
	}

	var t text.Table
	for i, n := range f {
		t.Row(markOf(i), n.String())
	}
	page.Printf("\n")
	t.Write(page)
}

// noteLines returns the most important notes, wrapped for a terminal, and then a line that counts the others. It shows
// all notes that explain empty results, even if there are more than text.MaxNotes.
func (r *Report) noteLines(notes []cellNote) []string {
	var texts []string
	for _, n := range notes {
		texts = append(texts, r.unmarkedText(n))
	}
	return text.NoteLines(texts, max(text.MaxNotes, countExplanations(notes)))
}

// CSVNotes returns the lines that accompany CSV output, which has no place for notes.
func (r *Report) CSVNotes() []string {
	return append(r.noteLines(r.notesWithoutHead(r.notedMetrics())), r.statusLines()...)
}

// LaTeXNotes returns the lines that accompany a LaTeX table, whose own notes are only comments.
func (r *Report) LaTeXNotes() []string {
	_, notes := r.splitFootnotes(r.notesWithoutHead(r.notedMetrics()))
	return append(r.noteLines(notes), r.statusLines()...)
}

// statusLines returns the hash of the traces if it was asked for, and says if some runs were not finished.
func (r *Report) statusLines() (lines []string) {
	if hash := r.traceHash(); hash != "" {
		lines = append(lines, "trace hash "+hash)
	}
	if r.Interrupted {
		lines = append(lines, r.interruptedText()+" finished")
	}
	return lines
}
