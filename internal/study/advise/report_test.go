package advise

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestChanceText(t *testing.T) {
	for x, want := range map[float64]string{1: "1", 0: "0", 0.5: "0.5", 0.99997: "0.99997",
		0.9999999: "0.9999999", 0.6511912: "0.65119"} {
		assert.Equal(t, want, chanceText(x))
	}
}
