package load

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOnlyRetainedMessagesAreAwaited(t *testing.T) {
	r := retainedMessages{retain: time.Minute}
	for second := range time.Duration(100) {
		r.add(fmt.Sprintf("line_%d", (1+second)*time.Second))
	}
	assert.Len(t, r.times, 59, "an endless stream needs bounded memory")

	recent := r.checkable(Sent{Accepted: 100}, int64(110*time.Second))
	assert.Equal(t, Sent{Accepted: 49, FirstID: "first_52000000000"}, recent)
	assert.Contains(t, r.uncheckedNote(100).Text, "the first 51 of 100 messages could no longer be checked")

	assert.Zero(t, r.checkable(Sent{Accepted: 100}, int64(time.Hour)).Accepted)
	assert.Contains(t, r.uncheckedNote(100).Text, "no message could be checked")
}

func TestAStreamWithinItsRetentionIsAwaitedWhole(t *testing.T) {
	r := retainedMessages{retain: time.Minute}
	r.add("line_1")

	all := Sent{Accepted: 1, FirstID: "line_1", LastID: "line_1"}
	assert.Equal(t, all, r.checkable(all, int64(59*time.Second)))
	assert.Zero(t, r.checkable(all, int64(61*time.Second)).Accepted)
}
