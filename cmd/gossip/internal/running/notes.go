package running

import (
	"fmt"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
)

// Remarks prints what a command says on stderr, beside its result. A Command implements it.
type Remarks interface {
	Inform(format string, args ...any) // a plain line
	Note(format string, args ...any)   // a line that begins with "note:"
	Warn(format string, args ...any)   // a line that begins with "warning:"
	PrintNotes(notes ...note.Note)     // notes that have a kind or a command, or that other code has made
}

// Inform prints progress or a status as a line on stderr. It flushes the result first, to keep the order.
func (c *Command) Inform(format string, args ...any) {
	c.Out.Flush() //nolint:errcheck // the last flush returns the error again
	fmt.Fprintln(c.Err, fmt.Sprintf(format, args...))
}

// Note prints a general note.
func (c *Command) Note(format string, args ...any) { c.PrintNotes(note.Newf(format, args...)) }

// Warn prints a warning.
func (c *Command) Warn(format string, args ...any) { c.PrintNotes(note.Warningf(format, args...)) }

// PrintNotes prints notes and warnings. --quiet omits the notes that only describe the network. It keeps those that say
// that the user's settings or data were not taken as they were given.
func (c *Command) PrintNotes(notes ...note.Note) {
	describing := []note.Kind{note.General, note.Model, note.Graph, note.Latency, note.Default}
	for _, n := range notes {
		isOptional := slices.Contains(describing, n.Kind) && !n.IsWarning()
		if c.Quiet && isOptional {
			continue
		}
		c.Inform("%s", c.noteText(n))
	}
}

// UnlessJSON returns remarks that print nothing with -o json. Use them for facts that the JSON result has in a field:
//
//	c.UnlessJSON().Note("%s lost a peer", nodes)
func (c *Command) UnlessJSON() Remarks {
	if c.WantsJSON() {
		return silent{}
	}
	return c
}

// silent is Remarks that print nothing.
type silent struct{}

func (silent) Inform(string, ...any)   {}
func (silent) Note(string, ...any)     {}
func (silent) Warn(string, ...any)     {}
func (silent) PrintNotes(...note.Note) {}

// WarnOnce prints a warning unless it was printed before. It is the callback for code that may repeat a warning. Unlike
// the other methods, it may be called from any goroutine.
func (c *Command) WarnOnce(warning string) { c.printOnce(note.Warningf("%s", warning)) }

func (c *Command) printOnce(n note.Note) {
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
