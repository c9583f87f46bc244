package running

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
)

// WarnOnce calls NoteOnce with a warning.
func (c *Command) WarnOnce(warning string) { c.NoteOnce(note.Warningf("%s", warning)) }

// NoteOnce prints a note unless its text was printed before. Any goroutine may call it.
func (c *Command) NoteOnce(n note.Note) {
	if _, wasPrinted := c.warnings.LoadOrStore(n.Text, true); !wasPrinted {
		fmt.Fprintln(c.Err, c.noteText(n))
	}
}

// noteText returns a note as it is printed. Its command has a line of its own, which is not wrapped.
func (c *Command) noteText(n note.Note) string {
	printed := text.WrapMessage(n.Line(), c.ErrWidth)
	if n.Command == nil {
		return printed
	}

	for _, line := range c.Target().Lines(*n.Command) {
		printed += "\nhint: " + line
	}
	return printed
}

// Inform prints progress or a status as a line on stderr. It flushes the result first, to keep the order.
func (c *Command) Inform(format string, args ...any) {
	c.Out.Flush() //nolint:errcheck // the last flush returns the error again
	fmt.Fprintln(c.Err, fmt.Sprintf(format, args...))
}

// InformUnlessJSON calls Inform, except with -o json. Use it for facts that the JSON result has in a field.
func (c *Command) InformUnlessJSON(format string, args ...any) {
	if !c.WantsJSON() {
		c.Inform(format, args...)
	}
}

// PrintNote prints a note or a warning on stderr. --quiet omits the notes that only describe the network. It keeps
// those that say that the user's settings or data were not taken as they were given.
func (c *Command) PrintNote(n note.Note) {
	describing := []note.Kind{note.General, note.Model, note.Graph, note.Latency, note.Default}
	isOptional := slices.Contains(describing, n.Kind) && !n.IsWarning()
	if c.Quiet && isOptional {
		return
	}
	c.Inform("%s", c.noteText(n))
}

// PrintNotes prints each note of a list.
func (c *Command) PrintNotes(notes note.List) {
	for _, n := range notes {
		c.PrintNote(n)
	}
}

// Warn prints a warning.
func (c *Command) Warn(format string, args ...any) { c.PrintNote(note.Warningf(format, args...)) }

// Note prints a general note.
func (c *Command) Note(format string, args ...any) { c.PrintNote(note.Newf(format, args...)) }

// NoteUnused prints a note that something that the user has asked for has no effect.
func (c *Command) NoteUnused(format string, args ...any) {
	c.PrintNote(note.Note{Text: fmt.Sprintf(format, args...), Kind: note.Unused})
}

// NoteEach prints each text as a general note.
func (c *Command) NoteEach(texts ...string) { c.PrintNotes(note.Of(note.General, texts...)) }

// PrintNoteUnlessJSON calls PrintNote, except with -o json. Use it for facts that the JSON result has in a field.
func (c *Command) PrintNoteUnlessJSON(n note.Note) {
	if !c.WantsJSON() {
		c.PrintNote(n)
	}
}

// NoteUnlessJSON calls PrintNoteUnlessJSON with a general note.
func (c *Command) NoteUnlessJSON(format string, args ...any) {
	c.PrintNoteUnlessJSON(note.Newf(format, args...))
}

// NoteRandomSeed prints a seed that was chosen at random, so that the user can repeat the command.
func (c *Command) NoteRandomSeed(seed uint64) {
	c.InformUnlessJSON("seed: %d (repeat with --seed %d)", seed, seed)
}

// WarnUnused warns about each of the space-separated flags that was given. when says why, as in "without --ui".
func (c *Command) WarnUnused(names, when string) {
	for name := range strings.FieldsSeq(names) {
		if c.Flags.Changed(name) {
			c.Warn("--%s has no effect %s", name, when)
		}
	}
}
