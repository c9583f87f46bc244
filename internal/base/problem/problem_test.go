package problem

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhatIsKept(t *testing.T) {
	busy := &Error{Kind: Busy, Text: "the port is taken", Hint: "take another one"}
	late := fmt.Errorf("no answer: %w", context.DeadlineExceeded)
	for name, tt := range map[string]struct {
		err        error
		kind       Kind
		text, hint string
	}{
		"wrapped": {Wrap(busy, "start node %d", 3), Busy, "start node 3: the port is taken",
			"take another one"},
		"wrapped by others": {fmt.Errorf("start: %w", busy), Busy, "start: the port is taken",
			"take another one"},
		"with another hint": {WithHint(busy, "wait"), Busy, "the port is taken", "wait"},
		"a deadline": {Wrap(late, "ask"), TimedOut, "ask: no answer: context deadline exceeded",
			""},
		"one in what is asked": {AsUsage(busy), Invalid, "the port is taken", "take another one"},
		"of no kind":           {errors.New("x"), Failed, "x", ""},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tt.kind, KindOf(tt.err))
			assert.EqualError(t, tt.err, tt.text)
			assert.Equal(t, tt.hint, HintOf(tt.err))
		})
	}
	assert.NoError(t, AsUsage(nil))
	assert.ErrorIs(t, Wrap(busy, "start"), Busy)
}
