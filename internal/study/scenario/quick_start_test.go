package scenario

import (
	"strings"
	"testing"

	"gossip/internal/base/note"

	"github.com/stretchr/testify/assert"
)

func TestTheQuickStartIsNotedOnlyAfterAShortWarmup(t *testing.T) {
	for flags, isNoted := range map[string]bool{
		"":                                  false,
		"--settle 0s":                       true,
		"--settle 19s":                      true,
		"--settle 20s":                      false,
		"--settle 0s --param quick_start=0": false,
	} {
		sweep := sweepOf(t, "circular --membership sampling --messages 0 --until 1s "+flags)
		notes := strings.Join(sweep.Notes.Only(note.Model).Strings(), "")
		assert.Equal(t, isNoted, strings.Contains(notes, "quick_start=0"), flags)
	}

	assert.Empty(t, sweepOf(t, "random 30 -n 100 --membership sampling --settle 0s").Notes.Only(note.Model),
		"the views start full")
}
