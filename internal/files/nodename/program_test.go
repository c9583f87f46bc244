package nodename

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamesInAProgram(t *testing.T) {
	assert.Equal(t, "n0", InProgram{}.List(1))
	assert.Equal(t, "n0..n2, n6", InProgram{}.List(1, 2, 3, 7))
	assert.Equal(t, "a, c", InProgram{"a", "b", "c"}.List(1, 3))
	assert.Empty(t, InProgram{}.List())
}
