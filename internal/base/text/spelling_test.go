package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSameName(t *testing.T) {
	for _, test := range []struct {
		a, b   string
		isSame bool
	}{
		{"Erdős–Rényi", "erdos_renyi", true},
		{"-power law-", "powerlaw", true},
		{"", "_", true},
		{"grid", "grid3d", false},
		{"ring", "rang", false},
		{"", "a", false},
	} {
		assert.Equal(t, test.isSame, SameName(test.a, test.b), test)
		assert.Equal(t, test.isSame, SameName(test.b, test.a), test)
	}
}
