package report

import (
	"fmt"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
)

// This file collects the notes of a report, and chooses those that each format shows.

// A cellNote is a note of a report. If it has cells, it is a caveat about these cells alone.
type cellNote struct {
	note.Note
	cells      []cell
	isRestated bool // the JSON has the longer text of missedNodesNotes instead
}

// A cell is one metric at one point.
type cell struct {
	point  int // the index in Report.Points
	metric string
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

// newNotes makes a general note of each text.
func newNotes(level note.Importance, texts ...string) (notes []cellNote) {
	for _, each := range texts {
		notes = append(notes, cellNote{Note: note.Note{Text: each, Importance: level}})
	}
	return notes
}

// HeadKinds lists the kinds of notes that say how the settings were read. The text has them among its details,
// and other formats print them ahead of the runs.
func HeadKinds() []note.Kind {
	return []note.Kind{note.Default, note.Param, note.Arguments, note.Graph, note.Latency, note.Data}
}

// notes returns all notes for a reader of the shown metrics, except those of some kinds. The most important come first.
func (r *Report) notes(shown []string, except ...note.Kind) []cellNote {
	notes := slices.Concat(
		r.missingValueNotes(shown),
		newNotes(note.ExplainsEmpty, r.idleFaultNotes()...),
		r.caveats(shown),
		newNotes(note.ChangesReading, r.noEffectNotes()...),
		newNotes(note.ChangesReading, r.missingHubsNotes()...),
		r.settingNotes(),
		newNotes(note.Background, r.backgroundNotes(shown)...),
	)
	notes = slices.DeleteFunc(notes, func(n cellNote) bool { return slices.Contains(except, n.Kind) })
	slices.SortStableFunc(notes, compareNotes)
	return notes
}

func compareNotes(a, b cellNote) int { return note.Compare(a.Note, b.Note) }

// settingNotes returns the notes that follow from the settings alone.
func (r *Report) settingNotes() (notes []cellNote) {
	for _, n := range r.design.Notes {
		notes = append(notes, cellNote{Note: n})
	}
	return notes
}

// notesWithOrigin is like notes, for the formats that lack the details of the text. It adds what these say about the
// origin.
func (r *Report) notesWithOrigin(shown []string, except ...note.Kind) []cellNote {
	notes := slices.Concat(r.originNotes(shown), r.notes(shown, except...))
	slices.SortStableFunc(notes, compareNotes)
	return notes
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

// unmarked returns notes for a format without marks. A caveat about some points then says where it applies.
func (r *Report) unmarked(notes []cellNote, nameOf pointNamer) (list note.List) {
	for _, n := range notes {
		if r.isAboutSomePoints(n) {
			n.Text = r.placeOf(n, nameOf) + ", " + n.Text
		}
		list = append(list, n.Note)
	}
	return list
}

// placeOf says how many points a caveat concerns. With rows, which never have marks, it names a single point.
func (r *Report) placeOf(n cellNote, nameOf pointNamer) string {
	points := n.points()
	if len(points) == 1 && r.design.Scenario.Per != "" {
		return "with " + nameOf(r.Points[points[0]])
	}
	return fmt.Sprintf("at %d of %d points", len(points), len(r.Points))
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

// CSVNotes returns the lines that accompany CSV output, which has no place for notes. It leaves out the HeadKinds,
// which the command prints before the runs.
func (r *Report) CSVNotes() []string {
	notes := r.notesWithOrigin(r.notedMetrics(), HeadKinds()...)
	return append(r.unmarked(notes, r.pointAsTyped).Paragraphs(), r.statusLines()...)
}

// LaTeXNotes is like CSVNotes for a LaTeX table, whose own notes are only comments. It leaves out the footnotes.
func (r *Report) LaTeXNotes() []string {
	_, notes := r.splitFootnotes(r.notesWithOrigin(r.notedMetrics(), HeadKinds()...))
	return append(r.unmarked(notes, r.pointAsTyped).Paragraphs(), r.statusLines()...)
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
