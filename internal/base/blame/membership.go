package blame

import (
	"fmt"

	"gossip/internal/base/problem"
)

// Mistake is the value of a panic whose error already names the culprit. Panic returns that error unchanged.
type Mistake struct{ Err *problem.Error }

func (m Mistake) Error() string { return m.Err.Text }

// PanicOfMembership is like Panic, for a user's membership.
func PanicOfMembership(name string, cause any) *problem.Error {
	return &problem.Error{Text: fmt.Sprintf("membership %s panicked: %v", name, cause), Hint: PlaceOfPanic()}
}

// Membership turns a panic into a Mistake of the named membership, so that the protocol is not blamed for it. Functions
// that call a user's membership defer it.
func Membership(name string) {
	if cause := recover(); cause != nil {
		panic(Mistake{Err: PanicOfMembership(name, cause)})
	}
}
