package blame

import (
	"fmt"
	"strings"

	"gossip/internal/base/problem"
)

// Mistake is the value of a panic whose error already names the culprit. Panic returns that error unchanged.
type Mistake struct{ Err *problem.Error }

func (m Mistake) Error() string { return m.Err.Text }

// PanicOfMembership is like Panic, for a user's membership.
func PanicOfMembership(name string, cause any) *problem.Error {
	return &problem.Error{Text: fmt.Sprintf("membership %s panicked: %v", name, cause), Hint: PlaceOfPanic()}
}

// CallMembership runs code of a user's membership, so that the protocol is not blamed for it. A panic becomes a Mistake
// of the membership, and a Watchdog names the membership if the call hangs.
func CallMembership(name string, call func()) {
	defer func() {
		if cause := recover(); cause != nil {
			panic(Mistake{Err: PanicOfMembership(name, cause)})
		}
	}()
	call()
}

// isInMembership reports whether a stack trace has a call of CallMembership.
func isInMembership(stack string) bool { return strings.Contains(stack, "/blame.CallMembership(") }
