package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/plugin/catalog"
)

func TestWhatBecomesOfAMissedGoal(t *testing.T) {
	for _, row := range catalog.Protocols() {
		for _, several := range []bool{false, true} {
			assert.NotEmpty(t, missedAdvice(row, several).Commands, row.Name)
		}
	}
}
