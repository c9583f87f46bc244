package proc

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"golang.org/x/sys/unix"
)

func TestAnExitStatusBelongsToOneProcess(t *testing.T) {
	var log exitLog
	first := Process{PID: 7, StartTime: 100}
	log.add(first, 9)

	_, isKnown := log.statusOf(Process{PID: 7, StartTime: 200})
	assert.False(t, isKnown, "a later process has the same ID")

	status, _ := log.statusOf(first)
	assert.Equal(t, unix.WaitStatus(9), status)
}

func TestOnlyTheLatestExitStatusesAreKept(t *testing.T) {
	var log exitLog
	for pid := range maxExits + 1 {
		log.add(Process{PID: pid}, 0)
	}

	assert.Len(t, log.latest, maxExits)
	_, isKnown := log.statusOf(Process{PID: maxExits})
	assert.True(t, isKnown)
}
