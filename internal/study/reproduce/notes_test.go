package reproduce

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// A row that is not judged by the usual limit says so.
func TestUnusualLimitsHaveNotes(t *testing.T) {
	detection := swim(true).series[0].points[0].figures[0]
	assert.Contains(t, detection.boundsText(), "within 3 combined standard errors")
	regular := regularRounds(1000, 40, "22.2±.3").points[0].figures[0]
	assert.Contains(t, regular.note, "beyond 2 rounds")
}
