package blame

import (
	"fmt"
	"time"

	"gossip/internal/base/lazyre"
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

// callOfMembership matches the functions in a stack trace that call a user's membership.
var callOfMembership = lazyre.New(`/plugin/declare\.\(\*\w+\)\.(newMember|viewAfter|Measure|DescribeMember)\(`)

func hangOfMembership(name string, limit time.Duration, place string) *problem.Error {
	text := fmt.Sprintf("membership %s hangs: a method has not returned for %v", name, limit)
	return &problem.Error{Text: text, Hint: place}
}
