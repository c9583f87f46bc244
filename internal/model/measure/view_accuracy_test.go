package measure

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestViewAccuracy(t *testing.T) {
	view := View{live: 3, down: 1}
	assert.Equal(t, 0.5, view.FullAccuracy(6), "of 5 other live nodes and 1 that is down, 3 are right")
	assert.Equal(t, 1.0, View{}.FullAccuracy(1))

	partial, _ := view.PartialAccuracy()
	assert.Equal(t, 0.75, partial)
}
