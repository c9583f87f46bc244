package note

import (
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// A Note is a remark for the user. Most notes need only a text.
type Note struct {
	Text       string           // a sentence in lower case, without a period; it may quote unescaped input
	Hint       string           // what to do next; "" if there is nothing to add to the text
	Command    *problem.Command // a command to paste, or nil
	Kind       Kind
	Importance Importance
}

// Importance ranks notes. A lower value is more important.
type Importance int

// The zero value is ChangesReading.
const (
	Warning        Importance = iota - 2 // the outcome is probably not what the user wants
	ExplainsEmpty                        // the note says why a value is missing, or why a fault did nothing
	ChangesReading                       // without the note, a reader could draw a wrong conclusion
	Background                           // the note adds a fact that few readers need
)

// Newf returns a general note with a formatted text.
func Newf(format string, args ...any) Note { return Note{Text: fmt.Sprintf(format, args...)} }

// Warningf returns a warning with a formatted text.
func Warningf(format string, args ...any) Note {
	return Note{Text: fmt.Sprintf(format, args...), Importance: Warning}
}

// Unusedf returns a note that something that the user has given has no effect.
func Unusedf(format string, args ...any) Note {
	return Note{Text: fmt.Sprintf(format, args...), Kind: Unused}
}

// Offer returns the note with a command; see problem.NewCommand.
func (n Note) Offer(purpose string, words ...any) Note {
	n.Command = new(problem.NewCommand(purpose, words...))
	return n
}

// IsWarning reports whether the note has the highest importance.
func (n Note) IsWarning() bool { return n.Importance == Warning }

// String returns the text with its hint, but without the command, whose flags only the printer knows. Like Line
// and Sentence, it escapes control characters.
func (n Note) String() string {
	if n.Hint == "" {
		return text.Printable(n.Text)
	}
	return text.Printable(n.Text + "; " + n.Hint)
}

// Line returns the note with its label, for a terminal.
func (n Note) Line() string { return n.label() + n.String() }

// Sentence returns the note with its label, for a caption. It omits the hint, which is of no use to a paper's reader.
func (n Note) Sentence() string { return text.Capitalized(n.label()) + text.Printable(n.Text) + "." }

func (n Note) label() string {
	if n.IsWarning() {
		return "warning: "
	}
	return "note: "
}
