package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestADegreeIsFixedOnlyIfAllSizesHaveIt(t *testing.T) {
	for sizes, isFixed := range map[string]bool{"4,10": true, "10,15": false, "15,10": false, "10,3": false} {
		r := reportOf(t, designOf(t, "--runs 1 -n "+sizes))
		assert.Equal(t, isFixed, strings.Contains(unwrapped(printed(t, r)), "degree 3"), sizes)
		assert.Equal(t, isFixed, strings.Contains(r.subtitle(), "degree"), sizes)
	}
}
