package note

import (
	"cmp"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// A List holds notes in the order of Compare, and equal ones in the order in which they were added. Only Add and
// AddTexts change it.
type List []Note

// Compare defines the order of notes in all outputs: by importance, and then by kind.
func Compare(a, b Note) int {
	return cmp.Or(cmp.Compare(a.Importance, b.Importance), cmp.Compare(a.Kind, b.Kind))
}

// Of returns a list with a note of one kind for each text.
func Of(kind Kind, texts ...string) (l List) {
	l.AddTexts(kind, texts...)
	return l
}

// Add inserts the notes that have a text, and that the list does not have yet.
func (l *List) Add(notes ...Note) {
	for _, n := range notes {
		if n.Text != "" && !slices.Contains(*l, n) {
			*l = append(slices.Clip(*l), n) // a new array, because copies of the list share the old one
			slices.SortStableFunc(*l, Compare)
		}
	}
}

// AddTexts adds a note of one kind for each text.
func (l *List) AddTexts(kind Kind, texts ...string) {
	for _, each := range texts {
		l.Add(Note{Text: each, Kind: kind})
	}
}

// Without returns all notes except those of some kinds.
func (l List) Without(kinds ...Kind) List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return slices.Contains(kinds, n.Kind) })
}

// Only returns the notes of some kinds. It is for a part of an output, such as a field.
func (l List) Only(kinds ...Kind) List {
	return slices.DeleteFunc(slices.Clone(l), func(n Note) bool { return !slices.Contains(kinds, n.Kind) })
}

// Strings returns the result of String for each note.
func (l List) Strings() (texts []string) {
	for _, n := range l {
		texts = append(texts, n.String())
	}
	return texts
}

// Paragraphs returns each note with its label, wrapped for a terminal.
func (l List) Paragraphs() (paragraphs []string) {
	for _, n := range l {
		lines := text.Wrap(n.Line(), text.Width)
		paragraphs = append(paragraphs, strings.Join(lines, "\n"))
	}
	return paragraphs
}

// Brief returns the paragraphs for text output: all warnings, the two most important other notes, and a line that
// counts the rest. It has all notes that explain empty results, even if there are more than two.
func (l List) Brief() []string {
	const usualNotes = 2
	counts := make(map[Importance]int)
	for _, n := range l {
		counts[n.Importance]++
	}
	shown := counts[Warning] + max(usualNotes, counts[ExplainsEmpty])

	paragraphs := l.Paragraphs()
	if len(l) <= shown {
		return paragraphs
	}
	return append(paragraphs[:shown], "-o json has "+text.Count(len(l)-shown, "more note")+".")
}
