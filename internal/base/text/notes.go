package text

import "strings"

// MaxNotes is the number of notes that text output usually shows. JSON output has all notes.
const MaxNotes = 2

// NoteLines returns the first shown notes, each wrapped for a terminal, and then a line that counts the others. The
// notes must be printable.
func NoteLines(notes []string, shown int) (lines []string) {
	for i, note := range notes {
		if i == shown {
			return append(lines, "-o json has "+Count(len(notes)-shown, "more note")+".")
		}
		lines = append(lines, strings.Join(Wrap("note: "+note, Width), "\n"))
	}
	return lines
}
