package table

import (
	"fmt"
	"strconv"
	"strings"
)

// A HintedError is an error with a hint that tells the user what to do.
type HintedError struct {
	error
	hint string
}

func (e *HintedError) Unwrap() error { return e.error }

func (e *HintedError) Hint() string { return e.hint }

// Hinted returns an error with a hint. Users of the public package topology get the hint from the method Hint.
func Hinted(hint, format string, args ...any) error {
	return &HintedError{fmt.Errorf(format, args...), hint}
}

// AtLine adds the line number to an error, and leaves nil as it is.
func AtLine(line int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("line %d: %w", line, err)
}

// Quote shortens and quotes text from a file for a message.
func Quote(text string) string {
	const maxLength = 40
	if len(text) > maxLength {
		text = strings.ToValidUTF8(text[:maxLength], "") + "..."
	}
	return strconv.Quote(text)
}
